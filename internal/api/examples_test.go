package api

import (
	"fmt"
	"maps"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/uuid"
	"go.yaml.in/yaml/v4"
)

// examplesFile is how messages name the file that adds to the document's examples.
const examplesFile = "internal/api/testdata/examples.yaml"

type exampleAdditions struct {
	Parameters map[string]string
	Bodies     map[string]any
}

var extraExamples = sync.OnceValue(func() (file exampleAdditions) {
	content, err := os.ReadFile("../../" + examplesFile)
	if err == nil {
		err = yaml.Unmarshal(content, &file)
	}
	if err != nil {
		panic(fmt.Errorf("read %s: %w", examplesFile, err))
	}
	return file
})

// requiredParameters are those of the path and the query that a request must have.
func (r *operation) requiredParameters() (all []node) {
	parameters, _ := r.op["parameters"].([]any)
	for _, p := range parameters {
		if p := p.(node); p["required"] == true && (p["in"] == "path" || p["in"] == "query") {
			all = append(all, p)
		}
	}
	return all
}

// target is the route's path and query. Parameters that values does not name get their examples.
func (r *operation) target(values map[string]string) string {
	path, query := r.path, url.Values{}
	for _, p := range r.requiredParameters() {
		name := p["name"].(string)
		value := extraExamples().Parameters[name]
		if given, ok := values[name]; ok {
			value = given
		} else if documented := texts(in(p, "schema")["examples"]); documented != nil {
			value = documented[0]
		}
		if p["in"] == "query" {
			query.Set(name, value)
		} else {
			path = strings.ReplaceAll(path, "{"+name+"}", url.PathEscape(value))
		}
	}
	return strings.TrimSuffix(path+"?"+query.Encode(), "?")
}

// TestExamplesAreDeclaredOnce requires an example for every parameter, and no unused entry in the file.
func TestExamplesAreDeclaredOnce(t *testing.T) {
	t.Parallel()
	file := extraExamples()
	parameters, bodies := maps.Clone(file.Parameters), maps.Clone(file.Bodies)
	for _, r := range routesOf(newWorld(t).served()) {
		for _, p := range r.requiredParameters() {
			if name := p["name"].(string); in(p, "schema")["examples"] == nil {
				delete(parameters, name)
				if file.Parameters[name] == "" {
					t.Errorf("%s: parameter %s has no example: give it an `example` tag, or a value under parameters in %s", r.id, name, examplesFile)
				}
			}
		}
		if r.op["requestBody"] != nil {
			delete(bodies, r.id)
		}
	}
	for name := range parameters {
		t.Errorf("%s: remove parameter %s: no route needs it", examplesFile, name)
	}
	for id := range bodies {
		t.Errorf("%s: remove body %s: no operation with that ID has a body", examplesFile, id)
	}
}

// exampleRequest is a route's example, addressed to the merchant of world.open.
type exampleRequest struct {
	w      *world
	routes []operation
	route  *operation
	token  string
	values map[string]string // replace the examples of parameters
	fields node              // of a JSON body
	body   any               // if not nil, it is sent instead of fields
}

// exampleCallers are tried in order, so that the least privileged of a route's roles calls it.
var exampleCallers = []string{asAgent, asOwner, asPlatform, asAuditor, "finance::fay", "processor::sandbox"}

func (w *world) example(routes []operation, id string) *exampleRequest {
	w.t.Helper()
	i := slices.IndexFunc(routes, func(r operation) bool { return r.id == id })
	if i < 0 {
		w.t.Fatalf("no operation has the ID %s", id)
	}
	r := &routes[i]
	q := &exampleRequest{w: w, routes: routes, route: r, values: map[string]string{"merchant": "m1"}, fields: node{}}
	beyondAgent := r.permission == "approve" || id == "open-dispute" // an agent opens only one kind of case
	for _, token := range exampleCallers {
		role, _, _ := strings.Cut(token, ":")
		mayNot := token == asAgent && beyondAgent
		if slices.Contains(r.roles, role) && !mayNot {
			q.token = token
			break
		}
	}
	if schema := in(r.op, "requestBody", "content", r.contentType(), "schema"); schema != nil {
		documented, _ := sample(r.doc, schema).(node)
		maps.Copy(q.fields, documented)
	}
	if extra, ok := extraExamples().Bodies[id].(node); ok {
		maps.Copy(q.fields, extra)
	} else {
		q.body = extraExamples().Bodies[id]
	}
	return q
}

// other is another route's example, with the parameter values that q has now.
func (q *exampleRequest) other(id string) *exampleRequest {
	other := q.w.example(q.routes, id)
	other.values = maps.Clone(q.values)
	return other
}

// with is a copy of q in which some fields of the body are replaced.
func (q *exampleRequest) with(fields node) *exampleRequest {
	changed := *q
	changed.fields = maps.Clone(q.fields)
	maps.Copy(changed.fields, fields)
	return &changed
}

func (q *exampleRequest) send(key string) reply {
	q.w.t.Helper()
	r, body := q.route, q.body
	if body == nil && (len(q.fields) > 0 || in(r.op, "requestBody")["required"] == true) {
		body = q.fields
	}
	return q.w.send(q.token, r.method, r.target(q.values), body, "Content-Type", r.contentType(), "Idempotency-Key", key)
}

// do sends the request under a new key, and requires that it succeeds.
func (q *exampleRequest) do() {
	q.w.t.Helper()
	if got := q.send(uuid.NewString()); got.StatusCode >= 300 {
		q.w.t.Fatalf("the example of %s got status %d: %s", q.route.id, got.StatusCode, got.body)
	}
}
