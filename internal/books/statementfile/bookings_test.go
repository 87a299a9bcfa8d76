package statementfile_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func TestMovementsNameFeesAndReturns(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	var sent []types.StatementFileInfo
	recording := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := must(io.ReadAll(r.Body))
		var file types.StatementFileInfo
		if json.Unmarshal(body, &file) == nil && file.Movements != nil {
			sent = append(sent, file)
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		b.world.Server.ServeHTTP(w, r)
	})
	c := must(client.New("http://localhost", client.Options{Tokens: apitest.Platform, Transport: &inprocess.Transport{Handler: recording}}))
	u := &upload{text: `交易日期,交易类型,摘要,借方发生额,贷方发生额,手续费,余额
2026-12-01,转账,货款,,100.00,,100.00
2026-12-01,转账,$1,5.00,,0.10,94.90
2026-12-01,手续费,$1,0.20,,,94.70
2026-12-01,转账,手续费 $1,0.30,,,94.40
2026-12-01,手续费,收款,0.40,,,94.00
2026-12-01,退汇,账户已销户,,6.00,,100.00
2026-12-01,退汇,货款,7.00,,,93.00
`}
	mapping := must(columns.ParseFlag("settled_at=交易日期,kind=交易类型,reference=摘要,out=借方发生额,in=贷方发生额,fee=手续费,balance=余额", statementfile.Form.Fields))
	text := strings.NewReader(strings.ReplaceAll(u.text, "$1", b.names[1]))
	u.Rail, u.File = "sandbox", must(importer.Open(text, statementfile.Form, importer.Options{Name: "s.csv", Mapping: mapping, Lang: "en", Say: sayKey}))
	defer func() { must(0, u.File.Close()) }()
	must(statementfile.Import(t.Context(), &statementfile.Session{Client: c}, &u.Statement, statementfile.Options{}))
	var fees, returns []string
	for _, m := range sent[0].Movements {
		if m.FeeOf == b.names[1] {
			fees = append(fees, m.Amount)
		}
		if m.Return {
			returns = append(returns, m.Amount)
		}
	}
	if got := fmt.Sprint(fees, returns); got != "[-0.1 -0.2 -0.3] [6]" {
		t.Errorf("the payout's fees and the returns are %s", got)
	}
	if len(sent) != 1 || b.files()[0].Period == nil {
		t.Errorf("after %d tries the server has %+v", len(sent), b.files())
	}
}

func TestFileWithoutNumbersNeedsNoMerchant(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	const quiet = balanced + "2026-11-10,sale,,5.00,5.00\n"
	b.refuses(&upload{text: quiet}, 0, "usage: no_merchant") // the rail has never paid
	b.pay("m2")
	b.refuses(&upload{text: sides + "2026-11-10,sale,,5.00\n"}, 0, "usage: no_merchant") // without balances, nothing would use it
	b.expect(&upload{text: quiet}, "")
	b.expect(&upload{text: balanced + "2026-12-01,transfer,5.00,,0.00\n"}, "")
	if len(b.periods("m2")) != 2 || b.periods("m1") != nil {
		t.Errorf("periods: %v and %v", b.periods("m1"), b.periods("m2"))
	}
}

func TestUnreadableFeeIsSkipped(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	b.expect(&upload{text: "交易日期,交易类型,摘要,借方发生额,贷方发生额\n2026-12-01,转账,$1,5.00,\n2026-12-01,手续费,$1,免收,\n"}, "m1 $1 AGREES")
}
