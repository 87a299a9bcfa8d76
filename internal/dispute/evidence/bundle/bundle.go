// Package bundle makes one file of what there is to show of a payout: the events that its
// story needs, a proof for each that it is in the ledger, the signed checkpoint that the
// proofs lead to, with what witnesses say of it, and the story itself. Who has the file
// and the ledger's public key needs nothing else to check it.
//
// # The file
//
// It is text, a signed note as a whole (C2SP signed-note), so that any change of any byte
// breaks its seal. There is one way to write each bundle: a reader writes again what it
// has read, and refuses the file if that differs. Lines end in a line feed.
//
//	amends evidence 2
//	ledger amends/5b1d3e9a40c7f286
//	merchant merchant-corner-shop            the merchant's stream
//	payout P0123456789ABCDEFGHJK
//	made 2026-12-23T16:00:00Z by 1.4.0       the ledger's clock, and its release
//
//	summary LANGUAGE TEXT                    the conclusion in words, a line for each fact
//
//	checkpoint                               a note of its own (C2SP tlog-checkpoint)
//	amends/5b1d3e9a40c7f286
//	1234
//	ROOT
//
//	— amends/5b1d3e9a40c7f286 SIGNATURE
//	— witness.example/w1 COSIGNATURE
//
//	stream merchant-corner-shop              its events follow, in order and without a gap
//	opening JSON                             optional: the state before them, as the ledger had it
//	event INDEX REVISION ID TYPE VERSION RECORDED_AT
//	data JSON
//	meta JSON
//	proof HASH HASH …                        from the leaf up (RFC 6962, 2.1.1), base64
//
//	value customer cu_0123456789ABCDEF SALT JSON    a personal value that was revealed
//
//	withheld REVISION TYPE                   an event of the payout that also names other payouts
//
//	story JSON                               what replay.Tell tells of the events
//
//	attachment SHA256 STATUS                 a file that an event of the payout names
//	content BASE64                           only if the status is "included"
//
//	— amends/5b1d3e9a40c7f286 SIGNATURE      the seal, over everything before the blank line
//
// A stream with a gap is several parts, each with its own line "stream". The events of the promise's other
// payouts are parts without an opening: the promise follows from events alone. The platform's part
// has the policy, and may have gaps. A file without summary, withheld and attachment lines is of
// version 1, as earlier releases wrote it.
package bundle

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
)

// Bundle is what a file says.
type Bundle struct {
	Ledger  string // its id, the name of its key
	Stream  string // of the merchant
	Payout  string
	MadeAt  time.Time // in whole seconds
	Release string    // of the program that made it

	Checkpoint audit.Checkpoint // with the signatures of witnesses in its note
	Parts      []Part
	Values     []Value
	Story      json.RawMessage

	Summary     []Line
	Withheld    []Withheld
	Attachments []Attachment
}

// Line is a line of the summary. Check does not compare its wording with the events.
type Line struct{ Lang, Text string }

// Withheld is an event of the payout that was left out because it also names other payouts.
type Withheld struct {
	Revision int64
	Type     string
}

// Part is events of one stream, in order. Of a merchant they have no gap.
type Part struct {
	Stream  string
	Opening json.RawMessage // the state before the first event; nil: none
	Events  []Event
}

// Event is one that was recorded, and where the tree has it. Its position is not known.
type Event struct {
	eventstore.Recorded
	audit.Included
}

// Value is a personal value behind a pseudonym, with the salt that proves it against the
// commitment in an event.
type Value struct {
	Kind, Pseudonym string
	Salt            []byte
	Value           string
}

// Merchant is whom the bundle is about; "" for a request that named none that is known.
func (b *Bundle) Merchant() string {
	id, _ := domain.MerchantOfStream(b.Stream)
	return id
}

// Events is how many there are.
func (b *Bundle) Events() (n int) {
	for i := range b.Parts {
		n += len(b.Parts[i].Events)
	}
	return n
}

const (
	// MaxBytes bounds a file: some 30,000 events.
	MaxBytes = 64 << 20
	// maxHashes is how many hashes a proof has in the largest tree.
	maxHashes = 63
)

// ErrForm says that a file is not as this package writes it, whoever sealed it.
var ErrForm = errors.New("malformed evidence file")

// Seal writes the file, signed with the ledger's key.
func (b *Bundle) Seal(key *audit.Key) ([]byte, error) {
	if key.Public.Origin() != b.Ledger {
		return nil, fmt.Errorf("sign evidence of %s: the key belongs to %s", b.Ledger, key.Public.Origin())
	}
	text, err := b.text()
	if err != nil {
		return nil, fmt.Errorf("sign evidence of payout %s: %w", b.Payout, err)
	}
	if len(text) > MaxBytes {
		return nil, fmt.Errorf("sign evidence of payout %s: %d bytes exceed the limit of %d", b.Payout, len(text), MaxBytes)
	}
	sealed, err := key.Sign(text)
	if err != nil {
		return nil, fmt.Errorf("sign evidence of payout %s: %w", b.Payout, err)
	}
	if _, err := Open(sealed, key.Public); err != nil { // what nobody can read is no evidence
		return nil, fmt.Errorf("sign evidence of payout %s: %w", b.Payout, err)
	}
	return sealed, nil
}

// ErrSeal says that a file is not as the ledger's key sealed it: it was changed, or is
// another ledger's.
var ErrSeal = errors.New("invalid signature: the file was modified or belongs to another ledger")

// Open reads a file that public's key sealed. The events are not proved yet: see Check.
func Open(file []byte, public audit.Public) (*Bundle, error) {
	if len(file) > MaxBytes+maxSeal {
		return nil, fmt.Errorf("%w: the file has %d bytes", ErrForm, len(file))
	}
	n, err := openNote(file, public.Verifier())
	if err != nil || len(n.Sigs) != 1 || len(n.UnverifiedSigs) > 0 {
		return nil, ErrSeal
	}
	b, err := parse(n.Text)
	if err != nil {
		return nil, err
	}
	if b.Ledger != public.Origin() {
		return nil, fmt.Errorf("%w: the file names the ledger %s", ErrForm, b.Ledger)
	}
	checkpoint, err := openNote(b.Checkpoint.Signed, public.Verifier())
	if err != nil {
		return nil, fmt.Errorf("%w: its checkpoint is not signed by the ledger", ErrForm)
	}
	if b.Checkpoint, err = public.Checkpoint(b.Checkpoint.Signed); err != nil || len(checkpoint.Sigs) != 1 {
		return nil, fmt.Errorf("%w: its checkpoint cannot be parsed", ErrForm)
	}
	return b, nil
}

// maxSeal bounds the line with the seal.
const maxSeal = 1 << 10

// openNote is note.Open for notes that are written in one way alone: base64 has bits that
// count for nothing, and a signature may stand there twice.
func openNote(signed []byte, known ...note.Verifier) (*note.Note, error) {
	n, err := note.Open(signed, note.VerifierList(known...))
	if err != nil {
		return nil, err
	}
	end, lines := len(signed), 0
	for _, s := range slices.Concat(n.Sigs, n.UnverifiedSigs) {
		if !canonical64(s.Base64) {
			return nil, ErrForm
		}
		end -= len("— ") + len(s.Name) + 1 + len(s.Base64) + 1
		lines++
	}
	if end != len(n.Text)+1 || lines == 0 {
		return nil, ErrForm
	}
	return n, nil
}

// prove checks that the event is where its proof says, in the tree of a checkpoint.
func (e *Event) prove(c *audit.Checkpoint) error {
	return tlog.CheckRecord(e.Proof, c.Size, c.Root, e.Index, audit.LeafHash(&e.Recorded))
}
