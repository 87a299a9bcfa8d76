package route

import (
	"encoding/json"
	"reflect"
	"strings"
)

// readBulk decodes a text that only a bulk route accepts, so CheckJSON has validated it. A handler
// may still reject it, so this neither copies the text nor grows its lists step by step.
func readBulk(text []byte, v any) error {
	if to := reflect.ValueOf(v).Elem(); to.Kind() == reflect.Struct {
		lengths := listLengths(text)
		for _, f := range reflect.VisibleFields(to.Type()) {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.Type.Kind() == reflect.Slice && lengths[name] > 0 {
				to.FieldByIndex(f.Index).Grow(lengths[name])
			}
		}
	}
	err := json.Unmarshal(text, v)
	tidy(reflect.ValueOf(v))
	return err
}

// listLengths counts the items of an object's lists, by field.
func listLengths(object []byte) map[string]int {
	lengths, c := map[string]int{}, jsonCheck{rest: object}
	for c.bracket(); c.peek() != '}'; {
		name := unquoted(c.skip())
		if c.peek() != '[' {
			c.skip()
			continue
		}
		for c.bracket(); c.peek() != ']'; c.skip() {
			lengths[name]++
		}
		c.bracket()
	}
	return lengths
}
