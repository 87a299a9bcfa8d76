package todo

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

func TestTypedOrderIsComparedWhileItAwaitsApproval(t *testing.T) {
	t.Parallel()
	s := openShop(t, func(p *domain.Policy) { p.TypedOrders = true })
	lily, emma := s.subject(vault.Customer, "lily"), s.subject(vault.Customer, "emma")
	for name, c := range map[string]struct {
		upload                         domain.OrderFacts
		agrees, otherCustomer, stopped bool
	}{
		"same":      {upload: domain.OrderFacts{Customer: lily.Pseudonym, Total: yuan(1000)}, agrees: true},
		"lower":     {upload: domain.OrderFacts{Customer: lily.Pseudonym, Total: yuan(100)}},
		"higher":    {upload: domain.OrderFacts{Customer: lily.Pseudonym, Total: yuan(2000)}},
		"nameless":  {upload: domain.OrderFacts{Total: yuan(1000)}},
		"other":     {upload: domain.OrderFacts{Customer: emma.Pseudonym, Total: yuan(1000)}, otherCustomer: true},
		"cancelled": {upload: domain.OrderFacts{Customer: lily.Pseudonym, Total: yuan(1000), State: domain.OrderCancelled}, stopped: true},
	} {
		no := s.request(amy, exempt, onOrder(name), func(t *domain.PayoutTerms) {
			t.Customer = &lily
			withFacts(t)
			t.Order.Supplied.By = amy.String()
		})
		s.equal("compared before the upload", s.sees(owner, no, "your approval").TypedOrder != nil, false)
		c.upload.ID = name
		s.store(c.upload)
		got := s.sees(owner, no, "your approval").TypedOrder
		s.equal(name, []bool{got.Agrees, got.OtherCustomer != "", got.Stopped}, []bool{c.agrees, c.otherCustomer, c.stopped})
		s.equal(name, []string{got.TypedTotal.Amount, got.UploadedTotal.Amount}, []string{"1000.00", c.upload.Total.Amount()})
		s.do(amy, domain.CancelPayout{Payout: no})
	}
}
