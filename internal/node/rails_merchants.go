package node

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node/live"
)

// CodeNoMerchant begins the report of UnknownMerchants.
const CodeNoMerchant = "NO_MERCHANT"

// UnknownMerchants is a rail whose file names merchants that are not registered. Only a file that was
// written by hand, or by an earlier release, can.
type UnknownMerchants struct {
	Rail      string
	What, Fix string
}

func (u UnknownMerchants) String() string { return u.What + ": " + u.Fix }

// FindUnknownMerchants checks the merchants in the rails' files against the log.
func FindUnknownMerchants(ctx context.Context, h datadir.Home, store eventstore.Store) (all []UnknownMerchants, err error) {
	rails, err := connection.Read(h.Connections())
	if err != nil {
		return nil, err
	}
	for _, c := range rails {
		if c.Closed {
			continue
		}
		u, err := unknownMerchants(ctx, store, c.Name, c.Merchants)
		if err != nil {
			return nil, err
		}
		if u != nil {
			all = append(all, *u)
		}
	}
	return all, nil
}

// findStrays notes a rail of this node that names an unknown merchant, or that none does any more.
func (m *Node) findStrays(ctx context.Context) error {
	var first *UnknownMerchants
	for _, l := range m.Connected.all {
		if l.Closed || first != nil {
			continue
		}
		var err error
		if first, err = unknownMerchants(ctx, m.Unchecked, l.Name, l.Merchants); err != nil {
			return fmt.Errorf("check the merchants of rail %s: %w", l.Name, err)
		}
	}
	m.strays.Store(first)
	return nil
}

// strayTimeout limits the look at whether an unknown merchant has been registered since.
const strayTimeout = 2 * time.Second

// Stray is the rail whose unknown merchant keeps the default rails from paying, or nil.
func (m *Node) Stray() *UnknownMerchants {
	if m.strays.Load() == nil || m.Connected.byMerchant[live.Everybody] == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), strayTimeout)
	defer cancel()
	_ = m.findStrays(ctx) // what was found last still holds
	return m.strays.Load()
}

// unknownMerchants returns nil if all merchants are registered.
func unknownMerchants(ctx context.Context, store eventstore.Store, rail string, merchants []string) (*UnknownMerchants, error) {
	var ids []string
	for _, id := range merchants {
		if known, err := registered(ctx, store, id); err != nil {
			return nil, err
		} else if !known {
			ids = append(ids, strconv.Quote(id))
		}
	}
	if ids == nil {
		return nil, nil
	}
	file := "rails/" + rail + ".yaml"
	return &UnknownMerchants{
		Rail: rail,
		What: CodeNoMerchant + ": no merchant has the id " + strings.Join(ids, ", ") + ", which " + file + " names; that may be a typo for any merchant without a rail of its own, so no default rail pays for those",
		Fix:  "spell it in " + file + " as amends merchant ls does and restart, or register the merchant",
	}, nil
}

func registered(ctx context.Context, store eventstore.Store, merchant string) (bool, error) {
	if merchant == "" || len(merchant) > domain.MaxIDBytes {
		return false, nil
	}
	stream := domain.MerchantStream(merchant)
	if head, err := store.Head(ctx, stream); err != nil || head < 0 {
		return false, err
	}
	for rec, err := range store.ReadStream(ctx, stream, 0, eventstore.ReadOptions{}) {
		if err != nil || rec.Type == domain.TypeName(domain.MerchantRegistered{}) {
			return err == nil, err
		}
	}
	return false, nil
}

// NoMerchant refuses a connection for an ID that is not registered.
func NoMerchant(id string) error {
	return fmt.Errorf("no merchant has the id %q: correct it, or register the merchant first", id)
}

// CheckMerchants reports the first id that is no registered merchant's.
func CheckMerchants(ctx context.Context, store eventstore.Store, ids []string) error {
	for _, id := range ids {
		if known, err := registered(ctx, store, id); err != nil || !known {
			return cmp.Or(err, NoMerchant(id))
		}
	}
	return nil
}
