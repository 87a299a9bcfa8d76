package domain

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// ResolvedWithdrawn is the resolution of a break that only withdrawn statements showed.
const ResolvedWithdrawn = "statement_withdrawn"

// WithdrawStatement takes back an imported statement. Returns that only it proved are reversed, and
// breaks that only it showed are closed. Payments that it booked remain, and its failures are in doubt.
type WithdrawStatement struct {
	Statement string `json:"statement"`
	// Payouts are all those that the events of its import name. The caller reads them from the log.
	Payouts []string `json:"payouts,omitempty"`
	Why     string   `json:"why"`
}

// StatementWithdrawn records that a statement no longer counts, and that its ID can be imported
// again. The resulting reversals and breaks follow it.
type StatementWithdrawn WithdrawStatement

func (WithdrawStatement) spec() spec { return spec{name: "WithdrawStatement", kind: ordinary} }

func (c WithdrawStatement) needs() (keys []ColdKey) {
	if c.Statement != "" {
		keys = append(keys, ColdKey{ColdStatement, c.Statement})
	}
	for _, no := range c.Payouts {
		keys = appendAffected(keys, no, "")
	}
	return keys
}

func (c WithdrawStatement) needsMore(m *Merchant) (keys []ColdKey) {
	for _, no := range c.Payouts {
		keys = m.appendMissing(keys, no)
	}
	return keys
}

func (c WithdrawStatement) check() error {
	if c.Why == "" {
		return &Invalid{"why", "must not be empty"}
	}
	if len(c.Payouts) > maxStatementEvents {
		return &Invalid{"payouts", "must have at most " + itoa(maxStatementEvents) + " entries"}
	}
	return cmp.Or(checkID("statement", c.Statement, MaxStatementBytes), checkText("why", c.Why, MaxWhyChars))
}

func (c WithdrawStatement) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RolePlatform, RoleFinance); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if !m.findStatement(c.Statement).stands() {
		return nil, nil
	}
	c.Payouts = slices.Compact(slices.Sorted(slices.Values(c.Payouts)))
	c.Payouts = slices.DeleteFunc(c.Payouts, func(no string) bool { return m.findPayout(no) == nil })
	w := withdrawal{m: m, c: &c, at: meta.EffectiveAt, events: []Event{StatementWithdrawn(c)}, closed: map[string]bool{}}
	for _, id := range slices.Sorted(maps.Keys(m.Breaks)) {
		if _, only := withoutSource(m.Breaks[id].Statements, c.Statement); only {
			w.close(id)
		}
	}
	for _, no := range c.Payouts {
		if err := w.reconsider(m.findPayout(no)); err != nil {
			return nil, err
		}
	}
	return w.events, nil
}

// withdrawal is one statement being taken back.
type withdrawal struct {
	m      *Merchant
	c      *WithdrawStatement
	at     time.Time
	events []Event
	closed map[string]bool // breaks
}

// withdrawalEvidence starts the evidence of a return that had been taken for that of a duplicate payment.
const withdrawalEvidence = "withdrawal of statement "

func (w *withdrawal) close(id string) {
	if !w.closed[id] {
		w.closed[id] = true
		w.events = append(w.events, BreakClosed{Payout: w.m.Breaks[id].Payout, Break: id, Resolution: ResolvedWithdrawn, Note: evidenceOf(w.c.Statement)})
	}
}

// reconsider gives a payout the state and the breaks that its remaining transfers prove.
func (w *withdrawal) reconsider(p *Payout) error {
	after := *p
	after.withdraw(w.c.Statement)
	was, is := p.transfers(), after.transfers()
	for _, t := range was {
		if _, open := w.m.Breaks[t.Break]; open && !is.opened(t.Break) {
			w.close(t.Break)
		}
	}
	allBack := is.returns() >= is.payments(&after)
	lostReturn := is.returns() == 0 && was.returns() > 0
	switch {
	case p.State == Returned && !allBack && (lostReturn || was.booked() && !is.booked()):
		after.State = Paid
		w.events = append(w.events, ReturnReversed{Payout: p.No, Money: p.Money, Rail: p.Rail, Statement: w.c.Statement, Evidence: w.c.Why})
		w.reopenPaidAfterFailed(p)
	case p.State == Paid && allBack && !w.m.canReturn(p, w.at):
		w.events = append(w.events, w.m.reported(p, BreakOpened{Kind: BreakStateDiffers, Outcome: LineReturned})...)
	case p.State == Paid && allBack: // the duplicate was false, so what came back was the payment
		after.State = Returned
		w.events = append(w.events, PayoutReturned{Payout: p.No, Money: p.Money, Rail: p.Rail, Evidence: withdrawalEvidence + w.c.Statement})
	case p.State == Failed && lostReturn && after.Statement != "" && p.Locked:
		w.events = append(w.events, after.awaitReturn(w.at)...)
	case p.State == Failed && lostReturn && after.Statement != "": // the other statements show that it was paid
		w.events = append(w.events, w.m.reported(p, BreakOpened{Kind: BreakStateDiffers, Outcome: LinePaid})...)
	case p.State == Failed && p.FailedIn == w.c.Statement:
		w.events = append(w.events, DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryUnconfirmed})
	}
	if after.State == Paid || after.State == Returned {
		w.reopenDuplicates(&after)
	}
	if after.State != p.State {
		return w.m.recalledOrder(p)
	}
	return nil
}

// reopenPaidAfterFailed reports an unexpected payment again, since its return had ended that break.
func (w *withdrawal) reopenPaidAfterFailed(p *Payout) {
	if !p.toldFailed() || len(w.m.Breaks)+len(w.events) > MaxOpenBreaks { // any of the events may open one
		return
	}
	for _, b := range w.m.Breaks {
		if b.Payout == p.No && b.Kind == BreakPaidAfterFailed {
			return
		}
	}
	w.events = append(w.events, BreakOpened{
		Payout: p.No, Break: BreakID(p.No, p.Breaks+1), Kind: BreakPaidAfterFailed, Rail: p.Rail, Reference: p.Reference(),
		Ours: p.Money, State: Failed, Outcome: LinePaid,
	})
}

// reopenDuplicates opens the breaks of second payments again whose returns are no longer proved.
func (w *withdrawal) reopenDuplicates(p *Payout) {
	missing := p.transfers().surplus(p, p.State)
	var closed []Transfer
	for _, t := range Each(p.Transfers) {
		if _, open := w.m.Breaks[t.Break]; open || t.Settled {
			missing--
		} else if t.Break != "" {
			closed = append(closed, t)
		}
	}
	for _, t := range closed[:min(max(missing, 0), len(closed))] {
		w.events = append(w.events, BreakOpened{
			Payout: p.No, Break: t.Break, Kind: BreakDuplicateLine, Rail: p.Rail, Reference: p.Reference(),
			Ours: p.Money, State: p.State, Theirs: p.Money, Outcome: LinePaid, Entry: t.Entry,
		})
	}
}

// opened reports whether one of the transfers is the duplicate payment of a break.
func (all transfers) opened(id string) bool {
	return slices.ContainsFunc(all, func(t Transfer) bool { return t.Break == id })
}

func (all transfers) booked() bool {
	return slices.ContainsFunc(all, func(t Transfer) bool { return t.Booked })
}

// stands reports whether the statement was imported and is not withdrawn. s may be nil.
func (s *Statement) stands() bool { return s != nil && !s.Withdrawn }

func (StatementWithdrawn) spec() eventSpec { return eventSpec{"StatementWithdrawn", 1, "", none} }

func (e StatementWithdrawn) apply(m *Merchant, _ Meta) {
	if s := m.findStatement(e.Statement); s != nil {
		s.Withdrawn = true
		m.idle(ColdStatement, e.Statement, &s.resident)
	}
	for id, b := range m.Breaks {
		b.Statements, _ = withoutSource(b.Statements, e.Statement)
		m.Breaks[id] = b
	}
	for _, no := range e.Payouts {
		p := m.findPayout(no)
		if p == nil { // a replay under another policy may have refused it
			continue
		}
		p.withdraw(e.Statement)
		if p.Statement == "" {
			m.stopAwaiting(p)
		}
		if !p.IsOpen() {
			m.idle(ColdPayout, no, &p.resident)
		}
	}
}
