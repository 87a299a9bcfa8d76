package audit_test

import (
	"errors"
	"math/rand/v2"
	"testing"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// reference keeps every hash, as tlog would have it.
type reference []tlog.Hash

func (r *reference) ReadHashes(indexes []int64) ([]tlog.Hash, error) {
	all := make([]tlog.Hash, len(indexes))
	for i, index := range indexes {
		all[i] = (*r)[index]
	}
	return all, nil
}

func (r *reference) add(t *testing.T, n int64, e *eventstore.Recorded) {
	t.Helper()
	hashes, err := tlog.StoredHashes(n, eventstore.AppendEnvelope(nil, *e), r)
	if err != nil {
		t.Fatal(err)
	}
	*r = append(*r, hashes...)
}

// Every root, and proofs between some of them, are those of the reference.
func TestTreeIsRFC6962(t *testing.T) {
	n := 70_000 // a record of the second level, and some of a next
	if testing.Short() {
		n = 1_500
	}
	store := synthetic(n)
	tree, err := audit.OpenTree(vfs.NewMem(), "/merkle", store, 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := tree.Extend(t.Context(), -1); err != nil || tree.Size() != int64(n) || tree.Position() != eventstore.Position(n*3) {
		t.Fatalf("extended to %d at %d: %v", tree.Size(), tree.Position(), err)
	}
	if err := tree.Sync(); err != nil {
		t.Fatal(err)
	}
	var ref reference
	roots := map[int64]tlog.Hash{}
	random := rand.New(rand.NewPCG(1, 1))
	for i := range int64(n) {
		ref.add(t, i, &store.all[i])
		size := i + 1
		if size > 520 && random.IntN(1000) > 0 && size%65536 > 1 && size != int64(n) {
			continue
		}
		want, err := tlog.TreeHash(size, &ref)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := tree.Root(t.Context(), size); err != nil || got != want {
			t.Fatalf("root of %d: %v, %v, want %v", size, got, err, want)
		}
		roots[size] = want
	}
	for size, root := range roots {
		index := random.Int64N(size)
		leaf, position, err := tree.Leaf(t.Context(), index)
		if err != nil || position != eventstore.Position(index+1)*3 {
			t.Fatalf("leaf %d is at %d: %v", index, position, err)
		}
		p, err := tree.ProveRecord(t.Context(), size, index)
		if err != nil {
			t.Fatal(err)
		}
		if err := tlog.CheckRecord(p, size, root, index, leaf); err != nil {
			t.Errorf("proof of %d in %d: %v", index, size, err)
		}
		for old, oldRoot := range roots {
			if old > size || random.IntN(400) > 0 {
				continue
			}
			p, err := tree.ProveTree(t.Context(), size, old)
			if err != nil {
				t.Fatal(err)
			}
			if err := tlog.CheckTree(p, size, root, old, oldRoot); err != nil {
				t.Errorf("proof that %d extends %d: %v", size, old, err)
			}
		}
	}
	if _, err := tree.Root(t.Context(), int64(n)+1); err == nil {
		t.Error("there is a root of more events than there are")
	}
}

func TestLeafHash(t *testing.T) {
	e := &synthetic(1).all[0]
	if got, want := audit.LeafHash(e), tlog.RecordHash(eventstore.AppendEnvelope(nil, *e)); got != want {
		t.Errorf("%v, want %v", got, want)
	}
}

// However much of the files is left, and whatever stands behind what is believed,
// the tree goes on to the same root.
func TestTreeGoesOn(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED: with -short no large trees are made: one goroutine does it all")
	}
	const n = 66_200
	store := synthetic(n)
	whole := audit.NewTree(store)
	if err := whole.Extend(t.Context(), -1); err != nil {
		t.Fatal(err)
	}
	want, err := whole.Root(t.Context(), n)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name           string
		believe        int64
		level1, level2 int64 // bytes that are left; -1: all
	}{
		{"all", n, -1, -1},
		{"nothing believed", 0, -1, -1},
		{"some believed", 65_536 + 255, -1, -1},
		{"just not the second level", 65_535, -1, -1},
		{"half a record", n, 40*200 + 13, -1},
		{"no second level", n, -1, 0},
		{"no first level", n, 0, -1},
	} {
		fs := vfs.NewMem()
		tree, err := audit.OpenTree(fs, "/merkle", store, 0)
		if err == nil {
			err = errors.Join(tree.Extend(t.Context(), -1), tree.Sync(), tree.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
		for name, left := range map[string]int64{"/merkle/level-1": c.level1, "/merkle/level-2": c.level2} {
			f, err := fs.Open(name)
			if err != nil {
				t.Fatal(err)
			}
			if left >= 0 {
				err = f.Truncate(left)
			}
			if err := errors.Join(err, f.Close()); err != nil {
				t.Fatal(err)
			}
		}
		if tree, err = audit.OpenTree(fs, "/merkle", store, c.believe); err != nil {
			t.Fatal(err)
		}
		if tree.Size() > c.believe {
			t.Errorf("%s: %d leaves are believed, asked for %d", c.name, tree.Size(), c.believe)
		}
		if err := tree.Extend(t.Context(), -1); err != nil {
			t.Fatal(err)
		}
		if got, err := tree.Root(t.Context(), n); err != nil || got != want {
			t.Errorf("%s: root %v, %v, want %v", c.name, got, err, want)
		}
	}
}

// A block that is not what was kept of it is noticed when it is hashed again.
func TestTreeNoticesOtherEvents(t *testing.T) {
	store := synthetic(1000)
	tree := audit.NewTree(store)
	if err := tree.Extend(t.Context(), -1); err != nil {
		t.Fatal(err)
	}
	for _, i := range []int64{0, 300, 767, 768, 999} {
		store.all[i].Data[5]++
		if _, _, err := tree.Leaf(t.Context(), i); !errors.Is(err, audit.ErrTree) {
			t.Errorf("leaf %d of another log: %v", i, err)
		}
		store.all[i].Data[5]--
		if _, _, err := tree.Leaf(t.Context(), i); err != nil {
			t.Errorf("leaf %d: %v", i, err)
		}
	}
}

func TestCompareKept(t *testing.T) {
	store, fs := synthetic(66_000), vfs.NewMem()
	tree, err := audit.OpenTree(fs, "/merkle", store, 0)
	if err == nil {
		err = errors.Join(tree.Extend(t.Context(), -1), tree.Sync())
	}
	if err != nil {
		t.Fatal(err)
	}
	whole := audit.NewTree(store)
	if err := whole.Extend(t.Context(), -1); err != nil {
		t.Fatal(err)
	}
	if differs, kept, err := audit.CompareKept(fs, "/merkle", whole); differs != "" || kept != 257+1 || err != nil {
		t.Errorf("%q, %d records, %v", differs, kept, err)
	}
	f, err := fs.Open("/merkle/level-2")
	if err == nil {
		_, err = f.WriteAt([]byte{0xff}, 31)
	}
	if err != nil {
		t.Fatal(err)
	}
	if differs, _, err := audit.CompareKept(fs, "/merkle", whole); differs != "level-2, byte 0: the record does not match the log" || err != nil {
		t.Errorf("%q, %v", differs, err)
	}
}
