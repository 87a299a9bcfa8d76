package payout

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
)

// earlierPayee returns the account of the payout Request.PayeeOf, which every rule treats as typed now.
func (s *preparation) earlierPayee(ctx context.Context) (string, error) {
	if s.Payee != "" {
		return "", &FieldError{"payee_of", "cannot be combined with payee"}
	}
	no, pseudonym := strings.ToUpper(s.PayeeOf), ""
	err := s.Ledger.ViewPayouts(ctx, s.Merchant, []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && s.mayReuseAccountOf(p) {
			pseudonym = p.Payee
		}
	})
	if err != nil {
		return "", err
	}
	if pseudonym == "" {
		return "", &FieldError{"payee_of", "must be a payout for this order and customer that this one replaces, or one to a typed account that was paid or that you entered; enter the account instead"}
	}
	account, err := s.Privacy.Value(ctx, s.Merchant, pseudonym)
	if err == nil && account == "" {
		err = privacy.ErrErased
	}
	return account, err
}

// mayReuseAccountOf lets anybody use a typed account again that the customer has been paid at. Until
// then only its requester may, who has seen the whole account. A replacement may keep the account of the
// payout that it replaces, whoever asks.
//
// The payout must be of the same order: many shops name customers by a nickname, which others share.
func (s *preparation) mayReuseAccountOf(p *domain.Payout) bool {
	customer, replaced := s.Terms.Customer, s.Terms.Replaces
	sameCustomer := customer != nil && customer.Is(p.Customer.Pseudonym)
	if p.Delivery == domain.DeliveryMisdirected || p.Order != s.askedOrderNo || !sameCustomer {
		return false
	}
	claimed := p.Claim != nil && p.Claim.Kind != domain.ClaimReceipt
	typed := p.NotOnOrder && !claimed
	if typed && p.Reached() && p.DoubtedBy == "" {
		return true
	}
	typedByCaller := typed && p.By.Role == s.Actor.Role && p.By.ID == s.Actor.ID
	inChain := p.Chain != nil && slices.Contains(p.Chain.Payouts, replaced)
	ownersReplacement := inChain && s.Actor.Role == domain.RoleOwner
	return typedByCaller || replaced == p.No || ownersReplacement
}
