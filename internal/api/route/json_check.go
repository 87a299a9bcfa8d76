package route

import (
	"bytes"
	"encoding/json"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/validation"
)

// CheckJSON validates a text against a schema, decoding one scalar at a time. A nil schema accepts
// any shape.
func CheckJSON(registry huma.Registry, schema *huma.Schema, text []byte) *Problem {
	text, err := unmarked(text)
	if err == nil && !json.Valid(text) {
		err = json.Unmarshal(text, new(struct{})) // names the syntax error
	}
	if err != nil {
		return BadRequest("body", err.Error())
	}
	c := jsonCheck{registry: registry, rest: text, path: huma.NewPathBuffer(make([]byte, 0, 256), 0)}
	c.path.Push("body")
	if c.value(schema); len(c.found.Errors) > 0 {
		return FromHuma(http.StatusBadRequest, InvalidRequest, c.found.Errors...)
	}
	if err := UniqueMembers(text); err != nil {
		return BadRequest("body", err.Error())
	}
	return nil
}

// jsonCheck walks a text whose syntax is valid.
type jsonCheck struct {
	registry huma.Registry
	rest     []byte
	path     *huma.PathBuffer
	found    huma.ValidateResult
	untyped  int // values so far that count toward maxUntyped
}

func (c *jsonCheck) done() bool { return len(c.found.Errors) >= mistakesTold || c.untyped > maxUntyped }

func (c *jsonCheck) fail(format string, args ...any) {
	if !c.done() {
		c.found.Addf(c.path, nil, format, args...)
	}
}

func (c *jsonCheck) countUntyped() {
	if c.untyped == maxUntyped {
		c.fail("expected at most %d values", maxUntyped)
	}
	c.untyped++
}

var anyJSON = &huma.Schema{}

func (c *jsonCheck) value(s *huma.Schema) {
	if s == nil {
		s = anyJSON
	} else if s.Ref != "" {
		s = c.registry.SchemaFromRef(s.Ref)
	}
	switch first := c.peek(); {
	case c.done():
		c.skip()
	case first == '{' && (s.Type == "" || s.Type == huma.TypeObject):
		c.object(s)
	case first == '[' && (s.Type == "" || s.Type == huma.TypeArray):
		c.array(s)
	default:
		huma.Validate(c.registry, s, c.path, huma.ModeWriteToServer, scalar(c.skip()), &c.found)
	}
}

func (c *jsonCheck) array(s *huma.Schema) {
	n, before := 0, len(c.found.Errors)
	for c.bracket(); c.peek() != ']'; n++ {
		if s.MaxItems == nil {
			c.countUntyped()
		}
		if c.done() || s.MaxItems != nil && n >= *s.MaxItems {
			c.skip()
			continue
		}
		c.path.PushIndex(n)
		c.value(s.Items)
		c.path.Pop()
	}
	c.bracket()
	if s.MaxItems != nil && n > *s.MaxItems {
		c.found.Errors = c.found.Errors[:before] // the errors of its items would crowd this one out
		c.fail(validation.MsgExpectedMaxItems, *s.MaxItems)
	} else if s.MinItems != nil && n < *s.MinItems {
		c.fail(validation.MsgExpectedMinItems, *s.MinItems)
	}
}

func (c *jsonCheck) object(s *huma.Schema) {
	given := map[string]bool{} // false for null, which counts as omitted
	for c.bracket(); c.peek() != '}'; {
		quoted := c.skip()
		if c.done() { // skips names and values alike
			continue
		}
		name := unquoted(quoted)
		if _, twice := given[name]; twice {
			c.fail("duplicate field %q", name)
		}
		given[name] = c.peek() != 'n'
		c.field(s, name)
	}
	c.bracket()
	for _, name := range s.Required {
		if !given[name] {
			c.fail(validation.MsgExpectedRequiredProperty, name)
		}
	}
}

func (c *jsonCheck) field(of *huma.Schema, name string) {
	parent := *c.path // Pop would stop at a dot in the name
	c.path.Push(name)
	s := of.Properties[name]
	if s == nil {
		c.countUntyped()
		s, _ = of.AdditionalProperties.(*huma.Schema)
	}
	switch {
	case s == nil && of.AdditionalProperties == false:
		c.fail("%s", validation.MsgUnexpectedProperty)
		c.skip()
	case c.peek() == 'n':
		c.skip()
	default:
		c.value(s)
	}
	*c.path = parent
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
			if n = bytes.IndexAny(c.rest, ",]}"); n < 0 {
				n = len(c.rest)
			}
		}
		if c.rest = c.rest[n:]; depth == 0 {
			return start[:len(start)-len(c.rest)]
		}
	}
}

// scalar decodes a value. A list, an object or a number out of range fails every schema's type.
func scalar(text []byte) any {
	if text[0] == '"' {
		return unquoted(text)
	}
	var v any
	if text[0] == '{' || text[0] == '[' || json.Unmarshal(text, &v) != nil {
		return struct{}{}
	}
	return v
}

func unquoted(text []byte) string {
	if bytes.IndexByte(text, '\\') < 0 {
		return string(text[1 : len(text)-1])
	}
	var s string
	_ = json.Unmarshal(text, &s) // the syntax is valid
	return s
}
