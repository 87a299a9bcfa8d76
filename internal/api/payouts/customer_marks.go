package payouts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// marksPerPage is the size of a page unless the request sets one.
const marksPerPage = 50

type marksInput struct {
	route.OfMerchant
	Limit  int    `query:"limit" minimum:"0" maximum:"1000" doc:"Maximum number of marks; 50 by default"`
	Cursor string `query:"cursor" maxLength:"200" pattern:"^([0-9]{19}\\..+)?$" doc:"The next field of the previous page"`
}

func (s *Handlers) markRoutes() {
	const path = "/v1/merchants/{merchant}/customer-marks"
	route.Add(s.router, huma.Operation{
		OperationID: "set-customer-mark", Method: http.MethodPost, Path: path,
		Summary: "Mark a customer, or remove the mark", Tags: []string{"payouts"}, Errors: route.CommandErrors,
		Description: "Each payout to a marked customer needs approval, including those that are not yet authorized. " +
			"The log records the customer's pseudonym and the order number. The mark also holds if the customer is erased and orders again.",
	}, route.Command(s.Commands, s.markCommand))
	route.Add(s.router, huma.Operation{
		OperationID: "list-customer-marks", Method: http.MethodGet, Path: path, Summary: "List marked customers", Tags: []string{"payouts"},
	}, s.listMarks)
}

func (s *Handlers) markCommand(ctx context.Context, c *route.Call, b *types.CustomerMarkChange) (domain.Command, error) {
	c.Said = new(fmt.Sprintf("%q %q %q", b.OrderNo, b.PayoutNo, b.Pseudonym))
	pseudonym, orderNo, err := s.customerToMark(ctx, c, b)
	if err != nil {
		return nil, err
	}
	customer, err := s.Vault.At(c.Merchant).SubjectOf(ctx, pseudonym)
	switch unknown := errors.Is(err, vault.ErrUnknown); {
	case unknown && b.Marked: // it could be a name or a phone number, which must not enter the log
		return nil, route.NotFound("no customer has this pseudonym")
	case unknown, errors.Is(err, vault.ErrErased):
		customer = domain.Subject{Pseudonym: pseudonym}
	case err != nil:
		return nil, err
	}
	shared, err := s.Privacy.IsShared(ctx, c.Merchant, pseudonym)
	if err != nil {
		return nil, err
	}
	if shared && b.Marked {
		return nil, route.NotFound("the customer's name is masked or a placeholder, so it identifies nobody to mark")
	}
	return domain.SetCustomerMark{Customer: customer, Marked: b.Marked, OrderNo: orderNo}, nil
}

// customerToMark returns the pseudonym that a request stands for, and the order that it was found by.
func (s *Handlers) customerToMark(ctx context.Context, c *route.Call, b *types.CustomerMarkChange) (pseudonym, orderNo string, err error) {
	switch {
	case b.Pseudonym != "" && b.OrderNo == "" && b.PayoutNo == "":
		return b.Pseudonym, "", nil
	case b.Pseudonym != "", (b.OrderNo == "") == (b.PayoutNo == ""):
		return "", "", route.BadRequest("body", "specify exactly one of order_no, payout_no and pseudonym")
	case b.OrderNo != "":
		order, err := s.Preparer.Purchases.Current(ctx, c.Merchant, b.OrderNo)
		if err != nil {
			return "", "", err
		}
		if order == nil || order.Customer == "" {
			pseudonym, err := s.statedCustomer(ctx, c.Merchant, b.OrderNo)
			return pseudonym, b.OrderNo, err
		}
		return order.Customer, order.ID, nil
	}
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return "", "", err
	}
	filter := records.Filter{Merchant: c.Merchant, Payouts: []string{strings.ToUpper(b.PayoutNo)}}
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: 1})
	if err != nil {
		return "", "", err
	}
	if len(page.Rows) == 0 || page.Rows[0].Customer == "" {
		return "", "", route.NotFound("payout " + b.PayoutNo + " is unknown or names no customer")
	}
	return page.Rows[0].Customer, page.Rows[0].OrderNo, nil
}

// markCursor sorts the newest mark first.
// statedCustomer returns the customer of an order that only requests have named, if its latest requests agree.
func (s *Handlers) statedCustomer(ctx context.Context, merchant, orderNo string) (pseudonym string, _ error) {
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return "", err
	}
	page, err := records.Find(ctx, s.Views, records.Filter{Merchant: merchant, Order: orderNo}, projections.PageOptions{})
	if err != nil {
		return "", err
	}
	for _, row := range page.Rows {
		if pseudonym != "" && row.Customer != "" && row.Customer != pseudonym {
			return "", route.NotFound("the requests for order " + orderNo + " name several customers; specify payout_no instead")
		}
		pseudonym = cmp.Or(pseudonym, row.Customer)
	}
	if pseudonym == "" {
		return "", route.NotFound("order " + orderNo + " is unknown or names no customer")
	}
	return pseudonym, nil
}

func markCursor(m types.CustomerMark) string {
	return fmt.Sprintf("%019d.%s", math.MaxInt64-m.MarkedAt.UnixNano(), m.Pseudonym)
}

func (s *Handlers) listMarks(ctx context.Context, c *route.Call, in *marksInput) (*route.Body[types.CustomerMarks], error) {
	out := types.CustomerMarks{Marks: []types.CustomerMark{}}
	err := s.View(ctx, c, func(m *domain.Merchant) {
		for pseudonym, mark := range m.MarkedCustomers {
			out.Marks = append(out.Marks, types.CustomerMark{Pseudonym: pseudonym, OrderNo: mark.OrderNo, MarkedAt: mark.At.UTC()})
		}
	})
	if err != nil {
		return nil, err
	}
	out.Marks = slices.DeleteFunc(out.Marks, func(m types.CustomerMark) bool { return markCursor(m) <= in.Cursor })
	slices.SortFunc(out.Marks, func(a, b types.CustomerMark) int {
		return cmp.Or(b.MarkedAt.Compare(a.MarkedAt), cmp.Compare(a.Pseudonym, b.Pseudonym))
	})
	if limit := cmp.Or(in.Limit, marksPerPage); len(out.Marks) > limit {
		out.Marks = out.Marks[:limit]
		out.Next = markCursor(out.Marks[limit-1])
	}
	customers := make([]vault.Ref, len(out.Marks))
	for i, mark := range out.Marks {
		customers[i] = vault.Ref{Merchant: c.Merchant, Pseudonym: mark.Pseudonym}
	}
	accounts, err := s.Vault.Values(ctx, customers)
	if err != nil {
		return nil, err
	}
	for i, account := range accounts {
		if account != "" {
			out.Marks[i].Customer = vault.Mask(vault.Customer, account)
		}
	}
	return route.OK(out), nil
}
