package payouts

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// ReplaceSeenLinks reissues the links that somebody saw before they lost a role or a token.
func (s *Handlers) ReplaceSeenLinks(ctx context.Context, removed domain.RecordAccess) error {
	if removed.Merchant != "" {
		return s.replaceSeenLinksAt(ctx, removed.Merchant, removed)
	}
	tail, failures := s.Store.Tail(ctx)
	if failures == nil { // a view that lags still has most of them
		failures = s.Wait(ctx, query.Fresh{MinPosition: int64(tail)}, records.Name)
	}
	done := map[string]bool{}
	for next := (projections.PageOptions{}); ; {
		page, err := records.Find(ctx, s.Views, records.Filter{Statuses: []string{string(domain.Authorized)}}, next)
		for i := range page.Rows {
			if merchant := page.Rows[i].Merchant; !done[merchant] {
				done[merchant], failures = true, errors.Join(failures, s.replaceSeenLinksAt(ctx, merchant, removed))
			}
		}
		if next.Cursor = page.Next; err != nil || page.Next == "" {
			return errors.Join(failures, err)
		}
	}
}

func (s *Handlers) replaceSeenLinksAt(ctx context.Context, merchant string, removed domain.RecordAccess) error {
	var payouts []string
	failures := s.Ledger.View(ctx, merchant, func(m *domain.Merchant) {
		for no, p := range m.Payouts {
			// A claimed link counts too: it takes another account if the provider rejects the first.
			if c := p.Claim; p.IsOpen() && c != nil && c.Kind == domain.ClaimAccount && !c.Revoked &&
				slices.ContainsFunc(c.Viewers, func(viewer string) bool { return lostAccess(viewer, m.Owner.ID, removed) }) {
				payouts = append(payouts, no)
			}
		}
	})
	if failures != nil {
		return failures
	}
	slices.Sort(payouts)
	for _, no := range payouts {
		_, err := workflow.Do(ctx, s.Ledger, ledger.Request{
			Merchant: merchant, Key: workflow.KeyOrNew(""), Actor: domain.Actor{Role: domain.RolePlatform},
			Command: domain.ReissueClaimLink{Payout: no, Why: "access withdrawn"},
		})
		failures = errors.Join(failures, err)
	}
	return failures
}

// lostAccess reports whether a change concerns one of domain.Claim.Viewers. A revocation of all tokens
// of a subject has no role, and one for a whole merchant has no account either.
func lostAccess(viewer, owner string, change domain.RecordAccess) bool {
	actor := domain.ParseActor(viewer)
	if actor.Role == domain.RoleOwner {
		actor.ID = owner
	}
	switch {
	case change.Action != domain.AccessAllRevoked, change.Role != "":
		return viewer == change.Login || actor == domain.Actor{Role: change.Role, ID: change.Account}
	case change.Account == "":
		return actor.Role == domain.RoleOwner || actor.Role == domain.RoleAgent
	}
	return actor.ID == change.Account
}
