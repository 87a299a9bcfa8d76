package texts

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Programs read export headings and reason labels, so these are data, not wording: a line of
// testdata/exported.txt never changes.
func TestExportedTextsAreStable(t *testing.T) {
	file, err := os.ReadFile("testdata/exported.txt")
	if err != nil {
		t.Fatal(err)
	}
	var now strings.Builder
	for line := range strings.Lines(string(file)) {
		fields := strings.Fields(line)
		fmt.Fprintf(&now, "%s %s = %s\n", fields[0], fields[1], In(fields[0]).Say(fields[1]))
	}
	if diff := cmp.Diff(string(file), now.String()); diff != "" || len(file) == 0 {
		t.Errorf("(-released +now):\n%s", diff)
	}
}

// Traditional Chinese follows Taiwan usage, except in what programs read.
func TestTaiwanUsage(t *testing.T) {
	l := In("zh-Hant")
	for _, name := range l.Names() {
		if strings.HasPrefix(name, "header.") && !strings.HasPrefix(name, "header.translated.") {
			continue
		}
		text, _ := l.Text(name)
		for pair := range strings.FieldsSeq("賬/帳 短信/簡訊 渠道/通路 導出/匯出 導入/匯入 審批/審核 充值/儲值 批量/批次 網絡/網路 數據/資料 信息/資訊 默認/預設 設置/設定 登錄/登入") {
			if mainland, taiwan, _ := strings.Cut(pair, "/"); strings.Contains(text, mainland) {
				t.Errorf("%s: write %s for %s: %s", name, taiwan, mainland, text)
			}
		}
	}
}

// Fill adds a space beside a Latin name. One in the message would also stand beside a Chinese name.
func TestNoSpaceBesideAName(t *testing.T) {
	seam := regexp.MustCompile(`\p{Han} \{(who|shop)\}|\{(who|shop)\} \p{Han}`)
	for _, l := range []*Language{In("zh-Hans"), In("zh-Hant")} {
		for _, name := range l.Names() {
			if text, _ := l.Text(name); seam.MatchString(text) {
				t.Errorf("%s: remove the space in %q", name, seam.FindString(text))
			}
		}
	}
}

func TestRetiredTerms(t *testing.T) {
	glossary, err := os.ReadFile("glossary.txt")
	if err != nil {
		t.Fatal(err)
	}
	languages := []string{"en", "zh-Hans", "zh-Hant"}
	for line := range strings.Lines(string(glossary)) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") || strings.HasPrefix(line, forGuides) {
			continue
		}
		entries := strings.Split(line, " | ")
		if len(entries) != len(languages) {
			t.Fatalf("%q does not have a term in each language", line)
		}
		for i, entry := range entries {
			if term, retired, found := strings.Cut(entry, ": "); found {
				rejectWords(t, In(languages[i]), strings.Split(retired, ", "), term)
			}
		}
	}
}

func rejectWords(t *testing.T, l *Language, retired []string, term string) {
	t.Helper()
	for _, name := range l.Names() {
		if strings.HasPrefix(name, "header.") && !strings.HasPrefix(name, "header.translated.") {
			continue
		}
		text, _ := l.Text(name)
		for _, word := range retired {
			if strings.Contains(strings.ToLower(text), word) {
				t.Errorf("%s: write %s for %s: %s", name, term, word, text)
			}
		}
	}
}
