package continuous

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/storage/bucket"
)

func TestNothingIsWrittenUnderAMountPoint(t *testing.T) {
	mount := filepath.Join(t.TempDir(), "nas")
	l := newLedger(t, must(bucket.Open(mount, os.Getenv)))
	l.step()
	if err := errors.Join(os.Rename(mount, mount+".disk"), os.Mkdir(mount, 0o700)); err != nil {
		t.Fatal(err)
	}
	l.change(100)
	err := l.Sync(t.Context())
	if written := must(os.ReadDir(mount)); !errors.Is(err, ErrUnconfirmed) || len(written) > 0 {
		t.Errorf("%v; the mount point has %v", err, written)
	}
}
