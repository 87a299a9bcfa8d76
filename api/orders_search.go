package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/vault"
)

type orderSearch struct {
	OfMerchant
	Paged
	Text string `query:"q" maxLength:"256" doc:"An order number, or a customer account in any equivalent format. Required with - as the merchant"`
}

func (s *Server) orderSearchRoute() {
	register(s, huma.Operation{
		OperationID: "search-orders", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/orders:search",
		Summary: "List or search stored orders, newest first", Tags: []string{"orders"},
		Description: "Includes orders without payouts, and orders that are available to all merchants.",
	}, s.searchOrders)
}

func (s *Server) searchOrders(ctx context.Context, c *call, in *orderSearch) (*read[types.StoredOrders], error) {
	store, ok := s.o.Orders.(privacy.OrderSearcher)
	if !ok {
		return nil, notServed()
	}
	q, err := s.orderQuery(ctx, c, in)
	if err == nil {
		err = s.wait(ctx, in.Fresh, exposure.Name)
	}
	if err != nil {
		return nil, err
	}
	found, err := store.Search(ctx, q)
	if err != nil {
		return nil, err
	}
	out := types.StoredOrders{Orders: make([]types.StoredOrder, min(len(found), in.Limit)), Paging: types.Paging{Position: in.MinPosition}}
	if len(found) > in.Limit {
		out.Next = base64.RawURLEncoding.EncodeToString([]byte(found[in.Limit-1].Key))
	}
	for i := range out.Orders {
		if out.Orders[i], err = s.storedOrder(ctx, c, &found[i]); err != nil {
			return nil, err
		}
	}
	return &read[types.StoredOrders]{Position: out.Position, Body: out}, nil
}

// orderQuery asks for one order more than the page holds, to learn whether there is a next page.
func (s *Server) orderQuery(ctx context.Context, c *call, in *orderSearch) (orders.Query, error) {
	after, err := base64.RawURLEncoding.DecodeString(in.Cursor)
	q := orders.Query{Merchant: c.merchant, Number: strings.TrimSpace(in.Text), After: string(after), Limit: in.Limit + 1}
	switch {
	case err != nil || !utf8.Valid(after) || bytes.IndexByte(after, 0) >= 0:
		return q, projections.ErrCursor
	case q.Number == "" && c.merchant == "":
		return q, badRequest("query.q", "required when searching all merchants")
	case q.Number == "":
		return q, nil
	}
	q.Customers, _, err = s.o.Vault.At(c.merchant).Known(ctx, vault.Customer, s.privacy.Country(ctx, c.merchant, q.Number), q.Number)
	if errors.Is(err, vault.ErrInvalid) {
		return q, badRequest("query.q", "invalid order number or customer account")
	}
	return q, err
}

func (s *Server) storedOrder(ctx context.Context, c *call, o *orders.Found) (types.StoredOrder, error) {
	currency := string(o.Total.Currency)
	out := types.StoredOrder{
		Merchant: o.Merchant, OrderNo: o.ID, State: o.State, PlacedAt: moment(o.PlacedAt),
		Total: money(o.Total.Minor, currency), Refunded: money(o.Refunded.Minor, currency), Compensated: money(0, currency),
	}
	var err error
	merchant := cmp.Or(o.Merchant, c.merchant)
	if out.Customer, err = s.privacy.Masked(ctx, merchant, vault.Customer, o.Customer); err != nil || merchant == "" {
		return out, err
	}
	page, err := exposure.Orders(ctx, s.o.Views, exposure.Filter{Merchant: merchant, Order: o.ID}, projections.PageOptions{Limit: 1})
	for _, cost := range page.Rows {
		out.Compensated = money(cost.Compensated, cost.Currency)
		if cost.Currency == currency {
			out.Refunded = money(max(o.Refunded.Minor, cost.Observed), currency)
		}
	}
	return out, err
}
