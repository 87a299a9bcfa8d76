package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/internal/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
	"github.com/amends-ledger/amends/internal/workflow/users"
)

// The files of logins, and the names of their documents in the shared database.
const (
	usersFile, usersPart       = "users.json", "users"
	attemptsFile, attemptsPart = "login-attempts.json", "login attempts"
)

// OpenUsers opens the stores of logins and sessions, whose tokens the ring signs.
func (m *Node) OpenUsers(ctx context.Context, h Home, ring *identity.Ring) (users.Stores, error) {
	stores := users.Stores{Ring: ring}
	if m.shared == nil {
		stores.Users, stores.Attempts = safefile.New(vfs.OS, h.Path(usersFile)), safefile.New(vfs.OS, h.Path(attemptsFile))
		return stores, nil
	}
	secrets, err := h.ReadSecrets()
	if err == nil {
		stores.Users, err = sharedDocument(ctx, m.shared, secrets.Vault, usersPart)
	}
	if err == nil {
		stores.Attempts, err = sharedDocument(ctx, m.shared, secrets.Vault, attemptsPart)
	}
	return stores, err
}

// HasRing reports whether the ledger has keys for tokens. Without them nobody has access that could
// be revoked.
func (m *Node) HasRing(h Home) bool {
	_, err := os.Stat(h.IdentityFile())
	return m.shared != nil || !errors.Is(err, fs.ErrNotExist)
}

// sharedDocument opens a document that is encrypted with a key that the database does not have.
func sharedDocument(ctx context.Context, db *pgsql.Shared, key []byte, name string) (*pgsql.Document, error) {
	seal, err := pgsql.NewSeal(key, name)
	if err != nil {
		return nil, err
	}
	return db.Document(ctx, name, seal)
}

func (m *migration) users(ctx context.Context) error {
	users, err := sharedDocument(ctx, m.options.DB, m.options.Key, usersPart)
	if err != nil {
		return err
	}
	return m.document(ctx, usersPart, m.h.Path(usersFile), users.Take)
}

func verifyUsers(_ context.Context, v Verification) (string, error) {
	content, err := os.ReadFile(v.Path)
	if err != nil {
		return "", err
	}
	n, err := users.Inspect(content)
	return fmt.Sprintf("%d logins, checksum valid", n), err
}
