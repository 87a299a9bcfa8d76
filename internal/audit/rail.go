package audit

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"iter"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Rail is the book of what pays, to be compared with the log: the other side of
// I3. A payment that the log knows as submitted and not more may be there or not.
type Rail struct {
	// Name of the rail in events.
	Name string
	// Payments yields the whole book. It is called again if something differs. It
	// must be read after the log: a book that is older may lack payments.
	Payments func(ctx context.Context) iter.Seq2[Payment, error]
}

// Payment is a line of a rail's book.
type Payment struct {
	Reference string
	Merchant  string
	Money     domain.Money
	Payee     string
	Note      string
	State     string // "paid", "failed" or "pending"
}

// Outcomes of a payment, as a book has them.
const (
	outcomePaid    = "paid"
	outcomeFailed  = "failed"
	outcomePending = "pending"
)

// railCheck compares what the log says of a rail with its book.
type railCheck struct {
	rail *Rail // nil: none to compare with
	sums sums
}

// content is the keyed hash of what is paid to whom.
func (r *railCheck) content(p Payment) uint64 {
	return r.sums.hash(p.Money.Minor, p.Reference, p.Merchant, string(p.Money.Currency), p.Payee, p.Note)
}

func (r *railCheck) submitted(merchant string, v domain.PayoutSubmitted) uint64 {
	if r.rail == nil || v.Rail != r.rail.Name {
		return 0
	}
	return r.content(Payment{Reference: v.Reference, Merchant: merchant, Money: v.Money, Payee: v.Payee, Note: v.Note})
}

// settled counts an outcome that the log has. One that somebody recorded by other
// evidence is looked at by itself: the book may say less.
func (r *railCheck) settled(rail, payout string, content uint64, outcome, evidence string) {
	if r.rail == nil || rail != r.rail.Name {
		return
	}
	key := r.sums.text(payout)
	if evidence != "" {
		r.sums.lookAt(key)
	}
	r.sums.add(key, said{key: content, what: outcome})
}

// unfailed takes back that a payout was counted as failed.
func (r *railCheck) unfailed(rail, payout string, content uint64) {
	if r.rail != nil && rail == r.rail.Name {
		r.sums.take(r.sums.text(payout), said{key: content, what: outcomeFailed})
	}
}

// unsettled is a payout that is with the rail at the end of the log, or that was paid
// without one, as far as the log knows.
func (r *railCheck) unsettled(rail, payout string) {
	if r.rail != nil && (rail == r.rail.Name || rail == "") {
		r.sums.lookAt(r.sums.text(payout))
	}
}

// differ reads the book, and tells whether anything must be looked at.
func (r *railCheck) differ(ctx context.Context) (bool, error) {
	for p, err := range r.rail.Payments(ctx) {
		if err != nil {
			return false, fmt.Errorf("read book of rail %s: %w", r.rail.Name, err)
		}
		r.sums.take(r.sums.text(p.Reference), said{key: r.content(p), what: p.State})
	}
	return r.sums.differ(), nil
}

// entry is what log and book say of a payment that is looked at.
type entry struct {
	submitted *domain.PayoutSubmitted
	merchant  string
	place     eventstore.Recorded // of the last event about it, without its bytes
	outcome   string              // in the log: paid, failed, or "" for none
	evidence  bool
	closed    bool         // it failed because the sandbox was closed
	unsent    domain.Money // of a payment that the log has, though it did not submit it
	theirs    *Payment
}

// closer compares one by one the payments of the buckets that differ.
type closer struct {
	check   *railCheck
	entries map[string]*entry
}

func (c *closer) entry(reference string) *entry {
	e := c.entries[reference]
	if e == nil {
		e = &entry{}
		c.entries[reference] = e
	}
	return e
}

var railTypes = []string{
	domain.TypeName(domain.PayoutSubmitted{}), domain.TypeName(domain.PayoutPaid{}), domain.TypeName(domain.PayoutFailed{}),
	domain.TypeName(domain.TransferRejected{}), domain.TypeName(domain.PayoutVoided{}),
}

// add takes an event of railTypes.
func (c *closer) add(e *eventstore.Recorded) error {
	no, err := domain.PayoutOf(e.Data)
	if err != nil {
		return nil // what can't be read is reported by the first reading
	}
	if bytes.Contains(e.Data, []byte(`"reference":"`+no+"R")) { // the transfer to a corrected account
		var named struct {
			Reference string `json:"reference"`
		}
		_ = json.Unmarshal(e.Data, &named)
		no = named.Reference
	}
	if !c.check.sums.looksAt(c.check.sums.text(no)) {
		return nil
	}
	body, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return nil
	}
	x := c.entry(no)
	switch v := body.(type) {
	case domain.PayoutSubmitted:
		if v.Rail != c.check.rail.Name {
			delete(c.entries, no)
			return nil
		}
		x.submitted = &v
		x.merchant, _ = domain.MerchantOfStream(e.Stream)
	case domain.PayoutPaid:
		x.outcome, x.evidence = outcomePaid, v.Evidence != ""
		if x.submitted == nil && v.After != "" && (v.Rail == c.check.rail.Name || v.Rail == "") {
			x.unsent = v.Money
			return nil
		}
	case domain.TransferRejected:
		x.outcome = outcomeFailed
	case domain.PayoutFailed:
		x.outcome, x.evidence, x.closed = outcomeFailed, v.Evidence != "", v.Code == "SANDBOX_CLOSED"
	case domain.PayoutVoided:
		if x.closed { // the ledger did not wait for the sandbox, which may have settled the test since
			x.outcome = ""
		}
		if x.submitted != nil || x.unsent != (domain.Money{}) {
			return nil
		}
	}
	if x.submitted == nil { // another rail's
		delete(c.entries, no)
		return nil
	}
	x.place = *e
	x.place.Data, x.place.Meta = nil, nil
	return nil
}

// book takes the rail's side.
func (c *closer) book(ctx context.Context) error {
	for p, err := range c.check.rail.Payments(ctx) {
		if err != nil {
			return fmt.Errorf("read book of rail %s: %w", c.check.rail.Name, err)
		}
		if c.check.sums.looksAt(c.check.sums.text(p.Reference)) {
			c.entry(p.Reference).theirs = &p
		}
	}
	return nil
}

// wrong tells what is wrong with a payment, "" for nothing.
func (c *closer) wrong(reference string, x *entry) string {
	name, t := c.check.rail.Name, x.theirs
	if t != nil && x.unsent == t.Money { // a break tells of it
		return ""
	}
	if x.submitted == nil && t == nil {
		return ""
	}
	if x.submitted == nil {
		return fmt.Sprintf("the book of %s has payment %s of %v for merchant %s, which was not submitted", name, reference, t.Money, t.Merchant)
	}
	if t == nil {
		if x.outcome == outcomePaid && !x.evidence {
			return fmt.Sprintf("payout %s is paid, and the book of %s does not have it", reference, name)
		}
		return ""
	}
	s := x.submitted
	if ours := (Payment{Reference: s.Reference, Merchant: x.merchant, Money: s.Money, Payee: s.Payee, Note: s.Note, State: t.State}); ours != *t {
		return fmt.Sprintf("payout %s was submitted as %v to %q of merchant %s with note %q; the book of %s has %v to %q of merchant %s with note %q",
			reference, s.Money, s.Payee, x.merchant, s.Note, name, t.Money, t.Payee, t.Merchant, t.Note)
	}
	switch {
	case x.outcome == "", x.outcome == t.State: // it has no outcome here yet, or the same
		return ""
	case x.evidence && t.State == outcomePending: // somebody knew more than the rail
		return ""
	}
	return fmt.Sprintf("payout %s is %s in the ledger, but the book of %s has %s", reference, x.outcome, name, t.State)
}
