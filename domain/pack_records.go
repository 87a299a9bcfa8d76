package domain

import (
	"encoding/binary"
	"reflect"
	"time"
)

// Records are written by hand, unlike the core: a merchant that pays a lot has
// thousands of them to write a second. A field that is forgotten here is noticed by
// TestPackRoundTrip.

// record is a part of a state that is kept by itself and can leave memory.
type record interface {
	at() *resident
	isOpen() bool // it can't be missing from memory
	pack(b []byte) []byte
	unpack(r *unpacker)
}

func (p *Payout) at() *resident    { return &p.resident }
func (o *Order) at() *resident     { return &o.resident }
func (c *Customer) at() *resident  { return &c.resident }
func (s *Statement) at() *resident { return &s.resident }
func (b *Booking) at() *resident   { return &b.resident }

func (p *Payout) isOpen() bool    { return p.IsOpen() || !p.Deadline.IsZero() }
func (o *Order) isOpen() bool     { return o.Open > 0 }
func (c *Customer) isOpen() bool  { return c.Open > 0 }
func (s *Statement) isOpen() bool { return false }
func (b *Booking) isOpen() bool   { return false }

var (
	excessPacking      = packingOf(reflect.TypeFor[[]Failure]())
	transfersPacking   = packingOf(reflect.TypeFor[[]Transfer]())
	differencesPacking = packingOf(reflect.TypeFor[[]Difference]())
	breakPacking       = packingOf(reflect.TypeFor[Break]())
	clearancePacking   = packingOf(reflect.TypeFor[Clearance]())
	basisPacking       = packingOf(reflect.TypeFor[Basis]())
	attemptsPacking    = packingOf(reflect.TypeFor[Attempts]())
	claimPacking       = packingOf(reflect.TypeFor[Claim]())
	chainPacking       = packingOf(reflect.TypeFor[Chain]())
	unpaidPacking      = packingOf(reflect.TypeFor[[]UnpaidPayout]())
	guessesPacking     = packingOf(reflect.TypeFor[[]Guess]())
	disputesPacking    = packingOf(reflect.TypeFor[PayoutDisputes]())
)

func (p *Payout) pack(b []byte) []byte {
	challenged := p.Challenge != nil && *p.Challenge != Challenge{}
	flags := packFlags(p.Exempt, p.Approved, p.HeldBack, p.Excess != nil, challenged, p.NotOnOrder, p.Listed, p.Waived, p.InDoubt, p.Redirected, p.Backfilled, p.Allowance, p.ReturnDenied, p.Misdirected, p.Resent, p.WasWaived)
	b = packInts(b, flags, p.Money.Minor, int64(p.Disputes), p.Recovered, int64(p.Breaks))
	b = packStrings(b, p.No, string(p.State), string(p.By.Role), p.By.ID, p.Order, p.Customer.Pseudonym, p.Customer.Commitment, p.Customer.Also, p.AccountID,
		p.Reason, string(p.Money.Currency), p.Day, p.Month, p.Note, p.Rail, p.Statement, p.Dispute, p.RailID, p.Mark, p.Payee, p.Asked, string(p.Reminded), p.FollowUp)
	b = packSeveral(packSeveral(b, p.Said), p.EarlierStatements)
	b = packTimes(b, p.RequestedAt, p.ChangedAt, p.ClosedAt, p.Deadline, p.UnpaidAt, p.ConfirmBy)
	b = packChain(b, p.Chain)
	if p.Excess != nil {
		b = excessPacking.put(b, reflect.ValueOf(p.Excess))
	}
	b = packInts(b, packFlags(p.Confirming, p.Locked, p.Mismatched, p.Unconfirmed, p.Transfers != nil, p.Claim != nil, p.Parties != nil, p.Clearance != nil, p.Basis != nil, p.Attempts != nil, p.Differences != nil))
	if p.Differences != nil {
		b = differencesPacking.put(b, reflect.ValueOf(p.Differences).Elem())
	}
	if p.Attempts != nil {
		b = attemptsPacking.put(b, reflect.ValueOf(p.Attempts).Elem())
	}
	if p.Clearance != nil {
		b = clearancePacking.put(b, reflect.ValueOf(p.Clearance).Elem())
	}
	if p.Basis != nil {
		b = basisPacking.put(b, reflect.ValueOf(p.Basis).Elem())
	}
	if p.Claim != nil {
		b = claimPacking.put(b, reflect.ValueOf(p.Claim).Elem())
	}
	if p.Transfers != nil {
		b = transfersPacking.put(b, reflect.ValueOf(p.Transfers).Elem())
	}
	if p.Parties != nil {
		b = packStrings(b, p.Parties.Requester, p.Parties.ApproverPhone)
	}
	if c := p.Challenge; challenged {
		b = packInts(b, packFlags(c.Sent, c.SendFailed, c.Locked, c.Common != nil, c.Delivered), int64(c.Send), int64(c.Texted), int64(c.Digits), int64(c.Tries), int64(c.Open))
		b = packStrings(b, c.ID, c.Phone, c.TryDay, c.Lost, c.SendError)
		b = packTimes(b, c.IssuedAt, c.ExpiresAt, c.RetryAt)
		if c.Common != nil {
			b = packLength(b, len(c.Common.Payouts), c.Common.Payouts == nil)
			b = packStrings(b, c.Common.Payouts...)
		}
	}
	return b
}

func (p *Payout) unpack(r *unpacker) {
	var excess, challenge bool
	r.flags(&p.Exempt, &p.Approved, &p.HeldBack, &excess, &challenge, &p.NotOnOrder, &p.Listed, &p.Waived, &p.InDoubt, &p.Redirected, &p.Backfilled, &p.Allowance, &p.ReturnDenied, &p.Misdirected, &p.Resent, &p.WasWaived)
	p.Money.Minor, p.Disputes, p.Recovered, p.Breaks = r.varint(), int(r.varint()), r.varint(), int(r.varint())
	r.strings(&p.No, (*string)(&p.State), (*string)(&p.By.Role), &p.By.ID, &p.Order, &p.Customer.Pseudonym, &p.Customer.Commitment, &p.Customer.Also, &p.AccountID,
		&p.Reason, (*string)(&p.Money.Currency), &p.Day, &p.Month, &p.Note, &p.Rail, &p.Statement, &p.Dispute, &p.RailID, &p.Mark, &p.Payee, &p.Asked, (*string)(&p.Reminded), &p.FollowUp)
	p.Said = r.several()
	p.EarlierStatements = r.several()
	r.times(&p.RequestedAt, &p.ChangedAt, &p.ClosedAt, &p.Deadline, &p.UnpaidAt, &p.ConfirmBy)
	p.Chain = r.chain()
	if excess {
		excessPacking.get(r, reflect.ValueOf(&p.Excess).Elem())
	}
	var transfers, claim, parties, clearance, basis, attempts, differences bool
	r.flags(&p.Confirming, &p.Locked, &p.Mismatched, &p.Unconfirmed, &transfers, &claim, &parties, &clearance, &basis, &attempts, &differences)
	if differences {
		p.Differences = new([]Difference)
		differencesPacking.get(r, reflect.ValueOf(p.Differences).Elem())
	}
	if attempts {
		p.Attempts = new(Attempts)
		attemptsPacking.get(r, reflect.ValueOf(p.Attempts).Elem())
	}
	if clearance {
		p.Clearance = new(Clearance)
		clearancePacking.get(r, reflect.ValueOf(p.Clearance).Elem())
	}
	if basis {
		p.Basis = new(Basis)
		basisPacking.get(r, reflect.ValueOf(p.Basis).Elem())
	}
	if claim {
		p.Claim = new(Claim)
		claimPacking.get(r, reflect.ValueOf(p.Claim).Elem())
	}
	if transfers {
		p.Transfers = new([]Transfer)
		transfersPacking.get(r, reflect.ValueOf(p.Transfers).Elem())
	}
	if parties {
		p.Parties = &Parties{Requester: r.string(), ApproverPhone: r.string()}
	}
	p.Challenge = noChallenge
	if challenge {
		c, common := p.challenge(), false
		r.flags(&c.Sent, &c.SendFailed, &c.Locked, &common, &c.Delivered)
		c.Send, c.Texted, c.Digits, c.Tries, c.Open = int(r.varint()), int(r.varint()), int(r.varint()), int(r.varint()), int(r.varint())
		r.strings(&c.ID, &c.Phone, &c.TryDay, &c.Lost, &c.SendError)
		r.times(&c.IssuedAt, &c.ExpiresAt, &c.RetryAt)
		if common {
			c.Common = r.commonCode()
		}
	}
}

func packSeveral(b []byte, all *[]string) []byte {
	return packStrings(packLength(b, len(Each(all)), all == nil), Each(all)...)
}

func (r *unpacker) several() *[]string {
	n, ok := r.lengthOf()
	if !ok {
		return nil
	}
	all := make([]string, n)
	for i := range all {
		all[i] = r.string()
	}
	return &all
}

func packChain(b []byte, c *Chain) []byte {
	if c == nil {
		return append(b, 0)
	}
	return chainPacking.put(append(b, 1), reflect.ValueOf(c).Elem())
}

func (r *unpacker) chain() *Chain {
	if r.uvarint() == 0 {
		return nil
	}
	c := new(Chain)
	chainPacking.get(r, reflect.ValueOf(c).Elem())
	return c
}

func (r *unpacker) commonCode() *CommonCode {
	n, ok := r.lengthOf()
	if !ok {
		return usedTogether
	}
	c := &CommonCode{make([]string, n)}
	for i := range c.Payouts {
		c.Payouts[i] = r.string()
	}
	return c
}

func (o *Order) pack(b []byte) []byte {
	b = packInts(b, int64(o.Count), o.Amount, o.Refunded, o.Total, o.Stated, int64(o.Open), int64(o.Undecided), packFlags(o.Declined, o.Unpaid != nil, o.Guesses != nil))
	b = packLength(b, len(o.RefusedAccounts), o.RefusedAccounts == nil)
	b = packStrings(b, o.RefusedAccounts...)
	b = packLength(b, len(o.Withdrawn), o.Withdrawn == nil)
	b = packStrings(b, o.Withdrawn...)
	b = packLength(b, len(o.Refunds), o.Refunds == nil)
	b = packStrings(b, o.Refunds...)
	b = packLength(b, len(o.Payouts), o.Payouts == nil)
	for i := range o.Payouts {
		b = packStrings(b, o.Payouts[i].Payout, o.Payouts[i].Reason)
		b = packChain(b, o.Payouts[i].Chain)
		b = packInts(b, o.Payouts[i].Amount, packFlags(o.Payouts[i].Lost, o.Payouts[i].Allowance, o.Payouts[i].Returned))
	}
	if o.Unpaid != nil {
		b = unpaidPacking.put(b, reflect.ValueOf(o.Unpaid))
	}
	if o.Guesses != nil {
		b = guessesPacking.put(b, reflect.ValueOf(o.Guesses))
	}
	return b
}

func (o *Order) unpack(r *unpacker) {
	o.Count, o.Amount, o.Refunded, o.Total, o.Stated, o.Open = int(r.varint()), r.varint(), r.varint(), r.varint(), r.varint(), int(r.varint())
	o.Undecided = int(r.varint())
	var unpaid, guesses bool
	r.flags(&o.Declined, &unpaid, &guesses)
	if n, ok := r.lengthOf(); ok {
		o.RefusedAccounts = make([]string, n)
	}
	for i := range o.RefusedAccounts {
		o.RefusedAccounts[i] = r.string()
	}
	if n, ok := r.lengthOf(); ok {
		o.Withdrawn = make([]string, n)
	}
	for i := range o.Withdrawn {
		o.Withdrawn[i] = r.string()
	}
	if n, ok := r.lengthOf(); ok {
		o.Refunds = make([]string, n)
	}
	for i := range o.Refunds {
		o.Refunds[i] = r.string()
	}
	if n, ok := r.lengthOf(); ok {
		o.Payouts = make([]OrderPayout, n)
	}
	for i := range o.Payouts {
		r.strings(&o.Payouts[i].Payout, &o.Payouts[i].Reason)
		o.Payouts[i].Chain = r.chain()
		o.Payouts[i].Amount = r.varint()
		r.flags(&o.Payouts[i].Lost, &o.Payouts[i].Allowance, &o.Payouts[i].Returned)
	}
	if unpaid {
		unpaidPacking.get(r, reflect.ValueOf(&o.Unpaid).Elem())
	}
	if guesses {
		guessesPacking.get(r, reflect.ValueOf(&o.Guesses).Elem())
	}
}

func (c *Customer) pack(b []byte) []byte {
	b = packInts(b, c.Day.Amount, int64(c.Day.Count), int64(c.Open))
	b = packStrings(b, c.Day.Period)
	b = packLength(b, len(c.Recent), c.Recent == nil)
	for i := range c.Recent {
		p := &c.Recent[i]
		b = packTimes(packInts(packStrings(b, p.Payout, p.For), p.Amount), p.At)
	}
	return b
}

func (c *Customer) unpack(r *unpacker) {
	c.Day.Amount, c.Day.Count, c.Open = r.varint(), int(r.varint()), int(r.varint())
	c.Day.Period = r.string()
	if n, ok := r.lengthOf(); ok {
		c.Recent = make([]CustomerPayout, n)
	}
	for i := range c.Recent {
		p := &c.Recent[i]
		p.Payout, p.For, p.Amount = r.string(), r.string(), r.varint()
		r.times(&p.At)
	}
}

func (s *Statement) pack(b []byte) []byte {
	return packInts(packStrings(b, s.Hash), int64(s.Breaks), packFlags(s.Withdrawn))
}

func (s *Statement) unpack(r *unpacker) {
	s.Hash = r.string()
	s.Breaks = int(r.varint())
	r.flags(&s.Withdrawn)
}

func (b *Booking) pack(to []byte) []byte {
	to = packStrings(packInts(to, b.Minor, b.Revision, packFlags(b.Break != nil)), b.Category)
	if b.Break != nil {
		to = breakPacking.put(to, reflect.ValueOf(b.Break).Elem())
	}
	return to
}

func (b *Booking) unpack(r *unpacker) {
	b.Minor, b.Revision = r.varint(), r.varint()
	var settled bool
	r.flags(&settled)
	b.Category = r.string()
	if settled {
		b.Break = new(Break)
		breakPacking.get(r, reflect.ValueOf(b.Break).Elem())
	}
}

func (d *PayoutDisputes) at() *resident { return &d.resident }
func (d *PayoutDisputes) isOpen() bool  { return false }
func (d *PayoutDisputes) pack(b []byte) []byte {
	return disputesPacking.put(b, reflect.ValueOf(d).Elem())
}
func (d *PayoutDisputes) unpack(r *unpacker) { disputesPacking.get(r, reflect.ValueOf(d).Elem()) }

// packLength tells nil from a list that is empty: a state comes back as it was.
func packLength(b []byte, n int, none bool) []byte {
	if none {
		return append(b, 0)
	}
	return binary.AppendUvarint(b, uint64(n)+1)
}

func (r *unpacker) lengthOf() (n int, ok bool) {
	u := r.uvarint()
	if u == 0 {
		return 0, false
	}
	return r.bounded(u - 1), true
}

func packInts(b []byte, all ...int64) []byte {
	for _, v := range all {
		b = binary.AppendVarint(b, v)
	}
	return b
}

func packStrings(b []byte, all ...string) []byte {
	for _, s := range all {
		b = append(binary.AppendUvarint(b, uint64(len(s))), s...)
	}
	return b
}

func (r *unpacker) strings(all ...*string) {
	for _, s := range all {
		*s = r.string()
	}
}

// packTimes writes times as packing does, with a byte before each: 0 for the zero
// time.
func packTimes(b []byte, all ...time.Time) []byte {
	for _, t := range all {
		if t.IsZero() {
			b = append(b, 0)
			continue
		}
		b = binary.AppendVarint(append(b, 1), t.Unix())
		b = binary.AppendUvarint(b, uint64(t.Nanosecond()))
	}
	return b
}

func (r *unpacker) times(all ...*time.Time) {
	for _, t := range all {
		if r.uvarint() > 0 {
			seconds, nanos := r.varint(), r.uvarint()
			*t = time.Unix(seconds, int64(nanos)).UTC()
		}
	}
}

func packFlags(all ...bool) (flags int64) {
	for i, set := range all {
		if set {
			flags |= 1 << i
		}
	}
	return flags
}

func (r *unpacker) flags(all ...*bool) {
	flags := r.varint()
	for i, set := range all {
		*set = flags>>i&1 == 1
	}
}
