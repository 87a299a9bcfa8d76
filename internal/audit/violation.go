package audit

import (
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
)

// Invariant names a statement that holds at every prefix of every healthy log.
type Invariant string

// The invariants.
const (
	// I1: per merchant and currency credits − debits = available + held + paid −
	// returned − owed, every amount that moves is the one that was reserved, and
	// nothing is taken that is not there, but by a payout that went out unnoticed.
	I1 Invariant = "I1"
	// I2: the events of one command follow each other in its stream, all of them.
	I2 Invariant = "I2"
	// I3: a payout is paid at most once and settles at most one dispute, and the
	// rail's book has nothing that was not submitted, nothing else than was submitted,
	// and no other outcome. A payout and its replacements pay one order and one chosen
	// account once, or a break is opened; only an unpaid payout is closed as such.
	I3 Invariant = "I3"
	// I4: no quota, count or limit is exceeded, but by a payout whose approval
	// names the excess. Likewise for a replacement that risks a second payment.
	// A refusal offers no amount that exceeds one.
	I4 Invariant = "I4"
	// I5: nothing is submitted without a confirmation or an exemption in force.
	I5 Invariant = "I5"
	// I6: a hold is released only by what proves that no money goes out.
	I6 Invariant = "I6"
	// I8: revisions are gap-free, and a key was used for one command.
	I8 Invariant = "I8"
	// Readable: every event decodes.
	Readable Invariant = "readable"
	// Keys: the index of commands' ids names what the log has, and nothing else.
	Keys Invariant = "key index"
	// Vault: every pseudonym in the log is one that the vault has issued, its
	// commitment is to the value that the vault has, and what was erased is gone.
	Vault Invariant = "vault"
	// I9: the Merkle roots that events name are those of the log.
	I9 Invariant = "I9"
)

// Violation is an event after which an invariant does not hold. Position is 0
// where no event of the log is at fault but another book.
type Violation struct {
	Invariant Invariant           `json:"invariant"`
	Position  eventstore.Position `json:"position,omitempty"`
	Stream    string              `json:"stream,omitempty"`
	Revision  int64               `json:"revision"`
	What      string              `json:"what"`
}

func (v Violation) String() string {
	if v.Position == 0 {
		return fmt.Sprintf("%s: %s", v.Invariant, v.What)
	}
	return fmt.Sprintf("%s at position %d, %s revision %d: %s", v.Invariant, v.Position, v.Stream, v.Revision, v.What)
}

// Findings are what a check came to.
type Findings struct {
	Events    int64 `json:"events"`
	Streams   int   `json:"streams"`
	Merchants int   `json:"merchants"`
	Payouts   int64 `json:"payouts"`
	// First is the first violation of each invariant, in the order of the log.
	First []Violation `json:"violations,omitempty"`
	// Count is how many there are of each, those included that follow from others.
	Count map[Invariant]int64 `json:"count,omitempty"`
}

// Good tells whether everything holds.
func (f *Findings) Good() bool { return len(f.First) == 0 }

func (f *Findings) add(v Violation) {
	if f.Count == nil {
		f.Count = map[Invariant]int64{}
	}
	if f.Count[v.Invariant]++; f.Count[v.Invariant] == 1 {
		f.First = append(f.First, v)
		return
	}
	for i := range f.First { // what is read a second time may lie before
		if w := &f.First[i]; w.Invariant == v.Invariant && v.Position < w.Position {
			*w = v
		}
	}
}
