// Package datadir declares the files of a data directory in one table, and opens, verifies and
// reinitializes them.
package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Home is a ledger's data directory; Parts declares its contents.
type Home string

// Relative returns paths that are relative to any data directory.
const Relative Home = ""

// Path is the path of a file or directory in it.
func (h Home) Path(name string) string { return filepath.Join(string(h), name) }

// Log has the events.
func (h Home) Log() string { return filepath.Join(string(h), "log") }

// Keys has the index of idempotency keys.
func (h Home) Keys() string { return filepath.Join(string(h), "keys") }

// Vault has the personal values behind pseudonyms.
func (h Home) Vault() string { return filepath.Join(string(h), "vault.db") }

// Snapshots has the folded states of merchants.
func (h Home) Snapshots() string { return filepath.Join(string(h), "snapshots") }

// Views has what listings read.
func (h Home) Views() string { return filepath.Join(string(h), "views.db") }

// Sandbox belongs to the demo rail.
func (h Home) Sandbox() string { return filepath.Join(string(h), "sandbox") }

// Connections has the settings of real rails.
func (h Home) Connections() string { return filepath.Join(string(h), "rails") }

// Texting is the file that says what texts codes; without it, it is the demo inbox.
func (h Home) Texting() string { return filepath.Join(string(h), "sms.yaml") }

// Webhooks has who is told what happens to merchants.
func (h Home) Webhooks() string { return filepath.Join(string(h), "webhooks.db") }

// Notices has who is told of what waits for them, a file each.
func (h Home) Notices() string { return filepath.Join(string(h), "notices") }

// Shops has the settings of order sources.
func (h Home) Shops() string { return filepath.Join(string(h), "shops") }

// Cursors says how far the dispatchers are.
func (h Home) Cursors() string { return filepath.Join(string(h), "cursors") }

// Checkpoints has what was signed of the log.
func (h Home) Checkpoints() string { return filepath.Join(string(h), "checkpoints") }

// Merkle has the hashes over the log.
func (h Home) Merkle() string { return filepath.Join(string(h), "merkle") }

// SecretsFile has the keys that the log must not hold.
func (h Home) SecretsFile() string { return filepath.Join(string(h), "secrets.json") }

// Exists tells whether there is a ledger here.
func (h Home) Exists() (bool, error) {
	for _, name := range []string{h.Log(), h.Path(GoingLiveDir), filepath.Join(string(h), engineFile)} {
		if _, err := os.Stat(name); !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}
	return false, nil
}

// Contains reports whether path is the data directory or below it, also by way of links. What is not there
// yet is judged by the first folder above it that is.
func (h Home) Contains(path string) bool {
	top, err := os.Stat(string(h))
	if err != nil {
		return false
	}
	if path, err = filepath.Abs(path); err != nil {
		return false
	}
	for {
		if real, err := filepath.EvalSymlinks(path); err == nil {
			path = real
		}
		if at, err := os.Stat(path); err == nil && os.SameFile(top, at) {
			return true
		}
		parent := filepath.Dir(path)
		if parent == path {
			return false
		}
		path = parent
	}
}

// History stores the directory's history.Mark.
func (h Home) History() follow.Keeper { return plainFile(h.Path(lossguard.File)) }

// LegacyRails is the file in which earlier releases listed the real rails that a ledger has had.
func (h Home) LegacyRails() string { return filepath.Join(h.Cursors(), "rails.json") }

// Staged has the connections that the ledger uses once it goes live, laid out like a data directory.
func (h Home) Staged() Home { return Home(h.Path(settings.StagedDir)) }

// BookFile is the demo rail's own book.
func (h Home) BookFile() string { return filepath.Join(h.Sandbox(), "book.db") }

// OrdersFile is where trusted order facts are kept that were imported.
func (h Home) OrdersFile() string { return filepath.Join(string(h), "orders.db") }

// Cursor keeps a checkpoint in the data directory.
func (h Home) Cursor(name string) follow.Keeper { return follow.File(h.cursorFile(name)) }

func (h Home) cursorFile(name string) string { return filepath.Join(h.Cursors(), name+".cursor") }

// RecoveryProgress stores what amends recover has shown and established so far.
func (h Home) RecoveryProgress() follow.Keeper { return plainFile(h.Path(recoveryFile)) }

// LastErasure is api.Options.LastErasure. It is a file on every node, because the shared database
// may be restored together with its vault.
func (h Home) LastErasure() follow.Keeper { return h.Cursor(erasureCursor) }

// StatementFiles is the directory with the original files of statements.
func (h Home) StatementFiles() string { return h.Path("statements") }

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
