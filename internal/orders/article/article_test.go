package article

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestSplit(t *testing.T) {
	t.Parallel()
	for item, want := range map[string][]string{
		"":                         nil,
		" ;  ; ":                   nil,
		"Tea tin XL; Tea tin":      {"Tea tin XL", "Tea tin"},
		" Mug ; 茶壶;盖; Mug":         {"Mug", "茶壶;盖"},
		"two\r\nlines\x00; a  gap": {"two lines", "a  gap"},
	} {
		if got := Split(item); !slices.Equal(got, want) {
			t.Errorf("Split(%q) = %q, want %q", item, got, want)
		}
	}
}

func TestJoinKeepsEachArticleWhole(t *testing.T) {
	t.Parallel()
	got := Split(Join([]string{"Tea tin XL", "Tea tin", "", "Mug;  blue", "Tray;", "Tea tin", "a;\nb", strings.Repeat("茶", 201)}))
	want := []string{"Tea tin XL", "Tea tin", "Mug;blue", "Tray;", "a;b", strings.Repeat("茶", 199) + "…"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	var many []string
	for i := range 101 {
		many = append(many, fmt.Sprint(i))
	}
	if item := Join(many); !strings.HasSuffix(item, "; 98; 99") {
		t.Errorf("101 articles are stored as %q", item)
	}
}

func TestTags(t *testing.T) {
	t.Parallel()
	tag := Tag("o1", "Mug")
	if tag != 3551 || Tag("o2", "Mug") == tag { // logs have tags, so they must never change
		t.Errorf("the tags are %d and %d", tag, Tag("o2", "Mug"))
	}
	for item, want := range map[string]string{"Mug; Tray": "Mug", "Tray; Spoon; Mug": "Mug", "Mug": "Mug", "Tray": "", "Cup; Tray": "", "": ""} {
		if got := Named(item, "o1", tag); got != want {
			t.Errorf("of %q it names %q, want %q", item, got, want)
		}
	}
	if got := Tagged([]string{"Cup", "Tray"}, "o1", tag); len(got) != 0 {
		t.Errorf("after a renaming, the payout is for %q", got)
	}
}
