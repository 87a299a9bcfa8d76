package texts

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
)

var (
	lowercase = regexp.MustCompile(`\b[a-z]{3}`) // words, other than codes and names
	place     = regexp.MustCompile(`\{[^}]*\}`)
)

var files = map[string]string{"en": english, "zh-Hans": simplified, "zh-Hant": traditional}

// optional are texts that a language has where it needs them: they stand at the end of its file.
func optional(name string) bool {
	return strings.HasPrefix(name, "short.") || strings.HasPrefix(name, "header.") || strings.HasSuffix(name, ".one") && !strings.HasPrefix(name, "notice.")
}

// common are the lines of a file that all languages have, up to the first text that is optional.
func common(file string) []string {
	lines := strings.Split(file, "\n")
	end := slices.IndexFunc(lines, func(line string) bool {
		name, _, found := strings.Cut(line, " = ")
		return found && optional(name)
	})
	return lines[:end]
}

// TestLanguagesSayTheSame: a text stands on the same line in every language, with the same
// values. A figure with or without its unit (#) is the same one.
func TestLanguagesSayTheSame(t *testing.T) {
	want := common(english)
	if len(want) < 1000 {
		t.Fatalf("only %d lines: the test does not see them", len(want))
	}
	for _, tag := range []string{"zh-Hans", "zh-Hant"} {
		for i, line := range common(files[tag]) {
			name, text, found := strings.Cut(line, " = ")
			wanted, wantedText, _ := strings.Cut(want[min(i, len(want)-1)], " = ")
			if strings.HasPrefix(line, "#") && strings.HasPrefix(wanted, "#") {
				continue
			}
			if name != wanted {
				t.Fatalf("%s.txt:%d: %q, where en.txt has %q", tag, i+1, name, wanted)
			}
			if got, want := values(text), values(wantedText); !slices.Equal(got, want) {
				t.Errorf("%s.txt:%d: %s is about %v, in English about %v", tag, i+1, name, got, want)
			}
			if found && text == wantedText && lowercase.MatchString(place.ReplaceAllString(text, "")) && !strings.HasPrefix(name, "language.") {
				t.Errorf("%s.txt:%d: %s is English: %s", tag, i+1, name, text)
			}
		}
		if got := len(common(files[tag])); got != len(want) {
			t.Errorf("%s.txt has %d lines that all have, en.txt %d", tag, got, len(want))
		}
	}
}

func values(text string) []string {
	all := Places(text)
	for i := range all {
		all[i] = strings.TrimSuffix(all[i], "#")
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// TestTextsAreWellFormed: brackets match and don't stand within brackets, no name is there
// twice, and every line is a text, a remark or empty.
func TestTextsAreWellFormed(t *testing.T) {
	for tag, file := range files {
		seen := map[string]bool{}
		for i, line := range strings.Split(file, "\n") {
			name, text, found := strings.Cut(line, " = ")
			switch {
			case strings.HasPrefix(line, "#") || line == "":
				continue
			case !found || text == "" || text != strings.TrimSpace(text) || name != strings.TrimSpace(name):
				t.Errorf("%s.txt:%d: it is not NAME = TEXT: %s", tag, i+1, line)
			case seen[name]:
				t.Errorf("%s.txt:%d: %s is there already", tag, i+1, name)
			case !wellFormed.MatchString(text):
				t.Errorf("%s.txt:%d: %s has brackets that don't match: %s", tag, i+1, name, text)
			}
			seen[name] = true
		}
		if got := len(In(tag).Names()); got != len(seen) {
			t.Errorf("%s: %d texts are read of %d", tag, got, len(seen))
		}
	}
}

var wellFormed = regexp.MustCompile(`^([^][{}]|\{[^][{}]+\}|\[([^][{}]|\{[^][{}]+\})+\])*$`)

// TestScripts: Simplified has no character that GB 2312 lacks and Traditional none that Big5
// lacks, so neither was copied from the other.
func TestScripts(t *testing.T) {
	for tag, script := range map[string]encoding.Encoding{"zh-Hans": simplifiedchinese.HZGB2312, "zh-Hant": traditionalchinese.Big5} {
		han := 0
		for _, name := range In(tag).Names() {
			text, _ := In(tag).Text(name)
			for _, r := range text {
				if !unicode.Is(unicode.Han, r) || strings.HasPrefix(name, "language.") {
					continue
				}
				han++
				if _, err := script.NewEncoder().String(string(r)); err != nil {
					t.Errorf("%s: %s: %c is of the other script: %s", tag, name, r, text)
				}
			}
		}
		if han < 10_000 {
			t.Errorf("%s: only %d Chinese characters: the test does not see them", tag, han)
		}
	}
	for _, name := range In("en").Names() {
		if text, _ := In("en").Text(name); strings.ContainsFunc(text, han) && !strings.HasPrefix(name, "language.") {
			t.Errorf("en: %s: %s", name, text)
		}
	}
}
