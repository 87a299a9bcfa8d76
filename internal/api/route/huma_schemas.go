package route

import (
	"encoding/json"
	"reflect"
	"strconv"

	"github.com/danielgtaylor/huma/v2"
)

// schemas is a registry whose content does not depend on huma's package variables.
type schemas struct {
	huma.Registry
	visited map[*huma.Schema]bool
	sealed  bool // see Router.Wrap
}

func newSchemas() *schemas {
	r := &schemas{Registry: huma.NewMapRegistry(SchemaPrefix, huma.DefaultSchemaNamer), visited: map[*huma.Schema]bool{}}
	humaError := reflect.TypeOf(huma.NewError(0, ""))
	for humaError.Kind() == reflect.Pointer {
		humaError = humaError.Elem()
	}
	r.RegisterTypeAlias(humaError, reflect.TypeFor[Problem]())
	return r
}

// Schema implements huma.Registry. It writes to maps that requests read without a lock, even for a known
// type. The panic fails any test of such a request, where a race would end the process in production.
func (r *schemas) Schema(t reflect.Type, allowRef bool, hint string) *huma.Schema {
	if r.sealed {
		panic("api: the schema of " + t.String() + " was requested after registration; get it when the route is added")
	}
	s := r.Registry.Schema(t, allowRef, hint)
	r.forbidNullArrays(s)
	return s
}

// forbidNullArrays undoes huma.DefaultArrayNullable. It visits a schema once, so later changes last.
func (r *schemas) forbidNullArrays(s *huma.Schema) {
	if s == nil || r.visited[s] {
		return
	}
	r.visited[s] = true
	if s.Type == huma.TypeArray {
		s.Nullable = false
	}
	values, _ := s.AdditionalProperties.(*huma.Schema)
	r.forbidNullArrays(values)
	r.forbidNullArrays(s.Items)
	r.forbidNullArrays(r.SchemaFromRef(s.Ref))
	for _, property := range s.Properties {
		r.forbidNullArrays(property)
	}
}

// MarshalJSON implements json.Marshaler.
func (r *schemas) MarshalJSON() ([]byte, error) { return json.Marshal(r.Map()) }

// describeProblems corrects the media type of an operation's errors, which huma takes from its error type.
func describeProblems(doc *huma.OpenAPI, op *huma.Operation) {
	for _, status := range op.Errors {
		problem := &huma.MediaType{Schema: schemaOf(doc.Components.Schemas, Problem{})}
		op.Responses[strconv.Itoa(status)].Content = map[string]*huma.MediaType{problemJSON: problem}
	}
}
