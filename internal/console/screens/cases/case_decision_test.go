package cases

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestAdditionalPayoutIsNotSuggestedAsTheFollowUp(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "wrong_payee", "why", "not her card")
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("25.00"), Reason: "other", Payee: "bank:6200000000000021, 林梅", AdditionalTo: &[]string{no}}
	additional := s.Send(q, "PAID")
	page := s.Wang.Get(opened.At)
	page.Has(t, `<option value="`+additional+`">`)
	page.Lacks(t, consoletest.English("case.ask.not_received.uphold.next"))
}

func TestOwnerAndAdministratorEntersAComplaint(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.BrowserAs(apitest.Owner).Get(shell.PayoutAddress(no)).Lacks(t, `name="side"`)
	page := s.Wang.Get(shell.PayoutAddress(no))
	page.Has(t, `name="side"`)
	s.Wang.PressOn(page, "dispute", "kind", "not_received", "why", "nothing came", "side", "customer").Has(t, consoletest.English("case.ask.not_received.uphold.next"))
	joined := s.Wang.PressOn(s.Wang.Get(page.At), "dispute", "kind", "wrong_payee", "why", "a mistyped card")
	joined.Has(t, "nothing came", "a mistyped card")
	d, err := s.Owner().Dispute(t.Context(), domain.DisputeID(no, 1))
	s.Must(nil, err)
	if got := d.History[0].Side; got != domain.SideCustomer {
		t.Errorf("the complaint is of the side %q", got)
	}
}

func TestLargerPayoutOutsideThePromiseIsNotSuggested(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Caller: types.Caller{Operations: []string{"list-payout-events"}}}
	d := types.Dispute{PayoutNo: "A", Kind: domain.DisputeNotReceived, Money: apitest.CNY("10.00")}
	for first, want := range map[string]bool{"A": true, "B": false} {
		p := types.Payout{PayoutNo: "B", Money: apitest.CNY("25.00"), Promise: &types.Promise{Payouts: []types.PromisePayout{{PayoutNo: first}}}}
		got, err := followsUp(v, &p, &d)
		if err != nil || got != want {
			t.Errorf("in the promise of %s: got %t, %v", first, got, err)
		}
	}
}

func TestUpholdingSaysThatTheMoneyIsStillOwed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	s.Wang.Get(shell.Root+"/pay?order=r1").Has(t, consoletest.English("todo.dispute"))
	opened.Has(t, consoletest.English("case.ask.not_received.uphold.next"))
	s.Wang.PressOn(opened, "uphold", "reason", "it did not").Has(t, `id="outcome"`)
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("todo.unpaid"))
}

func TestComplaintAboutAReplacedPayoutLeadsToItsReplacement(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "20.00", "6200000000000013", "PAID")
	s.GiveBack(no)
	again := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("20.00"), Reason: "quality", Replaces: no, PayeeOf: no}, "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	opened.Has(t, consoletest.English("case.instead", "payout", again))
	opened.Lacks(t, consoletest.English("case.ask.not_received.uphold.next"))
}

func TestFollowUpAsksAboutTheReturnedPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "underpaid", "why", "only one of two cups")
	form := shell.Root + "/pay?order=r1&case=" + domain.DisputeID(no, 1)
	s.Wang.Get(form).Lacks(t, `name="unpaid"`)
	s.Wang.Confirmed(s.Wang.Act(shell.PayoutAddress(no), "returned", "evidence", "a letter from the bank"))
	s.Wang.Get(form).Has(t, `name="unpaid" value="`+no+`"`)
}

func TestUpheldUnderpaymentStaysInToDo(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	uphold := func(order, amount string) (string, consoletest.Shown) {
		no := s.SendToCard("", order, amount, "6200000000000013", "PAID")
		opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "underpaid", "why", "only one of two cups", "claimed", "18")
		upheld := s.Wang.Act(opened.At, "uphold", "reason", "she is right")
		upheld.Has(t, `id="pay-follow-up"`, `class="due">¥18.00`)
		s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("todo.dispute.rest"), "¥18.00")
		s.Wang.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dispute"))
		return no, upheld
	}
	no, upheld := uphold("r1", "2.00")
	s.Wang.Get(shell.Root+"/pay?order=r1&case="+domain.DisputeID(no, 1)).Has(t, `id="follows"`)
	rest := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("18.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "PAID")
	s.Wang.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dispute.rest"))
	s.Wang.Get(upheld.At).Has(t, rest, consoletest.English("overview.follow_up"), "<dd>¥20.00</dd>")

	_, upheld = uphold("r2", "3.00")
	s.Wang.Confirmed(s.Wang.PressOn(upheld, "close_rest", "close_why", "a voucher")).Lacks(t, `id="close-rest"`, `id="pay-follow-up"`)
	s.Wang.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dispute.rest"))
}

func TestUpholdingPointsToARestPaidBeforeTheComplaint(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	rest := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("7.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "PAID")
	complain := func(about string) string {
		return s.Wang.Act(shell.PayoutAddress(about), "dispute", "kind", "underpaid", "why", "too little", "claimed", "7").At
	}
	opened := complain(no)
	s.Wang.Get(opened).Has(t, consoletest.English("case.underpaid.paid", "money", "¥7.00"))
	s.Wang.Act(opened, "uphold", "reason", "she is right", "follow_up", rest)
	s.Wang.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dispute.rest"))
	s.Wang.Act(complain(rest), "uphold", "reason", "she is right").Has(t, consoletest.English("case.underpaid.stays"))
}

func TestCaseSaysThatItsFollowUpIsPaid(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("3.00"), Reason: "shipping", Earlier: no, PayeeOf: no}, "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "underpaid", "why", "too little", "claimed", "12").At
	advice := consoletest.English("case.underpaid.paid", "money", "¥3.00")
	s.Wang.Get(opened).Has(t, consoletest.English("case.claimed"), advice)
	rest := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("12.00"), Reason: "quality", Earlier: no, PayeeOf: no}, "PAID")
	page := s.Wang.Get(opened)
	page.Has(t, consoletest.English("case.paid_since"), consoletest.English("case.underpaid.ends", "money", "¥12.00"))
	page.Lacks(t, consoletest.English("case.claimed"), advice)
	s.Wang.Get(shell.PayoutAddress(no)+"/replay").Has(t, consoletest.English("overview.undecided.paid", "money", "¥12.00"))
	s.Wang.Act(opened, "uphold", "follow_up", rest).Lacks(t, consoletest.English("case.underpaid.stays"))
}

func TestCaseSaysWhoPaysAFollowUp(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	at := parts.CaseAddress(s.AddCase(s.Pay("o1", "12.30")))
	s.Site.BrowserAs(apitest.Platform).Get(at).Has(t, consoletest.English("case.follow_up.staff"))
	s.Site.BrowserAs(apitest.Owner).Get(at).Lacks(t, consoletest.English("case.follow_up.staff"))
}

func TestCaseBeginsWithTheComplaint(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	at := parts.CaseAddress(s.AddCase(s.Pay("o1", "12.30")))
	owner := s.Session(apitest.Owner)
	page := owner.Get(at)
	if first := consoletest.WordsAt(t, page, "case"); !strings.Contains(first, "客服答应再补 8 元") {
		t.Errorf("the case begins with: %s", first)
	}
	page.Has(t, `<details id="audit-rows">`)
	owner.Get(htmlform.Attribute(consoletest.ReadDocument(t, page).Find("id", "pay-follow-up"), "href")).Has(t, `value="8.00"`, " required checked")
}
