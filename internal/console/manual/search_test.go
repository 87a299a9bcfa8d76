package manual

import (
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf8"
)

func smallBook(t *testing.T, pages map[string]string) *book {
	t.Helper()
	files := fstest.MapFS{}
	for name, source := range pages {
		files[name] = &fstest.MapFile{Data: []byte(source)}
	}
	b, err := readBook(files, []byte("# Changelog"))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestSearch(t *testing.T) {
	b := smallBook(t, map[string]string{
		"z.md":           "# Guide\n## Pay\nWithin a **daily** quota, by SMS.\n## Quota\n| left | right |\n|-|-|\n\n```sh\namends --dry-run\n```\n<!-- hidden -->",
		"reference/r.md": "# Rules\n## Quota\nSee `OVER_LIMIT`.",
		"zh/a.md":        "# 指南\n## 登录\n忘记登录密码时，用 SMS 验证。\n## 账号\n修改密码。",
	})
	for _, c := range []struct{ home, query, want string }{
		{"", "QUOTA", "z.md#quota reference/r.md#quota z.md#pay"},
		{"", `"daily quota"?`, "z.md#pay"},
		{"", "rules quota", "reference/r.md#quota reference/r.md#rules"},
		{"", "guide for beginners", "z.md#guide"},
		{"", "--dry-run", "z.md#quota"},
		{"", "over_limit", "reference/r.md#quota"},
		{"", "right", "z.md#quota"},
		{"", "leftright", ""},
		{"", "quo", "z.md#quota reference/r.md#quota z.md#pay"},
		{"", "dai", "z.md#pay"},
		{"", "budget", "z.md#quota reference/r.md#quota z.md#pay"},
		{"", "uota", ""},
		{"", "dry run", "z.md#quota"},
		{"", "what are my daily quotas?", "z.md#pay"},
		{"", "a", "z.md#pay z.md#quota"},
		{"", "-", ""},
		{"", "hidden", ""},
		{"", ".", ""},
		{"", "sms", "z.md#pay zh/a.md#登录"},
		{chinese, "sms", "zh/a.md#登录 z.md#pay"},
		{chinese, "忘记密码", "zh/a.md#登录"},
		{chinese, "密码　修改", "zh/a.md#账号"},
		{chinese, "怎么修改？", "zh/a.md#账号"},
		{"", "daily ration", "z.md#pay"},
		{"", "daily bread roll", ""},
		{chinese, "sms验证", "zh/a.md#登录"},
	} {
		var found []string
		for _, r := range b.search(b.pages[c.home], c.query).Best {
			found = append(found, strings.TrimPrefix(r.Heading.Href, Root))
		}
		if strings.Join(found, " ") != c.want {
			t.Errorf("%q finds %v, want %s", c.query, found, c.want)
		}
	}
}

func TestHeadingsComeFirst(t *testing.T) {
	b := smallBook(t, map[string]string{
		"a.md":           "# Daily quota\n## Pay\nThe daily quota is a daily quota, as is any daily quota.",
		"reference/r.md": "# Rules\n## A quota that is daily",
	})
	var found []string
	for _, r := range b.search(b.pages[""], "daily quota").Best {
		found = append(found, r.Heading.Title)
	}
	if want := "Daily quota, A quota that is daily, Pay"; strings.Join(found, ", ") != want {
		t.Errorf("found %q, want %s", found, want)
	}
	if best := b.search(b.pages[""], "any daily quota").Best; len(best) != 3 || best[2].Heading.Title != "Pay" {
		t.Errorf("headings that lack one word do not come first: %v", best)
	}
}

func TestResultsAreShortAndMarked(t *testing.T) {
	filler := strings.Repeat("İ字", 200)
	b := smallBook(t, map[string]string{"a.md": "# A\n## B\n" + strings.Repeat("### C\n"+filler+"Needle"+filler+"\n", maxResults+1)})
	found := b.search(b.pages[""], "needle")
	if found.Total != maxResults+1 || len(found.Best) != maxResults {
		t.Fatalf("%d of %d results", len(found.Best), found.Total)
	}
	second := found.Best[1]
	if second.Trail != "A › B" || len(second.Excerpt) != 3 || second.Excerpt[1] != (span{"Needle", true}) {
		t.Errorf("the second result is %+v", second)
	}
	for _, s := range second.Excerpt {
		if !utf8.ValidString(s.Text) || len(s.Text) > excerptLength {
			t.Errorf("the excerpt has %q", s.Text)
		}
	}
}
