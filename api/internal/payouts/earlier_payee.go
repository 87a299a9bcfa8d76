package payouts

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
)

// withEarlierPayee copies the account of the payout q.PayeeOf into the request, so that every rule
// treats it as typed now. Only its requester, who has seen the whole account, may do so for a
// new payout. A replacement may keep the account of the payout that it replaces, whoever asks.
func (s *Handlers) withEarlierPayee(ctx context.Context, c *route.Call, q *types.PayoutRequest, customer *domain.Subject) (*types.PayoutRequest, error) {
	if q.Payee != "" {
		return nil, route.BadRequest("body.payee_of", "cannot be combined with payee")
	}
	no, pseudonym := strings.ToUpper(q.PayeeOf), ""
	err := s.Ledger.ViewPayouts(ctx, c.Merchant, []string{no}, func(m *domain.Merchant) {
		p := m.Payouts[no]
		if p == nil || p.Delivery == domain.DeliveryMisdirected || p.Order != q.OrderNo || customer == nil || !customer.Is(p.Customer.Pseudonym) {
			return
		}
		own := p.By.Role == c.Actor.Role && p.By.ID == c.Actor.ID
		typed := p.NotOnOrder && (p.Claim == nil || p.Claim.Kind == domain.ClaimReceipt)
		replaced := payoutNumber(q.Replaces)
		inChain := p.Chain != nil && slices.Contains(p.Chain.Payouts, replaced)
		switch {
		case own && typed, replaced == no, inChain && c.Actor.Role == domain.RoleOwner:
			pseudonym = p.Payee
		}
	})
	if err != nil {
		return nil, err
	}
	if pseudonym == "" {
		return nil, route.BadRequest("body.payee_of", "must be a payout for this order and customer that this one replaces, or your own to an account that you entered; enter the account instead")
	}
	request := *q
	if request.Payee, err = s.Privacy.Value(ctx, c.Merchant, pseudonym); err == nil && request.Payee == "" {
		err = privacy.ErrErased
	}
	return &request, err
}
