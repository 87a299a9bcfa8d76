package importer

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

func TestDigestIgnoresOnlyTheChangeTimeOfAPayableOrder(t *testing.T) {
	monday := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	digest := func(state, payee string, at time.Time) string {
		var r Orders
		r.SkipUnchanged(at)
		d, err := r.digest(types.OrderPut{OrderNo: "1", OrderFacts: types.OrderFacts{State: state, Payee: payee, ChangedAt: &at}})
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	for _, test := range []struct {
		state, payee string
		later        time.Duration
		same         bool
	}{
		{"已完成", "", time.Hour, true},
		{"已完成", "bank:1", time.Hour, false},
		{"已完成", "", 24 * time.Hour, false},
		{"locked", "", 0, true},
		{"locked", "", time.Hour, false},
		{"S3", "", time.Hour, false},
	} {
		if same := digest(test.state, "", monday) == digest(test.state, test.payee, monday.Add(test.later)); same != test.same {
			t.Errorf("%+v: %t", test, same)
		}
	}
}
