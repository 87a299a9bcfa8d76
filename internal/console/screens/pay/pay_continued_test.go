package pay

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestTypedOrderIsNotTypedAgain(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	paid := func(order, customer, card string) string {
		no := s.RequestOnTyped(order, customer, card+", 林梅")
		s.Must(s.Owner().Approve(t.Context(), no, ""))
		s.AwaitStatus(no, "PAID")
		return no
	}
	returned, underpaid := paid("7001", "lily", consoletest.FirstCard), paid("7002", "emma", "6200000000000039")
	s.GiveBack(returned)
	complaint := types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "too little", Claimed: new(apitest.CNY("5.00"))}
	s.Must(s.Platform().Contest(t.Context(), underpaid, complaint))
	s.Amy.Get(shell.Root+"/pay?order=7001&order_total=128").Has(t, `name="customer_account"`)
	s.Amy.Get(parts.PayAgainAddress("7002", returned)).Has(t, `id="type-order"`)

	for no, form := range map[string]consoletest.Shown{
		returned:  s.Amy.PayAgain(returned),
		underpaid: s.Amy.Get(shell.Root + "/pay?order=7002&reason=quality&amount=5&case=" + domain.DisputeID(underpaid, 1)),
	} {
		form.Has(t, `name="order_total" value="128.00"`, samePrefix+no)
		form.Lacks(t, `id="type-order"`, `name="customer_account"`, consoletest.English("pay.customer.none"))
		asked := s.Amy.PressOn(form, "ask", "account", samePrefix+no).HasStatus(t, http.StatusOK)
		was, made := s.Payout(no), s.Payout(consoletest.PayoutAt(asked))
		if made.PayoutNo == no || made.Customer != was.Customer || made.PayeeID != was.PayeeID {
			t.Errorf("%+v continues %+v", made, was)
		}
	}
}

func TestPayAgainDoesNotDropAnotherCustomer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	no := s.RequestOnTyped("7001", "lily", consoletest.FirstCard+", 林梅")
	s.Must(s.Owner().Approve(t.Context(), no, ""))
	s.AwaitStatus(no, "PAID")
	s.GiveBack(no)
	s.Amy.PressOn(s.Amy.PayAgain(no), "ask", "account", samePrefix+no, "customer_account", "emma").Has(t, `name="customer_account"`)
	if replacement := s.Payout(no).ReplacedBy; replacement != "" {
		t.Errorf("%s pays lily, although the form named emma", replacement)
	}
}

func TestStoredOrderKeepsItsCustomer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	form := s.BrowserAs(apitest.Agent).Get(shell.Root + "/pay?order=o1&customer_account=emma")
	form.Has(t, `name="amount"`)
	form.Lacks(t, `name="customer_account"`)
}

func TestFollowUpFormSaysThatAnotherTabHasPaid(t *testing.T) {
	t.Parallel()
	for _, upheld := range []bool{false, true} {
		s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
		no := s.Pay("o1", "20.00")
		id := domain.DisputeID(no, 1)
		complaint := types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "too little", Claimed: new(apitest.CNY("12.00"))}
		s.Must(s.Platform().Contest(t.Context(), no, complaint))
		if upheld {
			s.Must(s.Platform().ResolveDispute(t.Context(), no, id, types.DisputeResolve{Outcome: "upheld", Reason: "she is right"}))
		}
		amy, owner := s.UpToDate(apitest.Agent), s.UpToDate(apitest.Owner)
		address := shell.Root + "/pay?order=o1&reason=quality&amount=12.00&case=" + id
		first, stale := amy.Get(address), map[*consoletest.Browser]consoletest.Shown{amy: amy.Get(address), owner: owner.Get(address)}
		rest := consoletest.PayoutAt(amy.PressOn(first, "ask"))
		s.ApproveAndPay(rest)

		for b, form := range stale {
			page := b.PressOn(form, "ask")
			page.Has(t, "paid ¥12.00", shell.PayoutAddress(rest), consoletest.English("pay.overtaken.try"))
			if strings.Contains(page.HTML, `value="ask"`) {
				t.Errorf("the page still offers to pay: %s", page.HTML)
			}
		}
		if again := amy.PressOn(first, "ask"); !strings.Contains(again.At, rest) {
			t.Errorf("the form that paid leads to %s when it is sent again", again.At)
		}
	}
}

func TestMistypedOrderCanBeTypedAgain(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AllowTypedOrders()
	cancelled, rejected := s.RequestOnTyped("7001", "lliy", consoletest.FirstCard+", 林梅"), s.RequestOnTyped("7002", "emam", consoletest.SecondCard+", 孙丽")
	s.Must(s.Owner().Cancel(t.Context(), cancelled, "a typo"))
	s.Must(s.Owner().Reject(t.Context(), rejected, "a typo"))
	for order, no := range map[string]string{"7001": cancelled, "7002": rejected} {
		address := parts.PayAgainAddress(order, no)
		s.Amy.Get(address).Has(t, `id="type-order"`)
		s.Amy.Get(address+"&order_total=182").Has(t, `name="customer_account"`)
	}
}

func TestFollowUpFormOutlastsAnUnrelatedPayout(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	no := s.Pay("o1", "20.00")
	s.Must(s.Platform().Contest(t.Context(), no, types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "too little", Claimed: new(apitest.CNY("4.00"))}))
	amy := s.UpToDate(apitest.Agent)
	form := amy.Get(shell.Root + "/pay?order=o1&reason=shipping&amount=4.00&case=" + domain.DisputeID(no, 1))
	s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("3.00"), Reason: "quality"}, "PAID")
	amy.Expect(amy.PressOn(form, "ask"), shell.Root+"/records/", "¥4.00")
}
