// Command goapi stores and compares the exported Go API of the module in the working directory.
//
//	goapi write FILE   describes the public packages in FILE
//	goapi check FILE   prints the incompatible changes since FILE was written
//
// The apidiff command's own descriptions take megabytes, too much to keep in the repository.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

func main() {
	log.SetFlags(0)
	commands := map[string]func(file string) error{"write": write, "check": check}
	if len(os.Args) != 3 || commands[os.Args[1]] == nil {
		log.Fatal("usage: goapi write|check FILE")
	}
	if err := commands[os.Args[1]](os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

// load returns the packages that another module can import.
func load(fset *token.FileSet, mode packages.LoadMode) (*apidiff.Module, error) {
	all, err := packages.Load(&packages.Config{Fset: fset, Mode: mode | packages.NeedName | packages.NeedTypes | packages.NeedModule}, "./...")
	if err != nil {
		return nil, err
	}
	if len(all) == 0 || packages.PrintErrors(all) > 0 {
		return nil, errors.New("the working directory has no module that compiles")
	}
	m := &apidiff.Module{Path: all[0].Module.Path}
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") {
			m.Packages = append(m.Packages, p.Types)
		}
	}
	return m, nil
}

// write stores one package with the declarations of all, named "X PATH NAME". A file for each would
// repeat the types that they share.
func write(file string) error {
	m, err := load(token.NewFileSet(), packages.NeedSyntax|packages.NeedImports|packages.NeedDeps) // from source, without compiling
	if err != nil {
		return err
	}
	all, seen := types.NewPackage("all", "all"), map[*types.Package]bool{}
	for _, p := range m.Packages {
		prune(p, seen)
		for _, name := range p.Scope().Names() {
			if token.IsExported(name) {
				declare(all, "X "+p.Path()+" "+name, p.Scope().Lookup(name))
			}
		}
	}
	var b bytes.Buffer
	if err := gcexportdata.Write(&b, token.NewFileSet(), all); err != nil { // an empty set leaves out this machine's paths
		return err
	}
	return os.WriteFile(file, b.Bytes(), 0o644)
}

// declare copies a declaration to p, unless p has that name. A type becomes a variable of that
// type; reading the variable declares the type in its own package again.
func declare(p *types.Package, name string, like types.Object) {
	switch like := like.(type) {
	case *types.Const:
		p.Scope().Insert(types.NewConst(token.NoPos, p, name, like.Type(), like.Val()))
	case *types.Func:
		p.Scope().Insert(types.NewFunc(token.NoPos, p, name, like.Signature()))
	default:
		p.Scope().Insert(types.NewVar(token.NoPos, p, name, like.Type()))
	}
}

// prune replaces the types of unexported fields, through which a description would reach most of
// the dependencies. A program can only notice whether they are comparable.
func prune(p *types.Package, seen map[*types.Package]bool) {
	if seen[p] {
		return
	}
	seen[p] = true
	for _, imported := range p.Imports() {
		prune(imported, seen)
	}
	for _, name := range p.Scope().Names() {
		declared := p.Scope().Lookup(name)
		named, ok := declared.Type().(*types.Named)
		if !ok || named.Obj() != declared || named.TypeParams() != nil {
			continue
		}
		if s, ok := named.Underlying().(*types.Struct); ok {
			named.SetUnderlying(opaque(s))
		}
	}
}

func opaque(s *types.Struct) *types.Struct {
	var fields []*types.Var
	for f := range s.Fields() {
		if !f.Exported() && !f.Embedded() {
			var t types.Type = types.Typ[types.Int]
			if !types.Comparable(f.Type()) {
				t = types.NewSlice(t)
			}
			f = types.NewField(token.NoPos, f.Pkg(), f.Name(), t, false)
		}
		fields = append(fields, f)
	}
	return types.NewStruct(fields, nil)
}

func check(file string) error {
	fset := token.NewFileSet()
	current, err := load(fset, 0)
	if err != nil {
		return err
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	byPath := map[string]*types.Package{}
	all, err := gcexportdata.Read(bytes.NewReader(data), fset, byPath, "all")
	if err != nil {
		return fmt.Errorf("read %s: %w", file, err)
	}
	released := &apidiff.Module{Path: current.Path}
	for _, stored := range all.Scope().Names() {
		path, name, _ := strings.Cut(strings.TrimPrefix(stored, "X "), " ")
		if byPath[path] == nil { // it declares no type
			byPath[path] = types.NewPackage(path, filepath.Base(path))
		}
		if !slices.Contains(released.Packages, byPath[path]) {
			released.Packages = append(released.Packages, byPath[path])
		}
		declare(byPath[path], name, all.Scope().Lookup(stored))
	}
	return apidiff.ModuleChanges(released, current).TextIncompatible(os.Stdout, false)
}
