package compat

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

const module = "github.com/amends-ledger/amends"

var (
	// wholePackages are promised with all that they export.
	wholePackages = []string{".", "client", "api/types"}
	// shownPackages are the other packages that docs/library.md lists.
	shownPackages = []string{
		"domain", "ledger", "eventstore", "eventstore/segment", "projections", "projections/wallet", "projections/quota",
		"projections/records", "audit/replay", "rails", "rails/railtest", "sms", "sms/smstest",
	}
	// namedInProse is what docs/library.md and its reference recommend without showing its use.
	namedInProse = []string{"domain.DefaultPolicy", "rails.Checker", "rails.FailedCall", "railtest.Run", "sms.FailedCall", "smstest.Run"}
	userDocs     = []string{
		"README*.md", "docs/*.md", "docs/operating/*.md", "docs/reference/*.md", "docs/zh/*.md",
		"example*_test.go", "client/example*_test.go", "*/example_test.go", "deploy/consumers/*/main.go",
	}
)

func everything(string) bool { return true }

func TestReleasedGoAPI(t *testing.T) {
	if testing.Short() {
		t.Skip("long: compiles the documented packages")
	}
	t.Parallel()
	api, keep := load(t), everything
	if recording {
		promised := api.promised(readUserDocs(t), roots(api))
		keep = func(name string) bool { return promised[name] }
	}
	Compare(t, "go.txt", api.lines(keep))
}

// load compiles the documented packages, and reads their types.
func compiledPackages(t *testing.T) types.Importer {
	exportData := func(importPath string) (io.ReadCloser, error) {
		list := exec.CommandContext(t.Context(), "go", "list", "-export", "-f", "{{.Export}}", importPath)
		list.Stderr = t.Output()
		file, err := list.Output()
		if err != nil {
			return nil, err
		}
		return os.Open(strings.TrimSpace(string(file)))
	}
	return importer.ForCompiler(token.NewFileSet(), "gc", exportData)
}

func load(t *testing.T) goAPI {
	t.Helper()
	api, imports := goAPI{}, compiledPackages(t)
	for _, folders := range [][]string{wholePackages, shownPackages} {
		for _, folder := range folders {
			p, err := imports.Import(path.Join(module, folder))
			if err != nil {
				t.Fatalf("load the documented package %s: %v", folder, err)
			}
			api[folder] = p
		}
	}
	return api
}

func readUserDocs(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	for _, pattern := range userDocs {
		files, err := filepath.Glob(filepath.Join(moduleRoot(t), pattern))
		if err != nil || len(files) == 0 {
			t.Fatalf("no files match %s: %v", pattern, err)
		}
		for _, file := range files {
			content, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			all.Write(content)
		}
	}
	return all.String()
}

// roots are the whole packages, the names in prose, and every command and event.
func roots(api goAPI) (all []types.Object) {
	for _, folder := range wholePackages {
		all = append(all, exported(api[folder])...)
	}
	for _, p := range api {
		for _, name := range namedInProse {
			if name, ok := strings.CutPrefix(name, p.Name()+"."); ok {
				all = append(all, p.Scope().Lookup(name))
			}
		}
	}
	domain := api["domain"]
	for _, name := range []string{"Command", "Event"} {
		sealed := domain.Scope().Lookup(name).Type().Underlying().(*types.Interface)
		for _, object := range exported(domain) {
			if _, isType := object.(*types.TypeName); isType && types.Implements(object.Type(), sealed) {
				all = append(all, object)
			}
		}
	}
	return all
}

func TestOnlyDocumentedGoNamesMustStay(t *testing.T) {
	t.Parallel()
	const (
		docs   = "l := shop.Open(shop.Options{Rail: mine})\nl.Pay(1)"
		source = `package shop
type Ledger struct{}
type Options struct{ Rail Rail; Tuning int }
type Rail interface{ Send(Payment) }
type Payment struct{ Minor int64; Note string }
type Status string
const Paid Status = "PAID"
func Open(o Options) *Ledger { return nil }
func (*Ledger) Pay(minor int64) Status { return "" }
func (*Ledger) Compact() {}
func Helper() {}`
	)
	compile := func(source string) goAPI {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "shop.go", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		p, err := new(types.Config).Check("shop", files, []*ast.File{file}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return goAPI{"shop": p}
	}
	api := compile(source)
	promised := api.promised(docs, nil)
	released := api.lines(func(name string) bool { return promised[name] })
	for _, c := range []struct{ old, new, want string }{
		{"func Helper() {}", "", ""},
		{"func (*Ledger) Compact() {}", "", ""},
		{"; Tuning int", "", ""},
		{"Note string", "Note, Memo string", ""},
		{"minor int64", "amount int64", ""},
		{"func Open", "func New", "shop.Open"},
		{"minor int64", "minor int", "shop.Ledger.Pay"},
		{"Rail Rail;", "", "shop.Options.Rail"},
		{"Send(Payment)", "Send(Payment); Query()", "shop.Rail"},
		{"; Note string", "", "shop.Payment.Note"},
		{`"PAID"`, `"paid"`, "shop.Paid"},
	} {
		if !strings.Contains(source, c.old) {
			t.Fatalf("the source has no %q", c.old)
		}
		current := compile(strings.Replace(source, c.old, c.new, 1)).lines(everything)
		if got := strings.Join(namesOf(missing(released, current)), ", "); got != c.want {
			t.Errorf("replacing %q with %q breaks %q, want %q", c.old, c.new, got, c.want)
		}
	}
}
