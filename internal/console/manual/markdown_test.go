package manual

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestMarkdown(t *testing.T) {
	for source, want := range map[string]string{
		"## 1. What's `at_once`?":                 `id="1-whats-at_once"`,
		"## 客服：给客户打款":                             `id="客服给客户打款"`,
		"## Pay\n## Pay":                          `id="pay-1"`,
		"## See [rails](rails.md)":                `id="see-rails"`,
		"[a](../start.md#pay)":                    `href="/manual/start.md#pay"`,
		"[a](schemas/)":                           `href="/manual/zh/schemas"`,
		"[a](#pay)":                               `href="#pay"`,
		"[a](../../CHANGELOG.md#080)":             `href="/manual/changelog.md#080"`,
		"[a](https://example.com/b/)":             `href="https://example.com/b/"`,
		"[a](../../README.md#limits)":             `href="/manual/"`,
		"[the\nproxy](../../deploy/nginx.conf)":   "<p>the proxy (deploy/nginx.conf)</p>",
		"[`nginx.conf`](../../deploy/nginx.conf)": "<p>deploy/nginx.conf</p>",
		"| a |\n|--:|\n| 1 |":                     `<td align="right">1</td>`,
		"<script>alert(1)</script>":               "raw HTML omitted",
	} {
		p, err := readPage(fstest.MapFS{"zh/a.md": {Data: []byte(source)}}, "zh/a.md")
		if err != nil || !strings.Contains(string(p.Body), want) {
			t.Errorf("%q gives %s, %v; want %s", source, p.Body, err, want)
		}
	}
}
