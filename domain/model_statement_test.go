package domain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"
)

// statement is what a new one must lead to, a line each, by a plain reading of all
// that it says of each payout.
func (d *model) statement(c ImportStatement, at time.Time, returnDays int) (out []string) {
	state := func(no string) (p *modelPayout, s PayoutState) {
		for _, p := range d.payouts {
			rail := d.books.rails[no]
			if p.no == no && (rail == "" || rail == c.Rail) {
				return p, p.state
			}
		}
		return nil, ""
	}
	listed, said, missing := map[string]bool{}, maps.Clone(d.books.said), maps.Clone(d.books.missing)
	twice, moves, due, opened := maps.Clone(d.books.twice), slices.Clone(d.books.moves), maps.Clone(d.books.due), 0
	of := func(breaks map[string]string, no string) (ids []string) {
		for _, id := range slices.Sorted(maps.Keys(breaks)) {
			if breaks[id] == no {
				ids = append(ids, id)
			}
		}
		return ids
	}
	tell := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	for _, first := range c.Lines {
		no := first.Reference
		if listed[no] {
			continue
		}
		listed[no] = true
		all := func(outcome string) (lines []StatementLine) {
			for _, l := range c.Lines {
				if l.Reference == no && l.Outcome == outcome {
					lines = append(lines, l)
				}
			}
			return lines
		}
		p, s := state(no)
		byRail := func(kind string, l StatementLine) bool {
			return p != nil && l.RailID != "" && l.Money == Money{p.minor, "CNY"} && d.books.said[wordsOf(no, kind, l.Outcome, l.RailID, Money{})]
		}
		differs := func(kind string, l StatementLine) {
			words := wordsOf(no, kind, l.Outcome, l.RailID, l.Money)
			if !said[words] && !byRail(kind, l) {
				said[words] = true
				tell("break %s", kind)
				if opened++; kind == BreakDuplicateLine {
					twice[BreakID(c.Statement, opened)] = no
					if l.Money == (Money{p.minor, "CNY"}) {
						moves = append(moves, modelMove{no: no, outcome: LinePaid, channel: "statement", id: l.RailID})
					}
				}
			}
		}
		if p == nil {
			for _, l := range c.Lines {
				if l.Reference == no {
					differs(BreakMissingHere, l)
				}
			}
			continue
		}
		agrees := func(l StatementLine) bool {
			if l.Money.Currency != "CNY" {
				differs(BreakCurrency, l)
			} else if l.Money.Minor != p.minor {
				differs(BreakAmountDiffers, l)
			}
			return l.Money == Money{p.minor, "CNY"}
		}
		other := func(l StatementLine) bool { return !agrees(l) }
		paid, returned := all(LinePaid), all(LineReturned)
		held, payments := d.books.held(no, moves)
		awaited := d.books.asked[no] && held == payments // its locked money was not seen coming back
		if len(paid)+len(returned) == 0 {
			for _, l := range all(LineFailed) {
				switch ok := agrees(l); {
				case !ok, s == Failed:
				case s != Submitted && s != Unknown:
					differs(BreakStateDiffers, l)
				default:
					s = Failed
					tell("FAILED %s", no)
					if awaited && d.books.shownBy[no] != "" {
						tell("await %s", no)
					}
				}
			}
			continue
		}
		left, nth, credits := p.recovered, map[Money]int{}, slices.Clone(d.books.credits) // the lines have no dates
		for _, credit := range d.books.credits {
			if credit.Payout == no {
				left -= credit.Recovered.Minor
			}
		}
		returned = slices.DeleteFunc(returned, func(l StatementLine) bool {
			if l.Money.Currency != "CNY" || l.Money.Minor == p.minor && payments > 1 {
				return false
			}
			nth[l.Money]++
			for _, credit := range credits {
				if credit.Payout == no && credit.Recovered == l.Money && (credit.Entry == fmt.Sprint("undated/", nth[l.Money]) || l.RailID != "" && credit.Mark == markOf(l.RailID)) {
					return true
				}
			}
			recovery := l.Money.Minor == left || l.Money.Minor < left && p.disputes > 1
			if recovery {
				left -= l.Money.Minor
				credits = append(credits, MatchedEntry{Payout: no, Mark: markOf(l.RailID), Recovered: l.Money})
			}
			return recovery
		})
		if s != Paid && s != Returned {
			if paid, returned = slices.DeleteFunc(paid, other), slices.DeleteFunc(returned, other); len(paid)+len(returned) == 0 {
				continue
			}
		}
		// Money that is locked for a payee, that a failed payment gave back, or that went somewhere else.
		count := func(lines []StatementLine) int {
			ids := map[string]bool{}
			for i, l := range lines {
				ids[cmp.Or(l.RailID, fmt.Sprint(i))] = true
			}
			return len(ids)
		}
		back := len(returned) > 0 && count(returned) >= count(paid)
		aside := (s == Submitted || s == Unknown) && (d.books.asked[no] || d.books.differs[no]) || s == Failed && (back || d.books.asked[no] || payments-held >= count(paid))
		elsewhere := s == Failed && !aside && d.books.differs[no] && d.books.payment(no, paid) >= 0
		if s != Paid && s != Returned && !aside && !elsewhere {
			tell("PAID %s", no)
			switch {
			case s == Failed && len(paid) > 0:
				opened++
				tell("break %s", BreakPaidAfterFailed)
			case s != Failed && s != Submitted && s != Unknown:
				opened++
				tell("break %s", BreakStateDiffers)
			}
		}
		payment := d.books.payment(no, paid)
		for i, l := range paid {
			switch {
			case i != payment && (payment < 0 || l.RailID == "" || l.RailID != paid[payment].RailID):
				differs(BreakDuplicateLine, l)
			default:
				if agrees(l); i == payment && missing[no] != "" {
					tell("close %s", missing[no])
					delete(missing, no)
				}
			}
		}
		if elsewhere {
			differs(BreakStateDiffers, paid[payment])
			continue
		}
		if aside && !back && s == Failed && awaited && d.books.shownBy[no] == "" {
			tell("await %s", no)
		}
		if aside && back {
			if s != Failed {
				tell("FAILED %s", no)
			}
			if delete(due, no); held == payments {
				tell("note %s", no)
			}
			for _, id := range of(d.books.away, no) {
				if s == Failed {
					tell("close %s", id)
				}
			}
		}
		if aside {
			continue
		}
		wasPaid, unnumbered := s == Paid, map[bool]int{}
		returned = slices.DeleteFunc(returned, other)
		for _, l := range returned {
			unnumbered[l.RailID == ""]++
			same := 0
			for _, m := range moves {
				if m.no == no && m.outcome == LineReturned && m.channel == "statement" && m.id == l.RailID && (m.id != "" || m.from.Before(c.To) && c.From.Before(m.to)) {
					same++
				}
			}
			with := append(slices.Clone(moves), modelMove{no, LineReturned, "statement", l.RailID, c.From, c.To, ""})
			before, payments := d.books.held(no, moves)
			after, _ := d.books.held(no, with)
			if s == Returned {
				before, after = max(before, 0)+1, max(after, 0)+1 // a payout that is PAID accounts for one
			}
			switch {
			case l.RailID != "" && same > 0, l.RailID == "" && same >= unnumbered[true], s == Returned && payments == 1:
				continue
			case after > 0:
				tell("note %s", no)
				if len(of(twice, no)) == 0 && after < before {
					differs(BreakStateDiffers, l)
				}
				for open := of(twice, no); len(open) > after-1; open = open[1:] {
					delete(twice, open[0])
					tell("close %s", open[0])
				}
			case wasPaid && (p.recovered > 0 || at.Sub(d.books.paidAt[no]) > time.Duration(returnDays)*24*time.Hour):
				differs(BreakStateDiffers, l)
				continue
			default:
				s = Returned
				tell("RETURNED %s", no)
			}
			moves = with
		}
		if s == Returned && len(returned) > 0 {
			for _, id := range of(d.books.unexpected, no) {
				tell("close %s", id)
			}
		}
	}
	for _, no := range c.Expected {
		_, s := state(no)
		paid := d.books.paidAt[no]
		if (s == Paid || s == Returned) && d.books.rails[no] == c.Rail && !listed[no] && d.books.shownBy[no] == "" && missing[no] == "" && !d.books.otherMoney(no) &&
			!slices.Contains(d.books.listed, no) && !paid.Before(c.From) && paid.Before(c.To) {
			tell("break MISSING_THERE")
			listed[no] = true
		}
	}
	for no, by := range due {
		if d.books.rails[no] == c.Rail && !by.After(c.To) {
			tell("break %s", BreakNotReturned)
		}
	}
	return out
}

// told is what events behind a StatementImported say, in the model's words.
func told(events []Event) (out []string) {
	for _, e := range events {
		switch e := e.(type) {
		case BreakOpened:
			out = append(out, "break "+e.Kind)
		case BreakClosed:
			out = append(out, "close "+e.Break)
		case PayoutPaid:
			out = append(out, "PAID "+e.Payout)
		case PayoutFailed:
			out = append(out, "FAILED "+e.Payout)
		case ReturnAwaited:
			out = append(out, "await "+e.Payout)
		case ReturnNoted:
			out = append(out, "note "+e.Payout)
		case PayoutReturned:
			out = append(out, "RETURNED "+e.Payout)
		}
	}
	return out
}
