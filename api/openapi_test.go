package api

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"go.yaml.in/yaml/v3"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/internal/route"
)

// inDocs is the committed document.
var inDocs = filepath.Join("..", "docs", "reference", "openapi.yaml")

// document is the served document, without the program's version.
func document(t *testing.T) []byte {
	t.Helper()
	b, err := New(Options{Version: "v1"}).OpenAPI().YAML()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func parsed(t *testing.T, b []byte) (doc node) {
	t.Helper()
	if err := yaml.Unmarshal(b, &doc); err != nil {
		t.Fatal(err)
	}
	return doc
}

// The committed document is the served one, and what clients rely on stays.
func TestOpenAPI(t *testing.T) {
	t.Parallel()
	want := document(t)
	committed, err := os.ReadFile(inDocs)
	if err == nil {
		if found := breaking(parsed(t, committed), parsed(t, want)); len(found) > 0 && os.Getenv("AMENDS_UPDATE") != "breaking" {
			t.Errorf("clients of %s break:\n  %s\nIf it must be: AMENDS_UPDATE=breaking go test ./api -run TestOpenAPI$, and say so in CHANGELOG.md",
				inDocs, strings.Join(found, "\n  "))
			return
		}
	} else if !os.IsNotExist(err) {
		t.Fatal(err)
	}
	if bytes.Equal(committed, want) {
		return
	}
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(inDocs, want, 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	t.Errorf("%s is not what is served; nothing in it breaks clients: AMENDS_UPDATE=1 go test ./api -run TestOpenAPI$", inDocs)
}

// Every operation has an entry in the access table, every entry an operation, and the
// document says what the table says.
func TestEveryEntryHasARoute(t *testing.T) {
	t.Parallel()
	doc := New(Options{}).OpenAPI()
	var all []string
	for _, item := range doc.Paths {
		for _, op := range route.Operations(item) {
			all = append(all, op.OperationID)
			entry := access.Of(op.OperationID)
			if (entry.Scope == access.Open) != (len(op.Security) == 0) {
				t.Errorf("%s: a token is needed: %v; its scope is %s", op.OperationID, len(op.Security) > 0, entry.Scope)
			}
			if (entry.Scope == access.Merchant) != strings.HasPrefix(op.Path, "/v1/merchants/{merchant}") {
				t.Errorf("%s has the scope %s and the path %s", op.OperationID, entry.Scope, op.Path)
			}
			if op.Summary == "" || len(slices.DeleteFunc(slices.Clone(op.Tags), func(tag string) bool { return tag == "common" })) != 1 || !slices.ContainsFunc(doc.Tags, func(tag *huma.Tag) bool { return tag.Name == op.Tags[0] }) {
				t.Errorf("%s has the summary %q and the tags %v", op.OperationID, op.Summary, op.Tags)
			}
		}
	}
	for _, e := range access.Entries() {
		if !slices.Contains(all, e.Operation) {
			t.Errorf("%s is in the access table, and there is no such route", e.Operation)
		}
	}
	slices.Sort(all)
	if n := len(slices.Compact(all)); n != len(access.Entries()) {
		t.Errorf("%d operations, %d entries", n, len(access.Entries()))
	}
}

// What clients of a release rely on stays. internal/dev/test/compat/check names its document.
func TestReleasedOpenAPI(t *testing.T) {
	t.Parallel()
	names := filepath.SplitList(os.Getenv("AMENDS_RELEASED_OPENAPI"))
	if len(names) == 0 {
		t.Skip("AMENDS_RELEASED_OPENAPI names no document: make compat does")
	}
	current := parsed(t, document(t))
	for _, name := range names {
		released, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if found := breaking(parsed(t, released), current); len(found) > 0 {
			t.Errorf("clients of %s break:\n  %s", name, strings.Join(found, "\n  "))
		}
	}
}
