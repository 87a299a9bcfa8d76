//go:build long

package finance

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// tradingMonth is last month at a shop that pays from the account of its sales.
type tradingMonth struct {
	*consoletest.FormSite
	statement        strings.Builder
	account, wallet  int64 // what each should hold
	returned, repaid string
}

// newTradingMonth has 25 days, each with 120 sales and 12 payouts with fees. Many amounts are equal.
func newTradingMonth(t *testing.T, numbered bool) *tradingMonth {
	now := clocktest.Now().In(time.FixedZone("Shanghai", 8*60*60))
	var ago atomic.Int64
	var today time.Time
	turnTo := func(day int) {
		today = time.Date(now.Year(), now.Month()-1, day, 9, 0, 0, 0, now.Location())
		ago.Store(int64(now.Sub(today)))
	}
	turnTo(1)
	wall := clock.Movable(func() time.Time { return clocktest.Now().Add(-time.Duration(ago.Load())) })
	m := &tradingMonth{FormSite: &consoletest.FormSite{Site: consoletest.NewSiteOn(t, wall, nil, nil)}, account: 8000_00}
	m.OpenShop()
	policy := testpolicy.Plain("CNY")
	policy.SMSExemptDailyCount = 30
	text := testpolicy.JSON(policy)
	m.Must(m.As(apitest.Platform).PublishPolicy(t.Context(), "standard", text))
	m.statement.WriteString("交易日期,交易类型,摘要,借方发生额,贷方发生额,余额\n")
	yuan := func(n int64) string { return display.Minor(n, "CNY").Amount }
	row := func(kind, text string, change int64) {
		m.account += change
		fmt.Fprintf(&m.statement, "%s,%s,%s,%s,%s,%s\n", today.Format(time.DateOnly), kind, text, yuan(max(-change, 0)), yuan(max(change, 0)), yuan(m.account))
	}
	walletRow := func(kind, text, payout string, change int64) {
		if numbered {
			text += " " + payout
		}
		m.wallet += change
		row(kind, text, change)
	}
	walletRow("转账", "充值", "", 1000_00)
	for day := 1; day <= 25; day++ {
		turnTo(day)
		for i := range 12 {
			for sale := range 10 {
				row("转账", fmt.Sprintf("货款 %d%02d%d", day, i, sale), int64(1+i*sale)*1_00)
			}
			amount := int64(1+i%4) * 1_00
			if len(m.Payouts) == 100 {
				amount = 8_50
			}
			no := m.Request(yuan(amount), "PAID")
			walletRow("转账", "售后补偿", no, -amount)
			walletRow("收费", "手续费", no, -10)
		}
	}
	turnTo(28) // an earlier last row would make the export look cut off
	m.returned, m.repaid = m.Payouts[100], m.Payouts[203]
	walletRow("退汇", "账号户名不符", m.returned, 8_50)
	walletRow("转账", "退还多收", m.repaid, 1_50)
	ago.Store(0)
	return m
}

// Every form counts, from the upload to the last confirmation.
func TestMonthClosesInSevenSubmissions(t *testing.T) {
	roundrobin.Skip(t, "the number of steps does not depend on the node, and 600 payouts take long")
	for name, numbered := range map[string]bool{"with numbers": true, "without numbers": false} {
		t.Run(name, func(t *testing.T) {
			m := newTradingMonth(t, numbered)
			file := filepath.Join(t.TempDir(), "bank.csv")
			m.Must(nil, os.WriteFile(file, []byte(m.statement.String()), 0o600))
			b := consoletest.NewChrome(t, m.Site).Tab(consoletest.Look{Width: consoletest.Desk, Lang: "en", Dark: false, Script: true})
			submissions := 0
			submit := func(button string) {
				t.Helper()
				submissions++
				b.Press(button)
			}
			b.As("platform")
			b.Open(shell.Root + "/finance?merchant=m1")
			b.Press("#upload")
			b.Run(chromedp.SetUploadFiles(chromedp.CSS("#f-file"), []string{file}))
			submit("button[value=preview]")
			submit("button[value=import]")
			b.Press(`a.main[href^="/console/finance"]`)
			b.Sees(consoletest.English("finance.item.other_business") + " (3000)")
			b.Sees(consoletest.English("finance.item.payout_fee") + " (300)")
			for _, width := range []int64{consoletest.Phone, consoletest.Desk} {
				b.Turn(consoletest.Look{Width: width, Lang: "en", Dark: false, Script: true})
				b.Sound("finance-month")
			}
			if !numbered { // only a person knows whose the repayment is
				b.Fill("payout_no", m.repaid)
				submit(".differences button[value=assign]")
			}
			b.Choose("[name=rest]")
			submit("#suggestions button")
			b.Sound("finance-accept")
			submit("button[name=confirmation]")
			b.Has("#verdict .good")
			b.Sees(consoletest.English("finance.breaks.none"))
			submit("#close .main")
			submit("button[name=confirmation]")

			books, err := m.Platform().Reconciliation(t.Context())
			m.Must(nil, err)
			t.Logf("%d submissions", submissions)
			if submissions > 7 || books.Months[1].State != "closed" || len(books.Breaks) > 0 {
				t.Errorf("after %d submissions the month is %s, with %d breaks", submissions, books.Months[1].State, len(books.Breaks))
			}
			bank, err := m.As(apitest.Platform).BankReconciliation(t.Context(), books.Today, "CNY")
			if want := types.Sum(display.Minor(m.wallet, "CNY")); err != nil || bank.Books != want {
				t.Errorf("the wallet has %v, want %v: %v", bank.Books, want, err)
			}
			m.UpToDate(apitest.Owner)
			b.As("owner")
			b.Open(shell.TodoAddress)
			b.Has(`#main a[href*="` + m.returned + `"]`)
		})
	}
}
