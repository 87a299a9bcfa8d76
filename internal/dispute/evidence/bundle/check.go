package bundle

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"golang.org/x/mod/sumdb/note"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// Checked is what a bundle proves, and what it does not.
type Checked struct {
	Events    int   // that were proved to be in the ledger
	Size      int64 // of the ledger, when the checkpoint was signed
	Witnesses []Countersigned
	Values    []Shown
	// Since is the revision of the first event that all figures of the story follow
	// from; 0: the whole stream. What was before it is the ledger's word.
	Since int64
	Story Retold
	// Replayed reports that the decision was made again from the merchant's complete history,
	// with the same result.
	Replayed    bool
	Attachments []CheckedAttachment

	// Whole says that the file has all earlier events of the merchant, so the rules could be applied again.
	Whole bool
}

// Countersigned is a witness's signature on the checkpoint.
type Countersigned struct {
	Name string
	At   time.Time // by the witness's own clock
	// Checked says that it was checked with the witness's key. Without the key it proves
	// nothing.
	Checked bool
}

// Shown is a personal value in the bundle.
type Shown struct {
	Value
	// Proved says that an event has the commitment to it. Earlier releases recorded none
	// for accounts: there the value is the ledger's word.
	Proved bool
}

// ErrProof says that a bundle shows something that is not so, although the ledger sealed it.
var ErrProof = errors.New("the evidence failed verification")

// Check proves what the bundle shows. keys are those of witnesses whom the reader trusts.
// An error wraps ErrProof.
func (b *Bundle) Check(keys ...*witness.Key) (*Checked, error) {
	c, err := b.structure(keys)
	if err != nil {
		return nil, err
	}
	return c, b.retell(c)
}

// structure proves all but that the story follows from the events.
func (b *Bundle) structure(keys []*witness.Key) (*Checked, error) {
	c := &Checked{Size: b.Checkpoint.Size, Events: b.Events()}
	if err := b.prove(); err != nil {
		return nil, err
	}
	var err error
	if c.Witnesses, err = b.witnesses(keys); err != nil {
		return nil, err
	}
	if c.Attachments, err = b.attachments(); err != nil {
		return nil, err
	}
	c.Values, err = b.shown()
	return c, err
}

func wrong(format string, args ...any) error {
	return fmt.Errorf("%w: %w", ErrProof, fmt.Errorf(format, args...))
}

// prove checks that every event is in the ledger, and that those of a stream are shown in
// the order in which they were recorded.
func (b *Bundle) prove() error {
	type place struct{ revision, index int64 }
	last := map[string]place{}
	for i := range b.Parts {
		p := &b.Parts[i]
		if p.Stream != b.Stream && p.Stream != domain.PlatformStream || p.Opening != nil && p.Stream != b.Stream {
			return wrong("the events of %s are unrelated to the payout", p.Stream)
		}
		for j := range p.Events {
			e := &p.Events[j]
			if err := e.prove(&b.Checkpoint); err != nil {
				return wrong("revision %d of %s is not event %d of the ledger", e.Revision, e.Stream, e.Index)
			}
			before, known := last[e.Stream]
			if known && (e.Revision <= before.revision || e.Index <= before.index) {
				return wrong("revision %d of %s does not come after revision %d", e.Revision, e.Stream, before.revision)
			}
			if j > 0 && e.Stream == b.Stream && e.Revision != before.revision+1 {
				return wrong("revision %d of %s is missing", before.revision+1, e.Stream)
			}
			last[e.Stream] = place{e.Revision, e.Index}
		}
	}
	return nil
}

// witnesses checks the signatures of those whose keys are known, and lists all.
func (b *Bundle) witnesses(keys []*witness.Key) (all []Countersigned, err error) {
	known := make([]note.Verifier, len(keys))
	for i, k := range keys {
		known[i] = k
	}
	n, err := openNote(b.Checkpoint.Signed, known...)
	checked := err == nil
	if unverified, ok := errors.AsType[*note.UnverifiedNoteError](err); ok {
		n, err = unverified.Note, nil
	}
	if err != nil {
		return nil, wrong("a witness's signature on the checkpoint: %w", err)
	}
	add := func(s note.Signature, checked bool) {
		if at, err := witness.SignedAt(s); err == nil { // else it is the ledger's own, or of a later kind
			all = append(all, Countersigned{s.Name, at, checked})
		}
	}
	if checked {
		for _, s := range n.Sigs {
			add(s, true)
		}
	}
	for _, s := range n.UnverifiedSigs {
		add(s, false)
	}
	return all, nil
}

// shown checks personal values against the commitments in events.
func (b *Bundle) shown() (all []Shown, err error) {
	for i, v := range b.Values {
		if i > 0 && v.Pseudonym <= b.Values[i-1].Pseudonym {
			return nil, wrong("%s appears twice", v.Pseudonym)
		}
		named, commitments := b.commitments(v.Pseudonym)
		if !named {
			return nil, wrong("%s does not appear in any event", v.Pseudonym)
		}
		for _, c := range commitments {
			if !vault.Verify(c, vault.Kind(v.Kind), v.Value, v.Salt) {
				return nil, wrong("the value of %s does not match its commitment", v.Pseudonym)
			}
		}
		all = append(all, Shown{v, len(commitments) > 0})
	}
	return all, nil
}

// commitments are those that events have beside a pseudonym.
func (b *Bundle) commitments(pseudonym string) (named bool, all []string) {
	for i := range b.Parts {
		for j := range b.Parts[i].Events {
			data := b.Parts[i].Events[j].Data
			if !bytes.Contains(data, []byte(`"`+pseudonym+`"`)) {
				continue
			}
			named = true
			var v any
			if json.Unmarshal(data, &v) == nil {
				all = committed(all, v, pseudonym)
			}
		}
	}
	return named, all
}

// committed adds the commitments of subjects (domain.Subject) anywhere in an event.
func committed(all []string, v any, pseudonym string) []string {
	switch v := v.(type) {
	case map[string]any:
		if c, ok := v["commitment"].(string); ok && c != "" && v["pseudonym"] == pseudonym {
			all = append(all, c)
		}
		for _, member := range v {
			all = committed(all, member, pseudonym)
		}
	case []any:
		for _, element := range v {
			all = committed(all, element, pseudonym)
		}
	}
	return all
}
