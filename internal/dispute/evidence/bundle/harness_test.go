package bundle_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"golang.org/x/mod/sumdb/note"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// world is a ledger of merchants at work, its key, and a witness of it.
type world struct {
	log         *projtest.Log
	all         []eventstore.Recorded
	checkpoints *audit.Checkpoints
	key         *audit.Key
	witness     *witness.Signer
}

func newWorld(t testing.TB, commands int) *world {
	t.Helper()
	w := &world{log: projtest.NewLog()}
	s, err := projtest.NewStory(7, w.log, 3)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Play(commands); err != nil {
		t.Fatal(err)
	}
	for e, err := range w.log.ReadAll(t.Context(), 0, eventstore.Filter{}, 0) {
		if err != nil {
			t.Fatal(err)
		}
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta)
		w.all = append(w.all, e)
	}
	random := bytes.NewReader(bytes.Repeat([]byte{7}, 1<<10))
	secret, err := audit.NewKey(random)
	if err != nil {
		t.Fatal(err)
	}
	if w.key, err = audit.ParseKey(secret); err != nil {
		t.Fatal(err)
	}
	w.checkpoints, err = audit.Open(t.Context(), audit.Options{Store: w.log, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/merkle", Key: w.key})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.checkpoints.Sign(t.Context()); err != nil {
		t.Fatal(err)
	}
	if secret, err = witness.NewSecret(random, "witness.example/w1"); err != nil {
		t.Fatal(err)
	}
	if w.witness, err = witness.NewSigner(secret, func() time.Time { return time.Unix(1_800_000_000, 0) }); err != nil {
		t.Fatal(err)
	}
	return w
}

// payouts are those of the log, with the stream of their merchant.
func (w *world) payouts() (all [][2]string) {
	for i := range w.all {
		if e := &w.all[i]; e.Type == "PayoutRequested" {
			no, _ := domain.PayoutOf(e.Data)
			all = append(all, [2]string{e.Stream, no})
		}
	}
	return all
}

// bundle is all that the log has of a payout: its merchant's events up to its last one.
func (w *world) bundle(t testing.TB, stream, payout string) *bundle.Bundle {
	t.Helper()
	c, _ := w.checkpoints.Latest()
	n, err := note.Open(c.Signed, note.VerifierList(w.key.Public.Verifier()))
	if err == nil {
		c.Signed, err = note.Sign(n, w.witness)
	}
	if err != nil {
		t.Fatal(err)
	}
	b := &bundle.Bundle{
		Ledger: w.key.Public.Origin(), Stream: stream, Payout: payout, MadeAt: time.Date(2026, 12, 23, 16, 0, 0, 0, time.UTC), Release: "1.4.0", Checkpoint: c,
	}
	var events, platform []eventstore.Recorded
	last := 0
	for _, e := range w.all {
		if e.Stream == stream {
			if events = append(events, e); replay.IsStep(&e, payout) {
				last = len(events)
			}
		}
		if e.Type == "PolicyPublished" {
			platform = append(platform, e)
		}
	}
	b.Parts = []bundle.Part{w.part(t, c, stream, events[:last]), w.part(t, c, domain.PlatformStream, platform)}
	story, err := replay.Tell(payout, []replay.Stretch{{Events: events[:last]}}, replay.Options{Platform: platform})
	if err != nil {
		t.Fatal(err)
	}
	if b.Story, err = json.Marshal(story); err != nil {
		t.Fatal(err)
	}
	return b
}

func (w *world) part(t testing.TB, c audit.Checkpoint, stream string, events []eventstore.Recorded) bundle.Part {
	t.Helper()
	positions := make([]eventstore.Position, len(events))
	for i := range events {
		positions[i] = events[i].Position
	}
	proofs, err := w.checkpoints.Tree().ProveEvents(t.Context(), c.Size, positions)
	if err != nil {
		t.Fatal(err)
	}
	p := bundle.Part{Stream: stream}
	for i, e := range events {
		p.Events = append(p.Events, bundle.Event{Recorded: e, Included: proofs[i]})
	}
	return p
}

func (w *world) seal(t testing.TB, b *bundle.Bundle) []byte {
	t.Helper()
	sealed, err := b.Seal(w.key)
	if err != nil {
		t.Fatal(err)
	}
	return sealed
}

// small is the bundle of the payout that has the fewest events before its end.
func (w *world) small(t testing.TB) []byte {
	t.Helper()
	var of [2]string
	fewest := int64(len(w.all))
	for _, p := range w.payouts() {
		last := int64(0)
		for i := range w.all {
			if e := &w.all[i]; e.Stream == p[0] && replay.IsStep(e, p[1]) {
				last = e.Revision
			}
		}
		if last < fewest {
			of, fewest = p, last
		}
	}
	return w.seal(t, w.bundle(t, of[0], of[1]))
}
