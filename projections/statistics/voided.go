package statistics

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// void takes a test out of the days in which it counted.
func (w *writer) void(e *projections.Event, b *domain.PayoutVoided) error {
	c, err := w.counted(e, b.Payout)
	if err != nil {
		return err
	}
	if effect := domain.EffectOf(e.Body); effect.Category != "" {
		w.change(e, c.on(effect.Day), func(d *Day) { d.book(&effect) })
	}
	if b.State == "" {
		return nil
	}
	w.change(e, c.on(c.Day), func(d *Day) {
		d.Accepted.take(c.Amount)
		d.tallyOf(b.State).take(c.Amount)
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
