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

func (s *Handlers) putOrders(ctx context.Context, c *route.Call, in *route.BodyInput[types.OrdersPut]) (*route.Body[types.OrdersStored], error) {
	done, err := s.Purchases.PutAll(ctx, c.OrderSupplier(), in.Body.Orders)
	if err != nil {
		return nil, err
	}
	out := types.OrdersStored{Added: done.Added, Replaced: done.Replaced, Older: done.Older, Unknown: len(done.Unknown), OverRefunded: len(done.OverRefunded)}
	out.Erased, out.Returned = done.Erased, done.Returned
	if out.Unknown > 0 {
		out.FirstUnknown = done.Unknown[0]
	}
	if out.OverRefunded > 0 {
		out.FirstOverRefunded = done.OverRefunded[0]
	}
	out.RefundMissing = len(done.RefundMissing)
	if out.RefundMissing > 0 {
		out.FirstRefundMissing = done.RefundMissing[0]
	}
	out.Hidden = len(done.Hidden)
	if out.Hidden > 0 {
		out.FirstHidden = done.Hidden[0]
	}
	out.Protected = len(done.Protected)
	if out.Protected > 0 {
		out.FirstProtected = done.Protected[0]
	}
	out.OtherCurrency = len(done.OtherCurrency)
	if out.OtherCurrency > 0 {
		out.FirstOtherCurrency = done.OtherCurrency[0]
	}
	return route.OK(out), nil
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
