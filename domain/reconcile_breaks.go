package domain

// differ opens a break, unless a line that says the same has opened one.
func (r *reconciliation) differ(kind string, p *Payout, l numbered) (opened bool) {
	b := r.breakOf(kind, p, &l)
	said := l.Reference + " " + b.said()
	if r.said[said] || p != nil && p.told(&b) {
		r.repeatBreak(p, &b)
		return false
	}
	r.said[said] = true
	r.open(kind, p, &l)
	if kind == BreakDuplicateLine {
		r.twice[p.No] = append(r.twice[p.No], b.Break)
	}
	return true
}

func (r *reconciliation) breakOf(kind string, p *Payout, l *numbered) BreakOpened {
	b := BreakOpened{Break: BreakID(r.c.Statement, r.earlier+r.sum.Breaks+1), Kind: kind, Statement: r.c.Statement, Rail: r.c.Rail}
	if p != nil {
		b.Payout, b.Reference, b.Ours, b.State = p.No, p.Reference(), p.Money, p.State
	}
	if l != nil {
		b.Line, b.Reference, b.RailID, b.Theirs, b.Outcome, b.SettledAt = l.n, l.Reference, l.RailID, l.Money, l.Outcome, l.SettledAt
		b.Entry = l.entry
	}
	return b
}

func (r *reconciliation) open(kind string, p *Payout, l *numbered) {
	r.events = append(r.events, r.breakOf(kind, p, l))
	r.sum.Breaks++
}
