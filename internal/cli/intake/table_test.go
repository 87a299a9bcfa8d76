package intake

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// taken reads a batch file with this content, and tells its mistakes.
func taken(t *testing.T, content string, said tableFlags) (*importer.Table, []importer.BatchRow, []types.PayoutRequest, []string) {
	t.Helper()
	dir := t.TempDir()
	name := filepath.Join(dir, "b.csv")
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	a := &App{Call: &call.Call{Printer: print.Printer{Err: io.Discard, Out: io.Discard, Env: func(string) string { return "" }, Words: texts.In("en")}, Home: dir}}
	in, err := a.take(name, importer.BatchForm, said)
	t.Cleanup(func() {
		if err := in.Close(); err != nil {
			t.Error(err)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	file, err := importer.ReadBatch(in, importer.Terms{Currency: "CNY"})
	if err != nil {
		t.Fatal(err)
	}
	rows, err := file.Decide()
	if err != nil && in.Mistakes.Count() == 0 {
		t.Fatal(err)
	}
	var asked []types.PayoutRequest
	for _, r := range rows {
		asked = append(asked, r.Request)
	}
	var mistakes []string
	for _, m := range in.Mistakes.First {
		mistakes = append(mistakes, strings.TrimPrefix(m.String(), name+":"))
	}
	return in, rows, asked, mistakes
}

// TestMistakesHavePlaces: a mistake is found where an editor shows it, whatever is before it.
func TestMistakesHavePlaces(t *testing.T) {
	for _, test := range []struct{ name, text, want string }{
		{"behind wide characters", "order_no,amount,reason\n訂單一,\"1,000.0.0\",shipping\n", `2:5: amount: "1,000\.0\.0"`},
		{"behind a line break in a cell", "order_no,buyer_note,amount,reason\no1,\"謝\n謝您\",$5,shipping\n", `3:5: amount: "\$5".*USD.*CNY`},
		{"DEL in an order number", "order_no,amount,reason\no\x7f1,3.00,shipping\n", `2:1: order_no: "o\\x7f1"`},
		{"an escape sequence in a note", "order_no,amount,reason,rail_note\no1,3.00,shipping,a\x1b[2J\n", `2:18: rail_note: "a\\x1b`},
		{"less than nothing", "order_no,amount,reason\no1,-3.00,shipping\n", `2:4: amount: "-3\.00"`},
		{"a row that was asked for", "payout_no,order_no,amount,reason,status\nP1,o1,3.00,shipping,PAID\nP2,o1,3.00,shipping,REFUSED\n", `2:1: payout_no: .*P1`},
		{"an amount of another currency", "order_no,amount,reason,currency\no1,3.00,shipping,eur\n", `2:18: currency: EUR.*CNY`},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, _, _, mistakes := taken(t, test.text, tableFlags{})
			if len(mistakes) != 1 || !regexp.MustCompile("^"+test.want).MatchString(mistakes[0]) {
				t.Errorf("got %q, want one match of %s", mistakes, test.want)
			}
		})
	}
}

// TestReasons: a reason is known by its code and by the words that the product shows for it.
func TestReasons(t *testing.T) {
	for said, want := range map[string]string{"shipping": "shipping", "Shipping": "shipping", "补运费": "shipping", "price difference": "price_difference", "late again": "late again", "promotion": "activity"} {
		_, _, asked, mistakes := taken(t, "order_no,amount,reason\no1,3.00,"+said+"\n", tableFlags{})
		if len(mistakes) > 0 || len(asked) != 1 || asked[0].Reason != want {
			t.Errorf("%s: %+v, mistakes %q, want %s", said, asked, mistakes, want)
		}
	}
}

// TestBatchKey: a batch that a spreadsheet has saved again has the same key; another batch has
// another. A file that the first release took as it stands keeps the key that it had then.
func TestBatchKey(t *testing.T) {
	const file = "order_no,amount,reason,external\n9501,12.30,shipping,0017\n9502,3.00,shipping,2026-12-01\n"
	key := func(text string) (string, string) {
		t.Helper()
		in, rows, _, mistakes := taken(t, text, tableFlags{encoding: "gb18030"})
		if len(mistakes) > 0 {
			t.Fatal(mistakes)
		}
		return batchKey(in.Named(), rows), firstBatchKey(in, rows)
	}
	want, first := key(file)
	gbk, err := simplifiedchinese.GBK.NewEncoder().String("order_no,amount,reason,external\n9501,12.30,补运费,0017\n9502,3.00,补运费,2026-12-01\n")
	if err != nil {
		t.Fatal(err)
	}
	for name, again := range map[string]string{
		"by Excel":        "\ufefforder_no,amount,reason,external\r\n9501,12.3,shipping,17\r\n9502,3,shipping,2026/12/1\r\n",
		"with semicolons": "order_no;amount;reason;external\n9501;12,30;shipping;17\n9502;3,00;shipping;1.12.2026\n",
		"in Chinese":      gbk,
		"with a total":    file + "Total,15.30,,\n",
	} {
		if got, _ := key(again); got != want {
			t.Errorf("%s: another key", name)
		}
	}
	for name, other := range map[string]string{
		"amount": strings.Replace(file, "12.30", "12.31", 1), "order": strings.Replace(file, "9502", "9503", 1), "a row less": file[:strings.Index(file, "9502")],
	} {
		if got, _ := key(other); got == want {
			t.Errorf("%s: the same key", name)
		}
	}
	if first != "batch:23a487967555b99650d4ee9b918dad47633e7cbd33ae41dcba830ec0f2e67713" {
		t.Errorf("the first release gave this file another key than %s", first)
	}
	if now, then := key("order_no,amount,reason\n9501,12.30,shipping\n"); now != then {
		t.Errorf("a plain file has another key than in the first release: %s, %s", now, then)
	}
}

// TestOwnTables: an export of payouts comes back as a batch, in each language. Rows that got
// their payout are not asked for again in silence.
func TestOwnTables(t *testing.T) {
	for _, lang := range explain.Langs() {
		say := export.Headers(string(lang))
		var header []string
		for _, key := range []string{"payout_no", "status", "order_no", "amount", "currency", "reason", "customer_account"} {
			header = append(header, `"`+say(key)+`"`)
		}
		_, _, asked, mistakes := taken(t, strings.Join(header, ",")+"\nP1,REFUSED,9501,12.30,CNY,shipping,anna\n", tableFlags{})
		if len(mistakes) > 0 || len(asked) != 1 || asked[0].OrderNo != "9501" || asked[0].Money.Amount != "12.30" || asked[0].Customer != "anna" {
			t.Errorf("%s: %+v, mistakes %q", lang, asked, mistakes)
		}
	}
}

// The key is the one that release 0.4.0, which dropped the account, gave this file.
func TestConsoleTemplate(t *testing.T) {
	const file = "order_no,amount,reason,Account type,Account number,Account holder\nEXAMPLE,5,Shipping,,,\no1,3.50,Promotion,支付宝,li@example.com,Li Si\n"
	in, _, _, _ := taken(t, file, tableFlags{})
	read, err := importer.ReadBatch(in, importer.Terms{Currency: "CNY", Policy: domain.Policy{ReasonLabels: map[string]string{"own": "promotion"}}})
	rows, examples := read.Requests, read.Examples
	if err != nil || len(rows) != 1 || rows[0].Request.Payee != "alipay:li@example.com, Li Si" || rows[0].Request.Reason != "own" {
		t.Fatalf("%+v, %v", rows, err)
	}
	if got := rowKey(earlierBatchKeys(in, rows, examples)[1], rows[0].Number); got != "batch:41cc2f8eaec775b2489540f554aa1f80eadcb2f33b88c9b5f9e6852edaa63334:2" {
		t.Errorf("the released key is not %s", got)
	}
}
