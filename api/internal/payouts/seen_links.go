package payouts

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/internal/query"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// ReplaceSeenLinks reissues the unclaimed links that a login saw before it lost a role.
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
		payouts = m.LinksSeenBy(domain.Actor{Role: removed.Role, ID: removed.Account}, removed.Login)
	})
	if failures != nil {
		return failures
	}
	for _, no := range payouts {
		_, err := workflow.Do(ctx, s.Ledger, ledger.Request{
			Merchant: merchant, Key: workflow.KeyOrNew(""), Actor: domain.Actor{Role: domain.RolePlatform},
			Command: domain.ReissueClaimLink{Payout: no, Why: "login removed"},
		})
		failures = errors.Join(failures, err)
	}
	return failures
}
