package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// complain opens a case about a new payout of 12.30, and returns its number.
func complain(s *site, order, kind string) string {
	no := s.pay(order, "12.30")
	complaint := types.DisputeOpen{Kind: kind, Why: "客户说查了两遍，和说好的不一样"}
	if kind == "underpaid" {
		complaint.Claimed = new(apitest.CNY("6.00"))
	}
	if _, err := s.As(apitest.Owner).Merchant("m1").Contest(s.t.Context(), no, complaint); err != nil {
		s.t.Fatal(err)
	}
	return no + "-D1"
}

func TestCaseShowsTheEvidenceForItsQuestion(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	owner := s.as(apitest.Owner)
	for order, c := range map[string][]string{
		"o1": {"not_received", "Did the ¥12.30 arrive?", "transaction SBX-"},
		"o2": {"underpaid", "Was more than ¥12.30 promised?", "¥6.00", "late &lt;parcel&gt;"},
		"o3": {"wrong_payee", "Did the ¥12.30 go to", english("replay.source")},
	} {
		id := complain(s, order, c[0])
		page := owner.get(caseAddress(id))
		page.has(t, append(c[1:], english("case.ask."+c[0]+".uphold.next"), english("case.note.send"))...)
		page.lacks(t, english("case.reply.send")) // the customer has no link
		owner.get(payoutAddress(id)+"/replay").has(t, english("replay.again"))
	}
	owner.get(todoAddress).has(t, "客户说查了两遍")
}

func TestCaseCountsWhatWasPaidTowardTheRest(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	id, owner := complain(s, "o1", "underpaid"), s.as(apitest.Owner) // 6.00 is missing
	first := domain.PayoutOfDispute(id)
	part := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("4.00"), Reason: "other", AdditionalTo: &[]string{first}}, "PAID")
	owner.act(caseAddress(id), "uphold", "reason", "owed", "follow_up", part)
	owner.get(caseAddress(id)).has(t, "¥2.00", "amount=2.00", english("case.underpaid.stays"))
	owner.get(Root+"/todo").has(t, "¥2.00")
	owner.get(Root+"/pay?order=o1&amount=2.00&case="+id).has(t, english("pay.rest.total", "money", "¥18.30"))
}
