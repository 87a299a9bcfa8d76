// Command longtests prints the arguments of go test that select what go test -short leaves undone:
// the tests that need the tag long, and those that depend on testing.Short. Without -heavy, it
// leaves out the tests that package heavy lists.
//
// It follows names, not types, so it may select a test too many, but none too few.
package main

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"log"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/dev/test/heavy"
)

var (
	longTag  = regexp.MustCompile(`(?m)^//go:build .*\blong\b`)
	testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)
)

func main() {
	log.SetFlags(0)
	groups := flag.String("heavy", "", "print only these `groups` of heavy tests, separated by commas; \"all\" prints every long test")
	flag.Parse()
	found, err := find(os.DirFS("."))
	if err != nil {
		log.Fatal("longtests: ", err)
	}
	selected, err := found.choose(heavy.Listed(), *groups)
	if err != nil {
		log.Fatal("longtests: ", err)
	}
	fmt.Println(strings.Join(selected.arguments(), " "))
}

// find returns the long tests of a module.
func find(module fs.FS) (selection, error) {
	found := selection{}
	err := fs.WalkDir(module, ".", func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		if dir != "." && isIgnored(module, dir) {
			return fs.SkipDir
		}
		p, err := readPackage(module, dir)
		if err != nil {
			return err
		}
		if tests := p.longTests(); len(tests) > 0 {
			found[dir] = tests
		}
		return nil
	})
	return found, err
}

// isIgnored reports whether ./... leaves out a directory.
func isIgnored(module fs.FS, dir string) bool {
	_, err := fs.Stat(module, path.Join(dir, "go.mod"))
	name := path.Base(dir)
	return err == nil || name == "testdata" || name[0] == '.' || name[0] == '_'
}

// testPackage holds the top-level names of a package's test files.
type testPackage struct {
	uses map[string][]string // the identifiers in each declaration
	long map[string]bool     // the names that depend on testing.Short
	// tagged are declared under the tag long, so other files cannot use them.
	tagged map[string]bool
}

func readPackage(module fs.FS, dir string) (*testPackage, error) {
	p := &testPackage{uses: map[string][]string{}, long: map[string]bool{}, tagged: map[string]bool{}}
	names, err := fs.Glob(module, path.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		source, err := fs.ReadFile(module, name)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		if strings.HasSuffix(name, "_test.go") {
			p.addFile(file, longTag.Match(source))
		} else if asksShort(file) {
			return nil, fmt.Errorf("%s uses testing.Short for the tests of other packages; pass it in from their test files", name)
		}
	}
	return p, nil
}

func (p *testPackage) addFile(file *ast.File, tagged bool) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			p.add(n.Name.Name, n, tagged)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				p.add(name.Name, n, tagged)
			}
		default:
			return true
		}
		return false
	})
}

func (p *testPackage) add(name string, declaration ast.Node, tagged bool) {
	if tagged {
		p.tagged[name] = true
		p.uses[name] = append(p.uses[name], name)
		return
	}
	p.long[name] = p.long[name] || asksShort(declaration)
	for n := range ast.Preorder(declaration) {
		if id, ok := n.(*ast.Ident); ok {
			p.uses[name] = append(p.uses[name], id.Name)
		}
	}
}

func asksShort(root ast.Node) bool {
	for n := range ast.Preorder(root) {
		if s, ok := n.(*ast.SelectorExpr); ok && s.Sel.Name == "Short" && fmt.Sprint(s.X) == "testing" {
			return true
		}
	}
	return false
}

func (p *testPackage) longTests() []string {
	isLong := func(name string) bool { return p.long[name] }
	for grew := true; grew; {
		grew = false
		for name, used := range p.uses {
			if !p.long[name] && slices.ContainsFunc(used, isLong) {
				p.long[name] = true
				grew = true
			}
		}
	}
	all := p.long["TestMain"] || p.tagged["TestMain"]
	return slices.DeleteFunc(slices.Collect(maps.Keys(p.uses)), func(name string) bool {
		selected := all || p.long[name] || p.tagged[name]
		return !selected || !testName.MatchString(name)
	})
}
