package datadir

import (
	"context"
	"fmt"
	"os"

	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// The files of logins, and the names of their documents in the shared database.
const (
	UsersFile, UsersPart       = "users.json", "users"
	AttemptsFile, AttemptsPart = "login-attempts.json", "login attempts"
)

// SharedDocument opens a document that is encrypted with a key that the database does not have.
func SharedDocument(ctx context.Context, db *pgsql.Shared, key []byte, name string) (*pgsql.Document, error) {
	seal, err := pgsql.NewSeal(key, name)
	if err != nil {
		return nil, err
	}
	return db.Document(ctx, name, seal)
}

func (m *migration) users(ctx context.Context) error {
	users, err := SharedDocument(ctx, m.options.DB, m.options.Key, UsersPart)
	if err != nil {
		return err
	}
	return m.document(ctx, UsersPart, m.h.Path(UsersFile), users.Take)
}

func verifyUsers(_ context.Context, v Verification) (string, error) {
	content, err := os.ReadFile(v.Path)
	if err != nil {
		return "", err
	}
	n, err := users.Inspect(content)
	return fmt.Sprintf("%d logins, checksum valid", n), err
}
