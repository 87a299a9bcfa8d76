package story

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// owners are a merchant's present and former owners, oldest first.
type owners struct {
	present string
	former  []string
}

// ownersOf asks only if an owner has acted. merchant is "" for a request that named none that is known.
func ownersOf(ctx context.Context, s *call.Session, merchant string, events []types.Event) (owners, error) {
	byOwner := func(e types.Event) bool { return domain.ParseActor(e.Actor).Role == domain.RoleOwner }
	if merchant == "" || !slices.ContainsFunc(events, byOwner) {
		return owners{}, nil
	}
	m, err := s.Merchant(merchant).Get(ctx)
	return owners{m.Owner, domain.Each(m.FormerOwners)}, err
}

// actor is the actor of an event, in the role that a reader should take them for.
func (o owners) actor(by string) domain.Actor {
	actor := domain.ParseActor(by)
	if actor.Role == domain.RoleOwner && len(o.former) > 0 && cmp.Or(actor.ID, o.former[0]) != o.present {
		actor.Role = explain.FormerOwner
	}
	return actor
}
