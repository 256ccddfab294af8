package main

// Puts the hooks of simulation/points.go around each use of shared data. No hook may change the order in which the
// compiler evaluates a statement, because the tests that preempt nothing run the same program.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
)

// hooksMark follows the package clause of a file whose tests preempt goroutines. projects/go.ts writes it.
const hooksMark = "/*dsim:hooks*/"

// hook gets a node's text, and returns what takes its place.
type hook func(text string) string

func (u *unit) wantsHooks() bool {
	for _, each := range u.files {
		if strings.HasPrefix(each.original(each.tree.Name.End(), each.end), hooksMark) {
			return true
		}
	}
	return false
}

func (u *unit) planHooks() {
	shared := u.findSharing()
	for _, each := range u.files {
		planner := &planner{file: each, sharing: shared, writtenMaps: map[ast.Expr]bool{}}
		for _, declaration := range each.tree.Decls {
			if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil {
				ast.Inspect(function.Body, planner.visit)
			}
		}
	}
}

// noteMissingHooks keeps the tests that preempt goroutines from passing code in which they can't.
func (u *unit) noteMissingHooks(problem error) {
	u.notice = fmt.Sprintf("dsim: compiled without hooks\n%s\n", problem)
	f := u.files[0]
	f.declare(fmt.Sprintf("func init() { %s = true }", f.simulated("LacksHooks")))
}

// replaceHooked applies a node's hooks, the innermost first.
func (f *file) replaceHooked(node ast.Node) string {
	hooks := f.hooks[node]
	delete(f.hooks, node)
	text := f.text(node)
	for index := len(hooks) - 1; index >= 0; index-- {
		text = hooks[index](text)
	}
	f.hooks[node] = hooks
	return text
}

type planner struct {
	*file
	sharing *sharing
	// The nodes around the one that is visited, the innermost last.
	parents []ast.Node
	// The maps whose hook is at the end of their assignment.
	writtenMaps map[ast.Expr]bool
}

// add puts a hook inside of those that a node already has.
func (p *planner) add(node ast.Node, format string, values ...any) {
	prefix, suffix, _ := strings.Cut(fmt.Sprintf(format, values...), "\x00")
	p.hooks[node] = append(p.hooks[node], func(text string) string { return prefix + text + suffix })
}

func (p *planner) visit(node ast.Node) bool {
	if node == nil {
		p.parents = p.parents[:len(p.parents)-1]
		return true
	}
	expression, isExpression := node.(ast.Expr)
	if known := p.info.Types[expression]; known.Value != nil || known.IsType() {
		return false
	}
	switch node := node.(type) {
	case *ast.AssignStmt:
		p.planAssignment(node)
	case *ast.IncDecStmt:
		p.planModification(node.X, true)
	case *ast.CallExpr:
		p.planCall(node)
	case *ast.DeferStmt:
		p.planDeferral(node)
	}
	if isExpression {
		p.planValue(expression)
	}
	p.parents = append(p.parents, node)
	return true
}

func (p *planner) planAssignment(statement *ast.AssignStmt) {
	if statement.Tok != token.ASSIGN && statement.Tok != token.DEFINE {
		p.planModification(statement.Lhs[0], !p.hasCall(statement.Rhs[0], token.NoPos))
	}
	clause, isCase := p.parents[len(p.parents)-1].(*ast.CommClause)
	if statement.Tok != token.ASSIGN || len(statement.Lhs) != len(statement.Rhs) || isCase && clause.Comm == statement {
		return
	}
	last := len(statement.Lhs) - 1
	for _, target := range statement.Lhs {
		if write := p.planWrite(target); write != "" {
			p.add(statement.Lhs[last], "\x00, _")
			p.add(statement.Rhs[last], "\x00, %s", write)
		}
	}
}

// planWrite returns the hook that is evaluated right before a target changes, or nothing.
func (p *planner) planWrite(target ast.Expr) string {
	if entry, ok := target.(*ast.IndexExpr); ok && isMap(p.info.TypeOf(entry.X)) && p.isRepeatable(entry.X) {
		p.writtenMaps[entry.X] = true
		entries, label := p.original(entry.X.Pos(), entry.X.End()), "the map "+types.ExprString(entry.X)
		return fmt.Sprintf("%s(%s, %q, %q, %s)", p.simulated("Map"), entries, "write", label, p.plainIf(true))
	}
	if p.sharing.isShared(target) && p.isRepeatable(target) {
		return fmt.Sprintf("%s(&%s, %q)", p.simulated("Write"), p.original(target.Pos(), target.End()), types.ExprString(target))
	}
	return ""
}

func (p *planner) planModification(target ast.Expr, isAlone bool) {
	if p.sharing.isShared(target) {
		p.add(target, "*%s(&\x00, %q, %s)", p.simulated("Modify"), types.ExprString(target), p.plainIf(isAlone))
	}
}

// planDeferral hooks a deferred change of a map, with a function that is deferred after it, and so runs right before it.
func (p *planner) planDeferral(statement *ast.DeferStmt) {
	call := statement.Call
	if !p.info.Types[call.Fun].IsBuiltin() || builtinUses[types.ExprString(call.Fun)] != "write" {
		return
	}
	if entries := call.Args[0]; isMap(p.info.TypeOf(entries)) && p.isRepeatable(entries) {
		write := fmt.Sprintf("%s(dsimMap, %q, %q, %s)", p.simulated("Map"), "write", "the map "+types.ExprString(entries), p.plainIf(true))
		p.add(statement, "\x00; { dsimMap := %s; defer func() {%s%s }() }", p.original(entries.Pos(), entries.End()), p.mark(call.Pos()), write)
	}
}

// plainIf returns the exposure of an access, which is plain if nothing can synchronize between it and its hook.
func (p *planner) plainIf(isAlone bool) string {
	if isAlone {
		return p.simulated("Plain")
	}
	return p.simulated("Unknown")
}

// readers has all functions of sync/atomic, sync.Map and container/list that change nothing.
var readers = regexp.MustCompile(`^(Load|Load[IUP]\w+|Range|Len|Front|Back|Next|Prev)$`)

func (p *planner) planCall(call *ast.CallExpr) {
	callee, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return
	}
	function, ok := p.info.Uses[callee.Sel].(*types.Func)
	if !ok || function.Pkg() == nil {
		return
	}
	path, name, kind := function.Pkg().Path(), function.Name(), "write"
	method := p.info.Selections[callee]
	isMethod := method != nil && method.Kind() == types.MethodVal
	if !(isMethod && contains([]string{"sync", "dsim/sync", "sync/atomic", "container/list"}, path) || method == nil && path == "sync/atomic") {
		return
	}
	switch {
	case strings.HasSuffix(name, "Lock"):
		kind = "lock"
	case strings.HasSuffix(name, "Unlock"):
		kind = "unlock"
	case readers.MatchString(name):
		kind = "read"
	}
	// The target of a promoted method is the struct around its receiver, whose first field may be another one.
	isDirect := method == nil || len(method.Index()) == 1
	exposure := p.plainIf(path == "container/list")
	if isDirect && path == "sync/atomic" {
		exposure = p.simulated("Atomic")
	}
	p.add(callee, "%s(\x00, %q, %q, %s)", p.simulated("Call"), kind, types.ExprString(callee)+"()", exposure)
	if !isMethod {
		return
	}
	if kind := p.info.TypeOf(callee.X); !isPointer(kind) && !types.IsInterface(kind) && p.info.Types[callee.X].Addressable() {
		p.add(callee.X, "%s(&\x00)", p.simulated("Receiver"))
	} else {
		p.add(callee.X, "%s(\x00)", p.simulated("Receiver"))
	}
}

// planValue hooks the use of a map, and the load of a variable.
func (p *planner) planValue(expression ast.Expr) {
	known := p.info.Types[expression]
	if _, isEnclosed := expression.(*ast.ParenExpr); isEnclosed || !known.IsValue() || known.Type == nil {
		return
	}
	label, isAlone := types.ExprString(expression), !p.hasCall(p.operationAround(expression), expression.End())
	if kind := p.useOfMap(expression); kind != "" && !p.writtenMaps[expression] {
		p.add(expression, "%s(\x00, %q, %q, %s)", p.simulated("Map"), kind, "the map "+label, p.plainIf(isAlone))
	}
	if isAlone && p.isCopiedReceiver(expression) {
		p.add(expression, "%s(\x00, %q)", p.simulated("Load"), "*"+label)
	}
	if !p.isLoaded(expression) || !p.sharing.isShared(expression) {
		return
	}
	if isAlone {
		p.add(expression, "%s(&\x00, %q)", p.simulated("Load"), label)
	} else {
		p.add(expression, "(*%s(&\x00, %q))", p.simulated("Read"), label)
	}
}

// parentOf returns the node around an expression and its parentheses, and how many nodes are around that one.
func (p *planner) parentOf(depth int) (ast.Node, int) {
	for depth--; ; depth-- {
		if _, isEnclosed := p.parents[depth].(*ast.ParenExpr); !isEnclosed {
			return p.parents[depth], depth
		}
	}
}

// builtinUses says what each built-in function does to a map.
var builtinUses = map[string]string{"delete": "write", "clear": "write", "len": "read"}

func (p *planner) useOfMap(expression ast.Expr) string {
	if !isMap(p.info.TypeOf(expression)) {
		return ""
	}
	switch parent, depth := p.parentOf(len(p.parents)); parent := parent.(type) {
	case *ast.IndexExpr:
		if statement, _ := p.parentOf(depth); isTarget(parent, statement) {
			return "write"
		}
		return "read"
	case *ast.RangeStmt:
		if withoutParentheses(parent.X) == expression {
			return "read"
		}
	case *ast.CallExpr:
		// Such a statement evaluates its arguments now, and uses the map later.
		switch p.parents[depth-1].(type) {
		case *ast.DeferStmt, *ast.GoStmt:
			return ""
		}
		if p.info.Types[parent.Fun].IsBuiltin() && withoutParentheses(parent.Args[0]) == expression {
			return builtinUses[types.ExprString(parent.Fun)]
		}
	}
	return ""
}

// isCopiedReceiver says whether an expression points to a struct that may change, and that a method gets a copy of.
func (p *planner) isCopiedReceiver(expression ast.Expr) bool {
	parent, _ := p.parentOf(len(p.parents))
	selector, _ := parent.(*ast.SelectorExpr)
	pointer, ok := p.info.TypeOf(expression).Underlying().(*types.Pointer)
	return ok && takesValue(p.info.Selections[selector]) && p.sharing.mayChange(fieldsIn(pointer.Elem()))
}

// takesValue says whether a selector is a method of its operand's own type, with a value as its receiver.
func takesValue(selected *types.Selection) bool {
	return selected != nil && selected.Kind() == types.MethodVal && len(selected.Index()) == 1 && !takesPointer(selected)
}

// isLoaded says whether an expression's value is used, and not only its place.
func (p *planner) isLoaded(expression ast.Expr) bool {
	parent, _ := p.parentOf(len(p.parents))
	if isTarget(expression, parent) {
		return false
	}
	kind := p.info.TypeOf(expression)
	switch parent := parent.(type) {
	case *ast.UnaryExpr:
		return parent.Op != token.AND
	case *ast.SelectorExpr:
		return isPointer(kind) || types.IsInterface(kind) || takesValue(p.info.Selections[parent])
	case *ast.IndexExpr, *ast.SliceExpr:
		return !isArray(kind)
	case *ast.CallExpr:
		return !isArray(kind) || !p.info.Types[parent.Fun].IsBuiltin()
	case *ast.RangeStmt:
		return !isArray(kind) || isVariable(parent.Value)
	}
	return true
}

func isTarget(expression ast.Expr, statement ast.Node) bool {
	var targets []ast.Expr
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		targets = statement.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{statement.X}
	case *ast.RangeStmt:
		targets = []ast.Expr{statement.Key, statement.Value}
	}
	for _, each := range targets {
		if withoutParentheses(each) == expression {
			return true
		}
	}
	return false
}

// operationAround returns the node within which the compiler may evaluate calls before an expression.
func (p *planner) operationAround(expression ast.Expr) ast.Node {
	var around ast.Node = expression
	for depth := len(p.parents) - 1; ; depth-- {
		switch parent := p.parents[depth].(type) {
		case *ast.BinaryExpr:
			if parent.Op == token.LAND || parent.Op == token.LOR {
				return around
			}
		case *ast.AssignStmt, *ast.ReturnStmt, *ast.SendStmt, *ast.ValueSpec:
			return parent
		case ast.Stmt:
			return around
		}
		around = p.parents[depth]
	}
}

// isRepeatable says whether an expression's original text can be evaluated a second time.
func (p *planner) isRepeatable(expression ast.Expr) bool {
	return !p.hasOperation(expression, token.NoPos, func(*ast.CallExpr) bool { return false })
}

// hasCall says whether anything in a node, at or after a position, may synchronize or change a variable.
func (p *planner) hasCall(node ast.Node, from token.Pos) bool {
	return p.hasOperation(node, from, p.isInert)
}

// isInert says whether a call only computes, or reads the clock.
func (p *planner) isInert(call *ast.CallExpr) bool {
	function, ok := p.info.Uses[calleeOf(call.Fun)].(*types.Func)
	if !ok || function.Pkg() == nil {
		return false
	}
	switch strings.TrimPrefix(function.Pkg().Path(), twins) {
	case "math":
		return true
	case "time":
		return clockReaders.MatchString(function.Name())
	}
	return function.Name() == "Now" && filepath.Base(p.positions.Position(function.Pos()).Filename) == "dsim.go"
}

var clockReaders = regexp.MustCompile(`^(Now|Since|Until|Add|Sub|Before|Equal|Unix\w*|\w*[sS]econds)$`)

// hasOperation says whether a node calls a function or receives from a channel, at or after a position.
func (p *planner) hasOperation(node ast.Node, from token.Pos, isIgnored func(*ast.CallExpr) bool) (found bool) {
	ast.Inspect(node, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncLit:
			return false
		case *ast.CallExpr:
			callee := p.info.Types[node.Fun]
			found = found || node.Pos() >= from && !callee.IsType() && !callee.IsBuiltin() && !isIgnored(node)
		case *ast.UnaryExpr:
			found = found || node.Pos() >= from && node.Op == token.ARROW
		}
		return !found
	})
	return found
}
