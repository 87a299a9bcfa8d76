package main

import (
	"go/ast"
	"strings"
)

// policyType is compared at every decision that uses a policy.
const policyType = "Policy"

// equality writes the method equal of a struct, if the package has that.
func (w *writer) equality(name string) {
	st, ok := w.src.types[name].(*ast.StructType)
	if !ok {
		return
	}
	w.src.seen[name] = st
	var same []string
	for _, f := range st.Fields.List {
		form := "p.F == q.F"
		switch f.Type.(type) {
		case *ast.StarExpr:
			form = "samePointee(p.F, q.F)"
		case *ast.ArrayType:
			form = "slices.Equal(p.F, q.F)"
		case *ast.MapType:
			form = "maps.Equal(p.F, q.F)"
		}
		for _, id := range f.Names {
			same = append(same, strings.ReplaceAll(form, ".F", "."+id.Name))
		}
	}
	w.line("// equal reports whether all fields are the same. An empty list equals an absent one, as it does once it is stored.")
	w.line("func (p *%s) equal(q *%[1]s) bool {\nreturn %s\n}\n", name, strings.Join(same, " &&\n"))
	w.line("func samePointee[T comparable](a, b *T) bool { return a == b || a != nil && b != nil && *a == *b }\n")
}
