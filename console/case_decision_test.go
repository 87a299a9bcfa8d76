package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestAdditionalPayoutIsNotSuggestedAsTheFollowUp(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "wrong_payee", "why", "not her card")
	q := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("25.00"), Reason: "other", Payee: "bank:6200000000000021, 林梅", AdditionalTo: &[]string{no}}
	additional := s.send(q, "PAID")
	page := s.wang.get(opened.at)
	page.has(t, `<option value="`+additional+`">`)
	page.lacks(t, english("case.not_received.help"))
}

func TestOwnerAndAdministratorEntersAComplaint(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.as(apitest.Owner).get(payoutAddress(no)).lacks(t, `name="side"`)
	page := s.wang.get(payoutAddress(no))
	page.has(t, `name="side"`)
	s.wang.pressOn(page, "dispute", "kind", "not_received", "why", "nothing came", "side", "customer").has(t, english("case.not_received.help"))
	joined := s.wang.pressOn(s.wang.get(page.at), "dispute", "kind", "wrong_payee", "why", "a mistyped card")
	joined.has(t, "nothing came", "a mistyped card")
	d, err := s.owner().Dispute(t.Context(), domain.DisputeID(no, 1))
	s.must(nil, err)
	if got := d.History[0].Side; got != domain.SideCustomer {
		t.Errorf("the complaint is of the side %q", got)
	}
}
