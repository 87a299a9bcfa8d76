package payout

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy"
)

// earlierPayee returns the account of the payout Request.PayeeOf, which every rule treats as typed now.
func (s *preparation) earlierPayee(ctx context.Context) (string, error) {
	if s.Payee != "" {
		return "", &FieldError{"payee_of", "cannot be combined with payee"}
	}
	pseudonym, err := s.reusableAccount(ctx, strings.ToUpper(s.PayeeOf))
	if err != nil {
		return "", err
	}
	if pseudonym == "" {
		return "", &FieldError{"payee_of", "must be a payout for this order and customer that this one replaces, or one to a typed account that was paid or that you entered; a paid one for another order needs the same customer_namespace; enter the account instead"}
	}
	account, err := s.Privacy.Value(ctx, s.Merchant, pseudonym)
	if err != nil {
		return "", err
	}
	if account == "" {
		return "", privacy.ErrErased
	}
	return account, s.checkOtherShops(ctx, pseudonym, s.identityOf(account))
}

// checkOtherShops rejects an account that a case in another shop of the owner calls somebody else's. A
// merchant's rules see its own cases only.
func (s *preparation) checkOtherShops(ctx context.Context, pseudonym, identity string) error {
	if s.OtherShops == nil {
		return nil
	}
	shops, err := s.OtherShops(ctx, s.Merchant)
	if err != nil {
		return err
	}
	ofCustomer := func(finding domain.Stranger) bool { return s.Terms.Customer.Is(finding.Customer) }
	for _, shop := range shops {
		var findings []domain.Stranger
		id := s.Vault.AccountID(shop, identity)
		err := s.Ledger.View(ctx, shop, func(m *domain.Merchant) { findings = slices.Concat(m.Strangers[id], m.Strangers[pseudonym]) })
		if err != nil {
			return err
		}
		if slices.ContainsFunc(findings, ofCustomer) {
			return &FieldError{"payee_of", "has an account that a case in another of the owner's shops calls somebody else's; ask the customer for their account"}
		}
	}
	return nil
}

// reusableAccount returns the pseudonym of a payout's account, or "" if the request may not use it.
func (s *preparation) reusableAccount(ctx context.Context, payoutNo string) (string, error) {
	var pseudonym, order string
	err := s.Ledger.ViewPayouts(ctx, s.Merchant, []string{payoutNo}, func(m *domain.Merchant) {
		if p := m.Payouts[payoutNo]; p != nil && s.mayReuseAccountOf(p) {
			pseudonym, order = p.Payee, p.Order
		}
	})
	if err != nil || pseudonym == "" || order == s.askedOrderNo {
		return pseudonym, err
	}
	// Equal names prove nothing across orders: many shops name customers by a nickname, which others share.
	shared, err := s.Privacy.IsShared(ctx, s.Merchant, s.Terms.Customer.Pseudonym)
	if err != nil || shared {
		return "", err
	}
	theirs, err := s.customerNamespace(ctx, order)
	if err != nil || theirs == "" {
		return "", err
	}
	ours, err := s.customerNamespace(ctx, s.Terms.OrderNo)
	if err != nil || ours != theirs {
		return "", err
	}
	return pseudonym, nil
}

// customerNamespace returns the namespace in which a stored order names the request's customer, or "".
func (s *preparation) customerNamespace(ctx context.Context, orderNo string) (string, error) {
	if orderNo == "" {
		return "", nil
	}
	found, err := s.Purchases.Orders.Search(ctx, orders.Query{Merchant: s.Merchant, Number: orderNo, Limit: 1})
	if err != nil || len(found) == 0 || !s.Terms.Customer.Is(found[0].Customer) {
		return "", err
	}
	return found[0].CustomerNamespace, nil
}

// mayReuseAccountOf lets anybody use a typed account again that the customer has been paid at. Until
// then only its requester may, who has seen the whole account. A replacement may keep the account of the
// payout that it replaces, whoever asks. Only an account that was paid carries over to another order.
func (s *preparation) mayReuseAccountOf(p *domain.Payout) bool {
	customer, replaced := s.Terms.Customer, s.Terms.Replaces
	sameCustomer := customer != nil && customer.Is(p.Customer.Pseudonym)
	if p.Delivery == domain.DeliveryMisdirected || p.WasLost() || !sameCustomer {
		return false
	}
	claimed := p.Claim != nil && p.Claim.Kind != domain.ClaimReceipt
	typed := p.NotOnOrder && !claimed
	if typed && p.Reached() && p.DoubtedBy == "" && p.Recovered == 0 {
		return true
	}
	if p.Order != s.askedOrderNo {
		return false
	}
	typedByCaller := typed && p.By.Role == s.Actor.Role && p.By.ID == s.Actor.ID
	inChain := p.Chain != nil && slices.Contains(p.Chain.Payouts, replaced)
	ownersReplacement := inChain && s.Actor.Role == domain.RoleOwner
	return typedByCaller || replaced == p.No || ownersReplacement
}
