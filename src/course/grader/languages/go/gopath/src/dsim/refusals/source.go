package refusals

import (
	"dsim/variables"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"strings"
)

// source is the syntax of all of the solution's packages. It knows a function by its name alone.
type source struct {
	positions *token.FileSet
	files     map[*token.File]*ast.File
	// A method's key begins with a dot.
	functions map[string][]ast.Node
	variables []variable
	// The code that runs before the first life, except for the initializers of named variables.
	startup []ast.Node
}

func parse(files []variables.File) *source {
	s := &source{positions: token.NewFileSet(), files: map[*token.File]*ast.File{}, functions: map[string][]ast.Node{}}
	for _, file := range files {
		if file.Path == "" {
			continue
		}
		text, err := os.ReadFile(file.Path)
		if err != nil {
			continue // The grader notices by itself that a build's files are gone.
		}
		// The compiler has already accepted the text.
		tree, _ := parser.ParseFile(s.positions, file.Path, text, 0)
		s.files[s.positions.File(tree.Pos())] = tree
		for _, declaration := range tree.Decls {
			if function, ok := declaration.(*ast.FuncDecl); ok {
				s.addFunction(function)
			} else if group := declaration.(*ast.GenDecl); group.Tok == token.VAR {
				s.addVariables(group, file.Variables, text)
			}
		}
	}
	return s
}

func (s *source) addFunction(function *ast.FuncDecl) {
	name := function.Name.Name
	if function.Recv != nil {
		name = "." + name
	}
	if name == "init" || name == "main" {
		s.startup = append(s.startup, function)
	} else {
		s.functions[name] = append(s.functions[name], function)
	}
}

func (s *source) addVariables(group *ast.GenDecl, pointers map[string]any, text []byte) {
	for _, each := range group.Specs {
		spec := each.(*ast.ValueSpec)
		at := s.positions.Position(spec.Pos())
		isIndented := !group.Lparen.IsValid() || string(text[at.Offset-at.Column+1:at.Offset]) == "\t"
		isFormatted := isIndented && s.positions.Position(group.Pos()).Column == 1
		for index, name := range spec.Names {
			var initializer ast.Expr
			if len(spec.Values) > 0 {
				initializer = spec.Values[index%len(spec.Values)] // One call may have several results.
			}
			if pointer, isNamed := pointers[name.Name]; isNamed {
				s.variables = append(s.variables, variable{name, initializer, pointer, isFormatted})
			} else if initializer != nil {
				s.startup = append(s.startup, initializer)
			}
		}
	}
}

// follow visits some code, and all functions that it refers to. Those that main passes to Run only run in a life.
func (s *source) follow(start ast.Node, visit func(ast.Node)) {
	queue, seen := []ast.Node{start}, map[string]bool{}
	add := func(name string) {
		if !seen[name] {
			queue, seen[name] = append(queue, s.functions[name]...), true
		}
	}
	for index := 0; index < len(queue); index++ {
		ast.Inspect(queue[index], func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.CallExpr:
				if s.isRun(node.Fun) {
					return false
				}
			case *ast.Ident:
				if !s.isLocal(node) {
					add(node.Name)
				}
			case *ast.SelectorExpr:
				if s.importOf(node) == "" {
					add("." + node.Sel.Name)
				}
			}
			visit(node)
			return true
		})
	}
}

func (s *source) isRun(function ast.Expr) bool {
	if selector, ok := function.(*ast.SelectorExpr); ok && s.importOf(selector) != "" {
		function = selector.Sel
	}
	name, ok := function.(*ast.Ident)
	return ok && name.Name == "Run" && s.functions["Run"] == nil
}

// seeded matches the names in math/rand that draw nothing from the process's own generator.
var seeded = regexp.MustCompile(`^(New.*|Seed|Rand|Source|Source64|Zipf|PCG|ChaCha8)$`)

// readsChance says whether code leads to something that differs each time that a process starts.
func (s *source) readsChance(code ast.Node) (isFound bool) {
	if code == nil {
		return false
	}
	s.follow(code, func(node ast.Node) {
		selector, ok := node.(*ast.SelectorExpr)
		if !ok || isFound {
			return
		}
		switch from, name := s.importOf(selector), selector.Sel.Name; from {
		case "math/rand", "math/rand/v2":
			isFound = !seeded.MatchString(name)
		case "time":
			isFound = name == "Now" || name == "Since" || name == "Until"
		default:
			isFound = from == "crypto/rand" || from == "os" && name == "Getpid" || from == "hash/maphash" && name == "MakeSeed"
		}
	})
	return isFound
}

// importOf returns the path of the package before the dot, or nothing if that is no package.
func (s *source) importOf(selector *ast.SelectorExpr) string {
	if name, ok := selector.X.(*ast.Ident); ok && name.Obj == nil {
		for _, spec := range s.files[s.positions.File(name.Pos())].Imports {
			from := strings.Trim(spec.Path.Value, "\"`")
			local := path.Base(strings.TrimSuffix(from, "/v2"))
			if spec.Name != nil {
				local = spec.Name.Name
			}
			if local == name.Name {
				return from
			}
		}
	}
	return ""
}

func (s *source) isLocal(name *ast.Ident) bool {
	return name.Obj != nil && s.files[s.positions.File(name.Pos())].Scope.Lookup(name.Name) != name.Obj
}

// literalName matches what Go calls a function literal.
var literalName = regexp.MustCompile(`\.func\d+`)

// isClosure says whether a function value holds variables or a receiver, which reflection can't reach.
func (s *source) isClosure(value reflect.Value) (isFound bool) {
	function := runtime.FuncForPC(value.Pointer())
	if name := function.Name(); strings.HasSuffix(name, "-fm") {
		return !strings.HasPrefix(name, "log.") && !strings.HasPrefix(name, "log/slog.")
	} else if !literalName.MatchString(name) {
		return false
	}
	place, line := function.FileLine(value.Pointer())
	isOwn := false
	for file, tree := range s.files {
		if !strings.HasSuffix(place, "/"+file.Name()) {
			continue
		}
		isOwn = true
		ast.Inspect(tree, func(node ast.Node) bool {
			if literal, ok := node.(*ast.FuncLit); ok && file.Line(node.Pos()) <= line && line <= file.Line(node.End()) {
				isFound = isFound || s.captures(literal)
			}
			return true
		})
	}
	return isFound || !isOwn
}

// captures says whether a function literal uses a local variable that is declared outside of it.
func (s *source) captures(literal *ast.FuncLit) (isFound bool) {
	ast.Inspect(literal.Body, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok && s.isLocal(name) && name.Obj.Kind == ast.Var {
			isFound = isFound || name.Obj.Pos() < literal.Pos()
		}
		return true
	})
	return isFound
}
