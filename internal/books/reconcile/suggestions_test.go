package reconcile

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestSuggestionFollowsTheReference(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for reference, minor := range map[string]int64{"tx-1001": 100_00, "tx-1002": 100_00, "tx-1003": 4500_00, "7": 30_00, "现金": 60_00} {
		s.give(ledgertest.Platform, march(4), domain.CreditWallet{Money: cny(minor), Reference: reference})
	}
	want := map[string]string{"充值TX-1002": "tx-1002", "充值TX-1001": "tx-1001", "TX-10011": "", "TX-1003": "", "货款": "", "分行 7": "", "存入": "7", "柜台": "现金"}
	s.upload("bank", 500_00, bankRow{1, "充值TX-1001", 100_00}, bankRow{2, "充值TX-1002", 100_00}, bankRow{4, "TX-10011", 100_00},
		bankRow{4, "TX-1003", 450_00}, bankRow{4, "货款", 4500_00}, bankRow{4, "分行 7", 9_00}, bankRow{4, "存入", 30_00}, bankRow{5, "柜台", 60_00})
	for _, it := range s.bank().Items {
		got := ""
		if it.Suggestion != nil {
			got = it.Suggestion.Reference
		}
		if got != want[it.Text] {
			t.Errorf("row %q is offered %q, want %q", it.Text, got, want[it.Text])
		}
	}
	s.rejects(s.book("loss", 450_00, "mistyped", s.open(450_00)...), ErrMaybeBooked)
}

func TestTopUpThatNeverArrived(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -10_00})
	s.give(ledgertest.Platform, march(4), domain.CreditWallet{Money: cny(4500_00), Reference: "t2"})
	s.upload("bank", 500_00, s.paid[0])
	s.shows("4990.00, outstanding_top_up -4500.00 = 490.00; 1 open")
	s.give(ledgertest.Platform, s.Clock.Now(), domain.ReverseTopUp{Money: cny(4500_00), Reference: "t2"})
	s.shows("4990.00, outstanding_top_up -4500.00 later = 490.00; 0 open, reconciled")
}

func TestEveryTopUpIsSuggested(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	var rows []bankRow
	for day := 1; day < 30; day += 9 {
		s.give(ledgertest.Platform, march(day), domain.CreditWallet{Money: cny(70_00), Reference: s.key()})
		rows = append(rows, bankRow{day, "备用金", 70_00})
	}
	for n := range rows {
		s.upload("bank", 500_00, rows[:n+1]...)
		s.lists(append(slices.Repeat([]string{"outstanding_top_up 1 upload"}, len(rows)-n-1), "matching_entry 1 pair!")...)
		s.must(s.accept(finance, s.suggestions()))
	}
}

func TestCreditMayRepayAnOverpayment(t *testing.T) {
	t.Parallel()
	for booked, want := range map[string]string{domain.AdjustOverpayment: domain.AdjustRepayment, domain.AdjustLoss: ""} {
		s := openShop(t, bankRow{2, "bank", -8_00})
		s.upload("bank", 500_00, s.paid[0], bankRow{3, "转账", -8_00}, bankRow{9, "退回", 8_00})
		s.must(s.book(booked, 8_00, "second", s.open(-8_00)...))
		s.lists("possible_return 1 assign")
		if got := s.bank().Differences[0].Category; got != want {
			t.Errorf("after a %s: category %q, want %q", booked, got, want)
		}
	}
}
