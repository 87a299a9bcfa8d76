package orders

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
)

type orderSearch struct {
	route.OfMerchant
	query.Paged
	Text string `query:"q" maxLength:"256" doc:"Any number of an order, or a customer account in any equivalent format. If neither matches, the last four or more characters of a main number, and then, among the newest 2,000 orders, a payee account or part of a nickname. Required with - as the merchant"`
	query.Days
	CustomerOf string `query:"customer_of" maxLength:"128" doc:"In place of q: list the stored order with this number and the other orders of its customer, with what was paid elsewhere"`
}

func (s *Handlers) orderSearchRoute() {
	route.Add(s.router, huma.Operation{
		OperationID: "search-orders", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/orders:search",
		Summary: "List or search stored orders, newest first", Tags: []string{"orders"},
		Description: "Includes orders without payouts, and orders that are available to all merchants.",
	}, s.searchOrders)
}

func (s *Handlers) searchOrders(ctx context.Context, c *route.Call, in *orderSearch) (*query.Result[types.StoredOrders], error) {
	if s.Orders == nil {
		return nil, route.NotConfigured()
	}
	q, err := s.orderQuery(ctx, c, in)
	if err == nil {
		err = s.Wait(ctx, in.Fresh, exposure.Name)
	}
	if err != nil {
		return nil, err
	}
	from, before, err := s.placedBetween(ctx, c, in)
	if err != nil {
		return nil, err
	}
	q.PlacedBefore = before
	var found []orders.Found
	var partial bool
	if in.CustomerOf != "" { // nobody typed it, so nothing is guessed
		found, err = s.Orders.Search(ctx, q)
	} else {
		found, partial, err = s.Purchases.Search(ctx, q)
	}
	if err != nil {
		return nil, err
	}
	found = slices.DeleteFunc(found, func(o orders.Found) bool { return o.PlacedAt.Before(from) })
	out := types.StoredOrders{Partial: partial, Paging: types.Paging{Position: in.MinPosition}}
	if s.PayeeKinds != nil && c.Merchant != "" {
		out.PayeeKinds = s.PayeeKinds(c.Merchant)
	}
	byDays := !from.IsZero() || !before.IsZero()
	if len(found) == 0 && c.Merchant != "" && !byDays {
		out.UploadedAt = s.lastUpload(ctx, c.Merchant)
	}
	if len(found) > in.Limit {
		out.Next = base64.RawURLEncoding.EncodeToString([]byte(found[in.Limit-1].Key))
	}
	out.Orders, err = s.StoredOrders(ctx, c, found[:min(len(found), in.Limit)])
	if err == nil && in.CustomerOf != "" {
		err = s.addPaidElsewhere(ctx, c.Merchant, found, out.Orders)
	}
	if err == nil && in.Cursor == "" && !byDays {
		out.Unstored, err = s.unstoredEnding(ctx, c, in.Text, in.Fresh, out.Orders)
	}
	if err != nil {
		return nil, err
	}
	return &query.Result[types.StoredOrders]{Position: out.Position, Body: out}, nil
}

func (s *Handlers) addPaidElsewhere(ctx context.Context, merchant string, found []orders.Found, to []types.StoredOrder) error {
	var facts []*domain.OrderFacts
	for i := range found {
		facts = append(facts, &found[i].OrderFacts)
	}
	costs, err := s.Purchases.Costs(ctx, merchant, facts)
	for i := range to {
		cost := costs[to[i].OrderNo]
		to[i].PaidElsewhere = domain.Several(cost.PaidElsewhere())
	}
	return err
}

// orderQuery asks for one order more than the page holds, to learn whether there is a next page.
func (s *Handlers) orderQuery(ctx context.Context, c *route.Call, in *orderSearch) (orders.Query, error) {
	after, err := base64.RawURLEncoding.DecodeString(in.Cursor)
	q := orders.Query{Merchant: c.Merchant, Number: strings.TrimSpace(in.Text), After: string(after), Limit: in.Limit + 1}
	switch {
	case err != nil || !utf8.Valid(after) || bytes.IndexByte(after, 0) >= 0:
		return q, projections.ErrCursor
	case q.Number == "" && c.Merchant == "":
		return q, route.BadRequest("query.q", "required when searching all merchants")
	case q.Number != "" && in.CustomerOf != "":
		return q, route.BadRequest("query.q", "cannot be combined with customer_of")
	case in.CustomerOf != "":
		q.Number = in.CustomerOf
		q.Customers, err = s.CustomersOf(ctx, c.Merchant, in.CustomerOf)
		return q, err
	case q.Number == "":
		return q, nil
	}
	q.Customers, _, err = s.Vault.At(c.Merchant).Known(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, q.Number), q.Number)
	if errors.Is(err, vault.ErrInvalid) {
		return q, route.BadRequest("query.q", "invalid order number or customer account")
	}
	return q, err
}

// placedBetween returns the times that a list's days start and end at. An open end is zero.
func (s *Handlers) placedBetween(ctx context.Context, c *route.Call, in *orderSearch) (from, before time.Time, err error) {
	first, last, err := in.Bounds()
	if err != nil || first+last == "" {
		return from, before, err
	}
	if in.Text != "" {
		return from, before, route.BadRequest("query.q", "cannot be combined with days: a search covers all orders")
	}
	zone := s.Zone(ctx, c.Merchant)
	from, _, _ = localday.Bounds(first, zone) // in.Bounds has checked both; an open end is ""
	_, before, _ = localday.Bounds(last, zone)
	return from, before, nil
}

// uploadSearch limits the events that lastUpload reads: some days of a shop that uploads its orders.
const uploadSearch = 5000

// lastUpload is when a change to a merchant's orders was last recorded. It is only a hint, so it is
// nil if that was long ago or the log cannot be read.
func (s *Handlers) lastUpload(ctx context.Context, merchant string) *time.Time {
	stream := domain.MerchantStream(merchant)
	head, err := s.Store.Head(ctx, stream)
	if err != nil || head < 0 {
		return nil
	}
	for e, err := range s.Store.ReadStream(ctx, stream, head, eventstore.ReadOptions{Backwards: true, Limit: uploadSearch}) {
		if err == nil && e.Type == domain.TypeName(domain.OrdersChanged{}) {
			return route.OptionalTime(e.RecordedAt)
		}
	}
	return nil
}
