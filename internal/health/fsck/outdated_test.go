package fsck

import (
	"encoding/binary"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/storage/runs"
)

func TestFilesOfAnotherReleaseAreNotDamage(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	m, err := node.Open(t.Context(), h, node.Options{})
	must(t, err)
	do(t, m, "", domain.PublishPolicy{Name: "one", Policy: testpolicy.Plain("CNY")})
	must(t, m.Close())
	expect := func(check string, want Condition) {
		t.Helper()
		r, err := Inspect(t.Context(), h, h, Options{Quick: true})
		must(t, err)
		var got []Condition
		for _, c := range r.Checks {
			if c.Check == check {
				got = append(got, c.State)
			}
		}
		if len(got) != 1 || got[0] != want || r.OK != (want != Spoilt) {
			t.Errorf("%s is %v, want %s; all checks: %+v", check, got, want, r.Checks)
		}
	}

	for revision := range int64(2) { // a file each
		older, err := snapshot.Open(snapshot.Options{Dir: h.Snapshots(), Shape: domain.Shape() + 1, Inline: true})
		must(t, err)
		must(t, older.Put("merchant-m1", snapshot.Snapshot{Generation: 1, Revision: revision, Core: []byte("state")}, nil))
		must(t, older.Close())
	}
	expect("snapshots", Noted)

	expect("key index", Sound)
	for _, name := range runFiles(t, h.Keys()) {
		rewrite(t, name, func(b []byte) {
			b[len("AMKEYS")]-- // the version of the format
			sumAt := runs.HeaderSize - crc32.Size
			binary.LittleEndian.PutUint32(b[sumAt:], crc32.Checksum(b[:sumAt], crc32.MakeTable(crc32.Castagnoli)))
		})
	}
	expect("key index", Noted)

	// An outdated file does not hide a damaged one.
	snapshots := runFiles(t, h.Snapshots())
	if len(snapshots) != 2 {
		t.Fatalf("snapshots: %v, want two files", snapshots)
	}
	rewrite(t, snapshots[1], func(b []byte) { b[0]++ })
	expect("snapshots", Spoilt)
	rewrite(t, runFiles(t, h.Keys())[0], func(b []byte) { b[0]++ })
	expect("key index", Spoilt)
}

func runFiles(t *testing.T, dir string) []string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "*.run"))
	must(t, err)
	return names
}

func rewrite(t *testing.T, name string, change func([]byte)) {
	t.Helper()
	b, err := os.ReadFile(name)
	must(t, err)
	change(b)
	must(t, os.WriteFile(name, b, 0o600))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
