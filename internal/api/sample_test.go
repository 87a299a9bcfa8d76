package api

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
)

// served is the document as a client gets it.
func (w *world) served() (doc node) {
	w.t.Helper()
	w.want(w.send("", "GET", "/openapi.json", nil), 200, &doc)
	return doc
}

// route is an operation of the served document.
type operation struct {
	id, method, path string
	roles            []string
	permission       string
	op, doc          node
}

func routesOf(doc node) (all []operation) {
	for path := range in(doc, "paths") {
		for method := range in(doc, "paths", path) {
			op := in(doc, "paths", path, method)
			permission, _ := op["x-permission"].(string)
			all = append(all, operation{
				id: op["operationId"].(string), method: strings.ToUpper(method), path: path, roles: texts(op["x-roles"]), permission: permission, op: op, doc: doc,
			})
		}
	}
	slices.SortFunc(all, func(a, b operation) int { return strings.Compare(a.id, b.id) })
	return all
}

// at is the route's path and query for a merchant. It names no agent or payout that exists, so that
// calling one route does not change the response of another.
func (r *operation) at(merchant string) string {
	values := map[string]string{"merchant": merchant, "agent": "nobody"}
	if r.id == "book-lost-payout" { // it creates the payout, which must not exist for the other routes
		values["payout"] = "P2V7K9M4X1QRT8WY6ZJ3M"
	}
	return r.target(values)
}

// body is one that the document allows; nil where there is none.
func (r *operation) body(t *testing.T) any {
	t.Helper()
	for kind, content := range in(r.op, "requestBody", "content") {
		if kind == "application/yaml" { // an alternative to JSON
			continue
		}
		text, err := json.Marshal(sample(r.doc, in(content, "schema")))
		if err != nil {
			t.Fatal(err)
		}
		if kind == "application/x-ndjson" {
			return string(text) + "\n"
		}
		return string(text)
	}
	return nil
}

// contentType is the type of its body; JSON's where there is none.
func (r *operation) contentType() string {
	for kind := range in(r.op, "requestBody", "content") {
		if kind != "application/yaml" {
			return kind
		}
	}
	return "application/json"
}

// sample is a value that a schema allows, with what it needs and nothing more.
func sample(doc, schema node) any {
	schema = resolved(doc, schema)
	if examples, ok := schema["examples"].([]any); ok {
		return examples[0]
	}
	if values, ok := schema["enum"].([]any); ok {
		return values[0]
	}
	switch kind := texts(schema["type"]); {
	case slices.Contains(kind, "object"):
		out := node{}
		for _, name := range texts(schema["required"]) {
			out[name] = sample(doc, in(schema, "properties", name))
		}
		return out
	case slices.Contains(kind, "array"):
		if schema["minItems"] != nil {
			return []any{sample(doc, in(schema, "items"))}
		}
		return []any{}
	case slices.Contains(kind, "integer"), slices.Contains(kind, "number"):
		return 1
	case slices.Contains(kind, "boolean"):
		return false
	case schema["format"] == "date-time":
		return "2026-03-02T09:00:00Z"
	case slices.Contains(kind, "string"):
		return "text"
	}
	return node{}
}

// every test of the document's routes meets all of them.
func TestRoutesOf(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	all := routesOf(w.served())
	if len(all) < 70 {
		t.Fatalf("only %d routes", len(all))
	}
	for _, r := range all {
		if strings.Contains(r.at("m1"), "{") {
			t.Errorf("%s: the path %s has a part that no test fills", r.id, r.at("m1"))
		}
		if r.method == http.MethodGet && r.body(t) != nil {
			t.Errorf("%s: a GET with a body", r.id)
		}
	}
}
