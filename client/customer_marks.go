package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// SetCustomerMark marks a customer, so that each of their payouts needs approval, or removes the
// mark. Only the owner may.
func (m Merchant) SetCustomerMark(ctx context.Context, change types.CustomerMarkChange, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.call("set customer mark", http.MethodPost, opts, fixed("/customer-marks")).json(change))
}

// CustomerMarks is a page of the marked customers, the newest mark first.
func (m Merchant) CustomerMarks(ctx context.Context, p Page, opts ...Option) (types.CustomerMarks, error) {
	return ask[types.CustomerMarks](ctx, m.c, m.page("list customer marks", p, opts, fixed("/customer-marks")))
}
