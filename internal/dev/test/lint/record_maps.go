package lint

import (
	"go/ast"
	"path"
	"slices"
)

// recordMaps are the fields of domain.Merchant whose entries can leave memory.
var recordMaps = []string{"Payouts", "Orders", "Customers", "Statements", "Bookings", "Disputes"}

// cacheFiles implement the accessors and the cache. They contain no rule.
var cacheFiles = []string{"records.go", "retire.go", "kept.go", "keeping.go", "state.go", "check_state.go"}

// merchantFields are the other names that a struct may give a Merchant.
var merchantFields = []string{"before", "after", "original"}

// checkRecordMaps rejects a use of a record map in the domain's rules, where nil would mean both "does
// not exist" and "is not in memory". Without type information it recognizes a merchant by its name,
// so every variable of that type must be called m, or be one of merchantFields.
func checkRecordMaps(t *Tree) (found []Finding) {
	for _, f := range t.goFiles("domain") {
		if slices.Contains(cacheFiles, path.Base(f.Name)) {
			continue
		}
		ofStruct := map[*ast.Field]bool{}
		ast.Inspect(f.Go, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.StructType:
				for _, field := range n.Fields.List {
					ofStruct[field] = true
				}
			case *ast.SelectorExpr:
				_, isField := n.X.(*ast.SelectorExpr)
				if isMerchant(lastName(n.X), isField) && slices.Contains(recordMaps, n.Sel.Name) {
					found = append(found, t.at(n.Pos(), "m.%s may lack a record that exists: use an accessor of domain/records.go", n.Sel.Name))
				}
			case *ast.Field:
				otherName := func(name *ast.Ident) bool { return !isMerchant(name.Name, ofStruct[n]) && name.Name != "_" }
				if lastName(n.Type) == "Merchant" && slices.ContainsFunc(n.Names, otherName) {
					found = append(found, t.at(n.Pos(), "call a Merchant m, so that its record maps are recognized"))
				}
			}
			return true
		})
	}
	return found
}

func isMerchant(name string, isField bool) bool {
	return name == "m" || isField && slices.Contains(merchantFields, name)
}

// lastName is the identifier with which an expression ends, or "".
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.StarExpr:
		return lastName(e.X)
	}
	return ""
}
