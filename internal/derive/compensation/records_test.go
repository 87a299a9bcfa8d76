package compensation

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestWhoseRecordItIs(t *testing.T) {
	t.Parallel()
	named := func(customer string) events {
		return events{domain.PaidElsewhereRecorded{Number: "E1", OrderNo: "o1", Money: yuan(7), Customer: customer}}
	}
	first, second := paid("P1", 5), paid("P2", 6, of("cu_2"))
	for name, c := range map[string]struct {
		steps                 []events
		payout, present, want string
	}{
		"unchanged":              {[]events{first, packet(7)}, "P1", "cu_1", "P1 received 5, E1 elsewhere 7"},
		"corrected since":        {[]events{first, packet(7)}, "P1", "cu_2", "P1 received 5, E1 other"},
		"between two, for one":   {[]events{first, packet(7), second}, "P1", "cu_2", "P1 received 5, E1 other, P2 other"},
		"between two, for other": {[]events{first, packet(7), second}, "P2", "cu_2", "P1 other, E1 other, P2 received 6"},
		"after the second":       {[]events{first, second, packet(7)}, "P2", "cu_2", "P1 other, P2 received 6, E1 elsewhere 7"},
		"recorded as the first":  {[]events{first, named("cu_1"), second}, "P1", "cu_2", "P1 received 5, E1 elsewhere 7, P2 other"},
		"recorded as the second": {[]events{first, named("cu_2")}, "P1", "", "P1 received 5, E1 other"},
		"before any request":     {[]events{named("cu_1"), second}, "P2", "cu_2", "E1 other, P2 received 6"},
	} {
		got, err := SummarizeOrder(c.payout, logOf(t, c.steps...), start, c.present)
		if err != nil {
			t.Fatal(err)
		}
		want(t, name, brief(got), c.want)
	}
}

func TestRefusedRowHasItsRule(t *testing.T) {
	t.Parallel()
	refusal := domain.PayoutRefused{Payout: "P1", PayoutTerms: terms(5, nil), Failures: []domain.Failure{{Rule: domain.RuleOrderCountExceeded}}}
	want(t, "the rule", summary(t, "P1", events{refusal}).Rows[0].StoppedByRule, "ORDER_COUNT_EXCEEDED")
}

func TestSimulatedPayoutsCountForNothing(t *testing.T) {
	t.Parallel()
	simulated := append(asked("P2", 6), domain.PayoutSubmitted{Payout: "P2", Money: yuan(6), Rail: "sandbox"}, domain.PayoutPaid{Payout: "P2", Money: yuan(6), Rail: "sandbox"})
	c := summary(t, "P1", paid("P1", 5), simulated)
	want(t, "in a sandbox", brief(c), "P1 received 5, P2 received 6")
	DiscountSimulated(c)
	want(t, "on a live ledger", brief(c)+" "+c.Totals.Received.Amount, "P1 received 5, P2 5.00")
}
