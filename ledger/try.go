package ledger

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// Try is for many dry runs of variants of one request, such as other amounts. It calls try with a copy
// of the merchant's state and the other arguments that [domain.Decide] would get for r, so the merchant
// is held up only once. The options that check a payout's rail are not asked: see [Ledger.Route].
//
// try must do nothing but assign its results: it is called again if it has missed a record.
func (l *Ledger) Try(ctx context.Context, r Request, try func(*domain.Merchant, domain.Meta, *domain.PolicyPublished)) error {
	t, err := l.stamp(r)
	if err != nil {
		return err
	}
	meta := t.meta
	l.recycle(t)
	own := domain.ColdKey{Kind: domain.ColdPayout, ID: domain.PayoutNo(meta.ID)}
	c, err := l.copyState(ctx, r.Merchant, []domain.Command{r.Command}, []domain.ColdKey{own})
	if err != nil {
		return err
	}
	meta.Zone = c.zone
	policy := l.policy(domain.PolicyName(c.m, r.Command))
	return c.m.WithRecords(nil, c.load, func() { try(c.m, meta, policy) })
}
