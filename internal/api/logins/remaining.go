package logins

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// remainingTimeout keeps a slow log from holding up a removal.
const remainingTimeout = 10 * time.Second

// NotesOnLeaving says what remains of an account that has left its merchant.
func (s *Handlers) NotesOnLeaving(ctx context.Context, c *route.Call, g users.Grant) []string {
	return remaining.Notes(remaining.AfterOwnerChange(s.remainingOf(ctx, c, remaining.Leaver{Role: g})))
}

// remainingOf never fails, because a removal must not depend on it. An incomplete list says so.
func (s *Handlers) remainingOf(ctx context.Context, c *route.Call, who remaining.Leaver) []types.Remaining {
	ctx, cancel := context.WithTimeout(ctx, remainingTimeout)
	defer cancel()
	var all remaining.Inventory
	err := s.readCredentials(ctx, &all)
	if who.SetsUpPrograms() {
		err = errors.Join(err, s.readPrograms(ctx, who.Role, &all))
	}
	if err != nil {
		s.Log.WarnContext(ctx, "api: remaining access not listed", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
		all.Incomplete = true
	}
	if c.Principal.Merchant != "" || c.Via != "" {
		all.OnlyMerchant = c.Merchant
	}
	return all.Of(who, texts.In(string(c.Lang)))
}

func (s *Handlers) readCredentials(ctx context.Context, all *remaining.Inventory) error {
	if s.Users == nil {
		return nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return err
	}
	if all.Members, err = d.Members(""); err != nil {
		return err
	}
	if all.Tokens, err = d.Ring().Tokens(); err != nil {
		return err
	}
	for change, err := range s.accessChanges(ctx, latest) {
		if err != nil {
			return err
		}
		all.Changes = append(all.Changes, change)
	}
	return nil
}

func (s *Handlers) readPrograms(ctx context.Context, g users.Grant, all *remaining.Inventory) (err error) {
	if s.connections != nil {
		if all.Connections, err = s.connections.List(ctx); err != nil {
			return err
		}
	}
	if g.Role == domain.RoleOwner && g.Merchant != "" {
		if err := s.Ledger.View(ctx, g.Merchant, func(m *domain.Merchant) {
			for id, a := range m.Agents {
				if a.Automated() && !a.Removed {
					all.AutomatedAgents = append(all.AutomatedAgents, id)
				}
			}
			all.Owner = m.Owner.ID
		}); err != nil {
			return err
		}
		slices.Sort(all.AutomatedAgents)
		n, err := s.Reader.CountMerchants(ctx, 2)
		if err != nil {
			return err
		}
		all.SingleShop = n == 1
	}
	all.Endpoints, err = s.Endpoints(ctx, g.Merchant)
	return err
}
