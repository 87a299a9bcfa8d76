package lint

import (
	"go/ast"
	"regexp"
	"slices"
)

// typeNamesFile registers every event and command.
const typeNamesFile = "domain/names.go"

var registeredType = regexp.MustCompile(`\b(?:decodeEvent|command)\[(\w+)\]`)

// cannotUseDomain are the folders that must spell names out. TestSpeltNamesExist checks their spelling.
const cannotUseDomain = "client api/types deploy internal/eventlog/epochs" + // their layers may not import the domain
	" internal/dev/wiregen" + // it must run while the domain does not compile
	" internal/dev/test/acceptance" // it sees the product from outside

// exportedConstants are files that declare a name as an exported constant, which cannot call a function.
var exportedConstants = []string{"projections/refusals/schema.go"}

// typeNames returns the names of all events and commands.
func (t *Tree) typeNames() map[string]bool {
	names := map[string]bool{}
	for _, f := range t.Files {
		if f.Name == typeNamesFile {
			for _, m := range registeredType.FindAllSubmatch(f.Text, -1) {
				names[string(m[1])] = true
			}
		}
	}
	return names
}

// checkTypeNames rejects a string literal that names an event or a command, because a misspelt one
// compiles and then never matches.
func checkTypeNames(t *Tree) (found []Finding) {
	names := t.typeNames()
	for _, f := range t.Files {
		if f.Go == nil || f.Test() || under("domain "+cannotUseDomain, f.Dir()) || slices.Contains(exportedConstants, f.Name) {
			continue
		}
		ast.Inspect(f.Go, func(n ast.Node) bool {
			if lit, ok := n.(*ast.BasicLit); ok && names[literal(lit)] {
				found = append(found, t.at(lit.Pos(), "take %s from its type: use domain.TypeName, domain.CommandName or eventtypes.Of", lit.Value))
			}
			return true
		})
	}
	return found
}
