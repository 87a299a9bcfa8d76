package narrative

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// source says how the account was obtained.
func (c *concluder) source() string {
	switch s := c.Supplied; {
	case c.Source == "":
		return ""
	case c.Source == replay.SourceOrder && !c.ForCustomer && c.Decisions[0].Facts == "order_source":
		return c.Say("replay.facts.order_source", "host", c.Decisions[0].Host)
	case c.Source == replay.SourceOrder && c.story.OrderEntered != nil:
		return c.Say("replay.source.entered", "who", c.staff(c.story.OrderEntered), "at", c.time(c.story.OrderEntered.At))
	case c.Source != replay.SourceUpload:
		return c.Say("replay.source."+c.Source, "who", c.staff(&c.Requested))
	case c.ForCustomer:
		return c.of("source.upload")
	case s.AccountUpload != "" && s.AccountUpload != s.Upload: // By made a later upload
		return c.Say("replay.source.upload", "upload", s.AccountUpload, "who", "")
	default:
		return c.Say("replay.source.upload", "upload", s.Upload, "who", c.staff(&replay.Act{By: s.By}))
	}
}

func (c *concluder) time(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(c.Zone).Format(clock)
}

// links says when each claim link was opened and used, and who on the staff saw it.
func (c *concluder) links() (all facts) {
	type use struct {
		key, who string
		at       time.Time
	}
	for _, l := range c.Links {
		var uses []use
		for _, a := range l.ShownTo {
			uses = append(uses, use{"shown", c.staff(&a), a.At})
		}
		uses = append(uses, use{"opened", "", l.OpenedAt}, use{"claimed", "", l.ClaimedAt})
		slices.SortStableFunc(uses, func(a, b use) int { return a.at.Compare(b.at) })
		for _, u := range uses {
			if !u.at.IsZero() {
				all.add(c.Say("replay.link", "no", l.Number), c.Say("replay.link."+u.key, "at", c.time(u.at), "who", u.who))
			}
		}
	}
	return all
}

// tells reports whether the reader may know of a break. Locked money concerns only the merchant
// and the provider, and whether the customer holds a second payment is in the summary.
func (c *concluder) tells(b *replay.Break) bool {
	internal := b.Kind == domain.BreakNotReturned || isSecondPayment(b)
	return !c.ForCustomer || !internal
}

// isSecondPayment is true of the breaks in which the provider agrees with the ledger.
func isSecondPayment(b *replay.Break) bool {
	return b.Kind == domain.BreakPaidTwice || b.Kind == domain.BreakPaidAfterClosed
}

// breaks states both sides of each break, and how it was resolved.
func (c *concluder) breaks() (all facts) {
	side := func(m domain.Money, state string) string {
		if m == (domain.Money{}) && state == "" {
			return c.of("break.no_record")
		}
		if m == (domain.Money{}) {
			return state
		}
		return c.Say("replay.break.side", "money", m.String(), "state", state)
	}
	for _, b := range c.Breaks {
		if !c.tells(&b) {
			continue
		}
		status := c.Say("replay.break.open", "at", c.time(b.Opened.At))
		if c.ForCustomer { // the kind and the amounts suffice; the books are internal
			b.Break, b.Fields = "", ""
		}
		if b.Closed != nil {
			resolution, note := c.label(explain.Resolution, b.Resolution), b.Closed.Why
			if c.ForCustomer {
				note = ""
			}
			if c.ForCustomer && b.Resolution != domain.ResolvedMatchedLater && b.Resolution != domain.ResolvedRailCorrected {
				resolution = "" // who bears a loss is internal
			}
			status = c.Say("replay.break.closed", "at", c.time(b.Closed.At), "who", c.staff(b.Closed), "resolution", resolution, "note", note)
		}
		if isSecondPayment(&b) { // it has no two sides
			all.add(c.of("break"), c.Say("replay.break.payouts", "break", b.Break, "kind", c.label(explain.BreakKind, b.Kind),
				"payout", b.Payout, "other", b.Other, "status", status))
			continue
		}
		all.add(c.of("break"), c.Say("replay.break.value", "break", b.Break, "kind", c.label(explain.BreakKind, b.Kind),
			"ours", side(b.Ours, c.label(explain.State, string(b.State))), "theirs", side(b.Theirs, c.label(explain.LineOutcome, b.Outcome)),
			"fields", b.Fields, "status", status))
	}
	return all
}

// recoveries says who repaid each recovery, or that nobody recorded it.
func (c *concluder) recoveries() (all facts) {
	for _, d := range c.Disputes {
		if d.Recovered == nil {
			continue
		}
		repayer := c.of("unrecorded")
		if d.RepaidBy != "" {
			repayer = c.label("repayer", d.RepaidBy)
		}
		corrected := ""
		if d.Corrected != nil {
			corrected = d.Corrected.String()
		}
		all.add(c.of("recovery"), c.Say("replay.recovery.value", "money", d.Recovered.String(), "dispute", d.ID, "corrected", corrected,
			"who", repayer, "reference", cmp.Or(d.BankReference, c.of("unrecorded")), "by", c.staff(d.Resolved)))
	}
	return all
}
