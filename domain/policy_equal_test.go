package domain

import (
	"reflect"
	"testing"
)

func TestPoliciesAreAdoptedByContent(t *testing.T) {
	published := &PolicyPublished{Name: "p", Version: 2}
	m := &Merchant{Adopted: PolicyAdopted(*published)}
	for f, key := range reflect.ValueOf(&published.Policy).Elem().Fields() {
		switch key.Kind() {
		case reflect.Pointer:
			key.Set(reflect.New(f.Type.Elem()))
		case reflect.Slice:
			key.Set(reflect.MakeSlice(f.Type, 1, 1))
		case reflect.Map:
			key.Set(reflect.ValueOf(map[string]string{"a": "b"}))
		case reflect.Bool:
			key.SetBool(true)
		default:
			key.Set(reflect.ValueOf(1).Convert(f.Type))
		}
		if m.hasAdopted(published) {
			t.Errorf("a copy without %s counts as adopted", f.Name)
		}
		if m.Adopted = PolicyAdopted(*published); !m.hasAdopted(published) {
			t.Errorf("a copy with %s does not count as adopted", f.Name)
		}
	}
}
