package orders

import (
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/orders/shop"
)

// Sources gives package purchase each merchant's order source. A shop's response is checked against the
// API's own schema. The fields named like those of api.Options have their meaning, and may be nil.
type Sources struct {
	OrderSource func(ctx context.Context, merchant, orderNo string) (*types.OrderFacts, error)
	Shop        func(merchant string) (*shop.Shop, error)

	shape *route.Shape // of an order
}

// Of is purchase.Registry.SourceOf. A connected shop overrides the embedding program.
func (s *Sources) Of(merchant string) (purchase.Source, error) {
	if s.Shop == nil {
		return s.embedded(), nil
	}
	connected, err := s.Shop(merchant)
	if connected == nil {
		return s.embedded(), err
	}
	return purchase.Source{MaxAge: connected.MaxAge, Host: connected.Host(), Order: func(ctx context.Context, merchant, orderNo string) (*types.OrderPut, error) {
		body, err := connected.Fetch(ctx, merchant, orderNo)
		if body == nil {
			return nil, err
		}
		return s.readResponse(body, orderNo)
	}}, nil
}

func (s *Sources) embedded() purchase.Source {
	if s.OrderSource == nil {
		return purchase.Source{}
	}
	return purchase.Source{Order: func(ctx context.Context, merchant, orderNo string) (*types.OrderPut, error) {
		facts, err := s.OrderSource(ctx, merchant, orderNo)
		if facts == nil {
			return nil, err
		}
		return &types.OrderPut{OrderNo: orderNo, OrderFacts: *facts}, err
	}}
}

// readResponse reads a shop's order as strictly as one of put-orders: a misspelt field could be
// the refund.
func (s *Sources) readResponse(body []byte, orderNo string) (*types.OrderPut, error) {
	var order types.OrderPut
	switch p := s.shape.Read(body, &order); {
	case p != nil && !json.Valid(bytes.TrimPrefix(body, []byte("\ufeff"))):
		return nil, &shop.Error{Cause: "invalid JSON: " + p.Errors[0].Message}
	case p != nil:
		return nil, &shop.Error{Cause: mistakeIn(p)}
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
