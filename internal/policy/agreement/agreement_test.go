package agreement

import (
	"errors"
	"testing"
	"testing/fstest"
)

func TestTexts(t *testing.T) {
	own := fstest.MapFS{
		"2.en.md": {Data: []byte("two")}, "2.5.en.md": {Data: []byte("two and a half")}, "1.en.md": {Data: []byte("ours")},
	}
	for _, tt := range []struct {
		folders *Library
		version string
		texts   int
		first   string
	}{
		{New(), "1", 3, ""},
		{New(), "1.1", 3, ""},
		{New(), "2", 0, ""},
		{New(own), "2", 1, "two"},
		{New(own), "2.5", 1, "two and a half"},
		{New(own), "1", 1, "ours"},
		{New(own), "../texts/1", 0, ""},
		{New(own), "*", 0, ""},
		{New(own), "", 0, ""},
	} {
		all, err := tt.folders.Texts(tt.version)
		if len(all) != tt.texts || (err == nil) != (tt.texts > 0) || err != nil && !errors.Is(err, ErrUnknown) {
			t.Errorf("version %q: %d texts, %v", tt.version, len(all), err)
			continue
		}
		if tt.first != "" && all[0].Markdown != tt.first {
			t.Errorf("version %q says %q", tt.version, all[0].Markdown)
		}
		for _, text := range all {
			if len(text.Hash) != 64 || text.Language == "" {
				t.Errorf("%+v", text)
			}
		}
	}
}
