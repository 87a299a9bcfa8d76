package reconcile

import (
	"testing"
)

func TestDebitsArePairedByTheirWording(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		"补偿": nil,
		"快递": {"outstanding_payout 1 upload", "possible_entry 1 select"},
		"取现": {"unnumbered_payout 1 pair"},
	} {
		s := openShop(t, bankRow{3, "bank", -10_00}, bankRow{4, "bank", -10_00}, bankRow{5, "bank", -10_00}, bankRow{20, "bank", -20_00})
		rows := []bankRow{{4, "快递", -10_00}, {22, text, -20_00}}
		for day := 3; day <= 5; day++ {
			rows = append(rows, bankRow{day, "补偿", -10_00}, bankRow{day, "快递", -53_00})
		}
		s.upload("bank", 500_00, rows...)
		s.must(s.accept(finance, s.suggestions()))
		s.lists(want...)
	}
}

func TestRefundIsNoSureDebitOfTheOnlyPayout(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -10_00})
	s.upload("bank", 500_00, bankRow{3, "订单退款", -10_00})
	s.lists("unnumbered_payout 1 pair")
}

func TestFeesAreNotTheWordingOfPayouts(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -2_00}, bankRow{3, "bank", -10_00}, bankRow{4, "bank", -20_00})
	var rows []bankRow
	for i, name := range []string{"林梅", "王伟", "张三"} {
		p := s.paid[i]
		rows = append(rows, bankRow{p.day, name, p.minor}, bankRow{p.day, "手续费", -2_00})
	}
	s.upload("bank", 500_00, rows...)
	if d := s.line(unnumberedPayout); !d.Suggested || d.Count != 2 {
		t.Errorf("%+v", d)
	}
}

func TestBuyersRefundDoesNotCompeteWithAPayoutsDebit(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -10_00}, bankRow{10, "bank", -10_00}, bankRow{20, "bank", -10_00})
	rows := []bankRow{{10, "退货退款", -10_00}}
	for _, p := range s.paid {
		rows = append(rows, bankRow{p.day, "补偿", p.minor})
	}
	s.upload("bank", 500_00, rows...)
	s.lists("unnumbered_payout 3 pair!", "other_business 1 explain!")
}
