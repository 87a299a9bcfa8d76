package orders

import (
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/shop"
)

// readResponse reads a shop's order as strictly as one of put-orders: a misspelt field could be
// the refund.
func (s *Handlers) readResponse(body []byte, orderNo string) (*types.OrderPut, error) {
	var untyped any
	if err := route.StrictJSON(body, &untyped); err != nil {
		return nil, &shop.Error{Cause: "invalid JSON: " + err.Error()}
	}
	route.ExactNames(untyped)
	var checked huma.ValidateResult
	path := huma.NewPathBuffer(nil, 0)
	path.Push("body")
	huma.Validate(s.router.OpenAPI().Components.Schemas, s.orderSchema, path, huma.ModeWriteToServer, untyped, &checked)
	if len(checked.Errors) > 0 {
		return nil, &shop.Error{Cause: mistakeIn(route.FromHuma(http.StatusBadRequest, route.InvalidRequest, checked.Errors...))}
	}
	var order types.OrderPut
	switch err := route.StrictJSON(body, &order); {
	case err != nil:
		return nil, &shop.Error{Cause: err.Error()}
	case !hasNumber(&order, orderNo): // a shop that ignores the query must not get its order paid
		return nil, &shop.Error{Cause: "order_no: differs from the number that was requested, which is in neither other_numbers nor tracking_numbers"}
	case order.Merge != nil:
		return nil, &shop.Error{Cause: "merge: not allowed; return the whole order"}
	}
	return &order, nil
}

// hasNumber ignores case, as most shops' databases do. Limits count on the number that they return.
func hasNumber(o *types.OrderPut, number string) bool {
	all := slices.Concat([]string{o.OrderNo}, domain.Each(o.OtherNumbers), domain.Each(o.TrackingNumbers))
	return slices.ContainsFunc(all, func(no string) bool { return strings.EqualFold(no, number) })
}

// mistakeIn describes the first validation error of a response.
func mistakeIn(p *route.Problem) string {
	if len(p.Errors) == 0 {
		return p.Detail
	}
	field := strings.TrimPrefix(strings.TrimPrefix(p.Errors[0].Location, "body."), "order.")
	return field + ": " + p.Errors[0].Message
}
