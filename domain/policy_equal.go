package domain

import (
	"maps"
	"reflect"
	"slices"
)

// equal reports whether two policies have the same keys and values. Unlike reflect.DeepEqual it
// allocates nothing, and an empty list equals an absent one, as it does once it is stored.
func (p *Policy) equal(q *Policy) bool {
	a, b := reflect.ValueOf(p).Elem(), reflect.ValueOf(q).Elem()
	for i := range a.NumField() {
		if !equalKey(a.Field(i), b.Field(i)) {
			return false
		}
	}
	return true
}

func equalKey(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Int:
		return a.Int() == b.Int()
	case reflect.Bool:
		return a.Bool() == b.Bool()
	case reflect.Pointer:
		return a.Pointer() == b.Pointer() || a.Elem().Equal(b.Elem())
	case reflect.Map:
		return maps.Equal(a.Interface().(map[string]string), b.Interface().(map[string]string))
	case reflect.Slice:
		if rules, ok := a.Addr().Interface().(*[]Rule); ok {
			return slices.Equal(*rules, *b.Addr().Interface().(*[]Rule))
		}
		return slices.Equal(*a.Addr().Interface().(*[]string), *b.Addr().Interface().(*[]string))
	}
	return a.Equal(b)
}
