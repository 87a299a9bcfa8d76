package cases

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// complain opens a case about a new payout of 12.30, and returns its number.
func complain(s *consoletest.Site, order, kind string) string {
	no := s.Pay(order, "12.30")
	complaint := types.DisputeOpen{Kind: kind, Why: "客户说查了两遍，和说好的不一样"}
	if kind == "underpaid" {
		complaint.Claimed = new(apitest.CNY("6.00"))
	}
	if _, err := s.As(apitest.Owner).Merchant("m1").Contest(s.T.Context(), no, complaint); err != nil {
		s.T.Fatal(err)
	}
	return no + "-D1"
}

func TestCaseShowsTheEvidenceForItsQuestion(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	owner := s.BrowserAs(apitest.Owner)
	for order, c := range map[string][]string{
		"o1": {"not_received", "Did the ¥12.30 arrive?", "transaction SBX-"},
		"o2": {"underpaid", "Was more than ¥12.30 promised?", "¥6.00", "late &lt;parcel&gt;"},
		"o3": {"wrong_payee", "Did the ¥12.30 go to", consoletest.English("replay.source")},
	} {
		id := complain(s, order, c[0])
		page := owner.Get(parts.CaseAddress(id))
		page.Has(t, append(c[1:], consoletest.English("case.ask."+c[0]+".uphold.next"), consoletest.English("case.note.send"))...)
		page.Lacks(t, consoletest.English("case.reply.send")) // the customer has no link
		owner.Get(shell.PayoutAddress(id)+"/replay").Has(t, consoletest.English("replay.again"))
	}
	owner.Get(shell.TodoAddress).Has(t, "客户说查了两遍")
}

func TestCaseCountsWhatWasPaidTowardTheRest(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	id, owner := complain(s, "o1", "underpaid"), s.BrowserAs(apitest.Owner) // 6.00 is missing
	first := domain.PayoutOfDispute(id)
	part := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("4.00"), Reason: "other", AdditionalTo: &[]string{first}}, "PAID")
	owner.Act(parts.CaseAddress(id), "uphold", "reason", "owed", "follow_up", part)
	owner.Get(parts.CaseAddress(id)).Has(t, "¥2.00", "amount=2.00", consoletest.English("case.underpaid.stays"))
	owner.Get(shell.Root+"/todo").Has(t, "¥2.00")
	owner.Get(shell.Root+"/pay?order=o1&amount=2.00&case="+id).Has(t, consoletest.English("pay.rest.total", "money", "¥18.30"))
}
