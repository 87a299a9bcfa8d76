package witness_test

import (
	"errors"
	"slices"
	"testing"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
)

// shops is a log of three merchants, whose events alternate.
func shops(n int) *events {
	s := (&events{}).add(n, "a")
	next := map[string]int64{}
	for i := range s.all {
		e := &s.all[i]
		e.Stream = []string{"merchant-a", "merchant-b", "merchant-c"}[i%3]
		e.Revision = next[e.Stream]
		next[e.Stream]++
	}
	return s
}

// Whatever is done to a log, whole as it looks afterwards, is found three times: by the
// ledger's own checkpoint, as fsck compares it; where that was put back too, by a witness; and by whoever kept a
// checkpoint, such as the one in a file of evidence.
func TestWhatWasDoneToTheLogIsFound(t *testing.T) {
	for name, change := range map[string]func(all []eventstore.Recorded) []eventstore.Recorded{
		"its end was cut off": func(all []eventstore.Recorded) []eventstore.Recorded { return all[:len(all)-1] },
		"an old backup took its place, and went on": func(all []eventstore.Recorded) []eventstore.Recorded {
			return append(all[:500], (&events{}).add(600, "other").all...)
		},
		"a merchant was taken out": func(all []eventstore.Recorded) []eventstore.Recorded {
			return slices.DeleteFunc(all, func(e eventstore.Recorded) bool { return e.Stream == "merchant-b" })
		},
		"two events changed places": func(all []eventstore.Recorded) []eventstore.Recorded {
			all[300], all[301] = all[301], all[300]
			return all
		},
		"one byte was changed": func(all []eventstore.Recorded) []eventstore.Recorded {
			all[7].Data = []byte(`"b"`)
			return all
		},
	} {
		l, signer := newLedger(t), newSigner(t, "w1")
		_, server := serve(t, witness.Options{Signer: signer, Logs: []audit.Public{l.key.Public}})
		checkpoints, kept := l.sign(t, "/own", shops(1000))
		if _, err := asker(t, server.URL, signer.Key).Ask(t.Context(), kept, checkpoints.Tree()); err != nil {
			t.Fatal(err)
		}
		log := &events{all: change(shops(1000).all)}
		for i := range log.all {
			log.all[i].Position = eventstore.Position(i + 1)
		}
		tree := audit.NewTree(log)
		if err := tree.Extend(t.Context(), -1); err != nil {
			t.Fatal(err)
		}
		if err := tree.Matches(t.Context(), kept); !errors.Is(err, audit.ErrMismatch) {
			t.Errorf("%s: the ledger's checkpoint says %v", name, err)
		}
		again, now := l.sign(t, "/again", log) // by who has the key, and no checkpoint before it
		if _, err := asker(t, server.URL, signer.Key).Ask(t.Context(), now, again.Tree()); !errors.Is(err, witness.ErrDisagrees) {
			t.Errorf("%s: the witness says %v", name, err)
		}
		if now.Size < kept.Size {
			continue // who kept the checkpoint sees that there are fewer events
		}
		proof, err := again.Tree().ProveTree(t.Context(), now.Size, kept.Size)
		if err != nil {
			t.Fatal(err)
		}
		if tlog.CheckTree(proof, now.Size, now.Root, kept.Size, kept.Root) == nil {
			t.Errorf("%s: it goes on from the checkpoint that was kept", name)
		}
	}
}
