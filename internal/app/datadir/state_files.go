package datadir

import (
	"encoding/json"
	"errors"
	"fmt"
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

// WriteState replaces a JSON file durably. The caller holds the ledger's lock.
func WriteState(path string, state any) error {
	b, err := json.MarshalIndent(state, "", "  ")
	if err != nil {
		return err
	}
	return safefile.Write(vfs.OS, path, append(b, '\n'))
}

// ReadState reads a JSON file, or returns the zero value if there is none. what names it in errors.
func ReadState[T any](path, what string) (state T, err error) {
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, &state)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return state, fmt.Errorf("read %s: %w", what, err)
	}
	return state, nil
}
