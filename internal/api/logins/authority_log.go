package logins

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/derive/authority"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
)

// listAuthorityChanges answers who could pay how much, and who allowed it. Its cursor is a position.
func (s *Handlers) listAuthorityChanges(ctx context.Context, c *route.Call, in *AccessPage) (*route.Body[types.AccessChanges], error) {
	if err := s.Reader.WaitForTail(ctx, quota.Name); err != nil {
		return nil, err
	}
	from, _ := strconv.ParseUint(in.Cursor, 10, 64) // the pattern has checked it
	found, err := authority.Changes(ctx, s.Reader.Views, c.Merchant, eventstore.Position(from), in.Limit+1)
	if err != nil {
		return nil, err
	}
	out := types.AccessChanges{Changes: []types.AccessChange{}}
	if len(found) > in.Limit {
		out.Next, found = strconv.FormatInt(found[in.Limit].Position, 10), found[:in.Limit]
	}
	for _, at := range found {
		change, err := s.authorityChange(ctx, c.Lang, at)
		if err != nil {
			return nil, err
		}
		out.Changes = append(out.Changes, change)
	}
	return route.OK(out), nil
}

func (s *Handlers) authorityChange(ctx context.Context, lang explain.Lang, at authority.Change) (types.AccessChange, error) {
	stream := domain.PlatformStream
	if at.Merchant != "" {
		stream = domain.MerchantStream(at.Merchant)
	}
	for rec, err := range s.Store.ReadStream(ctx, stream, at.Revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return types.AccessChange{}, err
		}
		e, err := projections.Decode(rec)
		if err != nil {
			return types.AccessChange{}, err
		}
		meta, _, _ := domain.DecodeMeta(rec.Meta) // Decode has read it
		facts := explain.FactsOf(e.Body, e.Actor)
		change := types.AccessChange{
			AccessRecord: types.AccessRecord{Action: e.Type, Merchant: at.Merchant, Account: facts.Account},
			Revision:     e.Revision, At: e.EffectiveAt.UTC(), Summary: explain.Step(lang, facts, nil),
			Actor: e.Actor.String(), Via: meta.Via, Person: meta.Person, Credential: meta.Credential,
		}
		if published, is := e.Body.(domain.PolicyPublished); is {
			change.Summary, err = s.withDifferences(ctx, lang, change.Summary, published, e.Revision)
		} else if at.Policy != "" {
			change.Summary = texts.In(string(lang)).Say("access.follows", "name", at.Policy)
		}
		return change, err
	}
	return types.AccessChange{}, fmt.Errorf("%s has no revision %d: %w", stream, at.Revision, eventstore.ErrCorrupt)
}

// withDifferences adds what a policy has changed since its previous version.
func (s *Handlers) withDifferences(ctx context.Context, lang explain.Lang, summary string, p domain.PolicyPublished, revision int64) (string, error) {
	for rec, err := range s.Store.ReadStream(ctx, domain.PlatformStream, revision, eventstore.ReadOptions{Backwards: true}) {
		if err != nil {
			return "", err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return "", err
		}
		previous, is := e.(domain.PolicyPublished)
		if !is || previous.Name != p.Name || previous.Version >= p.Version {
			continue
		}
		parts := []string{summary}
		for _, d := range policy.Diff(string(lang), previous.Policy, p.Policy) {
			parts = append(parts, d.Key+": "+d.Was+" → "+d.Is)
		}
		return strings.Join(parts, " · "), nil
	}
	return summary, nil
}
