package route

import (
	"bytes"
	"reflect"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/internal/format/sheet/cell"
)

// BulkBody is a large request body that is parsed once, where huma parses a body to validate it and
// again to fill its struct. The operation must set SkipValidateBody. B may consist of structs,
// pointers, slices, strings, booleans and times.
type BulkBody[B any] struct {
	Value    B
	mistakes []error
}

// Schema implements huma.SchemaProvider.
func (*BulkBody[B]) Schema(registry huma.Registry) *huma.Schema {
	return registry.Schema(reflect.TypeFor[B](), true, "")
}

// Resolve implements huma.Resolver.
func (b *BulkBody[B]) Resolve(huma.Context) []error { return b.mistakes }

// readOnce is called by StrictJSON.
func (b *BulkBody[B]) readOnce(data []byte) error {
	var parsed any
	if err := readJSON(data, &parsed); err != nil {
		return err
	}
	var checked huma.ValidateResult
	registry, path := huma.NewMapRegistry(SchemaPrefix, huma.DefaultSchemaNamer), huma.NewPathBuffer(nil, 0)
	path.Push("body")
	huma.Validate(registry, b.Schema(registry), path, huma.ModeWriteToServer, parsed, &checked)
	if b.mistakes = checked.Errors; len(b.mistakes) > 0 {
		return nil
	}
	if bytes.Contains(data, []byte("null")) { // parsed lacks such fields, but unknown ones are errors
		return readJSON(data, &b.Value)
	}
	return fieldIndexes{}.fill(reflect.ValueOf(&b.Value).Elem(), parsed)
}

// fieldIndexes finds the fields of structs by their JSON names.
type fieldIndexes map[reflect.Type]map[string][]int

func (f fieldIndexes) of(t reflect.Type) map[string][]int {
	if f[t] == nil {
		f[t] = map[string][]int{}
		for _, field := range reflect.VisibleFields(t) {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			f[t][name] = field.Index
		}
	}
	return f[t]
}

// fill copies a value that is valid by the schema of its target.
func (f fieldIndexes) fill(to reflect.Value, value any) error {
	if to.Kind() == reflect.Pointer {
		to.Set(reflect.New(to.Type().Elem()))
		to = to.Elem()
	}
	switch value := value.(type) {
	case map[string]any:
		fields := f.of(to.Type())
		for name, member := range value {
			if err := f.fill(to.FieldByIndex(fields[name]), member); err != nil {
				return err
			}
		}
	case []any:
		to.Set(reflect.MakeSlice(to.Type(), len(value), len(value)))
		for i, item := range value {
			if err := f.fill(to.Index(i), item); err != nil {
				return err
			}
		}
	case string:
		if to.Kind() == reflect.Struct {
			return to.Addr().Interface().(*time.Time).UnmarshalText([]byte(value))
		}
		to.SetString(cell.Tidy(value))
	default:
		to.Set(reflect.ValueOf(value))
	}
	return nil
}
