package domain

import (
	"cmp"
	"slices"
	"time"
)

// A provider can pay one reference twice, and each payment can come back. The payout is RETURNED
// only when all of them have. The same transfer may be learned from the provider's reports, from
// its statements and from a person, each with a number of its own, so transfers are counted by
// channel, and the channel that knows most decides.

// ReturnNoted records returned money that changes neither the payout nor the wallet: a
// duplicate payment, the money of a failed payout, or a return that a statement has already booked.
type ReturnNoted struct {
	Payout   string `json:"payout_no"`
	Money    Money  `json:"money"`
	Rail     string `json:"rail"`
	RailID   string `json:"rail_id,omitempty"`  // the rail's transaction ID for the return
	Evidence string `json:"evidence,omitempty"` // same as in PayoutPaid
	// From and To are the period of the statement. They distinguish returns that have no
	// transaction ID.
	From  time.Time `json:"from,omitzero"`
	To    time.Time `json:"to,omitzero"`     // end of that period
	Entry string    `json:"entry,omitempty"` // same as in BreakOpened
	// SenderOnly is set if a person names the bank as the sender of a statement's credit. That is no proof of
	// its own, so the return still ends with that statement.
	SenderOnly bool `json:"sender_only,omitempty"`
}

// Transfer is a duplicate payment or a return under a payout's reference, as one channel reported it,
// or a MatchedEntry.
type Transfer struct {
	Return    bool      `json:",omitempty"`
	Channel   string    // "report", "statement", "account", "manual" or "matched"
	RailID    string    `json:",omitempty"`
	Break     string    `json:",omitempty"` // that a duplicate payment opened
	From, To  time.Time `json:",omitzero"`  // of the statement; zero: not known
	Entry     string    `json:",omitempty"` // see MatchedEntry; RailID is then the mark of the line's number
	Recovered int64     `json:",omitempty"` // of a MatchedEntry, in minor units

	Statements *[]string `json:",omitempty"` // that show it; nil if a provider or a person reported it
	Said       string    `json:",omitempty"` // the entry of a duplicate payment in Payout.Said
	Booked     bool      `json:",omitempty"` // this return made the payout RETURNED
	Settled    bool      `json:",omitempty"` // a person accepted this duplicate payment and closed its break
}

const (
	byReport    = "report"
	byStatement = "statement"
	byHand      = "manual"
	byAccount   = "account" // a bank's account statement
	matched     = "matched" // neither a duplicate nor a return
)

// withEntry moves a statement's transfer to the channel of account statements if it has an entry.
func (t Transfer) withEntry(entry string) Transfer {
	if entry != "" {
		t.Channel, t.Entry, t.RailID = byAccount, entry, markOf(t.RailID)
	}
	return t
}

// returnOf is a return that the provider reports, or a person with evidence. A person's return
// without a number is known by its evidence, so that entering it again adds nothing. The evidence
// does not identify a statement, since a person may write the same words.
func returnOf(railID, evidence string) Transfer {
	if evidence == "" {
		return Transfer{Return: true, Channel: byReport, RailID: railID}
	}
	return Transfer{Return: true, Channel: byHand, RailID: cmp.Or(railID, markOf(evidence))}
}

type transfers []Transfer

// transfers is a copy that a decision may append to.
func (p *Payout) transfers() transfers { return slices.Clone(Each(p.Transfers)) }

func (p *Payout) addTransfer(t Transfer) {
	if len(Each(p.Transfers)) < maxSaid {
		p.Transfers = Several(append(p.transfers(), t))
	}
}

// withdrawDuplicate forgets the payment that opened a break: the rail has said that there was none.
func (m *Merchant) withdrawDuplicate(p *Payout, id string) {
	p.Transfers = Several(slices.DeleteFunc(p.transfers(), func(t Transfer) bool { return t.Break == id }))
	m.idle(ColdPayout, p.No, &p.resident)
}

// closeDuplicate notes how the break of a duplicate payment was resolved.
func (m *Merchant) closeDuplicate(p *Payout, id, resolution string) {
	switch resolution {
	case ResolvedRailCorrected:
		m.withdrawDuplicate(p, id)
	case ResolvedMatchedLater, ResolvedWithdrawn:
	default:
		known := p.transfers()
		for i := range known {
			known[i].Settled = known[i].Settled || known[i].Break == id
		}
		p.Transfers = Several(known)
		m.idle(ColdPayout, p.No, &p.resident)
	}
}

// most is the largest number of payments or returns that one channel knows.
func (all transfers) most(returns bool) (n int) {
	counts := map[string]int{}
	for _, t := range all {
		if t.Return == returns && t.Channel != matched {
			counts[t.Channel]++
			n = max(n, counts[t.Channel])
		}
	}
	return n
}

func (all transfers) returns() int { return all.most(true) }

// payments is how often p was paid. Where reports and statements gave the first payment the same
// number, different numbers are different payments on any channel.
func (all transfers) payments(p *Payout) int {
	duplicates := all.most(false)
	if p.RailID != "" && markOf(p.RailID) == p.Mark {
		numbers := map[string]bool{}
		for _, t := range all {
			if !t.Return && t.Channel != byHand && t.Entry == "" && t.RailID != "" {
				numbers[t.RailID] = true
			}
		}
		duplicates = max(duplicates, len(numbers))
	}
	return 1 + duplicates
}

// repeats counts the known transfers that t may be a repetition of.
func (all transfers) repeats(t Transfer) (n int) {
	for _, known := range all {
		switch {
		case known.Return != t.Return || known.Channel != t.Channel:
		case t.Entry != "":
			if known.Entry == t.Entry {
				n++
			}
		case known.RailID != t.RailID && known.RailID != markOf(t.RailID): // a RepeatedLine has only the mark
		case t.RailID != "", known.To.IsZero() || t.To.IsZero() || known.From.Before(t.To) && t.From.Before(known.To):
			n++
		}
	}
	return n
}

// duplicateBreaks are the open breaks about further payments of a payout, in order of ID.
func (m *Merchant) duplicateBreaks(no string) (ids []string) {
	for id, b := range m.Breaks {
		if b.Kind == BreakDuplicateLine && b.Payout == no {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// surplus is how many payments the customer holds beyond what the payout's state says. It is
// negative if the payout is PAID and every payment came back.
func (all transfers) surplus(p *Payout, state PayoutState) int {
	held := all.payments(p) - all.returns()
	if state == Returned {
		return max(held, 0)
	}
	return held - 1
}

// closeDuplicates closes as many of the open breaks as no longer stand for a surplus payment.
func closeDuplicates(p *Payout, open []string, surplus int, evidence string) (closed []Event, rest []string) {
	for ; len(open) > surplus; open = open[1:] {
		closed = append(closed, BreakClosed{Payout: p.No, Break: open[0], Resolution: ResolvedMatchedLater, Note: evidence})
	}
	return closed, open
}

func (e ReturnNoted) spec() eventSpec { return eventSpec{"ReturnNoted", 1, e.Payout, none} }

func (e ReturnNoted) transfer() Transfer {
	t := returnOf(e.RailID, e.Evidence)
	if !e.To.IsZero() {
		t = Transfer{Return: true, Channel: byStatement, RailID: e.RailID, From: e.From.UTC(), To: e.To.UTC()}.withEntry(e.Entry)
	}
	t.Statements = sourceOf(e.Evidence)
	return t
}

func (e ReturnNoted) apply(m *Merchant, _ Meta) {
	p := m.findPayout(e.Payout)
	if !e.SenderOnly {
		p.addTransfer(e.transfer())
	}
	m.stopAwaiting(p)
	if p.Delivery == DeliveryCredited && p.State == Returned && sourceOf(e.Evidence) == nil { // the provider or a person calls it a return
		m.noteDelivery(p, "")
	}
}
