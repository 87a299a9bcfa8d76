package reconcile

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestDebitOfASlowTransferIsNoOtherBusiness(t *testing.T) {
	t.Parallel()
	for _, outcome := range []string{"open", "failed", "paid"} {
		t.Run(outcome, func(t *testing.T) {
			s := openShop(t)
			no := s.submit(bankRow{5, "bank", -13_00})
			switch outcome {
			case "failed":
				s.give(processor, march(20), domain.RecordFailed{Payout: no, Code: "CLOSED"})
			case "paid":
				s.give(processor, march(34), domain.RecordPaid{Payout: no})
			}
			s.upload("bank", 500_00, bankRow{2, "文具", -13_00}, bankRow{5, "补偿", -13_00}, bankRow{6, "交易退款", -13_00})
			s.lists("possible_payout 1 select", "other_business 2 explain!")
			if d := s.line(possiblePayout); d.Day != inMarch(5) || len(d.Candidates) != 1 || d.Candidates[0].PayoutNo != no {
				t.Errorf("%+v", d)
			}
		})
	}
}

func TestCandidatesOfADebitAreLimited(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for range candidatesListed + 1 {
		s.submit(bankRow{5, "bank", -1_00})
	}
	s.upload("bank", 500_00, bankRow{5, "补偿", -1_00})
	if n := len(s.line(possiblePayout).Candidates); n != candidatesListed {
		t.Errorf("%d candidates", n)
	}
}
