package main

// Go initializes a package only once, but every life has to start afresh. So each initializer gets a copy in a function,
// and each init function a name.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

func (f *file) replaceInit(function *ast.FuncDecl) string {
	name := fmt.Sprint("dsimInit", len(f.inits))
	f.inits = append(f.inits, name)
	return fmt.Sprintf("func init() { %s() }; func %s() %s", name, name, f.text(function.Body))
}

// addStartup makes the package tell the simulation about its variables, and about the code that sets them.
func (u *unit) addStartup() {
	var pointers, steps []string
	scope := u.types.Scope()
	for _, name := range scope.Names() {
		if variable, ok := scope.Lookup(name).(*types.Var); ok && u.fileAt(variable.Pos()) != nil {
			pointers = append(pointers, "&"+name)
		}
	}
	for index, initializer := range u.info.InitOrder {
		var names []string
		for _, variable := range initializer.Lhs {
			names = append(names, variable.Name())
		}
		// An assertion such as "var _ Clock = nil" does nothing, and needs its type.
		_, isName := initializer.Rhs.(*ast.Ident)
		isAssertion := len(names) == 1 && names[0] == "_" && (isName || u.info.Types[initializer.Rhs].Value != nil)
		if f := u.fileAt(initializer.Rhs.Pos()); f != nil && !isAssertion {
			step, at := fmt.Sprint("dsimInitVariable", index), f.mark(initializer.Lhs[0].Pos())
			f.declare(fmt.Sprintf("%sfunc %s() { %s = %s }", at, step, strings.Join(names, ", "), f.text(initializer.Rhs)))
			steps = append(steps, step)
		}
	}
	steps = append(steps, u.inits...)
	if _, hasMain := scope.Lookup("main").(*types.Func); hasMain && u.types.Name() == "main" {
		steps = append(steps, "main")
	}
	if len(u.files) > 0 {
		f := u.files[0]
		variables := f.simulated("AddVariables") + "(" + strings.Join(pointers, ", ") + ")"
		f.declare(fmt.Sprintf("func init() { %s; %s(%s) }", variables, f.simulated("AddStartup"), strings.Join(steps, ", ")))
	}
}

// fileAt returns nil for a position in the driver.
func (u *unit) fileAt(position token.Pos) *file {
	for _, each := range u.files {
		if each.start <= position && position <= each.end {
			return each
		}
	}
	return nil
}
