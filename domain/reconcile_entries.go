package domain

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// A bank's serial numbers differ from the provider's transaction IDs, and between the bank's own
// formats. A line of an account statement is therefore identified by its entry: its date and its
// position among the payout's debits or credits of that date, such as 2026-03-02/1.

// MatchedEntry is a statement line that agrees with the ledger. It is stored so that the same line
// in another statement can be told from a further transfer.
type MatchedEntry struct {
	Payout    string `json:"payout_no"`
	Entry     string `json:"entry"`              // date and position among similar lines, such as 2026-03-02/1
	Mark      string `json:"mark,omitempty"`     // of the line's number, as in StatementImported
	Recovered Money  `json:"recovered,omitzero"` // amount of a credit that is a recovery; omitted for the payment
}

// identifyEntries sets the entries of a payout's debits, or of its credits. A serial number that
// was seen before keeps its entry.
func (r *reconciliation) identifyEntries(p *Payout, lines []numbered) {
	byMark, taken := map[string]string{}, map[string]bool{}
	for _, l := range lines {
		for _, t := range Each(p.Transfers) {
			if t.Entry != "" && t.Recovered == 0 && t.Return == (l.Outcome == LineReturned) && l.RailID != "" && t.RailID == markOf(l.RailID) {
				byMark[t.RailID], taken[t.Entry] = t.Entry, true
			}
		}
	}
	for _, agrees := range []bool{true, false} { // other amounts must not shift the positions
		for i := range lines {
			l := &lines[i]
			if (l.Money == p.Money) != agrees {
				continue
			}
			mark, date := markOf(l.RailID), r.bankDate(*l)
			if l.entry = byMark[mark]; l.entry == "" {
				l.entry = nextEntry(cmp.Or(date, undated), taken)
			}
			if mark != "" {
				byMark[mark] = l.entry
			}
		}
	}
	if len(lines) > 0 {
		r.redate(p, lines)
	}
}

// redate gives new lines the known entries that the statement lacks. A bank exports the same row with
// the date of its transaction or of its booking.
func (r *reconciliation) redate(p *Payout, lines []numbered) {
	shown := func(entry string) bool {
		return slices.ContainsFunc(lines, func(l numbered) bool { return l.entry == entry })
	}
	credits, known := lines[0].Outcome == LineReturned, map[string]bool{}
	var payment, further []string // that the statement lacks
	paymentShown := false
	for _, t := range Each(p.Transfers) {
		if t.Entry == "" || t.Recovered > 0 || t.Return != credits {
			continue
		}
		known[t.Entry] = true
		switch {
		case shown(t.Entry):
			paymentShown = paymentShown || t.isDebit()
		case !r.hasWholeDay(t.Entry):
		case t.isDebit():
			payment = []string{t.Entry}
		default:
			further = append(further, t.Entry)
		}
	}
	if !paymentShown {
		further = append(payment, further...)
	}
	given := map[string]string{} // lines that repeat a serial number share their entry
	for i := range lines {
		l := &lines[i]
		if l.Money != p.Money || known[l.entry] {
			continue
		}
		if given[l.entry] == "" && len(further) > 0 {
			given[l.entry], further = further[0], further[1:]
		}
		if entry := given[l.entry]; entry != "" {
			l.own, l.entry = l.entry, entry
		}
	}
}

// hasWholeDay reports whether the statement has all rows of an entry's date. It may begin and end
// within a day, so its first and last days do not count.
func (r *reconciliation) hasWholeDay(entry string) bool {
	date := dateOfEntry(entry)
	return date != undated && r.day(r.c.From) < date && date < r.day(r.c.To.Add(-time.Nanosecond))
}

// undated replaces the date in the entry of a line that has none.
const undated = "undated"

func dateOfEntry(entry string) string {
	date, _, _ := strings.Cut(entry, "/")
	return date
}

// nextEntry takes the first free entry of a date.
func nextEntry(date string, taken map[string]bool) string {
	for n := 1; ; n++ {
		if entry := date + "/" + itoa(n); !taken[entry] {
			taken[entry] = true
			return entry
		}
	}
}

// isDebit reports whether t is the payout's payment. It has one for each date that statements give it.
func (t Transfer) isDebit() bool { return t.Channel == matched && t.Recovered == 0 }

// addDebit notes that a statement shows the payment under an entry.
func (p *Payout) addDebit(e MatchedEntry, statement string) {
	known := p.transfers()
	i := slices.IndexFunc(known, func(t Transfer) bool { return t.isDebit() && t.Entry == e.Entry })
	if i < 0 {
		p.addTransfer(Transfer{Channel: matched, RailID: e.Mark, Entry: e.Entry, Statements: &[]string{statement}})
		return
	}
	known[i].RailID = cmp.Or(known[i].RailID, e.Mark)
	if known[i].Statements != nil {
		known[i].Statements = withSource(known[i].Statements, statement)
	}
	p.Transfers = Several(known)
}

// hasDebit reports whether the payment has a debit that fits.
func (p *Payout) hasDebit(fits func(Transfer) bool) bool {
	return slices.ContainsFunc(Each(p.Transfers), func(t Transfer) bool { return t.isDebit() && fits(t) })
}

// debit is the payout's payment as an account statement showed it. Its Entry is "" if none has.
func (p *Payout) debit() Transfer {
	for _, t := range Each(p.Transfers) {
		if t.isDebit() {
			return t
		}
	}
	return Transfer{}
}

// providerMark is p.Mark, unless that is only a bank's serial number.
func (p *Payout) providerMark() string {
	if p.hasDebit(func(t Transfer) bool { return t.RailID == p.Mark }) && p.Mark != markOf(p.RailID) {
		return ""
	}
	return p.Mark
}

// afterDebit reports whether a provider's line is of a later day than the debit of the payment.
func (r *reconciliation) afterDebit(p *Payout, l numbered) bool {
	date, _, known := strings.Cut(p.debit().Entry, "/")
	return known && date != undated && r.bankDate(l) > date
}

// debitIn is paymentIn for an account statement. A bank may book a payment days after the provider
// made it, so the first debit that is seen counts as the payment, whatever its date.
func (r *reconciliation) debitIn(p *Payout, paid []numbered) (payment *numbered) {
	known := p.debit().Entry
	for i := range paid {
		l := &paid[i]
		byEntry := known != "" && strings.HasPrefix(known, undated) == strings.HasPrefix(l.entry, undated)
		switch {
		case p.hasDebit(func(t Transfer) bool { return t.Entry == l.entry }), !byEntry && l.RailID != "" && (l.RailID == p.RailID || markOf(l.RailID) == p.Mark):
			return l
		case payment == nil && !byEntry && p.transfers().repeats(r.transferOf(*l)) == 0:
			payment = l
		}
	}
	return payment
}

// transferOf is the duplicate payment or the return that a line shows.
func (r *reconciliation) transferOf(l numbered) Transfer {
	t := Transfer{Return: l.Outcome == LineReturned, Channel: byStatement, RailID: l.RailID, From: r.c.From, To: r.c.To}
	return t.withEntry(l.entry)
}

// withoutRecoveries drops the credits that are already booked as paid back. Each
// recovery accounts for one credit, however many statements show it.
func (r *reconciliation) withoutRecoveries(p *Payout, credits []numbered) []numbered {
	if p.Recovered+p.reportedCredits() == 0 {
		return credits
	}
	known, unmatched := p.transfers(), p.unmatchedCredits()
	single := p.Disputes == 1 && p.reportedCredits() == 0
	taken, dates := map[Money]map[string]bool{}, map[string]bool{}
	for _, l := range credits {
		dates[r.bankDate(l)] = true
	}
	return slices.DeleteFunc(credits, func(l numbered) bool {
		if l.Money.Currency != p.Money.Currency || l.Money == p.Money && known.payments(p) > 1 { // a duplicate came back
			return false
		}
		if taken[l.Money] == nil {
			taken[l.Money] = map[string]bool{}
		}
		entry, mark, minor := nextEntry(cmp.Or(r.bankDate(l), undated), taken[l.Money]), markOf(l.RailID), l.Money.Minor
		if slices.ContainsFunc(known, func(t Transfer) bool {
			return t.Recovered == minor && (t.Entry == entry || mark != "" && t.RailID == mark)
		}) {
			return true
		}
		redated := slices.IndexFunc(known, func(t Transfer) bool {
			return r.c.Account && t.Recovered == minor && r.hasWholeDay(t.Entry) && !dates[dateOfEntry(t.Entry)]
		})
		if redated >= 0 {
			known[redated].Entry = entry
			return true
		}
		calledAReturn := l.Confirmed || l.Code != ""
		if calledAReturn && minor > p.Recovered-p.repaidBy(repaidByStaff)+p.reportedCredits() { // what staff made good is other money
			return false
		}
		if minor > unmatched || minor < unmatched && single { // only the total of several recoveries is known
			return false
		}
		unmatched -= minor
		known = append(known, Transfer{Channel: matched, RailID: mark, Entry: entry, Recovered: minor})
		r.sum.Entries = append(r.sum.Entries, MatchedEntry{Payout: p.No, Entry: entry, Mark: mark, Recovered: l.Money})
		return true
	})
}
