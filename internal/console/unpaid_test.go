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

func (s *site) payout(no string) types.Payout {
	s.t.Helper()
	p, err := s.As(apitest.Owner).Merchant("m1").Payout(s.t.Context(), no)
	if err != nil {
		s.t.Fatalf("payout %s: %v", no, err)
	}
	return p
}

// send requests a payout as the agent, enters its code if it needs one, and waits for a status.
func (s *site) send(q types.PayoutRequest, status string) string {
	s.t.Helper()
	p := s.ask(apitest.Agent, q)
	if p.Status == "AWAITING_SMS" {
		code, err := s.Code(s.t.Context(), p.PayoutNo)
		if err == nil {
			_, err = s.As(apitest.Agent).Merchant("m1").Confirm(s.t.Context(), p.PayoutNo, code)
		}
		if err != nil {
			s.t.Fatal(err)
		}
	}
	poll.Until(s.t, "the payout is "+status, func() bool { return s.payout(p.PayoutNo).Status == status })
	return p.PayoutNo
}

// returned makes a payout that was paid and came back.
func (s *site) returned(order, amount, reason string) string {
	s.t.Helper()
	no := s.send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: reason}, "PAID")
	s.giveBack(no)
	return no
}

func (s *site) giveBack(no string) { s.resolve(no, "returned") }

func (s *site) resolve(no, outcome string) {
	s.t.Helper()
	_, err := s.As(apitest.Platform).Merchant("m1").ResolvePayout(s.t.Context(), no, types.Outcome{Outcome: outcome, Evidence: "a letter from the bank"})
	if err != nil {
		s.t.Fatal(err)
	}
}

// leaveUnpaid adds a returned payout.
func leaveUnpaid(s *formSite) {
	s.openShop()
	s.giveBack(s.request("1.00", "PAID"))
}

func TestUnpaidCustomerIsShownEverywhere(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.pay("o2", "3.00")
	no := s.returned("o1", "12.00", "shipping")
	amy, owner := s.as(apitest.Agent), s.as(apitest.Owner)
	for _, b := range []*browser{amy, owner} {
		todo := b.get(todoAddress)
		todo.has(t, `name="unpaid" value="`+no, "from="+no, `<b class="count">1</b>`)
		todo.lacks(t, english("todo.empty"))
		b.get(Root+"/home").has(t, `/console/todo#unpaid`)
	}
	if got := listed(owner.get(Root + "/records?unpaid=yes")); !slices.Equal(got, []string{no}) {
		t.Errorf("the filter lists %v, want %s", got, no)
	}
	s.as(apitest.Platform).get(Root+"/platform/queues?kind=unpaid").has(t, no)
	s.as(apitest.Auditor).get(todoAddress+"?merchant=m1").lacks(t, `name="unpaid"`, "from="+no)

	record := amy.get(payoutAddress(no))
	record.has(t, `id="unpaid"`)
	record.lacks(t, "<span>"+english("payment.paid")+"</span>")

	amy.pressOn(amy.payAgain(no), "ask")
	owner.get(Root+"/records").has(t, ">"+english("records.replaced")+"<", ">"+english("records.replacement")+"<")
	amy.get(todoAddress).lacks(t, `name="unpaid"`)
}

func TestCloseUnpaid(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	one, two, three := s.returned("o1", "1.00", "shipping"), s.returned("o2", "2.00", "shipping"), s.returned("o3", "4.00", "shipping")
	amy := s.as(apitest.Agent)
	amy.act(todoAddress, "close_unpaid", "unpaid", one).hasStatus(t, http.StatusUnprocessableEntity)
	amy.act(todoAddress, "close_unpaid", "close_why", "refunded").hasStatus(t, http.StatusUnprocessableEntity)
	question := amy.act(todoAddress, "close_unpaid", "unpaid", one, "unpaid", two, "close_why", "refunded")
	question.has(t, "¥3.00")
	if left, _ := answers(t, amy.confirmed(question), "unpaid"); !slices.Equal(left, []string{three}) {
		t.Errorf("still unpaid: %v, want %s", left, three)
	}
	record := amy.confirmed(amy.pressOn(amy.get(payoutAddress(three)), "close_unpaid", "close_why", "sent a voucher"))
	record.has(t, english("unpaid.closed", "who", "amy", "why", "sent a voucher"), english("unpaid.at_risk.closed"), `id="again"`)
	record.lacks(t, `id="unpaid"`)
	amy.get(todoAddress).has(t, english("todo.empty"))
	stale := amy.act(todoAddress, "close_unpaid", "unpaid", three, "close_why", "refunded")
	amy.confirmed(stale).has(t, english("unpaid.close.nothing"))
}

func TestPayoutInDoubt(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.refusal.Store(nil)
	s.Bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	no := s.request("3.00", "SUBMITTED")
	s.resolve(no, "failed")
	amy := s.session(apitest.Agent)
	record := amy.get(payoutAddress(no))
	record.has(t, english("payment.now.in_doubt"), english("unpaid.at_risk"))
	record.lacks(t, english("payment.now.FAILED"))
	amy.get(todoAddress).has(t, english("todo.at_risk"))

	replacement := payoutAt(amy.pressOn(amy.payAgain(no), "ask"))
	owner := s.session(apitest.Owner)
	owner.pressOn(owner.get(todoAddress), "approve")
	code, err := s.Code(t.Context(), replacement)
	s.must(nil, err)
	amy.act(payoutAddress(replacement), "confirm", "code", code)
	poll.Until(t, "the replacement is at its provider", func() bool { return s.payout(replacement).Rail != "" })
	now := clocktest.Now()
	s.must(s.platform().ImportStatement(t.Context(), types.StatementImport{
		Statement: "s1", Rail: sandbox.Name, From: now.Add(-time.Hour), To: now, Expected: &[]string{},
		Lines: []types.StatementLine{{Reference: no, Money: apitest.CNY("3.00"), Outcome: "paid"}},
	}))
	both := `>` + no + `</a> · <a href="` + payoutAddress(replacement)
	for _, address := range []string{todoAddress, Root + "/finance", payoutAddress(no), payoutAddress(replacement)} {
		owner.get(address).has(t, both)
	}
}

func TestRefusedTransferCanBeStopped(t *testing.T) {
	t.Parallel()
	v := &visit{caller: types.Caller{Role: "owner", Operations: []string{"close-unpaid-payouts"}}}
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
