package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"strings"
	"testing"
)

// Readers copy an example's file into a module of their own.
func TestExamplesCompileAlone(t *testing.T) {
	var files []string
	for _, pattern := range []string{"example_*test.go", "*/example_*test.go"} {
		found, err := filepath.Glob(filepath.Join("../../../..", pattern))
		if err != nil || len(found) == 0 {
			t.Fatalf("no example matches %s: %v", pattern, err)
		}
		files = append(files, found...)
	}
	checker := types.Config{Importer: compiledPackages(t)}
	for _, name := range files {
		set := token.NewFileSet()
		file, err := parser.ParseFile(set, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, spec := range file.Imports {
			if strings.Contains(spec.Path.Value, "/internal/") {
				t.Errorf("%s imports %s, which another module cannot", name, spec.Path.Value)
			}
		}
		if _, err := checker.Check("shop.example/copy", set, []*ast.File{file}, nil); err != nil {
			t.Errorf("%s does not compile alone: %v", name, err)
		}
	}
}
