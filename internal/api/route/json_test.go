package route

import "testing"

func TestUniqueMembers(t *testing.T) {
	for text, unique := range map[string]bool{
		`{"a":1,"b":{"a":2},"c":[{"a":3},{"a":4}]}`: true,
		`{"a":"a","b":"\"a\":{","c":["a","a"]}`:     true,
		`{"a\\":1,"a":2}`:                           true,
		`{"a":{"b":1},"c":[],"a" :2}`:               false,
		`[{"x":[{"a":1,"A":2}]}]`:                   false,
		`{"a":1,"\u0061":2}`:                        false,
		`{"é":1,"É":2}`:                             false,
		`{"a\\":1,"a\u005c":2}`:                     false,
	} {
		if err := UniqueMembers([]byte(text)); (err == nil) != unique {
			t.Errorf("%s: %v", text, err)
		}
		for end := range len(text) {
			if AnyShape.Check([]byte(text[:end])) == nil {
				t.Errorf("%s was accepted", text[:end])
			}
		}
	}
}
