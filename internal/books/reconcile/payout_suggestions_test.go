package reconcile

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

var processor = domain.Actor{Role: domain.RoleProcessor}

func (s *shop) pairLines(kinds ...itemKind) {
	s.T.Helper()
	var ids []string
	for _, d := range s.bank().Differences {
		if slices.Contains(kinds, itemKind(d.Kind)) {
			ids = append(ids, d.ID)
		}
	}
	s.must(s.decide("pair", ids...))
}

func TestReturnedPayoutIsPairedWithItsBatch(t *testing.T) {
	t.Parallel()
	for _, creditFirst := range []bool{true, false} {
		s := openShop(t, bankRow{3, "bank", -15_00}, bankRow{10, "bank", -15_00}, bankRow{10, "bank", -5_00})
		s.give(processor, march(12), domain.RecordReturned{Payout: s.paid[1].text})
		s.upload("bank", 500_00, s.paid[0], bankRow{10, "代发", -20_00}, bankRow{12, "退汇", 15_00})
		s.lists("outstanding_payout 1 upload", "outstanding_payout 1 upload", "possible_entry 1 select", "unnumbered_credit 1 pair!")
		if creditFirst {
			s.must(s.accept(finance, s.suggestions()))
			s.lists("outstanding_payout 1 upload", "outstanding_payout 1 upload", "possible_entry 1 select", "unnumbered_credit 1 investigate")
		}
		s.pairLines(outstandingPayout, possibleEntry, unnumberedCredit)
		s.lists()
		s.has(480_00)
	}
}

func TestReturnIsAcceptedBeforeItsBatchIsPaired(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{10, "bank", -15_00}, bankRow{10, "bank", -5_00})
	s.upload("bank", 500_00, bankRow{10, "代发", -20_00}, bankRow{12, "退汇", 15_00})
	s.must(s.accept(finance, s.suggestions()))
	s.pairLines(outstandingPayout, possibleEntry)
	s.lists()
	s.has(495_00)
}

func TestPayoutThatTheBankNeverShowedNeedsNoRows(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{10, "bank", -15_00})
	s.give(processor, march(12), domain.RecordReturned{Payout: s.paid[0].text})
	s.upload("bank", 500_00, bankRow{10, "房租", -90_00})
	s.must(s.accept(finance, s.suggestions()))
	s.lists("break 0 upload")
}

func TestSuggestedCreditShowsItsOwnAmount(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{10, "bank", -12_00})
	s.give(processor, march(12), domain.RecordReturned{Payout: s.paid[0].text})
	s.upload("bank", 500_00, s.paid[0], bankRow{12, "退汇", 12_00})
	if d := s.line(unnumberedCredit); d.Books.Amount != "12.00" || d.Statement.Amount != "12.00" {
		t.Errorf("the sides are %v and %v", d.Books, d.Statement)
	}
}

func TestUndoneReturnLeavesItsDebitSettled(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -15_00})
	s.upload("bank", 500_00, bankRow{3, "补偿", -15_00}, bankRow{6, "退汇", 15_00})
	s.must(s.accept(finance, s.suggestions()))
	s.must(s.decide("undo", s.bank().Decisions[0].ID))
	s.shows("485.00, unbooked_credit 15.00 = 500.00; 1 open")
}

func TestBatchIsNotAnEarlierPayoutsDebit(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -20_00}, bankRow{3, "bank", -5_00}, bankRow{4, "bank", -10_00}, bankRow{4, "bank", -10_00})
	s.upload("bank", 500_00, bankRow{3, "代发", -25_00}, bankRow{4, "代发", -20_00})
	s.lists(append(slices.Repeat([]string{"outstanding_payout 1 upload"}, 4), "possible_entry 1 select", "possible_entry 1 select")...)
}

func TestRedatedDebitIsNoSecondPayment(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{3, "bank", -15_00})
	for _, day := range []int{3, 4} {
		s.upload("bank", 500_00, bankRow{1, "货款", 59_00}, bankRow{day, "补偿", -15_00})
		s.must(s.accept(finance, s.suggestions()))
		s.lists()
	}
}

func TestOnlyItsOwnAccountAndDaysMayHoldAReturnedPayout(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		rail   string
		day    int
		listed bool
	}{{"bank", 10, true}, {"bank", 19, false}, {"other", 10, false}} {
		s := openShop(t, bankRow{10, "bank", -15_00})
		s.give(processor, march(20), domain.RecordReturned{Payout: s.paid[0].text})
		s.upload(c.rail, 500_00, bankRow{2, "货款", 70_00}, bankRow{c.day, "代发", -90_00})
		listed := slices.ContainsFunc(s.bank().Differences, func(d types.Difference) bool { return itemKind(d.Kind) == outstandingPayout })
		if listed != c.listed {
			t.Errorf("a debit of %s on day %d lists the payout: %t", c.rail, c.day, listed)
		}
	}
}

func TestReturnWithoutItsCreditIsListedBesideASuggestedDebit(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{10, "bank", -15_00})
	s.give(processor, march(12), domain.RecordReturned{Payout: s.paid[0].text})
	s.upload("bank", 500_00, bankRow{10, "补偿", -15_00})
	s.lists("outstanding_payout 1 upload", "unnumbered_payout 1 pair!")
}
