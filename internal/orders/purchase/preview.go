package purchase

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
)

// preview describes the orders that a dry run has left. patches were read from given.
func (s *Registry) preview(ctx context.Context, merchant string, left []orders.Found, given []types.OrderPut, patches []orders.Patch) (all []types.OrderPreview, _ error) {
	for _, o := range left {
		i := slices.IndexFunc(patches, func(p orders.Patch) bool { return p.Facts.ID == o.ID })
		f := types.OrderFacts{State: o.State, Total: *workflow.WireMoney(o.Total)}
		if o.Refunded.Minor > 0 {
			f.Refunded = workflow.WireMoney(o.Refunded)
		}
		if !o.PlacedAt.IsZero() {
			f.PlacedAt = &o.PlacedAt
		}
		if !o.CompletedAt.IsZero() {
			f.CompletedAt = &o.CompletedAt
		}
		var errs [4]error
		f.Customer, errs[0] = s.previewAccount(ctx, merchant, vault.Customer, o.Customer, patches[i].Facts.Customer, given[i].Customer)
		f.Payee, errs[1] = s.previewAccount(ctx, merchant, vault.Payee, o.Payee, patches[i].Facts.Payee, given[i].Payee)
		f.Item, _, errs[2] = s.Privacy.Item(ctx, merchant, &o)
		f.OtherNumbers, f.TrackingNumbers, errs[3] = s.Privacy.Numbers(ctx, merchant, &o)
		if err := errors.Join(errs[:]...); err != nil {
			return nil, err
		}
		all = append(all, types.OrderPreview{OrderNo: o.ID, OrderFacts: f})
	}
	return all, nil
}

// previewAccount returns the given text if the order would have that account, and masks one that it keeps.
func (s *Registry) previewAccount(ctx context.Context, merchant string, kind vault.Kind, stored, stated, text string) (string, error) {
	switch err := s.Privacy.CheckNotErased(ctx, merchant, stored); {
	case stored == "", errors.Is(err, privacy.ErrErased):
		return "", nil
	case err != nil:
		return "", err
	case stored == stated:
		return text, nil
	}
	return s.Privacy.Masked(ctx, merchant, kind, stored)
}
