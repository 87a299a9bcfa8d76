package domain

import (
	"cmp"
	"slices"
	"time"
)

// A provider does not accept a reference again with another account. So each account that a
// customer tries is a transfer of its own, with its own reference. The next one is made only after
// the provider has failed the last, and a report names the transfer that it is about.

// TransferReference is the reference of a payout's n-th transfer: the payout number for the first,
// followed by R2 or R3 for a corrected account.
func TransferReference(payout string, n int) string {
	if n <= 1 {
		return payout
	}
	return payout + "R" + itoa(n)
}

// ParseReference is the inverse of TransferReference. Any other text is returned as it is, with 1.
func ParseReference(reference string) (payout string, n int) {
	if i := len(reference) - len("R2"); i > 0 && reference[i] == 'R' && IsPayoutNo(reference[:i]) {
		if n := int(reference[i+1]) - '0'; n > 1 && n <= MaxTransfers {
			return reference[:i], n
		}
	}
	return reference, 1
}

func payoutOfReference(reference string) string {
	no, _ := ParseReference(reference)
	return no
}

// Reference is the reference of the payout's current transfer.
func (p *Payout) Reference() string { return TransferReference(p.No, p.transfer()) }

func (p *Payout) transfer() int {
	if p.Claim == nil {
		return 1
	}
	return p.Claim.Transfer
}

// laterReference is the Reference field of an outcome: empty for the first transfer.
func (p *Payout) laterReference() string {
	if p.transfer() == 1 {
		return ""
	}
	return p.Reference()
}

// otherTransfer returns the number of the transfer that a report is about if that is not the
// current one, or else 0. A person who names none means the last one that was submitted.
func (p *Payout) otherTransfer(named int, evidence string) int {
	switch c := p.Claim; {
	case c == nil:
		return 0
	case named > 0 || evidence == "":
		named = max(named, 1)
	case p.Rail == "" && len(c.Submitted) > 0:
		named = c.Submitted[len(c.Submitted)-1].Transfer
	}
	if named == p.Claim.Transfer {
		return 0
	}
	return named
}

// submitted is the zero value for a transfer that the log does not have.
func (c *Claim) submitted(n int) SubmittedTransfer {
	if i := slices.IndexFunc(c.Submitted, func(t SubmittedTransfer) bool { return t.Transfer == n }); i >= 0 {
		return c.Submitted[i]
	}
	return SubmittedTransfer{}
}

func checkTransfer(n int) error {
	if n < 0 || n > MaxTransfers {
		return &Invalid{"transfer", "must be between 1 and " + itoa(MaxTransfers)}
	}
	return nil
}

// The transfer of a manual outcome is looked up for the caller, and may be another by the next try.

func (c RecordPaid) stable() Command {
	c.Transfer = reportedTransfer(c.Transfer, c.Evidence)
	return c
}

func (c RecordFailed) stable() Command {
	c.Transfer = reportedTransfer(c.Transfer, c.Evidence)
	return c
}

func (c RecordReturned) stable() Command {
	c.Transfer = reportedTransfer(c.Transfer, c.Evidence)
	return c
}

func reportedTransfer(n int, evidence string) int {
	if evidence != "" {
		return 0
	}
	return n
}

// TransferRejected records that the provider failed the transfer to a claimed account. The money
// stays reserved, the payout is AUTHORIZED again, and ClaimOpened follows.
type TransferRejected struct {
	Payout    string `json:"payout_no"`
	Rail      string `json:"rail"`
	Reference string `json:"reference"`          // reference of the failed transfer; it is never used again
	AccountID string `json:"payee_id,omitempty"` // ID of the rejected account
	Code      string `json:"code"`
	Why       string `json:"why,omitempty"`
	Cause     Cause  `json:"cause,omitempty"` // as in PayoutFailed
}

// correctable reports whether the customer may try another account after the current transfer has
// failed. If it was closed, or anything suggests that its money has left, the payout fails and a person looks at it.
func (p *Payout) correctable() bool {
	return p.claimed() && p.Claim.Transfer < MaxTransfers && p.Statement == "" && p.Breaks == 0 && !p.isClosed()
}

func (m *Merchant) rejectTransfer(p *Payout, c *RecordFailed, at time.Time) []Event {
	rejected := TransferRejected{Payout: p.No, Rail: p.Rail, Reference: p.Reference(), AccountID: p.AccountID, Code: c.Code, Why: c.Why, Cause: c.Cause}
	return []Event{rejected, m.openClaim(p.No, at)}
}

func (e TransferRejected) spec() eventSpec { return eventSpec{"TransferRejected", 1, e.Payout, none} }

func (e TransferRejected) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	if key := p.countedAccount(); key != "" {
		window := m.findCustomer(key)
		window.remove(p)
		if window.Open--; window.Open == 0 {
			m.idle(ColdCustomer, key, &window.resident)
		}
	}
	p.Payee, p.AccountID, p.NotOnOrder = "", "", false
	p.Rail, p.Locked, p.Confirming, p.Asked = "", false, false, ""
	p.Claim.Rail, p.Attempts = "", nil
	p.Claim.Cause, p.Claim.Why = e.Cause, e.Why
	p.Claim.Transfer++
	p.change(Authorized, meta.EffectiveAt)
	p.ConfirmBy, p.Reminded = time.Time{}, ""
	m.noteUnpaid(p, e, meta.EffectiveAt)
}

// otherWentOut books the payment of a transfer that is not the current one: money that went out
// always counts. state is the payout's.
func (m *Merchant) otherWentOut(p *Payout, state PayoutState, n int, rail, railID, evidence string) (PayoutPaid, error) {
	paid := PayoutPaid{
		Payout: p.No, Money: p.Money, Rail: cmp.Or(p.Claim.submitted(n).Rail, rail), RailID: railID, Evidence: evidence,
		Reference: TransferReference(p.No, n), Payee: p.Claim.submitted(n).Payee,
	}
	if state != Submitted && state != Unknown {
		paid.After = state
	}
	return paid, m.recalledBoth(p)
}

// otherPaid decides a report that such a transfer was paid. A break opens in any case, since the
// current transfer may have been paid too.
func (m *Merchant) otherPaid(p *Payout, n int, c *RecordPaid) ([]Event, error) {
	b := BreakOpened{Kind: BreakDuplicateLine, Rail: c.Rail, RailID: c.RailID, Outcome: LinePaid}
	if p.State == Paid || p.State == Returned {
		return m.reportedOther(p, n, b), nil
	}
	paid, err := m.otherWentOut(p, p.State, n, c.Rail, c.RailID, c.Evidence)
	paid.FundID, b.Kind = c.FundID, BreakPaidAfterFailed
	return append([]Event{paid}, m.reportedOther(p, n, b)...), err
}

// reportedOther is reported for such a transfer.
func (m *Merchant) reportedOther(p *Payout, n int, b BreakOpened) []Event {
	events := m.reported(p, b)
	if events != nil {
		opened := events[0].(BreakOpened)
		opened.Reference, opened.Rail = TransferReference(p.No, n), cmp.Or(p.Claim.submitted(n).Rail, b.Rail)
		events[0] = opened
	}
	return events
}

// paidAs makes the transfer that was paid the current one.
func (p *Payout) paidAs(reference, rail string) {
	_, n := ParseReference(reference)
	if p.Claim == nil { // a restore lost the payout
		p.Claim = &Claim{Kind: ClaimAccount}
	}
	if n != p.Claim.Transfer {
		t := p.Claim.submitted(n)
		p.Claim.Transfer, p.Rail, p.Payee, p.Locked = n, rail, t.Payee, t.Locked
	}
}

// compareOther weighs the lines of a transfer that is not the payout's current one. It runs after
// the lines of the current transfers.
func (r *reconciliation) compareOther(p *Payout, n int, lines []numbered) error {
	var paid, returned []numbered
	for _, l := range r.agreeing(p, lines) {
		switch l.Outcome {
		case LinePaid:
			paid = append(paid, l)
		case LineReturned:
			returned = append(returned, l)
		}
	}
	switch state := r.stateNow(p); {
	case allBack(paid, returned):
		r.closeOther(p, returned[0].Reference)
	case len(paid) == 0:
	case p.Claim.submitted(n).Locked: // the line shows only that the money was locked
		r.differ(BreakStateDiffers, p, paid[0])
	case state == Paid || state == Returned:
		r.differ(BreakDuplicateLine, p, paid[0])
	default:
		went, err := r.m.otherWentOut(p, state, n, r.c.Rail, paid[0].RailID, evidenceOf(r.c.Statement))
		if err != nil {
			return err
		}
		r.sum.Resolved++
		r.events = append(r.events, went)
		r.settled(p, paid[0].RailID)
		r.open(BreakPaidAfterFailed, p, &paid[0])
	}
	return nil
}

// stateNow is the payout's state after the events that the statement has led to so far.
func (r *reconciliation) stateNow(p *Payout) PayoutState {
	for _, e := range slices.Backward(r.events) {
		if e.spec().payout != p.No {
			continue
		}
		switch e.(type) {
		case PayoutPaid:
			return Paid
		case PayoutFailed:
			return Failed
		}
	}
	return p.State
}

// closeOther closes the breaks about the locked money of such a transfer, which has come back.
func (r *reconciliation) closeOther(p *Payout, reference string) {
	var ids []string
	for id, b := range r.m.Breaks {
		if b.Payout == p.No && b.Reference == reference && b.Kind == BreakStateDiffers {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	for _, id := range ids {
		r.events = append(r.events, BreakClosed{Payout: p.No, Break: id, Resolution: ResolvedMatchedLater, Note: evidenceOf(r.c.Statement)})
	}
}
