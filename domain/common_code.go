package domain

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"slices"
	"time"
)

// One code can confirm several payouts: a phone gets fewer messages a day than an
// operator makes payouts. Each of them has the same challenge, and the first one
// counts the tries. The code is bound to every payout, amount and payee, so it is void
// as soon as one of them is not waiting for it any more: cancelled, expired, or asked
// another code for.

// MaxCodePayouts bounds the payouts that share a code. A batch of 1,000 takes five
// codes then, as many as a phone gets in an hour by the default policy; and what
// confirming leads to, two events a payout, fits into one write of the store.
const MaxCodePayouts = 200

// CommonCode is what a code is for that several payouts share.
type CommonCode struct {
	// Payouts in the order in which the code is bound to them; none any more once it
	// confirmed them.
	Payouts []string
}

// usedTogether is what payouts have that were confirmed by a common code. Nobody
// writes to it.
var usedTogether = &CommonCode{}

// confirmedTogether tells whether a code that was handed in for another payout
// confirmed this one too.
func (p *Payout) confirmedTogether() bool {
	return p.Challenge.Common != nil && len(p.Challenge.Common.Payouts) == 0
}

// Sharing are the payouts that wait for the same code as p, p among them, in the order
// in which it is bound to them. changed is the first one that does not wait for it any
// more, which makes the code void; "" if all do.
func (m *Merchant) Sharing(p *Payout) (waiting []*Payout, changed string) {
	c := p.Challenge
	if c.Common == nil || p.State != AwaitingSMS {
		return []*Payout{p}, ""
	}
	for _, no := range c.Common.Payouts {
		switch q := m.openPayout(no); {
		case q != nil && q.State == AwaitingSMS && q.Challenge.ID == c.ID:
			waiting = append(waiting, q)
		case changed == "":
			changed = no
		}
	}
	return waiting, changed
}

// Binding is a digest of all that a code confirms: each payout with its amount, its customer
// and its account. It is "" for a single payout without a PayeeAccount. Earlier releases
// recorded none, so their codes stay valid.
func Binding(payouts []*Payout) string {
	if len(payouts) == 0 || len(payouts) == 1 && payouts[0].AccountID == "" {
		return ""
	}
	h := sha256.New()
	var b []byte
	for _, p := range payouts {
		b = appendField(appendField(b[:0], p.No), string(p.Money.Currency))
		b = appendField(binary.BigEndian.AppendUint64(b, uint64(p.Money.Minor)), p.Customer.Pseudonym)
		if p.AccountID != "" {
			b = appendField(appendField(b, p.AccountID), p.Payee) // the pseudonym covers the holder's name
		}
		h.Write(b)
	}
	return base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}

// issueTogether asks the phone of these payouts for one code.
func issueTogether(m *Merchant, group []*Payout, at time.Time) []Event {
	send, total := 0, Money{Currency: m.Profile.Currency}
	numbers := make([]string, len(group))
	for i, p := range group {
		send, total.Minor, numbers[i] = max(send, p.Challenge.Send), total.Minor+p.Money.Minor, p.No
	}
	first := issueChallenge(m, numbers[0], send+1, m.confirmer(group[0]), at)
	next := first // as long as it is only the first's
	first.Binding = Binding(group)
	if p := group[0]; len(group) == 1 {
		first.Cover = m.coverOffer(m.spender(p.By), p.clearance().Session, p.Money, at)
		return []Event{first}
	}
	first.Others, first.Total = Several(numbers[1:]), &total
	events := []Event{first}
	for _, no := range numbers[1:] {
		next.Payout, next.First = no, numbers[0]
		events = append(events, next)
	}
	return events
}

// common is what the event's code is for, if it is not one payout's alone. The event
// of the first payout comes first and names the others.
func (e *SMSChallengeIssued) common(m *Merchant) *CommonCode {
	switch {
	case len(Each(e.Others)) > 0:
		return &CommonCode{append([]string{e.Payout}, Each(e.Others)...)}
	case e.First != "":
		return m.findPayout(e.First).Challenge.Common
	}
	return nil
}

// checkPayouts is about the shape of a list of payouts that share a code. The payout
// that the command is about is one of them.
func checkPayouts(payout string, all []string) error {
	if len(all) == 0 {
		return nil
	}
	if len(all) > MaxCodePayouts {
		return &Invalid{"payouts", "has " + itoa(len(all)) + " entries; one code confirms at most " + itoa(MaxCodePayouts) + " payouts"}
	}
	if !slices.Contains(all, payout) {
		return &Invalid{"payouts", "must include payout " + payout}
	}
	sorted := slices.Sorted(slices.Values(all))
	if len(slices.Compact(sorted)) < len(all) {
		return &Invalid{"payouts", "must not contain duplicates"}
	}
	return nil
}

// differs names the first payout that is in one of the lists alone; "" for none.
func differs(named []string, group []*Payout) string {
	for _, no := range named {
		if !slices.ContainsFunc(group, func(p *Payout) bool { return p.No == no }) {
			return no
		}
	}
	for _, p := range group {
		if !slices.Contains(named, p.No) {
			return p.No
		}
	}
	return ""
}

// latest leaves one of the failures that say the same of several payouts: the one that
// ends last.
func latest(failures []Failure) (out []Failure) {
	for _, f := range failures {
		i := slices.IndexFunc(out, func(g Failure) bool {
			g.ResetsAt, g.Used = f.ResetsAt, f.Used
			return g == f
		})
		switch {
		case i < 0:
			out = append(out, f)
		case f.ResetsAt.After(out[i].ResetsAt):
			out[i] = f
		}
	}
	return out
}
