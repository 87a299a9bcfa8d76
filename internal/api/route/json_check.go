package route

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/validation"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// maxUntyped limits the values of a body for which its schema states no limit. The largest
// policy has fewer.
const maxUntyped = 5_000

// Check validates a text. It decodes one scalar at a time: maps of the whole could take a hundred times its size.
func (s *Shape) Check(text []byte) *Problem { return s.check(text, reflect.Value{}) }

// Read is Check, and fills v, a pointer to the shape's type, in the same pass. After a problem, v is of no use.
func (s *Shape) Read(text []byte, v any) *Problem { return s.check(text, reflect.ValueOf(v).Elem()) }

func (s *Shape) check(text []byte, to reflect.Value) *Problem {
	text = bytes.TrimPrefix(text, byteOrderMark)
	if !utf8.Valid(text) { // its names would become other names
		return BadRequest("body", "the request body must be valid UTF-8")
	}
	if !json.Valid(text) {
		return BadRequest("body", json.Unmarshal(text, new(struct{})).Error()) // names the syntax error
	}
	c := jsonCheck{rest: text}
	if c.value(s, to); len(c.found.Errors) > 0 {
		c.locate(0, "body")
		return FromHuma(http.StatusBadRequest, InvalidRequest, c.found.Errors...)
	}
	if c.untyped == 0 { // all names are the schema's, each once
		return nil
	}
	if err := UniqueMembers(text); err != nil {
		return BadRequest("body", err.Error())
	}
	return nil
}

// jsonCheck walks a text whose syntax is valid.
type jsonCheck struct {
	rest    []byte
	found   huma.ValidateResult
	here    huma.PathBuffer // stays empty: see locate
	untyped int             // values so far that count toward maxUntyped
}

func (c *jsonCheck) done() bool { return len(c.found.Errors) >= mistakesTold || c.untyped > maxUntyped }

func (c *jsonCheck) fail(format string, args ...any) {
	if !c.done() {
		c.found.Addf(&c.here, nil, format, args...)
	}
}

// locate puts a step before the locations of the errors from an index on. So a valid text costs no path.
func (c *jsonCheck) locate(from int, step string) {
	for _, err := range c.found.Errors[from:] {
		if detail, ok := errors.AsType[*huma.ErrorDetail](err); ok {
			detail.Location = step + detail.Location
		}
	}
}

func (c *jsonCheck) countUntyped() {
	if c.untyped == maxUntyped {
		c.fail("expected at most %d values", maxUntyped)
	}
	c.untyped++
}

// value checks the next value, and stores it unless to is the zero Value.
func (c *jsonCheck) value(s *Shape, to reflect.Value) {
	first, start := c.peek(), c.rest
	switch {
	case c.done():
		c.skip()
	case first == '{' && s.isStruct:
		c.object(s, to)
		return
	case first == '{' && s.isObject:
		c.object(s, reflect.Value{})
	case first == '[' && s.isArray:
		c.array(s)
	case first == '"':
		if c.text(s, to) {
			return
		}
	default:
		huma.Validate(s.registry, s.schema, &c.here, huma.ModeWriteToServer, scalar(c.skip()), &c.found)
	}
	if !to.IsValid() || len(c.found.Errors) > 0 {
		return
	}
	if err := decodeChecked(start[:len(start)-len(c.rest)], to.Addr().Interface()); err != nil {
		c.fail("%s", err)
	}
}

// text checks a string, and reports whether it has also stored it.
func (c *jsonCheck) text(s *Shape, to reflect.Value) bool {
	raw := unquoted(c.skip())
	if to.Kind() == reflect.Struct {
		at, isTime := to.Addr().Interface().(*time.Time)
		if isTime && at.UnmarshalText(raw) == nil { // is stricter than the schema's format
			return true
		}
	}
	text := string(raw)
	if text == "" || len(text) > s.freeText {
		huma.Validate(s.registry, s.schema, &c.here, huma.ModeWriteToServer, text, &c.found)
	}
	if to.Kind() != reflect.String {
		return false
	}
	to.SetString(cell.Tidy(text))
	return true
}

func (c *jsonCheck) array(s *Shape) {
	n, before, most := 0, len(c.found.Errors), s.schema.MaxItems
	for c.bracket(); c.peek() != ']'; n++ {
		if most == nil {
			c.countUntyped()
		}
		isBeyond := most != nil && n >= *most
		if c.done() || isBeyond {
			c.skip()
			continue
		}
		known := len(c.found.Errors)
		if c.value(s.items, reflect.Value{}); len(c.found.Errors) > known {
			c.locate(known, "["+strconv.Itoa(n)+"]")
		}
	}
	c.bracket()
	if most != nil && n > *most {
		c.found.Errors = c.found.Errors[:before] // the errors of its items would crowd this one out
		c.fail(validation.MsgExpectedMaxItems, *most)
	} else if least := s.schema.MinItems; least != nil && n < *least {
		c.fail(validation.MsgExpectedMinItems, *least)
	}
}

func (c *jsonCheck) object(s *Shape, to reflect.Value) {
	// Indexes of the schema's fields. Null is named, but not given. UniqueMembers looks at the other names.
	named, given, n := make([]int, 0, 16), make([]int, 0, 16), 0
	for c.bracket(); c.peek() != '}'; n++ {
		quoted := c.skip()
		if c.done() { // skips names and values alike
			continue
		}
		name := unquoted(quoted)
		i := s.fieldIndex(name)
		switch {
		case i < 0:
		case slices.Contains(named, i):
			c.fail("duplicate field %q", name)
		case c.peek() == 'n':
			named = append(named, i)
		default:
			named, given = append(named, i), append(given, i)
		}
		known := len(c.found.Errors)
		if c.field(s, i, name, to); len(c.found.Errors) > known {
			c.locate(known, "."+string(name))
		}
	}
	c.bracket()
	if most := s.schema.MaxProperties; most != nil && n > *most {
		c.fail(validation.MsgExpectedMaxProperties, *most)
	}
	for _, i := range s.required {
		if !slices.Contains(given, i) {
			c.fail(validation.MsgExpectedRequiredProperty, s.fields[i].name)
		}
	}
}

// field checks the value of an object's field i, which is -1 if the schema lacks it.
func (c *jsonCheck) field(of *Shape, i int, name []byte, to reflect.Value) {
	if i < 0 {
		c.countUntyped()
	}
	isKnown, isOmitted := i >= 0 || of.others != nil, false
	if c.peek() == 'n' { // a misspelt name is refused even then
		isOmitted = isKnown || of.hasInAnyCase(name)
	}
	switch {
	case isOmitted:
		c.skip()
	case !isKnown:
		c.fail("%s", validation.MsgUnexpectedProperty)
		c.skip()
	case i < 0:
		c.value(of.others, reflect.Value{})
	case to.IsValid():
		c.value(of.fields[i].Shape, allocated(to.FieldByIndex(of.fields[i].index)))
	default:
		c.value(of.fields[i].Shape, to)
	}
}

// allocated returns v, or what it points to from now on.
func allocated(v reflect.Value) reflect.Value {
	if v.Kind() != reflect.Pointer {
		return v
	}
	v.Set(reflect.New(v.Type().Elem()))
	return v.Elem()
}

// peek returns the first byte of the next value, or a closing bracket.
func (c *jsonCheck) peek() byte {
	for c.rest[0] <= ' ' || c.rest[0] == ',' || c.rest[0] == ':' {
		c.rest = c.rest[1:]
	}
	return c.rest[0]
}

// bracket passes the bracket that comes next.
func (c *jsonCheck) bracket() {
	c.peek()
	c.rest = c.rest[1:]
}

// skip passes the next value, and returns its text.
func (c *jsonCheck) skip() []byte {
	c.peek()
	start := c.rest
	for depth := 0; ; {
		n := 1
		switch c.peek() {
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		case '"':
			for ; c.rest[n] != '"'; n++ {
				if c.rest[n] == '\\' {
					n++
				}
			}
			n++
		default:
			n = bytes.IndexAny(c.rest, ",]}")
			if n < 0 {
				n = len(c.rest)
			}
		}
		c.rest = c.rest[n:]
		if depth == 0 {
			return start[:len(start)-len(c.rest)]
		}
	}
}

// scalar decodes a value that is not a string. A list, an object or a number out of range fails every schema's type.
func scalar(text []byte) any {
	var v any
	if text[0] == '{' || text[0] == '[' || json.Unmarshal(text, &v) != nil {
		return struct{}{}
	}
	return v
}

func unquoted(text []byte) []byte {
	if bytes.IndexByte(text, '\\') < 0 {
		return text[1 : len(text)-1]
	}
	plain, _ := jsontext.AppendUnquote(nil, text) // half of a surrogate pair becomes U+FFFD, as in encoding/json
	return plain
}
