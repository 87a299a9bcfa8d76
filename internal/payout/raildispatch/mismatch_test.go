package raildispatch

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

type observedRail struct{ rails.Rail }

func (o observedRail) Unwrap() rails.Rail { return o.Rail }

func TestMismatch(t *testing.T) {
	dollars := domain.Money{Minor: 500, Currency: "USD"}
	other := rails.Record{Payer: "x", Account: "x", OpenID: "x", Name: "x", Note: "x"}
	for name, c := range map[string]struct {
		rail     rails.Rail
		reported rails.Result
		want     domain.RecordMismatch
		differs  bool
	}{
		"no details":       {bankRail{}, isPending, domain.RecordMismatch{Outcome: "pending"}, false},
		"same":             {bankRail{}, rails.Result{State: rails.Paid, Money: fiveYuan, Record: rails.Record{Name: "Bea Li"}}, domain.RecordMismatch{Outcome: "paid"}, false},
		"not described":    {scriptedRail{}, rails.Result{State: rails.Paid, Record: other}, domain.RecordMismatch{Outcome: "paid"}, false},
		"other currency":   {bankRail{}, rails.Result{State: rails.Paid, Returned: true, Money: dollars}, domain.RecordMismatch{Outcome: "returned", Money: dollars}, true},
		"behind a wrapper": {observedRail{bankRail{}}, rails.Result{State: rails.Failed, Record: other}, domain.RecordMismatch{Outcome: "failed", Fields: "payer,account,name,note"}, true},
	} {
		got, differs := Mismatch(c.rail, rails.Payment{Reference: "P1", Money: fiveYuan, Account: account, Note: "sorry"}, c.reported)
		c.want.Payout = "P1"
		equal(t, name, got, c.want)
		equal(t, name, differs, c.differs)
	}
}
