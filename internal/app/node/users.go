package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/api"
	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/internal/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
)

// The files of logins, and the names of their documents in the shared database.
const (
	usersFile, usersPart       = "users.json", "users"
	attemptsFile, attemptsPart = "login-attempts.json", "login attempts"
)

// OpenUsers opens the stores of logins and sessions, whose tokens the ring signs.
func (m *Node) OpenUsers(ctx context.Context, h Home, ring *identity.Ring) (api.UserStores, error) {
	if m.shared == nil {
		return api.UserStores{Ring: ring, Users: safefile.New(vfs.OS, h.Path(usersFile)), Attempts: safefile.New(vfs.OS, h.Path(attemptsFile))}, nil
	}
	secrets, err := h.ReadSecrets()
	if err != nil {
		return api.UserStores{}, err
	}
	users, err := sharedDocument(ctx, m.shared, secrets.Vault, usersPart)
	if err != nil {
		return api.UserStores{}, err
	}
	attempts, err := sharedDocument(ctx, m.shared, secrets.Vault, attemptsPart)
	return api.UserStores{Ring: ring, Users: users, Attempts: attempts}, err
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
	n, err := api.InspectUsers(content)
	return fmt.Sprintf("%d logins, checksum valid", n), err
}
