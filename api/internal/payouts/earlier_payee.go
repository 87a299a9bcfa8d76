package payouts

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
)

// withEarlierPayee copies the account of the payout q.PayeeOf into the request, so that every rule
// treats it as typed now. Only its requester may do so: nobody else has seen the whole account.
func (s *Handlers) withEarlierPayee(ctx context.Context, c *route.Call, q *types.PayoutRequest, customer *domain.Subject) (*types.PayoutRequest, error) {
	if q.Payee != "" {
		return nil, route.BadRequest("body.payee_of", "cannot be combined with payee")
	}
	no, pseudonym := strings.ToUpper(q.PayeeOf), ""
	err := s.Ledger.ViewPayouts(ctx, c.Merchant, []string{no}, func(m *domain.Merchant) {
		p := m.Payouts[no]
		if p == nil || p.By.Role != c.Actor.Role || p.By.ID != c.Actor.ID || p.Order != q.OrderNo {
			return
		}
		typed := p.NotOnOrder && (p.Claim == nil || p.Claim.Kind == domain.ClaimReceipt)
		if typed && customer != nil && customer.Is(p.Customer.Pseudonym) {
			pseudonym = p.Payee
		}
	})
	if err != nil {
		return nil, err
	}
	if pseudonym == "" {
		return nil, route.BadRequest("body.payee_of", "must be your own payout for this order and customer, to an account that you entered; enter the account instead")
	}
	request := *q
	if request.Payee, err = s.Privacy.Value(ctx, c.Merchant, pseudonym); err == nil && request.Payee == "" {
		err = privacy.ErrErased
	}
	return &request, err
}
