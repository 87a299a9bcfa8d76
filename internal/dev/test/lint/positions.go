package lint

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// numbering are the packages that assign positions, or test the stores that do.
var numbering = []string{
	"eventstore", "eventstore/segment", "eventstore/jetstream", "eventstore/kurrent", "eventstore/kurrent/kurrenttest", "eventstore/storetest",
	"internal/dev/test/projtest",
}

// checkPositions rejects arithmetic on a position that a function passes to a store, whether it is
// in the argument or in an assignment to it. KurrentDB cannot read from a computed position.
func checkPositions(t *Tree) (found []Finding) {
	for _, f := range t.Files {
		if f.Go == nil || f.Test() || slices.Contains(numbering, f.Dir()) {
			continue
		}
		for _, d := range f.Go.Decls {
			computed := computedNames(d)
			ast.Inspect(d, func(n ast.Node) bool {
				if at := positionArgument(n); at != nil && isComputed(at, computed) {
					found = append(found, t.at(at.Pos(), "positions are opaque: pass one that the store gave, or use eventstore.EventAt"))
				}
				return true
			})
		}
	}
	return found
}

// positionArgument is the position that a call passes to a store, or nil.
func positionArgument(n ast.Node) ast.Expr {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return nil
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	switch name := method.Sel.Name; {
	case (name == "ReadAll" || name == "Subscribe") && len(call.Args) == 4:
		return call.Args[1]
	case (name == "EventAt" || name == "CheckPosition") && len(call.Args) > 1:
		return call.Args[len(call.Args)-1]
	}
	return nil
}

// computedNames are the variables of a declaration that are assigned the result of arithmetic.
func computedNames(d ast.Decl) map[string]bool {
	names := map[string]bool{}
	add := func(e ast.Expr) {
		if id, ok := e.(*ast.Ident); ok {
			names[id.Name] = true
		}
	}
	ast.Inspect(d, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IncDecStmt:
			add(n.X)
		case *ast.AssignStmt:
			for i, left := range n.Lhs {
				if n.Tok != token.ASSIGN && n.Tok != token.DEFINE || len(n.Rhs) == len(n.Lhs) && isComputed(n.Rhs[i], names) {
					add(left)
				}
			}
		}
		return true
	})
	return names
}

func isComputed(e ast.Expr, names map[string]bool) bool {
	switch e := e.(type) {
	case *ast.BinaryExpr:
		return true
	case *ast.Ident:
		return names[e.Name]
	case *ast.ParenExpr:
		return isComputed(e.X, names)
	case *ast.CallExpr:
		name := ""
		switch fun := e.Fun.(type) {
		case *ast.Ident:
			name = fun.Name
		case *ast.SelectorExpr:
			name = fun.Sel.Name
		}
		passesOn := name == "min" || name == "max" || name == "Position" || strings.HasSuffix(name, "int64")
		return name == "Reach" || passesOn && slices.ContainsFunc(e.Args, func(a ast.Expr) bool { return isComputed(a, names) })
	}
	return false
}
