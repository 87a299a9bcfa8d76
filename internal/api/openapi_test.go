package api

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/dev/test/compat"
)

// inDocs is the committed document.
var inDocs = filepath.Join("..", "..", "docs", "reference", "openapi.yaml")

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

// The committed document is the served one.
func TestOpenAPI(t *testing.T) {
	t.Parallel()
	want := document(t)
	committed, err := os.ReadFile(inDocs)
	if err != nil && !os.IsNotExist(err) {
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
	t.Errorf("%s is not what is served: AMENDS_UPDATE=1 go test ./api -run TestOpenAPI$", inDocs)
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

// What clients of the last release rely on stays, unless the changelog gives the upgrade step.
func TestReleasedOpenAPI(t *testing.T) {
	t.Parallel()
	current := document(t)
	released := compat.Released(t, "openapi.yaml", current)
	compat.Require(t, breaking(parsed(t, released), parsed(t, current)))
}
