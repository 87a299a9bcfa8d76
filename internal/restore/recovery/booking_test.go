package recovery

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestAssumedReplacementIsReported(t *testing.T) {
	for name, c := range map[string]struct {
		replaces map[string]string
		reports  int
	}{
		"its request is lost":    {nil, 1},
		"it named the payout":    {map[string]string{"P3": "P1"}, 0},
		"it named a replacement": {map[string]string{"P3": "P2", "P2": "P1"}, 0},
		"it named another":       {map[string]string{"P3": "P2"}, 1},
	} {
		r := &run{replaces: c.replaces}
		r.reportAssumedReplacement(domain.PayoutPaid{Payout: "P3"})
		r.reportAssumedReplacement(domain.PayoutReplaced{Payout: "P1", By: "P3"})
		if len(r.report.Check) != c.reports {
			t.Errorf("%s: %q", name, r.report.Check)
		}
	}
}
