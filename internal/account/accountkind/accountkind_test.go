package accountkind

import (
	"bytes"
	"io/fs"
	"os"
	"strings"
	"testing"
)

// A ledger that called rails.ParseAccount would accept the kinds of another ledger's rail.
func TestLedgersDoNotUseTheProcessKinds(t *testing.T) {
	repository, read := os.DirFS("../../.."), 0
	err := fs.WalkDir(repository, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		read++
		source, err := fs.ReadFile(repository, name)
		if bytes.Contains(source, []byte("rails.ParseAccount(")) {
			t.Errorf("%s calls rails.ParseAccount: use rails.ReadAccount with the ledger's kinds", name)
		}
		return err
	})
	if err != nil || read == 0 {
		t.Fatalf("read %d files: %v", read, err)
	}
}
