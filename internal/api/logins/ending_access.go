package logins

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// ChangeEnding is Change for a command that can end somebody's access. ending returns the step that ends
// it, or nil if the command's events end none.
//
// Access ends before the command, once a dry run has accepted it. The log and the revocations cannot
// be written together, and a crash between them must leave somebody logged out, not a removed person
// logged in. A retry that gets a stored response ends nothing.
func (s *Handlers) ChangeEnding(
	ctx context.Context, c *route.Call, key string, command domain.Command, ending func([]domain.Event) func() error,
) (*route.Written[types.Changed], error) {
	end := func(events []domain.Event) error {
		if step := ending(events); step != nil {
			return s.userProblem(step())
		}
		return nil
	}
	dry, err := s.DryRun(ctx, c, key, command)
	var foreseen []domain.Event
	if err == nil && !dry.Repeated {
		foreseen = dry.Events
	}
	if err := end(foreseen); err != nil {
		return nil, err
	}
	receipt, err := s.DoChange(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	if !receipt.Repeated && !slices.Equal(eventtypes.Of(foreseen...), eventtypes.Of(receipt.Events...)) { // the state changed after the dry run
		err = end(receipt.Events)
	}
	return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), err
}

// ChangeEndingAccess is ChangeEnding with one step, which is taken if an event like the given one is recorded.
func (s *Handlers) ChangeEndingAccess(
	ctx context.Context, c *route.Call, key string, command domain.Command, like domain.Event, end func(*users.Directory) error,
) (*route.Written[types.Changed], error) {
	if s.Users == nil {
		return s.Change(ctx, c, key, command)
	}
	d, err := s.users(ctx)
	if err != nil {
		return nil, err
	}
	return s.ChangeEnding(ctx, c, key, command, func(events []domain.Event) func() error {
		if !slices.Contains(eventtypes.Of(events...), domain.TypeName(like)) {
			return nil
		}
		return func() error { return end(d) }
	})
}

// EndRoles ends the tokens, sessions, links and logins of roles, and an owner's second factor.
func (s *Handlers) EndRoles(ctx context.Context, c *route.Call, roles []users.Grant) error {
	if s.Users == nil {
		return nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return err
	}
	for _, g := range roles {
		changes, err := removalOf(d, g)
		if err != nil {
			return err
		}
		if err := d.End(ctx, g); err != nil {
			return err
		}
		s.recordDone(ctx, c, changes...)
		if err := s.removeFactor(ctx, c, g); err != nil {
			return err
		}
	}
	return nil
}

// removeFactor is for an owner who leaves. The authenticator app leaves with the person, and would lock out
// the next one with that ID.
func (s *Handlers) removeFactor(ctx context.Context, c *route.Call, g users.Grant) error {
	if g.Role != domain.RoleOwner || s.directory.factors == nil {
		return nil
	}
	if err := s.keepFactor(ctx, c, g); err != nil {
		return err
	}
	err := s.directory.factors.Remove(ctx, totp.Account{Merchant: g.Merchant, Owner: g.Account})
	if err == nil {
		s.recordDone(ctx, c, accessChange(domain.AccessFactorRemoved, g, "", ""))
	} else if errors.Is(err, totp.ErrNotEnrolled) {
		return nil
	}
	return err
}
