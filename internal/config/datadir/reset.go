package datadir

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Reset reinitializes a lost part, for amends anew.
type Reset struct {
	Name string // the command's argument; "" if the part cannot be reinitialized
	Cost string // what is given up
	run  func(context.Context) error
}

// Reinitialize runs the part's Reset, unless the part is in PostgreSQL: a new file would be a second copy.
func (h Home) Reinitialize(ctx context.Context, p Part) error {
	if p.migrate != nil {
		if shares, err := h.Shares(); err != nil || shares {
			return cmp.Or(err, ErrShared)
		}
	}
	return p.Reset.run(ctx)
}

// partThere is the error for a part that was not lost.
func partThere(path string) error {
	return &problem.Problem{
		Exit: problem.ExitConflict, Code: "PART_THERE", Message: path + " exists",
		Why: "only a lost data file can be reinitialized", Try: "run amends fsck; if the file is damaged, move it away first",
	}
}

// WithLog calls fn with the log open, which keeps others out of the folder.
func (h Home) WithLog(ctx context.Context, fn func(eventstore.Store) error) (err error) {
	log, err := InTurn(ctx, h.OpenLog)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	return fn(log)
}

// resetCheckpoints signs the log as it is.
func (h Home) resetCheckpoints(ctx context.Context) error {
	return h.WithLog(ctx, func(store eventstore.Store) error {
		if lost, err := h.LostCheckpoints(ctx, store); err != nil || !lost {
			return errors.Join(err, partThere(h.Checkpoints()))
		}
		s, err := h.ReadSecrets()
		if err != nil {
			return err
		}
		c, err := h.SignWith(ctx, store, s)
		if err != nil {
			return err
		}
		_, err = c.Sign(ctx)
		return errors.Join(err, c.Leave())
	})
}

// recreate calls create if the database at path is lost.
func (h Home) recreate(ctx context.Context, path string, create func() error) error {
	return h.WithLog(ctx, func(eventstore.Store) error {
		if lost, err := Emptied(path); err != nil || !lost {
			return errors.Join(err, partThere(path))
		}
		return create()
	})
}

// closed closes what was just opened.
func closed(c io.Closer, err error) error {
	if err != nil {
		return err
	}
	return c.Close()
}

func (h Home) resetVault(ctx context.Context) error {
	return h.recreate(ctx, h.Vault(), func() error {
		s, err := h.LoadSecrets(false)
		if err != nil {
			return err
		}
		return closed(vault.Open(h.Vault(), s.Vault, nil))
	})
}

func (h Home) resetOrders(ctx context.Context) error {
	return h.recreate(ctx, h.OrdersFile(), func() error {
		if err := closed(orders.OpenFile(h.OrdersFile())); err != nil {
			return err
		}
		return h.ChangeHad(ctx, func(p *Had) bool { p.Orders = false; return true })
	})
}

func (h Home) resetWebhooks(ctx context.Context) error {
	return h.recreate(ctx, h.Webhooks(), func() error {
		if err := webhooks.Begin(ctx, h.Webhooks()); err != nil {
			return err
		}
		return h.ChangeHad(ctx, func(p *Had) bool { p.Hooks = false; return true })
	})
}

func (h Home) resetBook(ctx context.Context) error {
	return h.recreate(ctx, h.BookFile(), func() error {
		if err := os.MkdirAll(h.Sandbox(), 0o700); err != nil {
			return err
		}
		return closed(sandbox.Open(h.BookFile()))
	})
}

// resetFactors gives up the second factors that were lost, and leaves those that are
// there.
func (h Home) resetFactors(ctx context.Context) error {
	if info, err := os.Stat(h.FactorsFile()); err == nil && info.Size() == 0 {
		if err := os.Remove(h.FactorsFile()); err != nil {
			return err
		}
	}
	store, err := totp.Watch(ctx, totp.OpenFile(nil, h.FactorsFile()), h)
	if err != nil {
		return err
	}
	lost, err := store.Lost(ctx)
	if err == nil && len(lost) == 0 {
		err = partThere(h.FactorsFile())
	}
	return errors.Join(err, forget(ctx, store, lost))
}

func forget(ctx context.Context, store *totp.Watched, all []totp.Account) error {
	for _, who := range all {
		if err := store.Forget(ctx, who); err != nil {
			return err
		}
	}
	return nil
}

// resetIdentity draws new keys. What was sealed with the old ones goes.
func (h Home) resetIdentity(ctx context.Context) error {
	if _, err := os.Stat(h.IdentityFile()); !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(err, partThere(h.IdentityFile()))
	}
	store, err := totp.Watch(ctx, totp.OpenFile(nil, h.FactorsFile()), h)
	if err != nil {
		return err
	}
	all, err := h.Enrolled() // Watch has told of all that the file has
	if err != nil {
		return err
	}
	if err := forget(ctx, store, all); err != nil {
		return err
	}
	_, err = h.OpenRing(ctx, nil)
	return err
}
