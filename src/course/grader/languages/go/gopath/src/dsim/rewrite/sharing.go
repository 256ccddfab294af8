package main

// Finds the variables that goroutines may share and that ever change. Only those need hooks.

import (
	"go/ast"
	"go/token"
	"go/types"
)

type sharing struct {
	info *types.Info
	// The fields and variables that are assigned, or whose address is taken.
	changed map[types.Object]bool
	// The variables that a function literal uses from outside, or whose address is taken.
	escaping map[types.Object]bool
}

func (u *unit) findSharing() *sharing {
	s := &sharing{u.info, map[types.Object]bool{}, map[types.Object]bool{}}
	for _, each := range u.files {
		ast.Inspect(each.tree, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.AssignStmt:
				for _, target := range node.Lhs {
					// A name that is being declared has no entry.
					if name, isName := target.(*ast.Ident); !isName || s.info.Uses[name] != nil {
						s.noteChange(target)
					}
				}
			case *ast.IncDecStmt:
				s.noteChange(node.X)
			case *ast.UnaryExpr:
				if node.Op == token.AND {
					s.noteAddress(node.X)
				}
			case *ast.SliceExpr:
				if isArray(s.info.TypeOf(node.X)) {
					s.noteAddress(node.X)
				}
			case *ast.SelectorExpr:
				if takesAddress(s.info.Selections[node]) {
					s.noteVariables(node.X)
				}
			case *ast.FuncLit:
				s.noteCaptures(node)
			}
			return true
		})
	}
	return s
}

// noteChange notes the variables around a target, and the fields inside of it.
func (s *sharing) noteChange(target ast.Expr) {
	s.noteVariables(target)
	for _, field := range fieldsIn(s.info.TypeOf(target)) {
		s.changed[originOf(field)] = true
	}
}

func (s *sharing) noteVariables(target ast.Expr) {
	parts, _ := s.partsOf(target)
	for _, each := range parts {
		s.changed[originOf(each)] = true
	}
}

func (s *sharing) noteAddress(target ast.Expr) {
	s.noteVariables(target)
	if parts, _ := s.partsOf(target); len(parts) > 0 {
		s.escaping[parts[0]] = true
	}
}

// takesAddress says whether a selector is short for (&x).method.
func takesAddress(selected *types.Selection) bool {
	return selected != nil && selected.Kind() == types.MethodVal && takesPointer(selected) && !isPointer(selected.Recv())
}

func takesPointer(method *types.Selection) bool {
	return isPointer(method.Obj().Type().(*types.Signature).Recv().Type())
}

// fieldsIn lists the fields that a value of a type consists of, at any depth.
func fieldsIn(kind types.Type) (fields []types.Object) {
	if kind == nil {
		return nil
	}
	switch kind := kind.Underlying().(type) {
	case *types.Array:
		return fieldsIn(kind.Elem())
	case *types.Struct:
		for index := 0; index < kind.NumFields(); index++ {
			fields = append(append(fields, kind.Field(index)), fieldsIn(kind.Field(index).Type())...)
		}
	}
	return fields
}

func (s *sharing) noteCaptures(literal *ast.FuncLit) {
	ast.Inspect(literal, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok {
			if used := s.info.Uses[name]; used != nil && used.Pos() < literal.Pos() {
				s.escaping[used] = true
			}
		}
		return true
	})
}

// partsOf lists the fields and the variable that contain an expression's value, as a.b does for a.b.c. It also says whether
// other goroutines may reach the outermost of them.
func (s *sharing) partsOf(expression ast.Expr) (parts []types.Object, isReachable bool) {
	switch expression := withoutParentheses(expression).(type) {
	case *ast.Ident:
		if variable, ok := s.info.Uses[expression].(*types.Var); ok && !variable.IsField() {
			return []types.Object{variable}, s.escaping[variable] || variable.Parent() == variable.Pkg().Scope()
		}
	case *ast.SelectorExpr:
		if field := s.info.Selections[expression]; field != nil && field.Kind() == types.FieldVal {
			if field.Indirect() {
				return []types.Object{field.Obj()}, true
			}
			parts, isReachable = s.partsOf(expression.X)
			return append(parts, field.Obj()), isReachable
		}
	case *ast.IndexExpr:
		if isArray(s.info.TypeOf(expression.X)) {
			return s.partsOf(expression.X)
		}
		return nil, true
	case *ast.StarExpr:
		return nil, true
	}
	return nil, false
}

// isShared says whether an expression is a variable that another goroutine may change.
func (s *sharing) isShared(expression ast.Expr) bool {
	parts, isReachable := s.partsOf(expression)
	if !isReachable || !s.isAddressable(expression) {
		return false
	}
	return len(parts) == 0 || s.mayChange(parts) || s.mayChange(fieldsIn(s.info.TypeOf(expression)))
}

func (s *sharing) mayChange(variables []types.Object) bool {
	for _, each := range variables {
		if s.changed[originOf(each)] {
			return true
		}
	}
	return false
}

// isAddressable also answers for a name on the left of an assignment, whose type the checker may not record.
func (s *sharing) isAddressable(expression ast.Expr) bool {
	_, isName := expression.(*ast.Ident)
	return isName || s.info.Types[expression].Addressable()
}

// originOf is the same for a field in all instances of a generic type.
func originOf(object types.Object) types.Object { return object.(*types.Var).Origin() }

func isPointer(kind types.Type) bool {
	_, ok := kind.Underlying().(*types.Pointer)
	return ok
}

func isArray(kind types.Type) bool {
	_, ok := coreOf(kind).(*types.Array)
	return ok
}
