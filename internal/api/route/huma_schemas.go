package route

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"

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

// inexact marks a field's name for huma.Validate. No decoded text has this byte, which is not UTF-8.
const inexact = "\xff"

// ExactNames prepares a decoded value for huma.Validate, which by default takes "Reason" for "reason".
// All our fields are lowercase ASCII, so it marks every other name. mistakeOf removes the mark.
func ExactNames(v any) {
	switch v := v.(type) {
	case map[string]any:
		var others []string
		for name, member := range v {
			ExactNames(member)
			if strings.ContainsFunc(name, func(c rune) bool { return c >= utf8.RuneSelf || 'A' <= c && c <= 'Z' }) {
				others = append(others, name)
			}
		}
		for _, name := range others {
			v[name+inexact] = v[name]
			delete(v, name)
		}
	case []any:
		for _, member := range v {
			ExactNames(member)
		}
	}
}

// readBody is StrictJSON for huma, which decodes a body into an any only to validate it.
func readBody(data []byte, v any) error {
	err := StrictJSON(data, v)
	if untyped, ok := v.(*any); ok {
		ExactNames(*untyped)
	}
	return err
}
