// Package attachment stores the files that are attached to payouts, and says who may read them.
//
// A file belongs to one payout of one merchant, and is found by its SHA-256, which is all that the
// log has of it. The same bytes on another payout are another file, so an erasure affects nobody else.
package attachment

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Errors of a Store.
var (
	ErrNotFound = errors.New("the file is not stored")
	ErrErased   = errors.New("the file was erased")
	ErrCorrupt  = errors.New("the stored file does not match its SHA-256")
	ErrLimit    = fmt.Errorf("each side can attach at most %d files and %d MiB to a payout", domain.MaxAttachments, domain.MaxAttachmentTotalBytes>>20)
)

// File is an attachment's erasable part.
type File struct {
	Name    string
	Content []byte
}

// Info describes a stored file.
type Info struct {
	Name   string // "" if it was erased
	Erased bool
}

// Hash is the SHA-256 of content, as events have it.
func Hash(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}

// Store keeps files in SQLite or in the cluster's PostgreSQL database. It is safe for concurrent use.
type Store struct{ db database }

// database runs the same statements on either engine. In them, ~ precedes the name of a table.
type database interface {
	// read does not call f if nothing was ever stored.
	read(ctx context.Context, f func(context.Context, session) error) error
	// write runs f in a transaction that is durable when it returns. It excludes other writes with
	// the same lock, and may call f again.
	write(ctx context.Context, lock string, f func(context.Context, session) error) error
	// scrub removes overwritten values from the database's files, as far as the engine can.
	scrub(ctx context.Context) error
	// encrypt and decrypt bind a value to its label.
	encrypt(label string, value []byte) []byte
	decrypt(label string, stored []byte) ([]byte, error)
}

type session interface {
	Exec(ctx context.Context, query string, args ...any) (changed int64, err error)
	Each(ctx context.Context, fields []any, next func() error, query string, args ...any) error
}

// row is a file as it is stored. An erased one stays, without name and content.
type row struct {
	merchant, payout, sha256 string
	side                     string
	name, content            []byte
}

func (r *row) label(column string) string {
	return r.merchant + "\x00" + r.payout + "\x00" + r.sha256 + "\x00" + column
}

// insert adds r unless the file is known.
func (s *Store) insert(ctx context.Context, tx session, r *row) error {
	var name, content any // NULL for an erased file
	if r.content != nil {
		name, content = s.db.encrypt(r.label("name"), r.name), s.db.encrypt(r.label("content"), r.content)
	}
	_, err := tx.Exec(ctx, `INSERT INTO ~attachments (merchant, payout, sha256, side, bytes, name, content) VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT DO NOTHING`,
		r.merchant, r.payout, r.sha256, r.side, len(r.content), name, content)
	return err
}

// sideOf names the allowance that a role's files count against; "" for the provider's, which have none.
func sideOf(role domain.Role) string {
	switch role {
	case domain.RoleProcessor:
		return ""
	case domain.RoleOwner, domain.RoleAgent:
		return "merchant"
	case domain.RoleCustomer:
		return "customer"
	}
	return "platform"
}

// Put durably stores a file for somebody in the given role. Storing it again changes nothing, not
// even its name. It returns ErrErased for a file that was erased from this payout, and ErrLimit.
func (s *Store) Put(ctx context.Context, merchant, payout string, by domain.Role, f File) error {
	r := &row{merchant, payout, Hash(f.Content), sideOf(by), []byte(SafeName(f.Name, MediaTypeOf(f.Content))), f.Content}
	return s.db.write(ctx, merchant, func(ctx context.Context, tx session) error {
		var (
			hash, side    string
			size          int
			erased, known bool
		)
		files, total := 1, len(f.Content)
		err := tx.Each(ctx, []any{&hash, &side, &size, &erased}, func() error {
			if hash == r.sha256 && erased {
				return ErrErased
			}
			if known = known || hash == r.sha256; side == r.side && !erased {
				files, total = files+1, total+size
			}
			return nil
		}, `SELECT sha256, side, bytes, name IS NULL FROM ~attachments WHERE merchant = $1 AND payout = $2`, merchant, payout)
		switch {
		case err != nil || known:
			return err
		case r.side != "" && (files > domain.MaxAttachments || total > domain.MaxAttachmentTotalBytes):
			return ErrLimit
		}
		return s.insert(ctx, tx, r)
	})
}

// Get returns a file after checking its hash; or ErrNotFound, ErrErased or ErrCorrupt.
func (s *Store) Get(ctx context.Context, merchant, payout, sha256 string) (File, error) {
	r, found := &row{merchant: merchant, payout: payout, sha256: sha256}, false
	err := s.db.read(ctx, func(ctx context.Context, tx session) error {
		return tx.Each(ctx, []any{&r.name, &r.content}, func() error { found = true; return nil },
			`SELECT name, content FROM ~attachments WHERE merchant = $1 AND payout = $2 AND sha256 = $3`, merchant, payout, sha256)
	})
	switch {
	case err != nil:
		return File{}, fmt.Errorf("read attachment %s: %w", sha256, err)
	case !found:
		return File{}, fmt.Errorf("attachment %s: %w", sha256, ErrNotFound)
	case r.content == nil:
		return File{}, fmt.Errorf("attachment %s: %w", sha256, ErrErased)
	}
	name, nameErr := s.db.decrypt(r.label("name"), r.name)
	content, err := s.db.decrypt(r.label("content"), r.content)
	if nameErr != nil || err != nil || Hash(content) != sha256 {
		return File{}, fmt.Errorf("attachment %s: %w", sha256, ErrCorrupt)
	}
	return File{string(name), content}, nil
}

// Describe returns the files of a payout by their SHA-256.
func (s *Store) Describe(ctx context.Context, merchant, payout string) (map[string]Info, error) {
	all, r := map[string]Info{}, &row{merchant: merchant, payout: payout}
	err := s.db.read(ctx, func(ctx context.Context, tx session) error {
		return tx.Each(ctx, []any{&r.sha256, &r.name}, func() error {
			if r.name == nil {
				all[r.sha256] = Info{Erased: true}
				return nil
			}
			name, err := s.db.decrypt(r.label("name"), r.name)
			all[r.sha256] = Info{Name: string(name)}
			return err
		}, `SELECT sha256, name FROM ~attachments WHERE merchant = $1 AND payout = $2`, merchant, payout)
	})
	if err != nil {
		return nil, fmt.Errorf("list the attachments of payout %s: %w", payout, err)
	}
	return all, nil
}

// eraseBatch is how many payouts one query looks up.
const eraseBatch = 200

// Erase removes the names and contents of all files of these payouts, and returns how many there
// were. Afterwards SQLite's files have no copy. PostgreSQL keeps old row versions until it vacuums
// them, but only encrypted. A nil Store has nothing to erase.
func (s *Store) Erase(ctx context.Context, merchant string, payouts ...string) (files int, err error) {
	if s == nil {
		return 0, nil
	}
	var affected []string // most payouts have no files, and need no write
	err = s.db.read(ctx, func(ctx context.Context, tx session) error {
		var payout string
		affected = nil
		for batch := range slices.Chunk(payouts, eraseBatch) {
			args, list := []any{merchant}, make([]string, len(batch))
			for i, no := range batch {
				args, list[i] = append(args, no), "$"+strconv.Itoa(i+2)
			}
			if err := tx.Each(ctx, []any{&payout}, func() error { affected = append(affected, payout); return nil },
				`SELECT DISTINCT payout FROM ~attachments WHERE merchant = $1 AND payout IN (`+strings.Join(list, ", ")+`)`, args...); err != nil {
				return err
			}
		}
		return nil
	})
	for _, no := range affected {
		var n int64
		if err == nil {
			err = s.db.write(ctx, merchant, func(ctx context.Context, tx session) (err error) {
				n, err = tx.Exec(ctx, `UPDATE ~attachments SET name = NULL, content = NULL WHERE merchant = $1 AND payout = $2 AND name IS NOT NULL`, merchant, no)
				return err
			})
		}
		files += int(n)
	}
	if err == nil && len(affected) > 0 { // also with nothing left to erase: an earlier call may have ended before this step
		err = s.db.scrub(ctx)
	}
	if err != nil {
		return files, fmt.Errorf("erase attachments: %w", err)
	}
	return files, nil
}

// MarkErased records a file that is not stored as erased. A stored file is left as it is.
func (s *Store) MarkErased(ctx context.Context, merchant, payout, sha256 string) error {
	return s.db.write(ctx, merchant, func(ctx context.Context, tx session) error {
		return s.insert(ctx, tx, &row{merchant: merchant, payout: payout, sha256: sha256})
	})
}
