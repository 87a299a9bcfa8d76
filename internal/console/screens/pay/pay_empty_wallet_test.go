package pay

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestPayLetsTheLedgerRefuseForAnEmptyWallet(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Session(apitest.Agent).Get(shell.Root+"/pay?order=o1").Lacks(t, `id="empty-wallet"`)
	s.Must(s.Platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("1000.00"), Reference: "all"}))
	s.Must(nil, s.Platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-gone", Total: apitest.CNY("300.00")}))
	amy := s.Session(apitest.Agent)
	amy.Get(shell.Root+"/pay?order=gone").Lacks(t, `value="ask"`, `id="empty-wallet"`) // a top-up would not help

	form := amy.Get(shell.Root + "/pay?order=o1")
	form.Has(t, consoletest.English("pay.exhausted.wallet"), `id="empty-wallet"`)
	refused := amy.PressOn(form, "ask", "amount", "9", "reason", "shipping")
	amy.WantStep(t, refused, `role="alert"`, `value="9"`)
	if n := s.CountPayouts("o1"); n != 1 {
		t.Errorf("the order has %d records, want the refusal", n)
	}

	s.Must(s.Platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	s.Session(apitest.Owner).Get(shell.Root+"/wallet").Has(t, consoletest.English("todo.empty_wallet.count", "n", 1))
}

// An agent who reads only the largest amount would pay the customer less than was promised.
func TestLowWalletAsksForATopUp(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Must(s.Platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("995.00"), Reference: "most"}))
	amy := s.Session(apitest.Agent)
	refused := amy.PressOn(amy.Get(shell.Root+"/pay?order=o1"), "ask", "amount", "9", "reason", "shipping")
	refused.Has(t, consoletest.English("remedy.largest", "amount", "¥5.00")+" "+consoletest.English("pay.exhausted.wallet"))
}

// lowWalletBatch debits the wallet of 1,000.00, and returns a table with two rows of 9.00 and one that no top-up would help.
func lowWalletBatch(t *testing.T, debit string) (*consoletest.FormSite, string) {
	t.Helper()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Must(s.Platform().Debit(t.Context(), types.Movement{Money: apitest.CNY(debit), Reference: "most"}))
	s.Must(nil, s.Platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-gone", Total: apitest.CNY("300.00")}))
	return s, "o1,9,shipping\no2,9,shipping\ngone,9,shipping"
}

func TestBatchLetsTheLedgerRefuseForAnEmptyWallet(t *testing.T) {
	t.Parallel()
	for debit, refused := range map[string]int{"990.00": 1, "1000.00": 2} {
		s, table := lowWalletBatch(t, debit)
		amy := s.UpToDate(apitest.Agent)
		preview := amy.Act(shell.Root+"/several", "judge", "table", table)
		preview.Has(t, `id="empty-wallet"`)
		progress := amy.PressOn(preview, "ask")
		progress.Has(t, "/console/pay?order=gone")
		if strings.Contains(progress.HTML, `name="code"`) != (refused == 1) {
			t.Errorf("%d refused: %s", refused, progress.HTML)
		}
		if n := s.CountPayouts("gone"); n != 0 {
			t.Errorf("a cancelled order has %d records", n)
		}

		s.Must(s.Platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
		s.UpToDate(apitest.Owner).Get(shell.Root+"/wallet").Has(t, consoletest.English("todo.empty_wallet.count", "n", refused))
		again := s.UpToDate(apitest.Agent).Act(shell.Root+"/several", "judge", "table", table)
		again.Lacks(t, `id="empty-wallet"`)
		again.Has(t, consoletest.English("several.go", "n", refused, "sum", map[int]string{1: "¥9.00", 2: "¥18.00"}[refused]))
	}
}

func TestBatchPaysNoMoreThanItsPreviewAfterATopUp(t *testing.T) {
	t.Parallel()
	s, table := lowWalletBatch(t, "990.00")
	amy := s.UpToDate(apitest.Agent)
	preview := amy.Act(shell.Root+"/several", "judge", "table", table)
	s.Must(s.Platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	changed := amy.PressOn(preview, "ask")
	changed.Has(t, consoletest.English("several.funded"), consoletest.English("several.go", "n", 2, "sum", "¥18.00"))
	if n := s.CountPayouts("o1") + s.CountPayouts("o2"); n != 0 {
		t.Fatalf("%d rows were requested", n)
	}
	amy.PressOn(changed, "ask").Has(t, `name="code"`)
}
