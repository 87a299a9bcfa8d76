package fileset_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/backup/fileset"
)

func putManifest(t *testing.T, dir, text string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "manifest.json"), []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func TestUnrelatedManifestIsNoBackup(t *testing.T) {
	t.Parallel()
	for _, text := range []string{`{"name":"site","version":"1.0"}`, `{"version":1}`, `{"export":"payouts","ledger":"l"}`, `[]`, ``} {
		dest := t.TempDir()
		set, _ := write(t, dest, 1, item("log", "", "events"))
		putManifest(t, dest, text)
		putManifest(t, filepath.Join(dest, "site"), text)
		if _, err := fileset.Read(dest); !errors.Is(err, fs.ErrNotExist) || errors.Is(err, fileset.ErrDamaged) {
			t.Errorf("%q beside the backups: %v", text, err)
		}
		sets, err := fileset.Sets(dest)
		if err != nil || len(sets) != 1 || sets[0].Dir != set.Dir || sets[0].Wrong != nil {
			t.Errorf("%q in another directory: %v, %v", text, sets, err)
		}
	}
}

func TestDamagedBackupIsRecognizedByAnyOneSign(t *testing.T) {
	t.Parallel()
	for _, left := range []string{"name", "signature", "manifest"} {
		dest := t.TempDir()
		set, _ := write(t, dest, 1, item("log", "", "events"))
		var err error
		if left != "manifest" {
			putManifest(t, set.Dir, `{"name":"site"}`)
		}
		if left != "signature" {
			err = os.Remove(filepath.Join(set.Dir, "manifest.sig"))
		}
		if left != "name" {
			err = errors.Join(err, os.Rename(set.Dir, filepath.Join(dest, "renamed")))
		}
		if err != nil {
			t.Fatal(err)
		}
		sets, err := fileset.Sets(dest)
		if err != nil || len(sets) != 1 || !errors.Is(sets[0].Wrong, fileset.ErrDamaged) {
			t.Errorf("with only its %s: %v, %v", left, sets, err)
		}
	}
}
