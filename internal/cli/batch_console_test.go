//go:build long

package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/problem"
)

// Each file is rejected by both, or accepted by both with the same rows and amounts.
func TestBatchFilesInConsoleAndCLI(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	s := serveHome(t, h)
	jar, err := cookiejar.New(nil)
	check(t, err)
	browser := &http.Client{Jar: jar}
	page := func(r *http.Response, err error) string {
		check(t, err)
		text, err := io.ReadAll(r.Body)
		check(t, err, r.Body.Close())
		return string(text)
	}
	page(browser.PostForm(s.url+"/console/login", url.Values{"token": {s.token("owner")}}))
	const head = "order_no,amount,reason"
	files := map[string]string{
		head + "\norder-1,3,shipping\norder-2,¥4.50,补差价\nTotal,7.50,\n":     "order-1 3.00 order-2 4.50 ",
		head + "\norder-1,3,Promotion\n":                                    "order-1 3.00 ",
		head + ",账户类型,收款账号\norder-1,3,shipping,现金,123\n":                    "",
		head + ",Account holder\norder-1,3,shipping,Li Si\n":                "",
		head + ",currency\norder-1,3,shipping,EUR\n":                        "",
		head + ",payout_no,status\norder-1,3,shipping,P1,PAID\n":            "",
		head + ",rail_note\norder-1,3,shipping," + strings.Repeat("x", 600): "",
		head + ",customer\norder-1,3,shipping,a\x1bb\n":                     "",
		head + "\norder-1,0,shipping\n":                                     "",
		head + "\norder-1,-3,shipping\n":                                    "",
		head + "\n,3,shipping\n":                                            "",
		head + "\norder-1,3,\n":                                             "",
		head + "\nEXAMPLE,3,shipping\n":                                     "",
	}
	template := page(browser.Get(s.url + "/console/several?template"))
	_, example, _ := strings.Cut(template, "EXAMPLE")
	files[template+"order-3"+example] = "order-3 5.00 "
	for file, want := range files {
		name, exit, inCLI, inConsole := filepath.Join(t.TempDir(), "b.csv"), 0, "", ""
		if check(t, os.WriteFile(name, []byte(file), 0o600)); want == "" {
			exit = problem.ExitUsage
		}
		for line := range strings.Lines(runInHome(t, h, exit, "payouts", "import", name, "--dry-run", "-o", "jsonl")) {
			var row map[string]any
			if json.Unmarshal([]byte(line), &row) == nil && row["status"] == "OK" {
				inCLI += fmt.Sprint(row["order_no"], " ", row["amount"], " ")
			}
		}
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		part, err := form.CreateFormFile("file", "b.csv")
		check(t, err)
		_, err = io.WriteString(part, file)
		check(t, err, form.WriteField("do", "judge"), form.Close())
		judged := page(browser.Post(s.url+"/console/several", form.FormDataContentType(), &body))
		for _, row := range regexp.MustCompile(`(?s) checked[^>]*>(order-\d)<.*?class="amount"[^>]*>¥([\d.]+)<`).FindAllStringSubmatch(judged, -1) {
			inConsole += row[1] + " " + row[2] + " "
		}
		if inCLI != want || inConsole != want || strings.Contains(judged, `value="ask"`) != (want != "") {
			t.Errorf("%.200q: the CLI has %q and the console %q, want %q", file, inCLI, inConsole, want)
		}
	}
}
