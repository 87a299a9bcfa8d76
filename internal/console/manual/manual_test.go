package manual

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
)

func get(address string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	Serve(w, httptest.NewRequest(http.MethodGet, Root+address, nil))
	return w
}

func TestChangelogIsCurrent(t *testing.T) {
	want, err := os.ReadFile("../../../" + changelogFile)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(changelog, want) {
		t.Error("the manual's changelog is out of date: run go generate ./internal/console/manual")
	}
}

func TestPages(t *testing.T) {
	for _, c := range []struct {
		address string
		status  int
		want    string
	}{
		{"operating/upgrade.md", 200, `<a href="/manual/changelog.md">`},
		{"changelog.md", 200, `<a href="/manual/operating/upgrade.md">`},
		{"operating/sms.md", 200, `href="/manual/operating/sms.md" lang="en" aria-current="page"`},
		{"operating/sms.md", 200, `<details open><summary>Going live`},
		{"operating/sms.md", 200, `<details><summary>Daily work`},
		{"status.md", 200, `id="what-was-not-tested"`},
		{"README.md", 200, `class="cards"`},
		{"zh/guide.md", 200, `action="/manual/zh/"`},
		{"reference/library.md", 200, `id="while-your-program-is-stopped"`},
		{"reference/library.md", 200, `id="global-state"`},
		{"reference/library.md", 200, `id="a-test-clock"`},
		{"changelog.md", 200, `id="080"`},
		{"zh/none.md", 404, `<html lang="zh-Hans">`},
		{"?q=before+you+upgrade", 200, `href="/manual/changelog.md#before-you-upgrade"`},
		{"zh/?q=批量打款", 200, `<mark>批量打款</mark>`},
		{"?q=%22%3E%3Cb%3E", 200, `value="&#34;&gt;&lt;b&gt;"`},
		{"?q=%ffzz", 200, `Nothing was found`},
		{"?q=+", 200, `class="cards"`},
		{"?q=" + strings.Repeat("款", 5000), 200, `value="` + strings.Repeat("款", maxQuery) + `"`},
	} {
		w := get(c.address)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%.40s answers %d; want %d with %s", c.address, w.Code, c.status, c.want)
		}
	}
}

func TestReadingOrderNamesPages(t *testing.T) {
	for _, row := range readingOrder {
		for name := range strings.FieldsSeq(row.patterns) {
			if !strings.Contains(name, "*") && get(name).Code != http.StatusOK {
				t.Errorf("%s is no page", name)
			}
		}
	}
}
