package bundle_test

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// judge is the verdict of amends verify on a file.
func (w *world) judge(file []byte) error {
	b, err := bundle.Open(file, w.key.Public)
	if err != nil {
		return err
	}
	c, err := b.Check(w.witness.Key)
	switch {
	case err != nil:
		return err
	case len(c.Witnesses) != 1 || !c.Witnesses[0].Checked:
		return errors.New("the witness's signature is missing")
	}
	return c.Story.Why
}

// Every payout of a busy log has its bundle, and each is genuine.
func TestBundles(t *testing.T) {
	w := newWorld(t, 300)
	all := w.payouts()
	if len(all) < 20 {
		t.Fatalf("%d payouts", len(all))
	}
	for _, of := range all {
		file := w.seal(t, w.bundle(t, of[0], of[1]))
		b, err := bundle.Open(file, w.key.Public)
		if err != nil {
			t.Fatal(err)
		}
		c, err := b.Check(w.witness.Key)
		if err != nil {
			t.Fatalf("payout %s: %v", of[1], err)
		}
		if c.Events != b.Events() || c.Size != int64(len(w.all)) || c.Since != 0 || c.Story.Story == nil || c.Story.Payout != of[1] ||
			len(c.Witnesses) != 1 || !c.Witnesses[0].Checked || c.Witnesses[0].At.Unix() != 1_800_000_000 {
			t.Errorf("payout %s: %+v", of[1], c)
		}
		if c, err = b.Check(); err != nil || len(c.Witnesses) != 1 || c.Witnesses[0].Checked {
			t.Errorf("without the witness's key: %+v, %v", c, err)
		}
	}
	other := newWorld(t, 1)
	file := w.seal(t, w.bundle(t, all[0][0], all[0][1]))
	if _, err := bundle.Open(file, other.key.Public); err != nil {
		t.Fatalf("the same key: %v", err)
	}
}

// changes is how many single bytes are changed: AMENDS_TORTURE makes it a million.
func changes(quick int) int {
	if os.Getenv("AMENDS_TORTURE") != "" {
		return 1_000_000
	}
	return quick
}

// Whatever byte of a bundle is changed, into whatever other one, it is refused.
func TestEveryChangeIsRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	w := newWorld(t, 60)
	file := w.small(t)
	if err := w.judge(file); err != nil {
		t.Fatal(err)
	}
	n, random := changes(20_000), rand.New(rand.NewPCG(1, 2))
	for i := range n {
		at := i % len(file) // every byte, and then again
		was := file[at]
		file[at] = was + byte(1+random.IntN(255))
		if err := w.judge(file); !errors.Is(err, bundle.ErrSeal) {
			t.Fatalf("byte %d, %q, changed into %q: %v", at, was, file[at], err)
		}
		file[at] = was
	}
	for at := range len(file) {
		if at%97 == 0 && w.judge(file[:at]) == nil {
			t.Fatalf("its first %d bytes alone", at)
		}
	}
	for _, more := range []string{"\n", " ", "\x00", string(file[bytes.LastIndex(file, []byte("— ")):])} {
		if w.judge(append(slices.Clone(file), more...)) == nil {
			t.Errorf("with %q behind it", more)
		}
	}
	t.Logf("%d changes of a bundle of %d bytes", n, len(file))
}

// resealed is the text of a bundle as who has the ledger's key would seal it.
func (w *world) resealed(t testing.TB, text []byte) []byte {
	t.Helper()
	sealed, err := w.key.Sign(string(text))
	if err != nil {
		return nil // it is no text
	}
	return sealed
}

// textOf is a bundle without its seal.
func textOf(file []byte) []byte { return file[:bytes.LastIndex(file, []byte("\n\n"))+1] }

// word are the lines in which the ledger says something that nothing else proves: when and
// by which release the file was made.
func word(line string) bool { return strings.HasPrefix(line, "made ") }

// Not even who has the ledger's key can change a byte and seal the file again: the tree, the
// witness and the rules say otherwise.
func TestForgeryWithTheLedgersKey(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	w := newWorld(t, 60)
	text := textOf(w.small(t))
	random := rand.New(rand.NewPCG(3, 4))
	for at := range text {
		if random.IntN(30) > 0 && os.Getenv("AMENDS_TORTURE") == "" {
			continue
		}
		line := string(text[bytes.LastIndexByte(text[:at], '\n')+1:])
		line, _, _ = strings.Cut(line, "\n")
		was := text[at]
		text[at] = []byte(" \n0a9Z\"")[random.IntN(7)]
		if file := w.resealed(t, text); file != nil && text[at] != was && w.judge(file) == nil && !word(line) {
			t.Errorf("byte %d, %q, changed into %q in %.80s", at, was, text[at], line)
		}
		text[at] = was
	}
}

// What a dishonest ledger would show, sealed with its own key.
func TestWhatIsNotSo(t *testing.T) {
	w := newWorld(t, 300)
	of, other := w.payouts()[2], w.payouts()[3]
	for name, tt := range map[string]struct {
		forge func(b *bundle.Bundle)
		want  string
	}{
		"an event changed": {func(b *bundle.Bundle) {
			e := &b.Parts[0].Events[1]
			e.Data = bytes.Replace(e.Data, []byte(`"3000.00"`), []byte(`"9000.00"`), 1)
		}, "is not event"},
		"an event left out": {func(b *bundle.Bundle) { b.Parts[0].Events = slices.Delete(b.Parts[0].Events, 3, 4) }, "is missing"},
		"events reordered": {func(b *bundle.Bundle) {
			all := b.Parts[0].Events
			all[3], all[4] = all[4], all[3]
		}, "is missing"},
		"events reordered, as if there were gaps": {func(b *bundle.Bundle) {
			p := b.Parts[0]
			b.Parts = append([]bundle.Part{{Stream: p.Stream, Events: p.Events[4:]}, {Stream: p.Stream, Events: p.Events[:4]}}, b.Parts[1:]...)
		}, "does not come after"},
		"an event that was never recorded": {func(b *bundle.Bundle) {
			e := b.Parts[0].Events[len(b.Parts[0].Events)-1]
			e.Revision++
			b.Parts[0].Events = append(b.Parts[0].Events, e)
		}, "is not event"},
		"another merchant's events": {func(b *bundle.Bundle) {
			i := slices.IndexFunc(w.payouts(), func(p [2]string) bool { return p[0] != of[0] })
			b.Parts = append(b.Parts, w.bundle(t, w.payouts()[i][0], w.payouts()[i][1]).Parts[0])
		}, "unrelated"},
		"another payout's story": {func(b *bundle.Bundle) { b.Story = w.bundle(t, other[0], other[1]).Story }, "does not match the events"},
		"a story with one other figure": {func(b *bundle.Bundle) {
			b.Story = bytes.Replace(b.Story, []byte(`"available":"`), []byte(`"available":"1`), 1)
		}, "does not match the events"},
		"the ending cut off": {func(b *bundle.Bundle) { b.Parts[0].Events = b.Parts[0].Events[:len(b.Parts[0].Events)-1] }, "does not match the events"},
		"another policy":     {func(b *bundle.Bundle) { b.Parts[1].Events = nil }, "does not match the events"},
		"a witness who did not sign that": {func(b *bundle.Bundle) {
			at := bytes.LastIndexByte(b.Checkpoint.Signed, ' ') + 20
			b.Checkpoint.Signed = slices.Clone(b.Checkpoint.Signed)
			other := byte('A') // a flipped bit could make the signature invalid base64
			if b.Checkpoint.Signed[at] == other {
				other = 'B'
			}
			b.Checkpoint.Signed[at] = other
		}, "witness"},
	} {
		b := w.bundle(t, of[0], of[1])
		tt.forge(b)
		file, err := b.Seal(w.key)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if err := w.judge(file); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A story that says less is that of an earlier release; one that says more is not so.
func TestStoryOfAnotherRelease(t *testing.T) {
	w := newWorld(t, 300)
	of := w.payouts()[0]
	for with, good := range map[string]string{
		`{"form":1,"payout_no":"` + of[1] + `"}`: "yes", `{"form":1,"payout_no":"` + of[1] + `","more":1}`: "no",
		`{"form":99,"anything":true}`: "later", `[]`: "no",
		`{"form":1,"decision":{"policy":{"limits":{"of_a_later_release":1}}}}`: "later",
		`{"form":1,"decision":{"policy":{"limits":{"order_count_max":77}}}}`:   "no",
	} {
		b := w.bundle(t, of[0], of[1])
		b.Story = []byte(with)
		err := w.judge(w.seal(t, b))
		if (good == "yes") != (err == nil) || (good == "no") != errors.Is(err, bundle.ErrProof) {
			t.Errorf("%s: %v", with, err)
		}
	}
}

// Proofs of events are those that the tree gives one by one, wherever they are.
func TestProveEvents(t *testing.T) {
	w := newWorld(t, 600)
	tree := w.checkpoints.Tree()
	size := tree.Size()
	var positions []eventstore.Position
	for i := range w.all {
		positions = append(positions, w.all[i].Position)
	}
	all, err := tree.ProveEvents(t.Context(), size, positions)
	if err != nil {
		t.Fatal(err)
	}
	for i, p := range all {
		if i%7 > 0 && i < len(all)-10 {
			continue
		}
		want, err := tree.ProveRecord(t.Context(), size, int64(i))
		if err != nil || p.Index != int64(i) || !slices.Equal(p.Proof, want) {
			t.Fatalf("event %d: %+v, %v", i, p, err)
		}
	}
	for _, at := range []eventstore.Position{0, positions[len(positions)-1] + 1} {
		if _, err := tree.ProveEvents(t.Context(), size, []eventstore.Position{at}); err == nil {
			t.Errorf("there is an event at position %d", at)
		}
	}
	if _, err := tree.ProveEvents(t.Context(), 10, positions[9:11]); err == nil || !strings.Contains(err.Error(), strconv.Itoa(10)) {
		t.Errorf("an event behind the checkpoint: %v", err)
	}
}

func BenchmarkVerify(b *testing.B) {
	w := newWorld(b, 300)
	file := w.small(b)
	b.SetBytes(int64(len(file)))
	for b.Loop() {
		if err := w.judge(file); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkRefuse(b *testing.B) {
	w := newWorld(b, 300)
	file := w.small(b)
	file[100]++
	b.SetBytes(int64(len(file)))
	for b.Loop() {
		if err := w.judge(file); err == nil {
			b.Fatal(err)
		}
	}
}
