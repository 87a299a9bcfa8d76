package console

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Payout reads a payout of merchant m1.
func (s *Site) Payout(no string) types.Payout {
	s.T.Helper()
	p, err := s.As(apitest.Owner).Merchant("m1").Payout(s.T.Context(), no)
	if err != nil {
		s.T.Fatalf("payout %s: %v", no, err)
	}
	return p
}

// Send requests a payout as the agent, enters its code if it needs one, and waits for a status.
func (s *Site) Send(q types.PayoutRequest, status string) string {
	s.T.Helper()
	p := s.Ask(apitest.Agent, q)
	if p.Status == "AWAITING_SMS" {
		code, err := s.Code(s.T.Context(), p.PayoutNo)
		if err == nil {
			_, err = s.As(apitest.Agent).Merchant("m1").Confirm(s.T.Context(), p.PayoutNo, code)
		}
		if err != nil {
			s.T.Fatal(err)
		}
	}
	poll.Until(s.T, "the payout is "+status, func() bool { return s.Payout(p.PayoutNo).Status == status })
	return p.PayoutNo
}

// Returned makes a payout that was paid and came back.
func (s *Site) Returned(order, amount, reason string) string {
	s.T.Helper()
	no := s.Send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: reason}, "PAID")
	s.GiveBack(no)
	return no
}

// GiveBack makes a paid payout come back.
func (s *Site) GiveBack(no string) { s.Resolve(no, "returned") }

// Resolve enters a payout's outcome by hand.
func (s *Site) Resolve(no, outcome string) {
	s.T.Helper()
	_, err := s.As(apitest.Platform).Merchant("m1").ResolvePayout(s.T.Context(), no, types.Outcome{Outcome: outcome, Evidence: "a letter from the bank"})
	if err != nil {
		s.T.Fatal(err)
	}
}

// leaveUnpaid adds a returned payout.
func leaveUnpaid(s *FormSite) {
	s.OpenShop()
	s.GiveBack(s.Request("1.00", "PAID"))
}

func TestUnpaidCustomerIsShownEverywhere(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	s.Pay("o2", "3.00")
	no := s.Returned("o1", "12.00", "shipping")
	amy, owner := s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
	for _, b := range []*Browser{amy, owner} {
		todo := b.Get(TodoAddress)
		todo.Has(t, `name="unpaid" value="`+no, "from="+no, `<b class="count">1</b>`)
		todo.Lacks(t, English("todo.empty"))
		b.Get(Root+"/home").Has(t, `/console/todo#unpaid`)
	}
	if got := Listed(owner.Get(Root + "/records?unpaid=yes")); !slices.Equal(got, []string{no}) {
		t.Errorf("the filter lists %v, want %s", got, no)
	}
	s.BrowserAs(apitest.Platform).Get(Root+"/platform/queues?kind=unpaid").Has(t, no)
	s.BrowserAs(apitest.Auditor).Get(TodoAddress+"?merchant=m1").Lacks(t, `name="unpaid"`, "from="+no)

	record := amy.Get(PayoutAddress(no))
	record.Has(t, `id="unpaid"`)
	record.Lacks(t, "<span>"+English("payment.paid")+"</span>")

	amy.PressOn(amy.PayAgain(no), "ask")
	owner.Get(Root+"/records").Has(t, ">"+English("records.replaced")+"<", ">"+English("records.replacement")+"<")
	amy.Get(TodoAddress).Lacks(t, `name="unpaid"`)
}

func TestCloseUnpaid(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	one, two, three := s.Returned("o1", "1.00", "shipping"), s.Returned("o2", "2.00", "shipping"), s.Returned("o3", "4.00", "shipping")
	amy := s.BrowserAs(apitest.Agent)
	amy.Act(TodoAddress, "close_unpaid", "unpaid", one).HasStatus(t, http.StatusUnprocessableEntity)
	amy.Act(TodoAddress, "close_unpaid", "close_why", "refunded").HasStatus(t, http.StatusUnprocessableEntity)
	question := amy.Act(TodoAddress, "close_unpaid", "unpaid", one, "unpaid", two, "close_why", "refunded")
	question.Has(t, "¥3.00")
	if left, _ := Answers(t, amy.Confirmed(question), "unpaid"); !slices.Equal(left, []string{three}) {
		t.Errorf("still unpaid: %v, want %s", left, three)
	}
	record := amy.Confirmed(amy.PressOn(amy.Get(PayoutAddress(three)), "close_unpaid", "close_why", "sent a voucher"))
	record.Has(t, English("unpaid.closed", "who", "amy", "why", "sent a voucher"), English("unpaid.at_risk.closed"), `id="again"`)
	record.Lacks(t, `id="unpaid"`)
	amy.Get(TodoAddress).Has(t, English("todo.empty"))
	stale := amy.Act(TodoAddress, "close_unpaid", "unpaid", three, "close_why", "refunded")
	amy.Confirmed(stale).Has(t, English("unpaid.close.nothing"))
}

func TestPayoutInDoubt(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, OpenShop)
	s.Refusal.Store(nil)
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	no := s.Request("3.00", "SUBMITTED")
	s.Resolve(no, "failed")
	amy := s.Session(apitest.Agent)
	record := amy.Get(PayoutAddress(no))
	record.Has(t, English("payment.now.in_doubt"), English("unpaid.at_risk"))
	record.Lacks(t, English("payment.now.FAILED"))
	amy.Get(TodoAddress).Has(t, English("todo.at_risk"))

	replacement := PayoutAt(amy.PressOn(amy.PayAgain(no), "ask"))
	owner := s.Session(apitest.Owner)
	owner.PressOn(owner.Get(TodoAddress), "approve")
	code, err := s.Code(t.Context(), replacement)
	s.Must(nil, err)
	amy.Act(PayoutAddress(replacement), "confirm", "code", code)
	poll.Until(t, "the replacement is at its provider", func() bool { return s.Payout(replacement).Rail != "" })
	now := clocktest.Now()
	s.Must(s.Platform().ImportStatement(t.Context(), types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: no, Money: apitest.CNY("3.00"), Outcome: "paid"}},
	}))
	both := `>` + no + `</a> · <a href="` + PayoutAddress(replacement)
	for _, address := range []string{TodoAddress, Root + "/finance", PayoutAddress(no), PayoutAddress(replacement)} {
		owner.Get(address).Has(t, both)
	}
}

func TestRefusedTransferCanBeStopped(t *testing.T) {
	t.Parallel()
	v := &Visit{Caller: types.Caller{Role: "owner", Operations: []string{"close-unpaid-payouts"}}}
	for _, retrying := range []bool{true, false} {
		p := types.Payout{Status: "SUBMITTED", ProviderError: &types.ProviderError{Retrying: retrying}}
		if got := newUnpaidView(v, &p).MayClose; got != retrying {
			t.Errorf("retrying is %t, and the button is offered: %t", retrying, got)
		}
	}
	if !newUnpaidView(v, &types.Payout{Status: "UNKNOWN"}).MayClose {
		t.Error("a transfer without an answer cannot be stopped")
	}
}
