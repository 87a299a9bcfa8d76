package console

import (
	"encoding/csv"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Input that only the API or a parser rejects is explained in the language of the page.
func TestValidationErrorsAreTranslated(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	owner, platform := s.BrowserAs(apitest.Owner), s.BrowserAs(apitest.Platform)
	pay := func(pairs ...string) consoletest.Shown {
		return owner.Post(shell.Root+"/pay", append([]string{"key", "k", "do", "check", "order", "o1", "amount", "1.00", "reason", "shipping"}, pairs...)...)
	}
	profile := func(zone string) consoletest.Shown {
		return platform.Post(shell.Root+"/platform/merchants/m1", "key", "k", "do", "profile", "zone", zone, "currency", "CNY", "policy", "standard")
	}
	draft := func(lines string) consoletest.Shown {
		return platform.Post(shell.Root+"/platform/policies", "key", "k", "do", "check", "document", "name: a\ncurrency: CNY\n"+lines)
	}
	batch := func(table string) consoletest.Shown {
		return owner.Post(shell.Root+"/several", "do", "judge", "table", table)
	}
	for _, lang := range consoletest.Chinese {
		owner.Lang, platform.Lang = string(lang), string(lang)
		for name, c := range map[string]struct {
			page consoletest.Shown
			want string
		}{
			"payee":      {pay("payee_kind", "bank", "payee", "x"), display.Say(lang, "pay.payee.wrong.bank")},
			"long note":  {pay("buyer_note", strings.Repeat("长", 300)), display.Say(lang, "problem.wrong.field", "field", display.Say(lang, "column.buyer_note"))},
			"phone":      {owner.Post(shell.Root+"/team", "key", "k", "do", "phone", "phone", "abc"), display.Say(lang, "problem.field.phone")},
			"time zone":  {profile("Mars/Olympus"), display.Say(lang, "problem.field.zone")},
			"month":      {owner.Get(shell.Root + "/wallet?month=2026-13"), display.Say(lang, "problem.field.month")},
			"cursor":     {owner.Get(shell.Root + "/records?cursor=x"), display.Say(lang, "problem.stale")},
			"amount":     {draft("amount_max: 200\n"), display.Say(lang, "policy.expected.amount")},
			"range":      {draft("sms_digits: 3\n"), display.Say(lang, "policy.expected.count", "least", 4, "most", 10)},
			"policy key": {draft("amount_mix: 1\n"), display.Say(lang, "policy.invalid.line", "line", 3)},
			"column":     {batch("order_no,reason\no1,shipping\n"), display.Say(lang, "upload.fault.column.missing", "field", display.Say(lang, "several.field.amount"))},
		} {
			if got := consoletest.ErrorsOn(t, c.page); !strings.Contains(got, c.want) || consoletest.EnglishPhrase.MatchString(got) {
				t.Errorf("%s, %s: the page says %q, want %q and no English", lang, name, got, c.want)
			}
		}
		batch("order_no,amount,reason,payee\no1,1.00,shipping,622202666\n").Has(t, display.Say(lang, "several.account"))
	}
	owner.Lang = string(explain.English)
	if got := consoletest.ErrorsOn(t, pay("payee", "622202666")); !consoletest.EnglishPhrase.MatchString(got) {
		t.Errorf("the test does not recognize English: %q", got)
	}
}

// Whatever the API rejects, and however it words that, a Chinese page does not quote it.
func TestAPIMessagesStayOffChinesePages(t *testing.T) {
	t.Parallel()
	const quoted = "words of the API"
	for status := http.StatusBadRequest; status <= http.StatusNetworkAuthenticationRequired; status++ {
		for _, errs := range [][]types.Mistake{nil, {{Message: quoted}}, {{Location: "body.new_field", Message: quoted}, {Location: "body.phone", Message: quoted}}} {
			p := &types.Problem{Status: status, Code: "NEW_CODE", Title: quoted, Detail: quoted, Why: quoted, Hint: quoted, Errors: errs}
			for _, lang := range consoletest.Chinese {
				box := (&shell.Visit{Lang: lang}).Problem(p)
				if box.Detail == "" || len(box.Notes) > 0 || consoletest.EnglishPhrase.MatchString(box.Title+box.Detail) {
					t.Fatalf("%s, status %d: %+v", lang, status, box)
				}
			}
		}
	}
}

// Every hint that names a command is replaced by a whole sentence of the console's own.
func TestHintsAreNotCLIHints(t *testing.T) {
	t.Parallel()
	c, replaced := &shell.Console{Pages: shell.Table()}, 0
	for _, name := range texts.In("en").Names() {
		variant, isHint := strings.CutSuffix(strings.TrimPrefix(name, "refusal."), ".try")
		if !isHint || !strings.HasPrefix(name, "refusal.") || !strings.Contains(consoletest.Message(name), "{do:") {
			continue
		}
		replaced++
		rule, limit, _ := strings.Cut(variant, "/")
		for _, lang := range explain.Langs() {
			words := texts.In(string(lang))
			hint, _ := words.Text(name)
			hint = words.Fill(hint, func(string) string { return shell.CommandStart + "x" })
			steps := (&shell.Visit{Console: c, Lang: lang}).Advice(&types.Failure{Rule: rule, Name: limit, Try: hint})
			if len(steps) != 1 || steps[0].Text != display.Say(lang, "advice."+variant) && steps[0].Text != display.Say(lang, "advice."+rule) {
				t.Errorf("%s in %s: %+v", variant, lang, steps)
			} else if text := steps[0].Text; !strings.HasSuffix(text, ".") && !strings.HasSuffix(text, "。") || strings.ContainsAny(text, ":：{") {
				t.Errorf("%s in %s is not a sentence: %q", variant, lang, text)
			}
		}
	}
	if replaced < 50 {
		t.Errorf("only %d hints name a command: the test does not see them", replaced)
	}
}

// firstRecord is the first row of a CSV file by heading.
func firstRecord(t *testing.T, file string) map[string]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file, "\ufeff"))).ReadAll()
	if err != nil || len(rows) < 2 {
		t.Fatalf("%v: %s", err, file)
	}
	record := map[string]string{}
	for i, heading := range rows[0] {
		record[heading] = rows[1][i]
	}
	if len(record) != len(rows[0]) {
		t.Errorf("headings repeat: %q", rows[0])
	}
	return record
}

// Chinese downloads have labels. English ones, and exports that set only a language, keep the codes.
func TestExportValuesAreTranslated(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Refuse("o2")
	owner := s.BrowserAs(apitest.Owner)
	download := func(what string) map[string]string {
		return firstRecord(t, owner.Post(shell.Root+"/exports", "what", what, "format", "csv").HTML)
	}
	codes := download("payouts")
	if codes["status"] != "REFUSED" || codes["requested_by"] != "agent/amy" {
		t.Fatalf("in English: %v", codes)
	}
	m := s.As(apitest.Owner).Merchant("m1")
	for _, lang := range consoletest.Chinese {
		owner.Lang = string(lang)
		header := export.Headers(string(lang))
		labels := download("payouts")
		for heading, want := range map[string]string{
			header("status"):       display.Say(lang, "label.state.REFUSED"),
			header("failure_code"): display.Say(lang, "refusal."+codes["failure_code"]),
			header("entry"):        display.Say(lang, "label.entry."+codes["entry"]),
			header("requested_by"): display.Say(lang, "label.role.agent") + " amy",
			header("amount"):       codes["amount"],
			display.Say(lang, "header.translated.reason"): display.Say(lang, "label.reason."+codes["reason"]),
		} {
			if labels[heading] != want {
				t.Errorf("%s: %s is %q, want %q", lang, heading, labels[heading], want)
			}
		}
		if got := download("wallet")[header("kind")]; got != display.Say(lang, "label.wallet_entry.credit") {
			t.Errorf("%s: the first wallet entry is %q", lang, got)
		}

		e, err := m.CreateExport(t.Context(), types.ExportRequest{What: "payouts", Language: string(lang)})
		if err == nil {
			e, err = m.AwaitExport(t.Context(), e.ID)
		}
		var file strings.Builder
		if err == nil {
			_, err = m.ExportFile(t.Context(), e, &file)
		}
		if err != nil {
			t.Fatal(err)
		}
		plain := firstRecord(t, file.String())
		for column, want := range codes {
			if got := plain[header(column)]; got != want {
				t.Errorf("%s without translate: %s is %q, want %q", lang, column, got, want)
			}
		}
	}
}
