// Package jsonfile stores small values in JSON files.
package jsonfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Write replaces a JSON file durably. The caller keeps other writers out.
func Write(path string, state any) error {
	b, err := json.MarshalIndent(state, "", "  ")
	if err != nil {
		return err
	}
	return safefile.Write(vfs.OS, path, append(b, '\n'))
}

// Read reads a JSON file, or returns the zero value if there is none. what names it in errors.
func Read[T any](path, what string) (state T, err error) {
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, &state)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return state, fmt.Errorf("read %s: %w", what, err)
	}
	return state, nil
}
