package identity

import (
	"fmt"
	"strings"
	"testing"
)

func TestObject(t *testing.T) {
	nested := func(depth int) string {
		return `{"a":` + strings.Repeat("[", depth-1) + strings.Repeat("]", depth-1) + "}"
	}
	wide := func(fields int) string {
		return `{"a":[{}` + strings.Repeat(`,{"b":1}`, fields-1) + "]}"
	}
	long := strings.Repeat(`x\n`, 1000)
	for name, tt := range map[string]struct {
		json string
		ok   bool
	}{
		"deepest":             {nested(maxDepth), true},
		"too deep":            {nested(maxDepth + 1), false},
		"most fields":         {wide(maxMembers), true},
		"too many fields":     {wide(maxMembers + 1), false},
		"too big for a float": {`{"a":1e999}`, true},
		"names in two cases":  {`{"a":1,"A":2}`, true},
		"half an emoji":       {`{"name":"Li\ud83d"}`, true},
		"not UTF-8":           {"{\"a\":\"\xff\"}", false},
		"duplicate in a list": {`{"a":[{"b":1,"b":1}]}`, false},
		"duplicate long name": {fmt.Sprintf(`{"%s":1,"%[1]s":1}`, long), false},
	} {
		_, err := object([]byte(tt.json))
		if (err == nil) != tt.ok {
			t.Errorf("%s: %v", name, err)
		}
		if detail := fmt.Sprint(err); len(detail) > 200 || strings.Contains(detail, "\n") {
			t.Errorf("%s: unfit for the log: %q", name, detail)
		}
	}
}

func TestInstantHasNoExponent(t *testing.T) {
	for number, ok := range map[string]bool{"1.5": true, "1.5e9": false, "15E8": false, `"15"`: false} {
		m, err := object([]byte(`{"exp":` + number + "}"))
		must(t, err)
		if _, _, err := m.instant("exp"); (err == nil) != ok {
			t.Errorf("%s: %v", number, err)
		}
	}
}
