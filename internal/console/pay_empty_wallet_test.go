package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestPayLetsTheLedgerRefuseForAnEmptyWallet(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.session(apitest.Agent).get(Root+"/pay?order=o1").lacks(t, `id="empty-wallet"`)
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("1000.00"), Reference: "all"}))
	s.must(nil, s.platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-gone", Total: apitest.CNY("300.00")}))
	amy := s.session(apitest.Agent)
	amy.get(Root+"/pay?order=gone").lacks(t, `value="ask"`, `id="empty-wallet"`) // a top-up would not help

	form := amy.get(Root + "/pay?order=o1")
	form.has(t, english("pay.exhausted.wallet"), `id="empty-wallet"`)
	refused := amy.pressOn(form, "ask", "amount", "9", "reason", "shipping")
	amy.wantStep(t, refused, `role="alert"`, `value="9"`)
	if n := s.countPayouts("o1"); n != 1 {
		t.Errorf("the order has %d records, want the refusal", n)
	}

	s.must(s.platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	s.session(apitest.Owner).get(Root+"/wallet").has(t, english("todo.empty_wallet.count", "n", 1))
}

// An agent who reads only the largest amount would pay the customer less than was promised.
func TestLowWalletAsksForATopUp(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("995.00"), Reference: "most"}))
	amy := s.session(apitest.Agent)
	refused := amy.pressOn(amy.get(Root+"/pay?order=o1"), "ask", "amount", "9", "reason", "shipping")
	refused.has(t, english("remedy.largest", "amount", "¥5.00")+" "+english("pay.exhausted.wallet"))
}

// lowWalletBatch debits the wallet of 1,000.00, and returns a table with two rows of 9.00 and one that no top-up would help.
func lowWalletBatch(t *testing.T, debit string) (*formSite, string) {
	t.Helper()
	s := &formSite{site: newSite(t)}
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY(debit), Reference: "most"}))
	s.must(nil, s.platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-gone", Total: apitest.CNY("300.00")}))
	return s, "o1,9,shipping\no2,9,shipping\ngone,9,shipping"
}

func TestBatchLetsTheLedgerRefuseForAnEmptyWallet(t *testing.T) {
	t.Parallel()
	for debit, refused := range map[string]int{"990.00": 1, "1000.00": 2} {
		s, table := lowWalletBatch(t, debit)
		amy := s.upToDate(apitest.Agent)
		preview := amy.act(Root+"/several", "judge", "table", table)
		preview.has(t, `id="empty-wallet"`)
		progress := amy.pressOn(preview, "ask")
		progress.has(t, "/console/pay?order=gone")
		if strings.Contains(progress.html, `name="code"`) != (refused == 1) {
			t.Errorf("%d refused: %s", refused, progress.html)
		}
		if n := s.countPayouts("gone"); n != 0 {
			t.Errorf("a cancelled order has %d records", n)
		}

		s.must(s.platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
		s.upToDate(apitest.Owner).get(Root+"/wallet").has(t, english("todo.empty_wallet.count", "n", refused))
		again := s.upToDate(apitest.Agent).act(Root+"/several", "judge", "table", table)
		again.lacks(t, `id="empty-wallet"`)
		again.has(t, english("several.go", "n", refused, "sum", map[int]string{1: "¥9.00", 2: "¥18.00"}[refused]))
	}
}

func TestBatchPaysNoMoreThanItsPreviewAfterATopUp(t *testing.T) {
	t.Parallel()
	s, table := lowWalletBatch(t, "990.00")
	amy := s.upToDate(apitest.Agent)
	preview := amy.act(Root+"/several", "judge", "table", table)
	s.must(s.platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	changed := amy.pressOn(preview, "ask")
	changed.has(t, english("several.funded"), english("several.go", "n", 2, "sum", "¥18.00"))
	if n := s.countPayouts("o1") + s.countPayouts("o2"); n != 0 {
		t.Fatalf("%d rows were requested", n)
	}
	amy.pressOn(changed, "ask").has(t, `name="code"`)
}
