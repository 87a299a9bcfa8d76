package datadir

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// A ledger whose log is on servers may have several nodes. What lies outside the log and is not
// derived from it is then in the database of the views: personal values, order facts, tokens and
// second factors. A folder that had them in files hands them over once.

const (
	// sharedFile remembers the database: verbs find it there. It may have a password, as
	// amends.yaml.
	sharedFile = "shared.json"
	// MovedFolder keeps the files that were handed over, until somebody deletes them.
	MovedFolder = "moved"

	identityPart = "identity"
)

// SharedParts names what nodes share, for people.
const SharedParts = "personal values, orders, webhooks, tokens and second factors"

var (
	// ErrNotShared means that no node has migrated the vault.
	ErrNotShared = problem.Sentinel("the ledger has events, but its vault is in neither the data directory nor the --views database", problem.ExitIntegrity, "VAULT_LOST",
		"the vault holds customers' accounts and phone numbers, and their limits are tracked by the pseudonyms that it issued",
		"first start the node whose data directory has vault.db; or restore the database, or vault.db, from a backup: docs/operating/cluster.md")
	// ErrSharedWhere says that a folder was restored, and never served since.
	ErrSharedWhere = problem.Sentinel("the ledger stores "+SharedParts+" in a shared database, but this data directory does not record which one", problem.ExitConflict, "DATABASE_UNKNOWN",
		"all nodes of the ledger must use that database", "run amends serve --views postgres://… as on the other nodes; the data directory records the URL")
	errSharedOther = problem.Sentinel("the local file conflicts with the copy in the shared database", problem.ExitConflict, "PART_DIFFERS",
		"all nodes of a ledger must use the same copy",
		"check --views; or, if the database has the correct copy, move the file out of the data directory: docs/operating/cluster.md")
	// ErrShared says that something is done with a file whose part is in the database.
	ErrShared = problem.Sentinel("the data is in the shared database (--views)", problem.ExitConflict, "SHARED",
		"the data directory has no copy", "use the database's own backup and restore tools")
)

// Shares tells whether the ledger has in a database what its nodes share, also of a copy or a
// backup of its folder.
func (h Home) Shares() (bool, error) {
	p, err := h.ReadHad()
	return p.Shared, err
}

// sharedNote is what sharedFile has.
type sharedNote struct {
	Database string `json:"database"`
}

// ReadShared returns the recorded address of the shared database.
func (h Home) ReadShared() (sharedNote, error) {
	return jsonfile.Read[sharedNote](h.Path(sharedFile), "the shared database location")
}

// SharedAt is the address of the database that has what nodes share; "" if the folder has it.
// That begins when the log is on servers and the views are in a database. A folder that was
// restored has its log, and no vault.
func (h Home) SharedAt(store Engine, views string, idle, logIsEmpty bool) (string, error) {
	note, err := h.ReadShared()
	if err != nil || views == "" {
		return note.Database, err
	}
	if note.Database != "" {
		return views, nil // which may have another password by now, or have moved
	}
	is, _, err := h.engine(store)
	if err != nil {
		return "", err
	}
	if is.Address != "" && !idle {
		return views, nil
	}
	if shares, err := h.Shares(); err != nil || !shares || logIsEmpty {
		return "", err
	}
	return views, nil
}

// OpenShared opens the database that has what the ledger's nodes share; nil if the folder has
// it. views is that of the views, for a folder that was restored and does not know it yet.
func (h Home) OpenShared(ctx context.Context, views string) (*pgsql.Shared, error) {
	note, err := h.ReadShared()
	if err != nil {
		return nil, err
	}
	if note.Database == "" {
		if shares, err := h.Shares(); err != nil || !shares {
			return nil, err
		}
		if views == "" {
			return nil, ErrSharedWhere
		}
		return pgsql.OpenShared(ctx, views)
	}
	db, err := pgsql.OpenShared(ctx, note.Database)
	if err != nil {
		return nil, err
	}
	if err := lossguard.SameEpoch(ctx, h.History(), db); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// migration moves parts into the shared database, or creates them there.
type migration struct {
	h       Home
	options vault.SharedOptions
	opened  *vault.Vault
}

// Share opens the vault in a database, after migrating every part that the data directory still has.
func (h Home) Share(ctx context.Context, db *pgsql.Shared, address string, key []byte, logIsEmpty bool) (_ *vault.Vault, err error) {
	m := &migration{h: h, options: vault.SharedOptions{DB: db, Owned: true, Key: key, New: logIsEmpty}}
	if m.options.From, err = UnlessEmptied(h.Vault()); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil && m.opened != nil {
			err = errors.Join(err, m.opened.Close())
		}
		if errors.Is(err, pgsql.ErrOther) {
			err = fmt.Errorf("%w: %w", errSharedOther, err)
		}
	}()
	if m.options.From == "" && !logIsEmpty { // another node has migrated everything, or nobody has
		if err = m.vault(ctx); errors.Is(err, pgsql.ErrMissing) {
			err = fmt.Errorf("%w: %w", ErrNotShared, err)
		}
		if err != nil {
			return nil, err
		}
	}
	for _, p := range slices.Backward(h.Parts()) { // the vault must go last: where it is, the rest is
		if p.migrate != nil {
			if err := p.migrate(m, ctx); err != nil {
				return nil, err
			}
		}
	}
	return m.opened, h.noteShared(ctx, address)
}

// UnlessEmptied is a path, or "" where nothing is.
func UnlessEmptied(path string) (string, error) {
	gone, err := Emptied(path)
	if gone {
		path = ""
	}
	return path, err
}

func (m *migration) vault(ctx context.Context) (err error) {
	if m.opened == nil {
		m.opened, err = vault.OpenShared(ctx, m.options)
	}
	return err
}

func (m *migration) orders(ctx context.Context) error {
	from, err := UnlessEmptied(m.h.OrdersFile())
	if err == nil {
		_, err = orders.OpenShared(ctx, m.options.DB, from)
	}
	return err
}

func (m *migration) webhooks(ctx context.Context) error {
	from, err := UnlessEmptied(m.h.Webhooks())
	if err != nil {
		return err
	}
	return webhooks.HandOver(ctx, m.options.DB, from)
}

func (m *migration) factors(ctx context.Context) error {
	factors, err := totp.OpenShared(ctx, m.options.DB)
	if err != nil {
		return err
	}
	return m.document(ctx, totp.SharedPart, m.h.FactorsFile(), factors.Take)
}

func (m *migration) identity(ctx context.Context) error {
	ring, err := SharedDocument(ctx, m.options.DB, m.options.Key, identityPart)
	if err != nil {
		return err
	}
	return m.document(ctx, identityPart, m.h.IdentityFile(), ring.Take)
}

// document migrates a file that the database stores whole.
func (m *migration) document(ctx context.Context, name, path string, take func(ctx context.Context, source string, content []byte) error) error {
	b, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = m.options.DB.Begin(ctx, name)
	case err == nil:
		sum := sha256.Sum256(b)
		err = take(ctx, hex.EncodeToString(sum[:]), b)
	}
	if err != nil {
		return fmt.Errorf("migrate %s: %w", path, err)
	}
	return nil
}

// noteShared remembers where everything is, and puts the files aside that were handed over.
func (h Home) noteShared(ctx context.Context, address string) error {
	if was, err := h.ReadShared(); err != nil || was.Database != address {
		if err = errors.Join(err, jsonfile.Write(h.Path(sharedFile), sharedNote{address})); err != nil {
			return err
		}
	}
	if p, err := h.ReadHad(); err != nil || !p.Shared || p.Orders || p.Hooks || len(p.Factors) > 0 {
		err = errors.Join(err, h.ChangeHad(ctx, func(p *Had) bool { p.Shared, p.Orders, p.Hooks, p.Factors = true, false, false, nil; return true }))
		if err != nil {
			return err
		}
	}
	moved := false
	for _, p := range h.Parts() {
		for _, suffix := range SidecarSuffixes {
			from := h.Path(p.Name + suffix)
			if _, err := os.Lstat(from); p.migrate == nil || errors.Is(err, fs.ErrNotExist) {
				continue
			}
			err := os.MkdirAll(filepath.Join(string(h), MovedFolder), 0o700)
			if err == nil {
				err = os.Rename(from, filepath.Join(string(h), MovedFolder, p.Name+suffix))
			}
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
			moved = moved || err == nil
		}
	}
	if !moved {
		return nil
	}
	slog.Warn(SharedParts+" were migrated to the shared database; delete their old files once it has a backup, because erasure does not cover them",
		"files", filepath.Join(string(h), MovedFolder))
	return vfs.SyncDir(string(h))
}

// SharedBook is the demo rail's in the database, after the folder's was handed over.
func (h Home) SharedBook(ctx context.Context, db *pgsql.Shared) (*sandbox.Shared, error) {
	from, err := UnlessEmptied(h.BookFile())
	if err != nil {
		return nil, err
	}
	return sandbox.OpenShared(ctx, db, from)
}
