package todo

import (
	"cmp"
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// addTypedOrder compares a typed order with the real one, as soon as that is stored.
func (s *Lister) addTypedOrder(ctx context.Context, caller *tasks, t *types.Task, r *records.Record) error {
	awaitsApproval := slices.ContainsFunc(domain.Each(t.Over), func(f types.Failure) bool { return f.Rule == string(domain.RuleOrderTyped) })
	contradicted := t.Kind == Review && slices.Contains([]domain.TypedVerdict{domain.TypedOtherCustomer, domain.TypedLowerTotal}, domain.TypedVerdict(t.Detail))
	if !awaitsApproval && !contradicted {
		return nil
	}
	stored := s.Purchases.Counting(ctx, r.Merchant, r.OrderNo)
	if stored == nil {
		return nil
	}
	request, err := s.requestOf(ctx, r)
	if err != nil || request.Order == nil {
		return err
	}
	typed := domain.TypedOrder{Customer: *cmp.Or(request.Customer, &domain.Subject{}), Total: request.Order.Total.Minor}
	verdict := typed.Compare(stored, &cmp.Or(caller.Policy, &domain.PolicyPublished{}).Policy, caller.now)
	t.TypedOrder = &types.TypedOrderCheck{
		Agrees:     verdict == domain.TypedConfirmed && stored.Customer != "" && stored.Total == request.Order.Total,
		TypedTotal: *workflow.WireMoney(request.Order.Total), UploadedTotal: *workflow.WireMoney(stored.Total),
		Stopped: verdict == domain.TypedStopped,
	}
	if verdict == domain.TypedOtherCustomer {
		t.TypedOrder.OtherCustomer, err = s.Privacy.Masked(ctx, r.Merchant, vault.Customer, stored.Customer)
	}
	return err
}
