package domain

import (
	"cmp"
	"slices"
	"strings"
)

// A payment, a return or a break remembers the statements that show it, so that it ends with the
// last of them. One that a provider or a person reported has none, and no withdrawal changes it.

// RepeatedLine is a statement line that shows a break or a return that was already known.
type RepeatedLine struct {
	Payout string `json:"payout_no,omitempty"`
	Break  string `json:"break,omitempty"` // absent for a return
	Mark   string `json:"mark,omitempty"`  // of the return's number, as in StatementImported
	Entry  string `json:"entry,omitempty"` // of the return; same as in BreakOpened
}

// withSource adds a statement to a list, which copies of the state may share.
func withSource(sources *[]string, statement string) *[]string {
	all := Each(sources)
	if len(all) >= maxSaid || slices.Contains(all, statement) {
		return sources
	}
	return Several(append(slices.Clip(all), statement))
}

// withoutSource removes a statement from a list, and reports whether it was the only one.
func withoutSource(sources *[]string, statement string) (rest *[]string, only bool) {
	rest = Several(slices.DeleteFunc(slices.Clone(Each(sources)), func(s string) bool { return s == statement }))
	return rest, sources != nil && rest == nil
}

// sourceOf lists the statement that an outcome's evidence names, if any.
func sourceOf(evidence string) *[]string {
	if statement, ok := strings.CutPrefix(evidence, evidenceOf("")); ok {
		return &[]string{statement}
	}
	return nil
}

// statementOf is sourceOf as a single name, or "".
func statementOf(evidence string) string { return cmp.Or(Each(sourceOf(evidence))...) }

// repeatReturn notes a line that shows a return which the payout already has.
func (r *reconciliation) repeatReturn(p *Payout, l numbered) {
	r.sum.Repeats = append(r.sum.Repeats, RepeatedLine{Payout: p.No, Mark: markOf(l.RailID), Entry: l.entry})
}

// repeatBreak notes a line that would have opened b, had an earlier statement not done so.
func (r *reconciliation) repeatBreak(p *Payout, b *BreakOpened) {
	id := r.opened[b.Reference+" "+b.said()]
	if p != nil && b.Kind == BreakDuplicateLine { // its break may be closed by now
		for _, t := range Each(p.Transfers) {
			if t.Break != "" && (t.Said == b.said() || t.Entry != "" && t.Entry == b.Entry) {
				id = t.Break
			}
		}
	}
	if id != "" {
		r.sum.Repeats = append(r.sum.Repeats, RepeatedLine{Payout: b.Payout, Break: id})
	}
}

// addSources makes the statement a source of what it repeats.
func (e *StatementImported) addSources(m *Merchant) {
	for _, l := range e.Repeats {
		m.addBreakSource(l.Break, e.Statement)
		e.addTransferSource(m, l)
	}
	if len(e.StillMissing) == 0 {
		return
	}
	for id, b := range m.Breaks {
		if b.Kind == BreakMissingThere && slices.Contains(e.StillMissing, b.Payout) {
			m.addBreakSource(id, e.Statement)
		}
	}
}

func (m *Merchant) addBreakSource(id, statement string) {
	if b := m.Breaks[id]; b.Statements != nil {
		b.Statements = withSource(b.Statements, statement)
		m.Breaks[id] = b
	}
}

func (e *StatementImported) addTransferSource(m *Merchant, l RepeatedLine) {
	p := m.findPayout(l.Payout)
	if p == nil {
		return
	}
	known := p.transfers()
	i := slices.IndexFunc(known, func(t Transfer) bool { return t.Break == l.Break })
	if l.Break == "" {
		line := Transfer{Return: true, Channel: byStatement, RailID: l.Mark, From: e.From.UTC(), To: e.To.UTC()}
		if l.Entry != "" {
			line.Channel, line.Entry = byAccount, l.Entry
		}
		i = known.sameReturn(line, e.Statement)
		if i < 0 { // only other channels knew it
			line.Statements = &[]string{e.Statement}
			p.addTransfer(line)
		}
	}
	if i >= 0 && known[i].Statements != nil {
		known[i].Statements = withSource(known[i].Statements, e.Statement)
		p.Transfers = Several(known)
	}
	if !p.IsOpen() {
		m.idle(ColdPayout, p.No, &p.resident)
	}
}

// sameReturn finds the return of a line's channel that the line shows again, or returns -1.
func (all transfers) sameReturn(line Transfer, statement string) int {
	exact := slices.IndexFunc(all, func(t Transfer) bool {
		return transfers{t}.repeats(line)+transfers{line}.repeats(t) > 0 && !slices.Contains(Each(t.Statements), statement)
	})
	if exact >= 0 {
		return exact
	}
	return slices.IndexFunc(all, func(t Transfer) bool { return t.Return && t.Channel == line.Channel })
}

// onlyStatementsShowReturn reports whether withdrawing statements could leave the payout without a return.
func (p *Payout) onlyStatementsShowReturn() bool {
	return p.transfers().returns() > 0 && !slices.ContainsFunc(Each(p.Transfers), func(t Transfer) bool { return t.Return && t.Statements == nil })
}

// sources lists the statement whose withdrawal closes the break. A break stays if it reports an
// unexpected payment, since that stays booked, or a deadline that has passed. p may be nil.
func (e *BreakOpened) sources(p *Payout) *[]string {
	if e.Statement == "" || !strings.HasPrefix(e.Break, e.Statement+"-B") || e.Kind == BreakNotReturned {
		return nil
	}
	bookedNow := p != nil && (p.State == Paid || p.State == Returned) && e.State != Paid && e.State != Returned
	if bookedNow && (e.Kind == BreakPaidAfterFailed || e.Kind == BreakStateDiffers) {
		return nil
	}
	return &[]string{e.Statement}
}

// forget lets a later line that says the same open a break again.
func (p *Payout) forget(said string) {
	p.Said = Several(slices.DeleteFunc(slices.Clone(Each(p.Said)), func(s string) bool { return s == said }))
	mismatch := func(s string) bool {
		kind, _, _ := strings.Cut(s, " ")
		return kind == BreakAmountDiffers || kind == BreakCurrency || kind == BreakRecordDiffers
	}
	if mismatch(said) && !slices.ContainsFunc(Each(p.Said), mismatch) {
		p.Mismatched, p.Listed = false, false
	}
}

// addStatement notes that a statement shows the payment.
func (p *Payout) addStatement(statement string) {
	if p.Statement != "" && p.Statement != statement {
		p.EarlierStatements = withSource(p.EarlierStatements, p.Statement)
	}
	p.Statement = statement
}

// withdraw removes what only one statement showed of the payout. It replaces lists instead of
// changing them, so a decision can call it on a copy.
func (p *Payout) withdraw(statement string) {
	hadDebit, providerMark := p.debit().Entry != "", p.providerMark()
	showedPayment := p.Statement == statement || slices.Contains(Each(p.EarlierStatements), statement)
	var rest transfers
	for _, t := range Each(p.Transfers) {
		var only bool
		t.Statements, only = withoutSource(t.Statements, statement)
		if only && !t.Settled {
			p.forget(t.Said)
		} else {
			rest = append(rest, t)
		}
	}
	p.Transfers = Several(rest)
	if !showedPayment {
		return
	}
	p.dropStatement(statement)
	lostDebit := hadDebit && p.debit().Entry == ""
	unconfirmed := p.Mark != markOf(p.RailID) // by the provider's own report
	lostNumber := !p.hasProviderStatement() && (providerMark != "" || !hadDebit) && unconfirmed
	if p.Statement == "" || lostNumber || providerMark == "" {
		p.Mark = p.debit().RailID
	}
	if lostDebit {
		p.promoteDuplicate(byAccount)
	}
	if lostNumber {
		p.promoteDuplicate(byStatement)
	}
}

// dropStatement undoes addStatement.
func (p *Payout) dropStatement(statement string) {
	p.EarlierStatements, _ = withoutSource(p.EarlierStatements, statement)
	if p.Statement != statement {
		return
	}
	if earlier := Each(p.EarlierStatements); len(earlier) > 0 {
		p.Statement, p.EarlierStatements = earlier[len(earlier)-1], Several(slices.Clip(earlier[:len(earlier)-1]))
		return
	}
	p.Statement, p.Transfers = "", Several(slices.DeleteFunc(p.transfers(), Transfer.isDebit))
}

// hasProviderStatement reports whether a statement that is not a bank account's shows the payment.
func (p *Payout) hasProviderStatement() bool {
	providers := func(statement string) bool {
		return !p.hasDebit(func(t Transfer) bool { return slices.Contains(Each(t.Statements), statement) })
	}
	return p.Statement != "" && providers(p.Statement) || slices.ContainsFunc(Each(p.EarlierStatements), providers)
}

// promoteDuplicate is for a channel that has lost its line of the payment. If another statement's line
// counted as a duplicate because it differed, that line is the payment.
func (p *Payout) promoteDuplicate(channel string) {
	rest := p.transfers()
	i := slices.IndexFunc(rest, func(t Transfer) bool { return !t.Return && !t.Settled && t.Channel == channel && t.Statements != nil })
	if i < 0 {
		return
	}
	t := rest[i]
	p.forget(t.Said)
	for _, statement := range slices.Backward(*t.Statements) {
		p.addStatement(statement)
	}
	rest = slices.Delete(rest, i, i+1)
	if channel == byAccount {
		rest = append(rest, Transfer{Channel: matched, RailID: t.RailID, Entry: t.Entry, Statements: t.Statements})
	} else {
		p.Mark = markOf(t.RailID)
	}
	p.Transfers = Several(rest)
}
