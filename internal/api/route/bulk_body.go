package route

import (
	"reflect"
)

// growLists gives the lists of a bulk body their size at once. Growing them step by step would take several times
// the memory, also for a request that the handler rejects.
func growLists(text []byte, to reflect.Value) {
	if to.Kind() != reflect.Struct {
		return
	}
	for name, n := range listLengths(text) {
		if list := to.FieldByIndex(fieldNamed(to.Type(), name).Index); list.Kind() == reflect.Slice {
			list.Grow(n)
		}
	}
}

// listLengths counts the items of an object's lists, by field.
func listLengths(object []byte) map[string]int {
	lengths, c := map[string]int{}, jsonCheck{rest: object}
	for c.bracket(); c.peek() != '}'; {
		name := string(unquoted(c.skip()))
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
