package ledger_test

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/ledger"
)

type fixedCodes struct{}

func (fixedCodes) Code(ledger.CodeInput) string { return "123456" }

func TestCorrectingTimeLeavesEachOwnerTheirUse(t *testing.T) {
	t.Parallel()
	w := ledgertest.New(t, fixedCodes{})
	w.Open("m1", "ph-boss", domain.Policy{})
	amy, future := domain.Operator{ID: "amy", Phone: domain.Subject{Pseudonym: "ph-amy"}}, ledgertest.Day(41)
	w.Clock.Set(future)
	give := func(key string, by domain.Actor, c domain.Command) ledger.Receipt {
		return w.Give("m1", key, by, future, c)
	}
	give("hire", ledgertest.Owner, domain.AddAgent{Agent: amy})
	give("grant", ledgertest.Owner, domain.GrantPermissions{Agent: "amy", Permissions: []string{"view", "initiate", "export"}})
	give("quota", ledgertest.Owner, domain.SetQuota{Agent: "amy", DailyCount: 9})
	for minor, by := range map[int64]domain.Actor{1000: ledgertest.Owner, 700: {Role: domain.RoleAgent, ID: "amy"}} {
		terms := domain.PayoutTerms{Money: ledgertest.CNY(minor), Reason: "shipping", Entry: "cli", OrderNo: by.ID}
		no := give("request-"+by.ID, by, domain.RequestPayout{PayoutTerms: terms}).Payout()
		give("confirm-"+by.ID, by, domain.ConfirmSMS{Payout: no, Code: "123456"})
	}
	give("change", ledgertest.Platform, domain.ChangeOwner{Owner: amy})

	w.Clock.Set(ledgertest.Day(40))
	if err := w.Ledger.CorrectTime(t.Context()); err != nil {
		t.Fatal(err)
	}
	m := w.State("m1")
	if m.Corrected.Day == "" || m.Owner.Day.Amount != 700 || m.Agents["boss"].Day.Amount != 1000 {
		t.Errorf("corrected on %q: the owner has used %+v, and the former one %+v", m.Corrected.Day, m.Owner.Day, m.Agents["boss"].Day)
	}
}
