package statements

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestFailedPayoutIsACandidate(t *testing.T) {
	t.Parallel()
	for _, debited := range []bool{true, false} {
		s := openShop(t, bankRow{27, "bank", -15_00})
		no := s.submit(bankRow{29, "bank", -15_00})
		s.give(processor, march(29), domain.RecordFailed{Payout: no, Code: "CLOSED"})
		rows := []bankRow{s.paid[0], {29, "退汇", 15_00}}
		if debited { // so the import books it as paid, in April
			rows = append(rows, bankRow{29, no, -15_00})
		}
		s.upload("bank", 500_00, rows...)
		d := s.line(possibleReturn)
		if c := d.Candidates; d.Suggested || len(c) != 2 || c[0].PayoutNo != no || c[0].Day != inMarch(29) || c[0].Unpaid == debited {
			t.Fatalf("debited %t: %+v", debited, d)
		}
		if debited {
			s.must(s.assign(no))
			s.lists()
			s.has(485_00)
		}
	}
}

func TestReturnMayBeALargerPayoutLessCharges(t *testing.T) {
	t.Parallel()
	for row, step := range map[bankRow]string{
		{4, "退汇", 8_00}:         "return!",
		{4, "退汇 已扣手续费2元", 8_00}: "assign",
		{19, "退汇", 8_00}:        "return!",
		{25, "退汇", 8_00}:        "assign",
	} {
		s := openShop(t, bankRow{3, "bank", -8_00}, bankRow{3, "bank", -10_00}, bankRow{24, "bank", -10_00})
		s.upload("bank", 500_00, append(s.paid, row)...)
		s.lists("possible_return 1 " + step)
	}
}

func TestReturnOfABookedOverpaymentIsNotSuggested(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -15_00})
	s.upload("bank", 500_00, s.paid[0], s.paid[0], bankRow{5, "退汇", 15_00})
	s.give(finance, s.Clock.Now(), domain.AdjustWallet{Category: "overpayment", Money: cny(15_00), Reference: s.line(openBreak).Break.Break, Settles: true})
	s.lists("possible_return 1 assign")
}

func TestReturnMayBeOfAnOldPayout(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{-5, "bank", -11_00}, bankRow{28, "bank", -11_00})
	s.upload("bank", 489_00, s.paid[1], bankRow{30, "退汇", 11_00})
	d := s.line(possibleReturn)
	if d.Suggested || len(d.Candidates) != 2 {
		t.Errorf("suggested: %t, with the candidates %+v", d.Suggested, d.Candidates)
	}
}

func TestCandidatesFollowReturnDays(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		returnDays, firstPaid, candidates int
		suggested                         bool
	}{
		{0, -200, 1, true},
		{365, -200, 2, false},
		{10, -200, 1, true},
		{9, -200, 1, false},
		{10, -60, 2, false},
	} {
		s := openShopUnder(t, domain.Policy{ReturnDays: c.returnDays}, bankRow{c.firstPaid, "bank", -11_00}, bankRow{20, "bank", -11_00})
		s.upload("bank", 489_00, s.paid[1], bankRow{30, "退汇", 11_00})
		d := s.line(possibleReturn)
		if d.Suggested != c.suggested || len(d.Candidates) != c.candidates {
			t.Errorf("%+v: suggested: %t, with the candidates %+v", c, d.Suggested, d.Candidates)
		}
	}
}
