package domain

import (
	"cmp"
	"slices"
	"time"
)

// evidenceOf names a statement in the outcome that it proves.
func evidenceOf(statement string) string { return "statement " + statement }

// noLineCode is the code of a failure whose line gives none.
const noLineCode = "UNSPECIFIED"

// reconciliation is one statement being compared.
type reconciliation struct {
	m      *Merchant
	c      *ImportStatement
	at     time.Time
	day    func(time.Time) string // in the merchant's calendar
	sum    StatementImported
	events []Event // behind the sum

	lined map[string]bool     // payouts that have a line, whatever it says
	late  map[string]string   // payout → its open break MISSING_THERE
	away  map[string][]string // failed payout → its open breaks that end when its money is seen coming back
	back  map[string]bool     // failed payouts whose money this statement shows coming back
	twice map[string][]string // payout → its open breaks DUPLICATE_LINE
	said  map[string]bool     // by lines that opened a break, here or in earlier statements

	afterFailed map[string][]string // payout → its open breaks PAID_AFTER_FAILED

	opened  map[string]string // Break.Line → its open break
	earlier int               // breaks of withdrawn statements with the same ID
}

// numbered is a line with its number in the statement's part.
type numbered struct {
	*StatementLine
	n     int
	entry string // in an account statement; see identifyEntries
	own   string // its entry by this statement's dates, if entry is that of another
}

// reconcile compares a statement with the book. All lines of a reference are weighed
// together, so their order tells nothing: where one shows that money went out, the
// others that say "failed" are attempts before it. What does not agree is a break;
// the other lines count all the same.
func reconcile(m *Merchant, c *ImportStatement, hash string, meta Meta) ([]Event, error) {
	r := &reconciliation{
		m: m, c: c, at: meta.EffectiveAt, day: meta.Day, lined: map[string]bool{}, late: map[string]string{}, away: map[string][]string{}, back: map[string]bool{},
		twice: map[string][]string{}, said: map[string]bool{}, opened: map[string]string{}, afterFailed: map[string][]string{},
		sum: StatementImported{
			Statement: c.Statement, Rail: c.Rail, From: c.From, To: c.To, Lines: len(c.Lines), Hash: hash, Expected: len(c.Expected),
			Paid: Money{0, c.Currency}, Returned: Money{0, c.Currency},
		},
	}
	if withdrawn := m.findStatement(c.Statement); withdrawn != nil {
		r.earlier = withdrawn.Breaks
	}
	for id, b := range m.Breaks {
		r.opened[b.Line] = id
		if b.Kind == BreakMissingThere {
			r.late[b.Payout] = id
		}
		if b.Kind == BreakPaidAfterFailed {
			r.afterFailed[b.Payout] = append(r.afterFailed[b.Payout], id)
		}
		if b.Kind == BreakDuplicateLine {
			r.twice[b.Payout] = append(r.twice[b.Payout], id)
		}
		if p := m.findPayout(b.Payout); (b.Kind == BreakStateDiffers || b.Kind == BreakNotReturned) && p != nil && p.State == Failed && b.Reference == "" {
			r.away[b.Payout] = append(r.away[b.Payout], id)
		}
		if b.Said != "" {
			r.said[b.Said] = true
		}
	}
	for _, said := range m.Explained {
		r.said[said] = true
	}
	of := map[string][]numbered{}
	var references []string
	for i := range c.Lines {
		l := &c.Lines[i]
		if err := r.add(l); err != nil {
			return nil, err
		}
		if of[l.Reference] == nil {
			references = append(references, l.Reference)
		}
		of[l.Reference] = append(of[l.Reference], numbered{StatementLine: l, n: i + 1})
	}
	if err := r.compareAll(references, of); err != nil {
		return nil, err
	}
	for _, no := range c.Expected {
		r.expect(no)
	}
	for _, p := range m.returnsDue(c.Rail, c.To) { // what does not fit is left to the clock
		if !r.back[p.No] && 1+len(r.events) < maxStatementEvents && len(m.Breaks)+r.sum.Breaks < MaxOpenBreaks {
			r.open(BreakNotReturned, p, nil)
		}
	}
	if n := len(m.Breaks) + r.sum.Breaks; r.sum.Breaks > 0 && n > MaxOpenBreaks {
		return nil, &Invalid{"lines", "would bring the number of open breaks to " + itoa(n) + "; the limit is " + itoa(MaxOpenBreaks)}
	}
	if n := 1 + len(r.events); n > maxStatementEvents {
		return nil, tooManyEvents(n)
	}
	return append([]Event{r.sum}, r.events...), nil
}

func tooManyEvents(n int) error {
	return &Invalid{"lines", "would produce " + itoa(n) + " events, over the limit of " + itoa(maxStatementEvents) + "; split the statement in two"}
}

// maxStatementEvents is what a store takes in one write. A line leads to two, and a
// payout without one to one; only where hundreds of payouts were taken for failed and
// their amounts differ as well is it more.
const maxStatementEvents = 1_000

// compareAll compares the lines of each reference, those of payouts' current transfers first.
func (r *reconciliation) compareAll(references []string, of map[string][]numbered) error {
	var others []string
	for _, reference := range references {
		p, other := r.payout(reference)
		if other > 0 {
			others = append(others, reference)
			continue
		}
		if p != nil {
			r.lined[p.No] = true
		}
		if err := r.compare(p, of[reference]); err != nil {
			return err
		}
	}
	for _, reference := range others {
		p, other := r.payout(reference)
		if err := r.compareOther(p, other, of[reference]); err != nil {
			return err
		}
	}
	return nil
}

// payout is the one that a reference names on this rail. One that is not submitted yet has no
// rail, and is found all the same. other is as otherTransfer returns it.
func (r *reconciliation) payout(reference string) (p *Payout, other int) {
	no, n := ParseReference(reference)
	p = r.m.findPayout(no)
	if p == nil || p.Voided {
		return nil, 0
	}
	if n > 1 && p.Claim == nil {
		return nil, 0
	}
	rail := p.Rail
	if other = p.otherTransfer(n, ""); other > 0 {
		rail = p.Claim.submitted(other).Rail
	}
	if rail != "" && rail != r.c.Rail {
		return nil, 0
	}
	return p, other
}

// add counts a line in the sums.
func (r *reconciliation) add(l *StatementLine) error {
	to := &r.sum.Paid
	switch {
	case l.Money.Currency != r.c.Currency || l.Outcome == LineFailed:
		return nil
	case l.Outcome == LineReturned:
		to = &r.sum.Returned
	}
	sum, ok := addMinor(to.Minor, l.Money.Minor)
	if !ok {
		return &Invalid{"lines", "the total exceeds the maximum amount"}
	}
	to.Minor = sum
	return nil
}

// compare weighs all lines of one reference.
func (r *reconciliation) compare(p *Payout, lines []numbered) error {
	if p == nil {
		for _, l := range lines {
			r.differ(BreakMissingHere, nil, l)
		}
		return nil
	}
	var paid, returned, failed []numbered
	for _, l := range lines {
		switch l.Outcome {
		case LinePaid:
			paid = append(paid, l)
		case LineReturned:
			returned = append(returned, l)
		default:
			failed = append(failed, l)
		}
	}
	if len(paid)+len(returned) == 0 {
		r.failed(p, failed)
		return nil
	}
	returned = r.withoutRecoveries(p, returned)
	if r.c.Account {
		r.identifyEntries(p, paid)
		r.identifyEntries(p, returned)
	}
	if p.State != Paid && p.State != Returned {
		paid, returned = r.agreeing(p, paid), r.agreeing(p, returned) // another amount proves no outcome
	}
	payment := r.paymentIn(p, paid)
	switch {
	case len(paid)+len(returned) == 0:
		return nil
	case p.State == Failed && (p.Locked || allBack(paid, returned) || p.transfers().returns() >= distinct(paid)), // statements may come in any order
		p.atRail() && (p.Locked || p.Mismatched):
		r.undelivered(p, payment, paid, returned)
		return nil
	case p.State == Failed && p.Mismatched && payment != nil: // the money is gone, and not for what was ordered
		r.paid(p, payment, paid)
		r.differ(BreakStateDiffers, p, *payment)
		return nil
	case p.State != Paid && p.State != Returned:
		if err := r.wentOut(p, payment, append(paid, returned...)[0]); err != nil {
			return err
		}
	}
	return r.returned(p, r.paid(p, payment, paid), returned)
}

// agreeing are the lines with the payout's amount. Each other one opens a break.
func (r *reconciliation) agreeing(p *Payout, lines []numbered) []numbered {
	return slices.DeleteFunc(lines, func(l numbered) bool { return !r.agrees(p, l) })
}

// paymentIn is the line of the payout's payment, by its number: the known one, else
// the first. The others are further payments, or the same one again.
func (r *reconciliation) paymentIn(p *Payout, paid []numbered) (payment *numbered) {
	if r.c.Account {
		return r.debitIn(p, paid)
	}
	for i := range paid {
		switch l := &paid[i]; {
		case l.RailID != "" && (l.RailID == p.RailID || markOf(l.RailID) == p.Mark):
			return l
		case l.RailID != "" && (p.providerMark() != "" || r.afterDebit(p, *l)): // another payment
		case payment == nil, payment.RailID == "" && l.RailID != "":
			payment = l
		}
	}
	return payment
}

// wentOut ends a payout whose outcome was not known, or that we took for something
// else. The line that shows its payment may be in another statement than the return.
func (r *reconciliation) wentOut(p *Payout, payment *numbered, shownBy numbered) error {
	railID := ""
	if payment != nil {
		shownBy, railID = *payment, payment.RailID
	}
	paid, err := r.m.wentOut(p, r.c.Rail, railID, evidenceOf(r.c.Statement))
	if err != nil {
		return err
	}
	r.sum.Resolved++
	r.events = append(r.events, paid)
	if shownBy.Outcome == LineReturned { // today's statement won't list it as paid
		r.settled(p, "")
	}
	if paid.neverSent() || paid.After == Failed && shownBy.Outcome == LinePaid { // else the money is where it was thought to be
		r.open(paid.unexpected(), p, &shownBy)
	}
	return nil
}

// paid compares the lines that show money going out, and returns the payout's transfers with the
// duplicates among them.
func (r *reconciliation) paid(p *Payout, payment *numbered, lines []numbered) transfers {
	known := p.transfers()
	for _, l := range lines {
		same := payment != nil && (l.n == payment.n || l.RailID != "" && l.RailID == payment.RailID)
		switch {
		case !same:
			t := r.transferOf(l)
			seen := l.entry != "" && known.repeats(t) > 0
			if seen {
				r.repeatBreak(p, new(r.breakOf(BreakDuplicateLine, p, &l)))
			} else if r.differ(BreakDuplicateLine, p, l) && l.Money == p.Money {
				known = append(known, t)
			}
		case r.agrees(p, l) && l.n == payment.n:
			r.settled(p, l.RailID)
			if l.entry != "" {
				r.sum.Entries = append(r.sum.Entries, MatchedEntry{Payout: p.No, Entry: cmp.Or(l.own, l.entry), Mark: markOf(l.RailID)})
			}
		case l.n == payment.n: // its amount has a break of its own
			r.closeMissing(p)
		}
	}
	return known
}

// agrees compares the money of a line.
func (r *reconciliation) agrees(p *Payout, l numbered) bool {
	if l.Money != p.Money {
		r.differ(differenceOf(l.Money, p), p, l)
		return false
	}
	return true
}

// failed compares lines that say "failed", where none shows money going out.
func (r *reconciliation) failed(p *Payout, lines []numbered) {
	done := p.State == Failed && !p.awaitsConfirmation()
	for _, l := range lines {
		switch {
		case !r.agrees(p, l) || done:
		case p.State == Failed:
			done = true
			r.events = append(r.events, DeliveryChanged{Payout: p.No, Money: p.Money, Evidence: evidenceOf(r.c.Statement)})
		case !p.atRail():
			r.differ(BreakStateDiffers, p, l)
		default:
			code := l.Code
			if code == "" {
				code = noLineCode
			}
			done = true
			r.sum.Resolved++
			r.events = append(r.events, PayoutFailed{
				Payout: p.No, Money: p.Money, Rail: p.Rail, Code: code, Evidence: evidenceOf(r.c.Statement), Reference: p.laterReference(), Cause: UsualCause(code),
			})
			if l.Outcome == LineFailed && p.Statement != "" {
				r.events = append(r.events, p.awaitReturn(r.at)...)
			}
		}
	}
}

// settled notes that a line shows the payout's money going out, which ends the
// break that an earlier statement without it opened.
func (r *reconciliation) settled(p *Payout, railID string) {
	r.sum.Payouts = append(r.sum.Payouts, p.No)
	if railID != "" && (p.Mark == "" || !r.c.Account && p.providerMark() == "") {
		if r.sum.Marks == nil {
			r.sum.Marks = map[string]string{}
		}
		r.sum.Marks[p.No] = markOf(railID)
	}
	r.closeMissing(p)
}

func (r *reconciliation) closeMissing(p *Payout) {
	if id, ok := r.late[p.No]; ok {
		delete(r.late, p.No)
		r.events = append(r.events, BreakClosed{Payout: p.No, Break: id, Resolution: ResolvedMatchedLater, Note: evidenceOf(r.c.Statement)})
	}
}

// expect opens a break for a payout that was paid in the period and has no line,
// neither here nor in an earlier statement.
func (r *reconciliation) expect(no string) {
	p := r.m.findPayout(no)
	switch {
	case p == nil || p.Rail != r.c.Rail || r.lined[no] || p.Statement != "" || p.State != Paid && p.State != Returned:
		return
	case p.ClosedAt.Before(r.c.From) || !p.ClosedAt.Before(r.c.To):
		return
	}
	r.lined[no] = true
	if _, open := r.late[no]; open {
		r.sum.StillMissing = append(r.sum.StillMissing, no)
	} else if !p.Listed && !p.shownAsOther() { // else there was a line
		r.open(BreakMissingThere, p, nil)
	}
}
