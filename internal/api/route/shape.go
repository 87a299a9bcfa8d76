package route

import (
	"reflect"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
)

// Shape is a schema that is prepared for checking texts: references are resolved, and each field of a struct
// knows its place. Its methods may be called concurrently.
type Shape struct {
	schema   *huma.Schema
	registry huma.Registry
	// freeText is the length in bytes up to which every string that is not empty is valid.
	freeText int
	isObject bool // the schema allows one
	isArray  bool
	isStruct bool // Read stores the fields one by one

	fields   []field
	required []int  // in fields
	others   *Shape // of further fields; nil if there may be none
	items    *Shape
}

type field struct {
	name  string
	index []int // in the struct
	*Shape
}

// AnyShape accepts any JSON text of a limited size.
var AnyShape = NewShape(nil, nil, nil)

// NewShape prepares a schema, which may be nil. t is the type that Read fills; nil if texts are only checked.
func NewShape(registry huma.Registry, schema *huma.Schema, t reflect.Type) *Shape {
	return shapes{registry, map[shapeKey]*Shape{}}.of(schema, t)
}

// Shape prepares the schema of a type. Like Schema, it panics after Wrap.
func (s *Router) Shape(v any) *Shape {
	return NewShape(s.OpenAPI().Components.Schemas, s.Schema(v), reflect.TypeOf(v))
}

// shapes remembers what it has prepared, since a schema may contain itself.
type shapes struct {
	registry huma.Registry
	known    map[shapeKey]*Shape
}

type shapeKey struct {
	schema *huma.Schema
	t      reflect.Type
}

var anySchema = &huma.Schema{}

func (all shapes) of(schema *huma.Schema, t reflect.Type) *Shape {
	if schema == nil {
		schema = anySchema
	} else if schema.Ref != "" {
		schema = all.registry.SchemaFromRef(schema.Ref)
	}
	if t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if s := all.known[shapeKey{schema, t}]; s != nil {
		return s
	}
	s := &Shape{schema: schema, registry: all.registry, freeText: freeText(schema)}
	all.known[shapeKey{schema, t}] = s
	s.isObject = schema.Type == "" || schema.Type == huma.TypeObject
	s.isArray = schema.Type == "" || schema.Type == huma.TypeArray
	s.isStruct = s.isObject && t != nil && t.Kind() == reflect.Struct
	for name, property := range schema.Properties {
		var place reflect.StructField
		if s.isStruct {
			place = fieldNamed(t, name)
		}
		s.fields = append(s.fields, field{name, place.Index, all.of(property, place.Type)})
	}
	for _, name := range schema.Required {
		s.required = append(s.required, s.fieldIndex([]byte(name)))
	}
	if others, _ := schema.AdditionalProperties.(*huma.Schema); s.isObject && schema.AdditionalProperties != false {
		s.others = all.of(others, nil)
	}
	if s.isArray {
		s.items = all.of(schema.Items, nil)
	}
	return s
}

func freeText(s *huma.Schema) int {
	hasForm := s.Pattern != "" || s.Format != "" || s.ContentEncoding != "" || s.Enum != nil || s.Const != nil
	needsSeveral := s.MinLength != nil && *s.MinLength > 1
	if s.Type != huma.TypeString || s.MaxLength == nil || hasForm || needsSeveral {
		return 0
	}
	return *s.MaxLength
}

// fieldIndex returns -1 for a name that the schema lacks.
func (s *Shape) fieldIndex(name []byte) int {
	return slices.IndexFunc(s.fields, func(f field) bool { return f.name == string(name) })
}

func (s *Shape) hasInAnyCase(name []byte) bool {
	return slices.ContainsFunc(s.fields, func(f field) bool { return strings.EqualFold(f.name, string(name)) })
}

// fieldNamed finds a field of a struct by its JSON name.
func fieldNamed(t reflect.Type, name string) reflect.StructField {
	for _, f := range reflect.VisibleFields(t) {
		if tagged, _, _ := strings.Cut(f.Tag.Get("json"), ","); tagged == name {
			return f
		}
	}
	panic("api: " + t.String() + " has no field that is tagged " + name)
}
