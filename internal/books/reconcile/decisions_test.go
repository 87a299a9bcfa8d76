package reconcile

import (
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// The second account's statements begin after its first payout.
func TestOneShopWithTwoAccounts(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "alipay", -5_00}, bankRow{3, "wechat", -5_00}, bankRow{10, "wechat", -7_00}, bankRow{11, "wechat", -6_00})
	s.upload("alipay", 300_00, s.paid[0], bankRow{11, "取现", -6_00}, bankRow{12, "转出", -50_00})
	s.upload("wechat", 195_00, s.paid[2], bankRow{12, "转入", 50_00})
	s.rejects(s.decide("pair", s.open(50_00, -50_00, -6_00)...), ErrUnbalanced)
	s.rejects(s.decide("explain", s.open(6_00)...), ErrWrongKind)
	s.rejects(s.book("loss", 6_00, "a payout", s.open(6_00)...), ErrWrongKind)
	transfer := s.open(50_00, -50_00)
	s.must(s.decide("pair", transfer...))
	if decided, err := s.books.Decisions(s.ctx); err != nil || len(decided.inForce) != 1 || len(decided.inForce[0].rows) != 2 {
		t.Errorf("the pairing is not one event with its rows: %+v, %v", decided, err)
	}
	s.rejects(s.decide("explain", transfer...), ErrNotOpen)
	s.rejects(s.decide("explain", "unknown"), ErrNotOpen)
	s.shows("477.00, outstanding_payout 6.00, unknown_debit -6.00 = 477.00; 2 open")
}

func TestAccountWithSalesReachesZero(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00})
	rows := append(slices.Repeat([]bankRow{{3, "货款", 1_00}}, domain.MaxDecidedItems+500), s.paid[0], bankRow{9, "房租", -400_00})
	s.upload("bank", 8000_00, rows...)
	before, all := s.bank(), s.open(1_00, 2300_00, -400_00, 8000_00, -500_00)
	s.must(s.decide("explain", all...))
	s.shows("495.00, explained 9600.00 = 10095.00; 0 open, reconciled")
	made := s.bank().Decisions[0]
	s.must(s.decide("undo", made.ID))
	if diff := cmp.Diff(before, s.bank()); diff != "" || made.By != "finance/fay" || made.Why != "checked" || made.Booked {
		t.Errorf("after undoing %+v:\n%.2000s", made, diff)
	}
	s.must(s.decide("explain", all...))
	s.upload("bank", 8000_00, append(rows, bankRow{9, "房租", -400_00})...) // a longer export, with the rent twice
	s.shows("495.00, explained 9600.00, unknown_debit -400.00 = 9695.00; 1 open")
}

func TestRowsAreBookedOnce(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{8, "短信", -1_00}, bankRow{9, "工本", -1_50}, bankRow{10, "年费", -9_00})
	fees, yearly := s.open(-1_00, -1_50), s.open(-9_00)
	s.rejects(s.book("fee", 2_00, "too little", fees...), ErrUnbalanced)
	s.must(s.book("fee", 2_50, "fees", fees...))
	s.must(s.book("fee", 2_50, "fees", fees...)) // a retry
	s.rejects(s.book("loss", 1_00, "again", fees[0]), ErrNotOpen)
	s.give(finance, s.Clock.Now(), domain.AdjustWallet{Category: "fee", Money: cny(9_00), Reference: "by hand"})
	s.rejects(s.book("fee", 9_00, "by hand", yearly...), ErrNotOpen)
	s.rejects(s.book("fee", 9_00, "twice", yearly...), ErrMaybeBooked)
	s.must(s.decide("pair", yearly[0], s.bank().Unknown[0].Suggestion.ID))
	const booked = "500.00, unknown_debit -1.00 later, unknown_debit -1.50 later, unknown_debit -9.00 later = 488.50; 0 open, reconciled"
	s.shows(booked)

	s.upload("bank", 500_00, bankRow{8, "SMS fee", -1_00}, bankRow{9, "Forms", -1_50}, bankRow{10, "Annual fee", -9_00})
	s.shows(booked)

	s.upload("bank", 500_00, bankRow{7, "by value date", -1_00}, bankRow{9, "rent", -40_00}, bankRow{10, "Annual fee", -9_00}, bankRow{11, "Forms", -1_50})
	s.rejects(s.book("fee", 1_00, "moved", s.open(-1_00)...), ErrMaybeBooked)
	s.has(488_50)
}

func TestRowsOfAnEntryByHandAreNotBooked(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{7, "a", -7_00}, bankRow{8, "b", -20_00}, bankRow{9, "c", -30_00}, bankRow{10, "d", -43_00}, bankRow{11, "e", -1_00})
	s.give(finance, s.Clock.Now(), domain.AdjustWallet{Category: "fee", Money: cny(50_00), Reference: "march"})
	s.rejects(s.book("fee", 20_00, "one of them", s.open(-20_00)...), ErrMaybeBooked)
	s.rejects(s.book("fee", 50_00, "its amount", s.open(-7_00, -43_00)...), ErrMaybeBooked)
	s.must(s.book("fee", 7_00, "before", s.open(-7_00)...))
	s.must(s.book("fee", 1_00, "after", s.open(-1_00)...))
}

func TestUndoReversesABookingButNoPairedEntry(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{8, "短信", -20_00}, bankRow{9, "账户管理", -30_00})
	rows := s.open(-20_00, -30_00)
	s.must(s.book("loss", 50_00, "wrong", rows...))
	made := s.bank().Decisions[0]
	if !made.Booked || made.Amount.Amount != "50.00" {
		t.Errorf("the booking is listed as %+v", made)
	}
	s.must(s.decide("undo", made.ID))
	s.has(500_00)
	s.shows("500.00, unknown_debit -20.00, unknown_debit -30.00 = 450.00; 2 open")
	if _, missing := errors.AsType[*workflow.NotFound](s.decide("undo", made.ID)); !missing {
		t.Error("a decision was undone twice")
	}
	s.must(s.book("fee", 20_00, "right", rows[0]))
	s.give(finance, s.Clock.Now(), domain.AdjustWallet{Category: "fee", Money: cny(30_00), Reference: "by hand"})
	s.must(s.decide("pair", rows[1], s.bank().Unknown[0].Suggestion.ID))
	paired := s.bank().Decisions[0]
	s.must(s.decide("undo", paired.ID))
	s.has(450_00)
	if paired.Booked {
		t.Errorf("the pairing is listed as %+v", paired)
	}

	s.give(finance, s.Clock.Now(), domain.ReverseAdjustment{Category: "fee", Money: cny(20_00), Reference: "right"})
	s.must(s.book("loss", 20_00, "its row is open again", rows[0]))
}

func TestOwnerDecidesNothing(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00})
	d := domain.DecideReconciliation{Action: "withdraw", Items: []string{s.upload("bank", 500_00, s.paid[0].back(2))}, Why: "wrong"}
	_, err := s.books.Decide(s.ctx, s.files, endOfMarch, ledger.Request{Key: "owner", Actor: ledgertest.Owner}, d)
	if _, refused := errors.AsType[*workflow.Refused](err); !refused {
		t.Error(err)
	}
	s.has(500_00)
}

func TestQueryIsChecked(t *testing.T) {
	for field, q := range map[string]BankQuery{"day": {Day: "March", Currency: "CNY"}, "currency": {Day: "2026-03-31", Currency: "RMB"}} {
		_, err := Books{}.ReconcileBank(t.Context(), Originals{}, q)
		if invalid, ok := errors.AsType[*domain.Invalid](err); !ok || invalid.Field != field {
			t.Errorf("%s: %v", field, err)
		}
	}
}

// Like a booking, it records its items in a further event.
func TestPairingOfASumIsNoBooking(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, append(slices.Repeat([]bankRow{{3, "货款", 1}}, itemsListed+2), bankRow{2, "转出", -2})...)
	s.must(s.decide("pair", s.open(2, -2)...))
	if made := s.bank().Decisions; len(made) != 1 || made[0].Count != 3 || made[0].Booked {
		t.Errorf("%+v", made)
	}
}

func TestOnlyATopUpAndItsReversalAreOneItem(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.give(ledgertest.Platform, march(4), domain.CreditWallet{Money: cny(9_00), Reference: "same"})
	s.give(ledgertest.Platform, march(5), domain.DebitWallet{Money: cny(9_00), Reference: "same"})
	s.upload("bank", 500_00, bankRow{2, "利息", 1})
	s.shows("500.00, unbooked_credit 0.01, outstanding_top_up -9.00, outstanding_entry 9.00 = 500.01; 3 open")
}

func TestRowsAreNotBookedAsAWriteOff(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{8, "转出", -5_00}, bankRow{9, "转入", 5_00})
	s.give(finance, s.Clock.Now(), domain.AdjustWallet{Category: "overpayment", Money: cny(9_00), Reference: "owed"})
	s.rejects(s.book("write_off", 5_00, "moves no money", s.open(-5_00, 5_00)...), ErrUnbalanced)
	s.has(491_00)
}

func TestPayoutCanBePaired(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00})
	s.upload("bank", 500_00, bankRow{2, "转账", -5_00})
	s.must(s.decide("pair", s.open(5_00, -5_00)...))
	s.shows("495.00 = 495.00; 0 open, reconciled")
}

func TestUndoLeavesOtherBookings(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.upload("bank", 500_00, bankRow{8, "短信", -20_00}, bankRow{9, "年费", -30_00})
	s.must(s.book("fee", 20_00, "first", s.open(-20_00)...))
	s.must(s.book("fee", 30_00, "second", s.open(-30_00)...))
	s.must(s.decide("undo", s.bank().Decisions[0].ID))
	s.has(480_00)
}

// A crash can leave the further events of an explanation without its request.
func TestInterruptedExplanationIsNoBooking(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.Give("", "id"+partMark+"1", finance, s.Clock.Now(), domain.DecideReconciliation{Action: "explain", Items: []string{newID("row")}, Why: "sales"})
	decided, err := s.books.Decisions(s.ctx)
	if err != nil || len(decided.inForce) != 1 || decided.inForce[0].Booked {
		t.Errorf("%+v, %v", decided, err)
	}
}

func TestRowsDoNotSettleABreak(t *testing.T) {
	t.Parallel()
	s := openShop(t, bankRow{2, "bank", -5_00})
	s.upload("bank", 500_00, bankRow{2, s.paid[0].text, -6_00}, bankRow{3, "短信", -1_00})
	entry := domain.AdjustWallet{Category: "overpayment", Money: cny(1_00), Settles: true}
	for id := range s.State("m1").Breaks {
		entry.Reference = id
	}
	row := s.bank().Unknown[0].ID
	_, err := s.books.BookRows(s.ctx, s.files, endOfMarch, ledger.Request{Merchant: "m1", Key: "settle", Actor: finance}, entry, []string{row})
	s.rejects(err, ErrWrongKind)
}
