package api

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/internal/dev/test/compat"
)

// node is an object of an OpenAPI document.
type node = map[string]any

// breaking lists what a client of the old document can't rely on any more in the new
// one. What was added is no break: readers ignore members that they do not know, and
// nobody has to send what was not needed.
func breaking(old, now node) []compat.Break {
	b := &breaks{old: old, now: now, seen: map[string]bool{}}
	for _, path := range slices.Sorted(maps.Keys(in(old, "paths"))) {
		for _, method := range slices.Sorted(maps.Keys(in(old, "paths", path))) {
			was, is := in(old, "paths", path, method), in(now, "paths", path, method)
			at := strings.ToUpper(method) + " " + path
			if is == nil {
				b.tell(at, "the operation is gone")
				continue
			}
			b.operation(at, was, is)
		}
	}
	return b.found
}

type breaks struct {
	old, now node
	seen     map[string]bool // pairs of references under comparison: schemas may name themselves
	found    []compat.Break
}

func (b *breaks) tell(at, format string, args ...any) {
	b.found = append(b.found, compat.Break{Name: subject(at), What: at + ": " + fmt.Sprintf(format, args...)})
}

func (b *breaks) tellMember(at, member, what string) {
	b.found = append(b.found, compat.Break{Name: subject(at + "." + member), What: at + ": member " + member + " " + what})
}

// subject is the changelog's name for a location: "METHOD /path", or "Schema.field".
func subject(at string) string {
	words := strings.Fields(strings.NewReplacer(" in requests", "", " in answers", "", "[]", "").Replace(at))
	return strings.Join(words[:min(len(words), 2)], " ")
}

// in walks down objects; nil where there is none.
func in(v any, path ...string) node {
	for _, name := range path {
		m, _ := v.(node)
		v = m[name]
	}
	m, _ := v.(node)
	return m
}

// resolved follows a reference within its document.
func resolved(doc, n node) node {
	for range 10 {
		ref, ok := n["$ref"].(string)
		if !ok {
			return n
		}
		n = in(doc, strings.Split(strings.TrimPrefix(ref, "#/"), "/")...)
	}
	return n
}

func texts(v any) (out []string) {
	switch v := v.(type) {
	case string:
		return []string{v}
	case []any:
		for _, e := range v {
			out = append(out, fmt.Sprint(e))
		}
	}
	return out
}

func (b *breaks) operation(at string, was, is node) {
	if was["operationId"] != is["operationId"] {
		b.tell(at, "it was called %v and is called %v", was["operationId"], is["operationId"])
	}
	for _, role := range texts(was["x-roles"]) {
		if !slices.Contains(texts(is["x-roles"]), role) {
			b.tell(at, "role %s may not use it any more", role)
		}
	}
	b.parameters(at, was, is)
	wasBody, isBody := in(was, "requestBody"), in(is, "requestBody")
	switch {
	case isBody["required"] == true && wasBody["required"] != true:
		b.tell(at, "it needs a body now")
	case wasBody != nil && isBody == nil:
		b.tell(at, "it takes no body any more")
	}
	b.contents(at+" request", in(wasBody, "content"), in(isBody, "content"), true)
	for status := range in(was, "responses") {
		wasAnswer, isAnswer := resolved(b.old, in(was, "responses", status)), resolved(b.now, in(is, "responses", status))
		if isAnswer == nil {
			b.tell(at, "it does not answer %s any more", status)
			continue
		}
		for name := range in(wasAnswer, "headers") {
			if in(isAnswer, "headers", name) == nil {
				b.tell(at, "answer %s has no header %s any more", status, name)
			}
		}
		b.contents(at+" answer "+status, in(wasAnswer, "content"), in(isAnswer, "content"), false)
	}
}

func (b *breaks) parameters(at string, was, is node) {
	list := func(op node) map[string]node {
		out := map[string]node{}
		params, _ := op["parameters"].([]any)
		for _, p := range params {
			p := p.(node)
			out[fmt.Sprint(p["in"], " ", p["name"])] = p
		}
		return out
	}
	before, after := list(was), list(is)
	for name, p := range before {
		if after[name] == nil {
			b.tell(at, "parameter %s is gone", name)
			continue
		}
		b.schema(at+" parameter "+name, in(p, "schema"), in(after[name], "schema"), true)
	}
	for name, p := range after {
		if p["required"] == true && (before[name] == nil || before[name]["required"] != true) {
			b.tell(at, "parameter %s is needed now", name)
		}
	}
}

func (b *breaks) contents(at string, was, is node, request bool) {
	for kind := range was {
		if is[kind] == nil {
			if is != nil || !request {
				b.tell(at, "there is no %s any more", kind)
			}
			continue
		}
		b.schema(at, in(was, kind, "schema"), in(is, kind, "schema"), request)
	}
}

// bounds are keywords by which a schema takes less: the sign says which way.
var bounds = map[string]int{
	"maxLength": -1, "maximum": -1, "maxItems": -1, "exclusiveMaximum": -1, "minLength": 1, "minimum": 1, "minItems": 1, "exclusiveMinimum": 1,
}

// schema compares in the direction in which values flow: of a request nothing may be
// taken away, in an answer nothing may be left out or become something else.
func (b *breaks) schema(at string, was, is node, request bool) {
	if ref, ok := was["$ref"].(string); ok {
		if formats, _ := is["anyOf"].([]any); len(formats) > 0 && in(formats[0])["$ref"] == ref {
			is = in(formats[0]) // the default format; a client asks for the others
		}
		key := fmt.Sprint(ref, is["$ref"], request)
		if b.seen[key] {
			return
		}
		b.seen[key] = true
		at = strings.TrimPrefix(ref, "#/components/schemas/")
		if request {
			at += " in requests"
		} else {
			at += " in answers"
		}
	}
	was, is = resolved(b.old, was), resolved(b.now, is)
	if was == nil || is == nil {
		return
	}
	b.kind(at, was, is, request)
	required := func(n node) []string { return texts(n["required"]) }
	for name := range in(was, "properties") {
		member := in(is, "properties", name)
		if member == nil {
			b.tellMember(at, name, "is gone")
			continue
		}
		if !request && slices.Contains(required(was), name) && !slices.Contains(required(is), name) {
			b.tellMember(at, name, "may be left out now")
		}
		b.schema(at+"."+name, in(was, "properties", name), member, request)
	}
	for _, name := range required(is) {
		if request && !slices.Contains(required(was), name) {
			b.tellMember(at, name, "is needed now")
		}
	}
	b.schema(at+"[]", in(was, "items"), in(is, "items"), request)
}

func (b *breaks) kind(at string, was, is node, request bool) {
	less, more := texts(was["type"]), texts(is["type"]) // what must still be among what
	if !request {
		less, more = more, less
	}
	for _, t := range less {
		if len(more) > 0 && !slices.Contains(more, t) {
			b.tell(at, "its type was %v and is %v", was["type"], is["type"])
			break
		}
	}
	if looser := request && is["format"] == nil; !looser && !reflect.DeepEqual(was["format"], is["format"]) {
		b.tell(at, "its format was %v and is %v", was["format"], is["format"])
	}
	if !request {
		return
	}
	if len(was) == 0 && len(is) > 0 {
		return // it said nothing before
	}
	if is["enum"] != nil {
		for _, v := range texts(was["enum"]) {
			if !slices.Contains(texts(is["enum"]), v) {
				b.tell(at, "%s is none of its values any more", v)
			}
		}
		if was["enum"] == nil {
			b.tell(at, "it takes only some values now")
		}
	}
	if is["pattern"] != nil && was["pattern"] != is["pattern"] {
		b.tell(at, "its pattern was %v and is %v", was["pattern"], is["pattern"])
	}
	for name, sign := range bounds {
		if is[name] == nil {
			continue
		}
		now, _ := number64(is[name])
		before, bounded := number64(was[name])
		if !bounded || (now-before)*float64(sign) > 0 {
			b.tell(at, "%s was %v and is %v", name, was[name], is[name])
		}
	}
}

func number64(v any) (float64, bool) {
	switch v := v.(type) {
	case int:
		return float64(v), true
	case float64:
		return v, true
	}
	return 0, false
}

// TestBreakingSees changes a document in each way that breaks a client, and in ways
// that don't.
func TestBreakingSees(t *testing.T) {
	t.Parallel()
	const document = `
paths:
  /things/{id}:
    put:
      operationId: put-thing
      x-roles: [owner, agent]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string, maxLength: 64}}
        - {name: deep, in: query, schema: {type: integer, minimum: 0}}
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}, application/cbor: {schema: {}}}}
      responses:
        "200": {headers: {ETag: {}}, content: {application/json: {schema: {$ref: '#/components/schemas/Thing'}}}}
        "404": {$ref: '#/components/responses/NotFound'}
components:
  responses: {NotFound: {content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}}}
  schemas:
    Problem: {type: object, required: [code], properties: {code: {type: string}}}
    Thing:
      type: object
      required: [name]
      properties:
        name: {type: string, maxLength: 10}
        kind: {type: string, enum: [a, b]}
        text: {type: [string, "null"], pattern: "^x"}
        at: {type: string, format: date-time}
        parts: {type: array, maxItems: 5, items: {$ref: '#/components/schemas/Thing'}}
`
	put := []string{"paths", "/things/{id}", "put"}
	thing := []string{"components", "schemas", "Thing"}
	for _, tt := range []struct {
		name   string
		change func(doc node)
		want   string // in what is told; "" for nothing
	}{
		{"nothing", func(node) {}, ""},
		{"an operation goes", func(d node) { delete(in(d, "paths", "/things/{id}"), "put") }, "`PUT /things/{id}` PUT /things/{id}: the operation is gone"},
		{"a path goes", func(d node) { delete(in(d, "paths"), "/things/{id}") }, "the operation is gone"},
		{"another name", func(d node) { in(d, put...)["operationId"] = "x" }, "it was called put-thing"},
		{"a role goes", func(d node) { in(d, put...)["x-roles"] = []any{"owner"} }, "role agent may not"},
		{"a parameter goes", func(d node) { op := in(d, put...); op["parameters"] = op["parameters"].([]any)[:1] }, "parameter query deep is gone"},
		{"a parameter is needed", func(d node) { in(d, put...)["parameters"].([]any)[1].(node)["required"] = true }, "parameter query deep is needed now"},
		{"a new one is needed", func(d node) {
			op := in(d, put...)
			op["parameters"] = append(op["parameters"].([]any), node{"name": "n", "in": "header", "required": true})
		}, "parameter header n is needed now"},
		{"a new one is not needed", func(d node) {
			op := in(d, put...)
			op["parameters"] = append(op["parameters"].([]any), node{"name": "n", "in": "header"})
		}, ""},
		{"a parameter is shorter", func(d node) { in(in(d, put...)["parameters"].([]any)[0], "schema")["maxLength"] = 32 }, "`PUT /things/{id}` PUT /things/{id} parameter path id: maxLength was 64"},
		{"a body is needed", func(d node) { in(d, append(put, "requestBody")...)["required"] = true }, "it needs a body now"},
		{"no body", func(d node) { delete(in(d, put...), "requestBody") }, "it takes no body any more"},
		{"a body's type goes", func(d node) { delete(in(d, append(put, "requestBody", "content")...), "application/cbor") }, "there is no application/cbor"},
		{"an answer goes", func(d node) { delete(in(d, append(put, "responses")...), "404") }, "it does not answer 404 any more"},
		{"an answer comes", func(d node) { in(d, append(put, "responses")...)["409"] = node{} }, ""},
		{"a header goes", func(d node) { delete(in(d, append(put, "responses", "200", "headers")...), "ETag") }, "no header ETag"},
		{"an answer's member goes", func(d node) { delete(in(d, "components", "schemas", "Problem", "properties"), "code") }, "`Problem.code` Problem in answers: member code is gone"},
		{"an answer's member may be left out", func(d node) { delete(in(d, "components", "schemas", "Problem"), "required") }, "member code may be left out now"},
		{"an answer's type widens", func(d node) {
			in(d, "components", "schemas", "Problem", "properties", "code")["type"] = []any{"string", "null"}
		}, "Problem in answers.code: its type was"},
		{"a request's member goes", func(d node) { delete(in(d, append(thing, "properties")...), "text") }, "Thing in requests: member text is gone"},
		{"a request's member is needed", func(d node) { in(d, thing...)["required"] = []any{"name", "kind"} }, "member kind is needed now"},
		{"a member comes", func(d node) { in(d, append(thing, "properties")...)["more"] = node{"type": "string"} }, ""},
		{"a type narrows", func(d node) { in(d, append(thing, "properties", "text")...)["type"] = "string" }, "`Thing.text` Thing in requests.text: its type was"},
		{"a type changes", func(d node) { in(d, append(thing, "properties", "name")...)["type"] = "integer" }, "Thing in answers.name: its type was"},
		{"a value goes", func(d node) { in(d, append(thing, "properties", "kind")...)["enum"] = []any{"a"} }, "b is none of its values"},
		{"a value comes", func(d node) { in(d, append(thing, "properties", "kind")...)["enum"] = []any{"a", "b", "c"} }, ""},
		{"values come to be", func(d node) { in(d, append(thing, "properties", "name")...)["enum"] = []any{"a"} }, "it takes only some values now"},
		{"a pattern changes", func(d node) { in(d, append(thing, "properties", "text")...)["pattern"] = "^y" }, "its pattern was"},
		{"a pattern goes", func(d node) { delete(in(d, append(thing, "properties", "text")...), "pattern") }, ""},
		{"a format changes", func(d node) { in(d, append(thing, "properties", "at")...)["format"] = "date" }, "its format was date-time"},
		{"shorter", func(d node) { in(d, append(thing, "properties", "name")...)["maxLength"] = 9 }, "maxLength was 10 and is 9"},
		{"longer", func(d node) { in(d, append(thing, "properties", "name")...)["maxLength"] = 11 }, ""},
		{"bounded", func(d node) { in(d, append(thing, "properties", "at")...)["minLength"] = 1 }, "minLength was <nil> and is 1"},
		{"fewer", func(d node) { in(d, append(thing, "properties", "parts")...)["maxItems"] = 4 }, "maxItems was 5 and is 4"},
	} {
		var old, now node
		for _, doc := range []*node{&old, &now} {
			if err := yaml.Unmarshal([]byte(document), doc); err != nil {
				t.Fatal(err)
			}
		}
		tt.change(now)
		var found string
		for _, b := range breaking(old, now) {
			found += "`" + b.Name + "` " + b.What + "\n"
		}
		if tt.want == "" && found != "" || !strings.Contains(found, tt.want) {
			t.Errorf("%s: told %q, want %q", tt.name, found, tt.want)
		}
	}
}
