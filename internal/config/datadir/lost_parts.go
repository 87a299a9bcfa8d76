package datadir

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/rails/sandbox"
)

var (
	// ErrLogLost says that there was a ledger: its secrets are there. To begin another
	// one beside them would hide that.
	ErrLogLost = problem.Sentinel("the ledger has secrets, but its log is missing", problem.ExitIntegrity, "LOG_LOST",
		"log/ is missing or empty, or its disk is not mounted",
		"put log/ back, or restore the newest backup: docs/operating/recover.md")
	// errVaultLost says that a ledger has events but no vault. A new one would give
	// known customers new pseudonyms, and with them their limits anew.
	errVaultLost = problem.Sentinel("the ledger has events, but its vault is missing or empty", problem.ExitIntegrity, "VAULT_LOST",
		"the vault holds customers' accounts and phone numbers, and their limits are tracked by the pseudonyms that it issued",
		"restore vault.db from a backup: docs/operating/recover.md")
	// ErrOrdersLost says that orders were imported and are gone. Without them a payout may
	// be more than its order was worth.
	ErrOrdersLost = problem.Sentinel("orders were imported, but their table is missing or empty", problem.ExitIntegrity, "ORDERS_LOST",
		"a payout must not exceed its order's value, which cannot be checked without the order",
		"restore orders.db from a backup; or run amends anew orders.db and import the orders again: docs/operating/recover.md")
	// ErrWebhooksLost says that somebody was told what happens, and nobody knows who. A file
	// begun anew would leave them without a word.
	ErrWebhooksLost = problem.Sentinel("webhooks were registered, but their file is missing or empty", problem.ExitIntegrity, "WEBHOOKS_LOST",
		"the registered endpoints would receive no more events",
		"restore webhooks.db from a backup; or run amends anew webhooks.db and have merchants register their endpoints again: docs/operating/recover.md")
	// errBookLost says that payouts were submitted to the demo rail, whose book is gone: a
	// new one would pay those again that it has not answered for.
	errBookLost = problem.Sentinel("payouts were submitted to the sandbox rail, but its book is missing or empty", problem.ExitIntegrity, "RAIL_BOOK_LOST",
		"with an empty book, payouts in flight would be paid twice",
		"restore sandbox/book.db from a backup; or run amends anew sandbox: docs/operating/recover.md")
	// ErrIdentityLost says that second factors are there, and not the keys that they are
	// sealed with.
	ErrIdentityLost = problem.Sentinel("owners have second factors, but identity.json, which holds their encryption key, is missing", problem.ExitIntegrity, "IDENTITY_LOST",
		"new keys cannot decrypt them",
		"restore identity.json from a copy; or run amends anew identity.json, after which all tokens must be reissued and owners must enroll again")
	// ErrCheckpointsLost says that the log was signed, and nothing shows it any more. A new
	// Checkpoint would vouch for whatever is left of the log.
	ErrCheckpointsLost = problem.Sentinel("the log was signed, but its checkpoint is missing", problem.ExitIntegrity, "CHECKPOINT_LOST",
		"without the checkpoint, truncation of the log cannot be detected",
		"restore the newest copy of checkpoints/; or run amends anew checkpoints, which signs the log in its current state: docs/operating/recover.md")
	// errViewsDamaged is damage of what is made again.
	errViewsDamaged = problem.Sentinel("the views are damaged", problem.ExitIntegrity, "VIEWS_DAMAGED",
		"views are derived from the log: no data is lost",
		"run amends payouts ls to rebuild the views")
)

// None is the error for a folder without a log; try says how to begin one.
func (h Home) None(try string) error {
	had, err := h.HadLedger()
	if err != nil {
		return err
	}
	if had {
		return fmt.Errorf("open %s: %w", h.Log(), ErrLogLost)
	}
	return problem.NotFound("no ledger found in "+string(h), try)
}

// HadLedger says whether there was a ledger here once. The secrets are made when the log has
// been, so no crash leaves them alone.
func (h Home) HadLedger() (bool, error) {
	_, err := os.Stat(h.SecretsFile())
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// Emptied tells whether a database is missing, or has nothing in it, not even a table:
// SQLite takes such a file for a new one. Nothing is changed, as opening it might.
func Emptied(path string) (bool, error) {
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	defer f.Close()
	// The first page has a header of 100 bytes and then the tree of all tables: a leaf,
	// whose cells are counted three bytes on (https://www.sqlite.org/fileformat.html).
	const leaf = 0x0d
	var b [105]byte
	switch n, err := io.ReadFull(f, b[:]); {
	case n == 0 && errors.Is(err, io.EOF):
		return true, nil
	case errors.Is(err, io.ErrUnexpectedEOF) || b[100] != leaf || b[103] != 0 || b[104] != 0:
		return false, nil // it has tables, or is damaged, which who opens it tells
	case err != nil:
		return false, err
	}
	ahead, err := os.Stat(path + "-wal") // the tables may be on their way from there
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	return err == nil && ahead.Size() == 0, err
}

// countIn asks a database that is there for one number.
func countIn(ctx context.Context, path, query string) (n int64, err error) {
	db, err := lite.OpenDB(path, lite.ReadWrite)
	if err != nil {
		return 0, err
	}
	err = db.QueryRowContext(ctx, query).Scan(&n)
	if err = errors.Join(err, db.Close()); err != nil {
		return 0, fmt.Errorf("read %s: %w", path, err)
	}
	return n, nil
}

// OpenVault opens the vault, or makes that of a ledger that begins. views is as of OpenShared.
func (h Home) OpenVault(ctx context.Context, views string, key []byte, logIsEmpty bool) (*vault.Vault, error) {
	if db, err := h.OpenShared(ctx, views); err != nil {
		return nil, err
	} else if db != nil {
		v, err := vault.OpenShared(ctx, vault.SharedOptions{DB: db, Owned: true, Key: key})
		if err != nil {
			err = errors.Join(err, db.Close())
		}
		return v, err
	}
	if !logIsEmpty {
		if lost, err := Emptied(h.Vault()); err != nil || lost {
			return nil, LostError(h.Vault(), errVaultLost, err)
		}
	}
	return vault.Open(h.Vault(), key, nil)
}

// LostError is err, or else that a part was lost.
func LostError(path string, lost, err error) error {
	if err != nil {
		return err
	}
	return fmt.Errorf("open %s: %w", path, lost)
}

// LostBook tells whether the demo rail's book is gone although the log has payouts that
// were submitted to it.
func (h Home) LostBook(ctx context.Context, store eventstore.Store) (bool, error) {
	if lost, err := Emptied(h.BookFile()); err != nil || !lost {
		return false, err
	}
	return anyEvent(ctx, store, func(e domain.Event) bool {
		submitted, ok := e.(domain.PayoutSubmitted)
		return ok && submitted.Rail == sandbox.Name
	}, domain.PayoutSubmitted{})
}

// OpenBook opens the demo rail's book, or begins it.
func (h Home) OpenBook(ctx context.Context, store eventstore.Store) (*sandbox.Bank, error) {
	if lost, err := h.LostBook(ctx, store); err != nil || lost {
		return nil, LostError(h.BookFile(), errBookLost, err)
	}
	return sandbox.Open(h.BookFile())
}

// LostOrders tells whether the table of orders is gone although there were some: the
// folder or the log has a payout that was decided by them. Facts of a backfill came with
// its plan.
func (h Home) LostOrders(ctx context.Context, store eventstore.Store) (bool, error) {
	if lost, err := Emptied(h.OrdersFile()); err != nil || !lost {
		return false, err
	}
	if p, err := h.ReadHad(); err != nil || p.Orders || p.Shared {
		return p.Orders, err
	}
	return anyEvent(ctx, store, func(e domain.Event) bool {
		requested, ok := e.(domain.PayoutRequested)
		return ok && requested.Order != nil && !domain.ImportedAfter(requested, false)
	}, domain.PayoutRequested{})
}

// OpenOrders opens the table of orders, or begins it.
func (h Home) OpenOrders(ctx context.Context, store eventstore.Store) (*orders.File, error) {
	if db, err := h.OpenShared(ctx, ""); err != nil {
		return nil, err
	} else if db != nil {
		return orders.OpenShared(ctx, db, "")
	}
	if lost, err := h.LostOrders(ctx, store); err != nil || lost {
		return nil, LostError(h.OrdersFile(), ErrOrdersLost, err)
	}
	table, err := orders.OpenFile(h.OrdersFile())
	if err != nil {
		return nil, err
	}
	if err := h.NoteOrders(ctx); err != nil {
		return nil, errors.Join(err, table.Close())
	}
	return table, nil
}

// NoteOrders keeps in mind that there are orders.
func (h Home) NoteOrders(ctx context.Context) error {
	return h.note(ctx, h.OrdersFile(), "orders", func(p *Had) *bool { return &p.Orders })
}

// LostWebhooks tells whether the file of webhooks is gone although there were some.
func (h Home) LostWebhooks() (bool, error) {
	if shares, err := h.Shares(); err != nil || shares {
		return false, err
	}
	if lost, err := Emptied(h.Webhooks()); err != nil || !lost {
		return false, err
	}
	p, err := h.ReadHad()
	return p.Hooks, err
}

// NoteWebhooks keeps in mind that there are webhooks.
func (h Home) NoteWebhooks(ctx context.Context) error {
	if shares, err := h.Shares(); err != nil || shares {
		return err
	}
	return h.note(ctx, h.Webhooks(), "webhooks", func(p *Had) *bool { return &p.Hooks })
}

func (h Home) lostWebhooks(context.Context, eventstore.Store) (bool, error) { return h.LostWebhooks() }

func (h Home) lostVault(ctx context.Context, store eventstore.Store) (bool, error) {
	if lost, err := Emptied(h.Vault()); err != nil || !lost {
		return false, err
	}
	tail, err := store.Tail(ctx)
	return tail > 0, err
}

func (h Home) lostIdentity(ctx context.Context, _ eventstore.Store) (bool, error) {
	err := h.KeepsIdentity(ctx)
	if errors.Is(err, ErrIdentityLost) {
		return true, nil
	}
	return false, err
}

// Lost are all parts that are gone, and can't be made again.
func (h Home) Lost(ctx context.Context, store eventstore.Store) (all []Part, err error) {
	shares, err := h.Shares()
	if err != nil {
		return nil, err
	}
	for _, p := range h.Parts() {
		if p.Lost == nil || shares && p.Shared {
			continue
		}
		if gone, err := p.Lost(ctx, store); err != nil {
			return nil, err
		} else if gone {
			all = append(all, p)
		}
	}
	return all, nil
}

// LostFactors tells whether totp.json lacks a second factor that an owner has.
func (h Home) LostFactors(ctx context.Context, _ eventstore.Store) (bool, error) {
	known, err := h.Enrolled()
	if err != nil || len(known) == 0 {
		return false, err
	}
	all, err := totp.OpenFile(nil, h.FactorsFile()).List(ctx)
	return slices.ContainsFunc(known, func(a totp.Account) bool {
		return !slices.ContainsFunc(all, func(e totp.Entry) bool { return e.Account == a && e.Secret != nil })
	}), err
}

// anyEvent tells whether a merchant's event of the given types fits.
func anyEvent(ctx context.Context, store eventstore.Store, fits func(domain.Event) bool, types ...domain.Event) (bool, error) {
	found := errors.New("found")
	err := EachEvent(ctx, store, "", func(_ string, e domain.Event, _ domain.Meta) error {
		if fits(e) {
			return found
		}
		return nil
	}, types...)
	if errors.Is(err, found) {
		return true, nil
	}
	return false, err
}

// CreateLedger is the advice for a data directory that has no ledger.
const CreateLedger = "check --home; to create a ledger, run amends merchant register ID --phone NUMBER; to try one, amends demo"
