package statistics

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

func (w *writer) wantVoided(b *domain.PayoutVoided) {
	c := w.payouts.Get(b.Payout)
	if c == nil {
		return
	}
	w.days.Want(c.on(c.Day))
	if b.Booking != nil {
		w.days.Want(c.on(b.Booking.Day))
	}
}

// void takes a test out of the days in which it counted.
func (w *writer) void(e *projections.Event, b *domain.PayoutVoided) error {
	c, err := w.counted(e, b.Payout)
	if err != nil {
		return err
	}
	if b.Booking != nil {
		w.change(e, c.on(b.Booking.Day), func(d *Day) { d.unbook(b.Booking) })
	}
	if b.State == "" {
		return nil
	}
	w.change(e, c.on(c.Day), func(d *Day) {
		d.Accepted.take(c.Amount)
		tallyOf(b.State)(d).take(c.Amount)
		if c.Automated == 1 {
			d.Automated.take(c.Amount)
		}
	})
	return nil
}

// change deletes the row if nothing is left of it.
func (w *writer) change(e *projections.Event, k key, change func(*Day)) {
	d := w.day(e, k)
	change(d)
	for _, t := range d.outcomes() {
		if *t != (Tally{}) {
			return
		}
	}
	w.days.Delete(k)
}

func (d *Day) unbook(b *domain.VoidedBooking) {
	switch b.Category {
	case wallet.CategoryPaid:
		d.BookedPaid.take(b.Money.Minor)
	case wallet.CategoryReturned:
		d.BookedReturned.take(b.Money.Minor)
	case wallet.CategoryRecovered:
		d.BookedRecovered.take(b.Money.Minor)
	case wallet.CategoryReturnReversal:
		d.BookedReturned.Amount += b.Money.Minor
	case wallet.CategoryRecoveryReversal:
		d.BookedRecovered.Amount += b.Money.Minor
	}
}
