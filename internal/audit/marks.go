package audit

import (
	"strings"

	"github.com/amends-ledger/amends/domain"
)

func (b *book) mark(pseudonym string) {
	if b.marked == nil {
		b.marked = map[string]bool{}
	}
	b.marked[pseudonym] = true
}

// isMarked reports whether the owner has marked a payout's customer, or that of its order, which may be nil.
func (b *book) isMarked(customer domain.Subject, order *domain.OrderFacts) bool {
	for also := range strings.FieldsSeq(customer.Also) {
		if b.marked[also] {
			return true
		}
	}
	return b.marked[customer.Pseudonym] || order != nil && b.marked[order.Customer]
}
