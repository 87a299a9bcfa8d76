package orders

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
)

// maxOrdersBytes leaves each of the most orders some 1,600 bytes.
const maxOrdersBytes = 8 << 20

// orderStored is the response to put-order.
type orderStored struct {
	Result string `header:"Order-Result" enum:"applied,ignored,protected" doc:"ignored: the stored order is newer. protected: applied, except that the order keeps a refund or state that only a newer update can undo"`
}

func resultOf(done *orders.Merged) *orderStored {
	switch {
	case done.Older > 0:
		return &orderStored{"ignored"}
	case len(done.Protected) > 0:
		return &orderStored{"protected"}
	}
	return &orderStored{"applied"}
}

// ordersInput is the request of put-orders.
type ordersInput struct {
	route.OfMerchant
	DryRun bool `query:"dry_run" doc:"Return the result and a preview without storing anything"`
	Body   types.OrdersPut
}

func (s *Handlers) putOrders(ctx context.Context, c *route.Call, in *ordersInput) (*route.Body[types.OrdersStored], error) {
	caller := c.OrderSupplier()
	caller.DryRun = in.DryRun
	done, err := s.Purchases.PutAll(ctx, caller, in.Body.Orders)
	if err != nil {
		return nil, err
	}
	out := types.OrdersStored{Added: done.Added, Replaced: done.Replaced, Older: done.Older, Erased: done.Erased, Returned: done.Returned}
	out.Unknown, out.FirstUnknown = countAndFirst(done.Unknown)
	out.OverRefunded, out.FirstOverRefunded = countAndFirst(done.OverRefunded)
	out.RefundMissing, out.FirstRefundMissing = countAndFirst(done.RefundMissing)
	out.Hidden, out.FirstHidden = countAndFirst(done.Hidden)
	out.Protected, out.FirstProtected = countAndFirst(done.Protected)
	out.OtherCurrency, out.FirstOtherCurrency = countAndFirst(done.OtherCurrency)
	out.Raised, out.FirstRaised = countAndFirst(done.Raised)
	out.Preview = domain.Several(done.Preview)
	return route.OK(out), nil
}

func countAndFirst(numbers []string) (int, string) {
	if len(numbers) == 0 {
		return 0, ""
	}
	return len(numbers), numbers[0]
}

// orderUploadRoutes are the platform's permission for an owner to store orders.
func (s *Handlers) orderUploadRoutes() {
	const path = "/v1/merchants/{merchant}/order-uploads"
	route.Add(s.router, huma.Operation{
		OperationID: "get-order-uploads", Method: http.MethodGet, Path: path, Summary: "Check whether the owner may store orders", Tags: []string{"orders"},
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.OrderUploads], error) {
		var out types.OrderUploads
		err := s.View(ctx, c, func(m *domain.Merchant) { out.Allowed = m.OrderUploads })
		return route.OK(out), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "set-order-uploads", Method: http.MethodPut, Path: path, Summary: "Allow or forbid the owner to store orders", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "Forbidden by default. Orders set payout limits and name payees, so an owner's uploads are recorded, cannot widen what the platform stated, and their accounts count as typed by staff. Stored orders remain when the permission is withdrawn.",
	}, func(ctx context.Context, c *route.Call, in *route.ChangeInput[types.OrderUploads]) (*route.Written[types.Changed], error) {
		return s.Change(ctx, c, in.Key, domain.SetOrderUploads{Allowed: in.Body.Allowed})
	})
}
