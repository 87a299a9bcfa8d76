package panel

import (
	"slices"
	"testing"
)

func TestParseOrigins(t *testing.T) {
	got, err := ParseOrigins(" https://Desk.Example:443/, http://localhost:8080,http://10.0.0.1:80,")
	if want := []string{"https://desk.example", "http://localhost:8080", "http://10.0.0.1"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	for _, text := range []string{"*", "null", "https:", "desk.example", "https://*.example", "https://a.example/desk", "https://a.example;sandbox", "https://u@a.example"} {
		if _, err := ParseOrigins(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}
