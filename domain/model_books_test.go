package domain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// modelBooks is what the model knows of statements: by payout, by break, by number.
type modelBooks struct {
	statements map[string]bool
	shownBy    map[string]string // payout → statement that shows it as paid
	missing    map[string]string // payout → open break MISSING_THERE
	unexpected map[string]string // open break PAID_AFTER_FAILED → its payout
	breaks     map[string]bool   // that are open
	paidAt     map[string]time.Time
	rails      map[string]string
	said       map[string]bool      // what opened a break
	numbers    map[string][2]string // payout → number of its payment: the rail's own word, others' word
	asked      map[string]bool      // payouts whose payee had to confirm
	differs    map[string]bool      // payouts of which the rail has another amount
	due        map[string]time.Time // failed payout → when its locked money has to be back
	away       map[string]string    // open break that a failed payout's return closes → payout
	twice      map[string]string    // open break DUPLICATE_LINE → payout
	listed     []string             // payouts that a statement shows as paid with other money
	moves      []modelMove
	credits    []MatchedEntry // that matched a recovery
}

// modelMove is a duplicate payment or a return.
type modelMove struct {
	no, outcome, channel, id string
	from, to                 time.Time
	opened                   string // the break
}

// held is how many payments of a payout its customer has, and how many there were.
func (b *modelBooks) held(no string, moves []modelMove) (held, payments int) {
	count := map[string]map[string]int{LinePaid: {"": 0}, LineReturned: {"": 0}}
	ids := map[string]bool{}
	for _, m := range moves {
		if m.no != no {
			continue
		}
		count[m.outcome][m.channel]++
		if n := b.numbers[no]; n[0] != "" && n[0] == n[1] && m.outcome == LinePaid && m.channel != "manual" && m.id != "" {
			ids[m.id] = true
		}
	}
	payments = 1 + max(len(ids), slices.Max(slices.Collect(maps.Values(count[LinePaid]))))
	return payments - slices.Max(slices.Collect(maps.Values(count[LineReturned]))), payments
}

func newModelBooks() modelBooks {
	return modelBooks{
		statements: map[string]bool{}, shownBy: map[string]string{}, missing: map[string]string{}, breaks: map[string]bool{},
		paidAt: map[string]time.Time{}, rails: map[string]string{}, said: map[string]bool{},
		numbers: map[string][2]string{}, asked: map[string]bool{}, differs: map[string]bool{}, due: map[string]time.Time{},
		twice: map[string]string{}, away: map[string]string{}, unexpected: map[string]string{},
	}
}

func wordsOf(reference, kind, outcome, railID string, m Money) string {
	return fmt.Sprint(reference, "|", kind, "|", outcome, "|", railID, "|", m)
}

// otherMoney tells whether a statement has the payout's money as another amount: it came
// back so, or that is how it was learned that it went out.
func (b *modelBooks) otherMoney(no string) bool {
	for words := range b.said {
		w := strings.Split(words, "|")
		if w[0] != no || w[1] != BreakAmountDiffers && w[1] != BreakCurrency {
			continue
		}
		if n := b.numbers[no]; w[2] == LineReturned || w[2] == LinePaid && n == [2]string{"", w[3]} {
			return true
		}
	}
	return false
}

// payment is which of the lines is of the payment that is known; -1 for none.
func (b *modelBooks) payment(no string, paid []StatementLine) int {
	known := b.numbers[no]
	find := func(is func(l StatementLine) bool) int { return slices.IndexFunc(paid, is) }
	if i := find(func(l StatementLine) bool { return l.RailID != "" && (l.RailID == known[0] || l.RailID == known[1]) }); i >= 0 {
		return i
	}
	if i := find(func(l StatementLine) bool { return l.RailID != "" }); i >= 0 && known[1] == "" {
		return i
	}
	return find(func(l StatementLine) bool { return l.RailID == "" })
}

// apply reads what happened, in the words of the events.
func (b *modelBooks) apply(e Event, by Actor, at time.Time) {
	channel := func(evidence string) string { return map[bool]string{true: "report", false: "manual"}[evidence == ""] }
	switch e := e.(type) {
	case PayoutSubmitted:
		b.rails[e.Payout] = e.Rail
	case PayeeAsked:
		b.asked[e.Payout] = true
	case ReturnAwaited:
		b.due[e.Payout] = e.Due
	case ReturnNoted:
		m := modelMove{e.Payout, LineReturned, channel(e.Evidence), e.RailID, e.From, e.To, ""}
		if strings.HasPrefix(e.Evidence, "statement S") {
			m.channel = "statement"
		}
		b.moves = append(b.moves, m)
		delete(b.due, e.Payout)
	case PayoutReturned:
		b.moves = append(b.moves, modelMove{no: e.Payout, outcome: LineReturned, channel: channel(e.Evidence), id: e.RailID})
	case PayoutPaid:
		b.paidAt[e.Payout] = at
		delete(b.due, e.Payout)
		if b.rails[e.Payout] == "" {
			b.rails[e.Payout] = e.Rail
		}
		if n := b.numbers[e.Payout]; e.RailID != "" {
			n[map[bool]int{true: 0, false: 1}[e.Evidence == ""]] = e.RailID
			b.numbers[e.Payout] = n
		}
	case StatementImported:
		b.statements[e.Statement] = true
		b.credits = append(b.credits, e.Entries...)
		for _, no := range e.Payouts {
			b.shownBy[no] = e.Statement
		}
		for no, mark := range e.Marks {
			for _, id := range []string{"R1", "R2"} {
				if markOf(id) == mark {
					b.numbers[no] = [2]string{b.numbers[no][0], id}
				}
			}
		}
	case BreakOpened:
		b.breaks[e.Break] = true
		if e.Outcome != "" {
			words := wordsOf(e.Reference, e.Kind, e.Outcome, e.RailID, e.Theirs)
			b.said[words] = true
		}
		switch e.Kind {
		case BreakMissingThere:
			b.missing[e.Payout] = e.Break
		case BreakDuplicateLine:
			b.twice[e.Break] = e.Payout
			m := modelMove{no: e.Payout, outcome: LinePaid, channel: "statement", id: e.RailID, opened: e.Break}
			if e.Statement == "" {
				m.channel = map[bool]string{true: "manual", false: "report"}[by == byPlatform]
			}
			if e.Theirs == (Money{}) || e.Theirs == e.Ours {
				b.moves = append(b.moves, m)
			}
		case BreakAmountDiffers, BreakCurrency, BreakRecordDiffers:
			b.differs[e.Payout] = true
			if e.Statement != "" && e.Outcome == LinePaid {
				b.listed = append(b.listed, e.Payout)
			}
		case BreakPaidAfterFailed:
			b.unexpected[e.Break] = e.Payout
		case BreakNotReturned:
			delete(b.due, e.Payout)
			b.away[e.Break] = e.Payout
		case BreakStateDiffers:
			b.away[e.Break] = e.Payout
		}
	case BreakClosed:
		delete(b.breaks, e.Break)
		delete(b.twice, e.Break)
		delete(b.away, e.Break)
		delete(b.unexpected, e.Break)
		if e.Resolution == ResolvedRailCorrected {
			b.moves = slices.DeleteFunc(b.moves, func(m modelMove) bool { return m.opened == e.Break })
		}
		maps.DeleteFunc(b.missing, func(_, id string) bool { return id == e.Break })
	}
}

// compareBooks tells where the state knows other breaks or marks than the model.
func (d *model) compareBooks(m *Merchant) error {
	got, want := slices.Sorted(maps.Keys(m.Breaks)), slices.Sorted(maps.Keys(d.books.breaks))
	if !slices.Equal(got, want) {
		return fmt.Errorf("open breaks are %v, want %v", got, want)
	}
	for no, known := range d.books.numbers {
		if p := m.Payouts[no]; p.RailID != known[0] || p.Mark != markOf(known[1]) {
			return fmt.Errorf("payout %s has the numbers %q and %q, want %q", no, p.RailID, p.Mark, known)
		}
	}
	counts := Counts{Requested: len(d.payouts)}
	for _, p := range d.payouts {
		if m.Payouts[p.no].Statement != d.books.shownBy[p.no] {
			return fmt.Errorf("payout %s is shown by %q, want %q", p.no, m.Payouts[p.no].Statement, d.books.shownBy[p.no])
		}
		switch p.state {
		case Returned:
			counts.Returned++
			counts.Paid++
		default:
			counts.closed(p.state)
		}
	}
	if m.Counts != counts {
		return fmt.Errorf("counts are %+v, want %+v", m.Counts, counts)
	}
	if n := cmp.Compare(len(m.Statements), len(d.books.statements)); n != 0 {
		return fmt.Errorf("%d statements are known, want %d", len(m.Statements), len(d.books.statements))
	}
	return nil
}
