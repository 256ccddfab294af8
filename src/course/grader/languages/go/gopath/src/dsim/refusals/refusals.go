// Package refusals finds the package-level variables that a restart wouldn't give the value that it gives them in Go.
package refusals

import (
	"dsim/variables"
	"go/ast"
	"go/token"
	"reflect"
)

const (
	survives = " that a crash wouldn't reset, and that all nodes would share. Create it in a constructor, and keep it in a struct."
	repeats  = " depends on the real clock or a random number, but would have the same value after every restart. Set it in a constructor instead, with Now() or Random()."
)

func init() { variables.FindRefusals = find }

// variable is a declaration together with its value.
type variable struct {
	name        *ast.Ident
	initializer ast.Expr
	pointer     any
	isFormatted bool
}

func find() (refusals []variables.Refusal) {
	code := parse(variables.Files)
	setByChance := code.findSetByChance()
	for _, each := range code.variables {
		reason := ""
		if obstacle := code.findObstacle(each.pointer); obstacle != "" {
			reason = " holds " + obstacle + survives
		}
		if setByChance[each.name.Name] || code.readsChance(each.initializer) {
			reason = repeats
		}
		if reason != "" && !each.isAlwaysAccepted() {
			at := code.positions.Position(each.name.Pos())
			message := "The package-level variable " + each.name.Name + reason
			refusals = append(refusals, variables.Refusal{Path: at.Filename, Line: at.Line, Message: message})
		}
	}
	return refusals
}

// isAlwaysAccepted says whether solutions may rely on this variable, whatever it holds, because released graders have
// accepted it: a table that is written out, an error, or a declaration that isn't indented as gofmt does it.
func (v variable) isAlwaysAccepted() bool {
	if literal, ok := v.initializer.(*ast.CompositeLit); ok && len(literal.Elts) > 0 {
		switch literal.Type.(type) {
		case *ast.ArrayType, *ast.MapType:
			return true
		}
	}
	_, isError := v.value().Interface().(error)
	_, isErrorByPointer := v.pointer.(error)
	return isError || isErrorByPointer || !v.isFormatted
}

func (v variable) value() reflect.Value { return reflect.ValueOf(v.pointer).Elem() }

// findObstacle names something in a variable that reflection can't overwrite.
func (s *source) findObstacle(pointer any) (obstacle string) {
	variables.Walk(pointer, func(value reflect.Value) {
		switch {
		case value.Kind() == reflect.Chan:
			obstacle = "a channel"
		case value.Kind() == reflect.UnsafePointer:
			obstacle = "a library's internal state"
		case value.Kind() == reflect.Func && s.isClosure(value):
			obstacle = "a closure"
		}
	})
	return obstacle
}

// findSetByChance lists the variables that may be set by code which runs once, and which reads the clock or a random number.
func (s *source) findSetByChance() map[string]bool {
	written, passed := map[string]bool{}, map[string]bool{}
	for _, start := range s.startup {
		if !s.readsChance(start) {
			continue
		}
		s.follow(start, func(node ast.Node) {
			switch node := node.(type) {
			case *ast.AssignStmt:
				s.noteRoots(written, node.Lhs...)
			case *ast.IncDecStmt:
				s.noteRoots(written, node.X)
			case *ast.SliceExpr:
				s.noteRoots(written, node.X)
			case *ast.UnaryExpr:
				if node.Op == token.AND {
					s.noteRoots(written, node.X)
				}
			case *ast.CallExpr:
				s.noteRoots(passed, node.Fun)
				s.noteRoots(passed, node.Args...)
			}
		})
	}
	for _, each := range s.variables {
		switch name := each.name.Name; each.value().Kind() {
		case reflect.Map, reflect.Slice, reflect.Pointer, reflect.Struct, reflect.Interface:
			written[name] = written[name] || passed[name] && !variables.IsShared(each.value().Type())
		}
	}
	return written
}

// noteRoots notes the package-level name at the start of each expression, such as a in a.b[c].
func (s *source) noteRoots(names map[string]bool, expressions ...ast.Expr) {
	for _, expression := range expressions {
		switch node := expression.(type) {
		case *ast.Ident:
			names[node.Name] = names[node.Name] || !s.isLocal(node)
		case *ast.SelectorExpr:
			if s.importOf(node) != "" {
				names[node.Sel.Name] = true
			}
			s.noteRoots(names, node.X)
		case *ast.IndexExpr:
			s.noteRoots(names, node.X)
		case *ast.StarExpr:
			s.noteRoots(names, node.X)
		case *ast.ParenExpr:
			s.noteRoots(names, node.X)
		}
	}
}
