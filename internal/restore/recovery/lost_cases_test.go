package recovery

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestCaseWithTheSameNumberMayBeAnother(t *testing.T) {
	twenty := domain.Money{Minor: 20_00, Currency: "CNY"}
	c := &lostCases{events: []survivor{
		{event: domain.DisputeOpened{Dispute: "D1"}},
		{event: domain.DisputeJoined{Dispute: "D1", Kind: domain.DisputeWrongPayee}},
		{event: domain.DisputeResolved{Dispute: "D1", Outcome: domain.DisputeUpheld, Recovered: &twenty}},
		{event: domain.WalletDebited{Reference: "D1", Money: domain.Money{Minor: 18_00, Currency: "CNY"}}},
	}}
	resolved := func(outcome, amount string) types.Dispute {
		return types.Dispute{State: "resolved", Kind: domain.DisputeOther, Outcome: outcome, Recovered: &types.Money{Amount: amount, Currency: "CNY"}}
	}
	for name, test := range map[string]struct {
		known   types.Dispute
		another bool
	}{
		"none":              {types.Dispute{}, false},
		"as opened":         {types.Dispute{State: "open", Kind: domain.DisputeOther}, false},
		"as joined":         {types.Dispute{State: "open", Kind: domain.DisputeWrongPayee}, false},
		"as resolved":       {resolved(domain.DisputeUpheld, "20.00"), false},
		"as corrected":      {resolved(domain.DisputeUpheld, "2.00"), false},
		"another complaint": {types.Dispute{State: "open", Kind: domain.DisputeUnderpaid}, true},
		"another amount":    {resolved(domain.DisputeUpheld, "5.00"), true},
		"another outcome":   {resolved(domain.DisputeDismissed, "20.00"), true},
	} {
		another := false
		for _, e := range c.events {
			another = another || c.contradicts(test.known, e)
		}
		if another != test.another {
			t.Errorf("%s: taken for another case: %t", name, another)
		}
	}
}
