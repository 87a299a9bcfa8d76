package reconcile

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestNumberedCreditOverridesItsAssignment(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		credit string
		named  int    // the payout of the newer file's numbered credit
		beside string // its other credit of that amount
		want   domain.PayoutState
	}{
		"confirmed":              {"退汇", 0, "货款", domain.Returned},
		"contradicted":           {"退汇", 1, "货款", domain.Paid},
		"both came back":         {"退汇", 1, "退汇 销户", domain.Returned},
		"its row is still there": {"林梅", 1, "林梅", domain.Returned},
	} {
		t.Run(name, func(t *testing.T) {
			s := openShop(t, bankRow{3, "bank", -15_00}, bankRow{3, "bank", -15_00})
			s.upload("bank", 500_00, s.paid[0], s.paid[1], bankRow{6, c.credit, 15_00})
			s.must(s.assign(s.paid[0].text))
			s.upload("bank", 500_00, s.paid[0], s.paid[1], s.paid[c.named].back(6), bankRow{6, c.beside, 15_00})
			payouts := s.State("m1").Payouts
			if assigned, named := payouts[s.paid[0].text].State, payouts[s.paid[c.named].text].State; assigned != c.want || named != domain.Returned {
				t.Errorf("the assigned payout is %s, and the named one %s", assigned, named)
			}
			if c.beside == "货款" {
				s.lists("other_business 1 explain!")
			}
		})
	}
}

func TestAssignmentWithoutItsRowCanBeUndone(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -15_00})
	s.upload("bank", 500_00, s.paid[0], bankRow{6, "退汇", 15_00})
	s.must(s.assign(s.paid[0].text))
	s.upload("bank", 500_00, s.paid[0], bankRow{20, "货款", 1_00})
	for _, d := range s.bank().Decisions {
		s.must(s.decide("undo", d.ID))
	}
	s.has(485_00)
}

func TestRedatedCreditOverridesItsAssignment(t *testing.T) {
	t.Parallel()
	for named := range 2 {
		s := openShop(t, bankRow{3, "bank", -15_00}, bankRow{3, "bank", -15_00})
		s.upload("bank", 500_00, s.paid[0], s.paid[1], bankRow{6, "退汇", 15_00})
		s.must(s.assign(s.paid[0].text))
		s.upload("bank", 500_00, s.paid[0], s.paid[1], s.paid[named].back(7))
		s.has(485_00)
		s.lists()
	}
}
