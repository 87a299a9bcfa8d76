package datadir

import (
	"os"
	"path/filepath"
	"strings"
	"time"
)

// frozenFor is when a copy was left by somebody who was killed.
const frozenFor = 24 * time.Hour

// NewCopies makes a folder within the ledger's own, for copies that go again.
func (h Home) NewCopies() (string, error) {
	if err := h.DropFrozen(time.Now().Add(-frozenFor)); err != nil {
		return "", err
	}
	return os.MkdirTemp(string(h), FrozenPrefix)
}

// DropFrozen removes what was frozen before a time.
func (h Home) DropFrozen(before time.Time) error {
	entries, err := os.ReadDir(string(h))
	if err != nil {
		return err
	}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), FrozenPrefix) {
			continue
		}
		if info, err := e.Info(); err == nil && info.ModTime().Before(before) {
			if err := os.RemoveAll(filepath.Join(string(h), e.Name())); err != nil {
				return err
			}
		}
	}
	return nil
}
