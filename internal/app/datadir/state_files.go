package datadir

import (
	"errors"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
)

// plainFile is a follow.Keeper whose file people can read.
type plainFile string

// Load implements follow.Keeper.
func (f plainFile) Load() ([]byte, error) {
	b, err := os.ReadFile(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return b, err
}

// Save implements follow.Keeper.
func (f plainFile) Save(b []byte) error { return safefile.Write(vfs.OS, string(f), b) }
