package overview

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/derive/compensation"
)

var now = time.Date(2026, 10, 24, 9, 0, 0, 0, time.UTC)

func viewOf(rows ...types.CompensationRow) *View {
	who := func(a *types.CompensationAct) string { return a.By }
	return Of(&types.Compensation{AsOf: now, Rows: rows}, Options{Lang: "en", Zone: time.UTC, Payout: "P1", Customer: "k**l", Who: who})
}

func TestEveryRowOfAnotherCustomerIsMarked(t *testing.T) {
	t.Parallel()
	for _, result := range []string{compensation.ResultRest, compensation.ResultElsewhere, compensation.ResultRefused} {
		v := viewOf(types.CompensationRow{Result: result}, types.CompensationRow{Result: result, OtherCustomer: true})
		if v.Rows[0].Detail != "" || v.Rows[1].Detail != v.Say("overview.other_customer") {
			t.Errorf("%s: %+v", result, v.Rows)
		}
	}
}

func TestHeadingOmitsACorrectedCustomer(t *testing.T) {
	t.Parallel()
	for corrected, named := range map[string]bool{"P1": false, "P2": true} {
		v := viewOf(types.CompensationRow{Number: corrected, Result: compensation.ResultRefused, FormerCustomer: true})
		if strings.Contains(v.About, "k**l") != named {
			t.Errorf("after a correction of %s: %s", corrected, v.About)
		}
	}
}

func TestPaymentElsewhereHasItsOwnDay(t *testing.T) {
	t.Parallel()
	for day, paid := range map[string]*time.Time{"2026-10-24": nil, "2026-09-24": new(now.AddDate(0, -1, 0))} {
		v := viewOf(types.CompensationRow{Result: compensation.ResultElsewhere, Created: types.CompensationAct{At: now}, PaidAt: paid})
		if v.Rows[0].By != day {
			t.Errorf("got %s, want %s", v.Rows[0].By, day)
		}
	}
}

func TestRuleIsNamedInWords(t *testing.T) {
	t.Parallel()
	v := viewOf(types.CompensationRow{Result: compensation.ResultRefused, StoppedByRule: "REPLACEMENT_FORBIDDEN"})
	if !strings.HasSuffix(v.Rows[0].Detail, v.Say("refusal.REPLACEMENT_FORBIDDEN")) {
		t.Error(v.Rows[0].Detail)
	}
}
