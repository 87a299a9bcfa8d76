package query

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// ReportFilter chooses the payouts behind a figure of the statistics.
type ReportFilter struct {
	Item          string `query:"item" maxLength:"512" doc:"Filter payouts by the exact name of an article that they are for, or by the whole item of their order"`
	ItemContains  string `query:"item_contains" maxLength:"512" doc:"Filter payouts by a part of an article's name, in either case"`
	CustomerLabel string `query:"customer_label" maxLength:"16" doc:"Filter payouts by customer label"`
	CustomerOf    string `query:"customer_of" maxLength:"128" doc:"Filter payouts by the customer of the stored order with this number"`
	Without       string `query:"without" enum:"item,customer" doc:"Select the payouts that lack this"`
	RequestedBy   string `query:"requested_by" maxLength:"140" doc:"Filter payouts by requester, as role/account, or owner for any owner"`
	DecidingRule  string `query:"deciding_rule" maxLength:"64" doc:"Select the refused requests that this rule decided"`
	Booked        bool   `query:"booked" doc:"Select the payouts that were paid, returned or recovered in the period, whenever they were requested. The period must be whole local days"`
}

// Narrow adds by to a filter that has its period. It reads the records, so wait for them first.
// With by.Booked it returns the figure's money.
func (s *Reader) Narrow(ctx context.Context, f *records.Filter, by ReportFilter) (*report.Selected, error) {
	f.CustomerLabel, f.NoCustomer = strings.ToUpper(strings.TrimSpace(by.CustomerLabel)), by.Without == report.ByCustomer
	f.DecidingRule = by.DecidingRule
	if err := s.narrowToRequester(ctx, f, by.RequestedBy); err != nil {
		return nil, err
	}
	if by.CustomerOf != "" {
		customers, err := s.CustomersOf(ctx, f.Merchant, by.CustomerOf)
		if err != nil {
			return nil, err
		}
		customers = slices.DeleteFunc(customers, func(c string) bool { return f.Customers != nil && !slices.Contains(f.Customers, c) })
		f.Customers = append(customers, "nobody") // an empty list would choose all
	}
	var item *report.ItemFilter
	if by.Item != "" || by.ItemContains != "" || by.Without == report.ByItem {
		item = &report.ItemFilter{Name: by.Item, Part: by.ItemContains}
	} else if !by.Booked {
		return nil, nil
	}
	days, whole := daysOf(f)
	var about []string
	if by.Item != "" || by.Without == report.ByItem {
		about = append(about, fmt.Sprintf("item %q", by.Item))
	}
	if by.ItemContains != "" {
		about = append(about, fmt.Sprintf("item contains %q", by.ItemContains))
	}
	if by.Booked {
		if !whole {
			return nil, route.BadRequest("booked", "needs a period of whole days: a month, a day, or dates without a time")
		}
		about = append(about, "booked "+days.From+".."+days.To)
		f.During(projections.Span{})
	}
	selected, err := s.Reports.Select(ctx, days, by.Booked, item)
	if err != nil {
		return nil, ReportError(err)
	}
	f.Only = &records.Selection{By: strings.Join(about, ", "), Positions: selected.Positions()}
	if !by.Booked {
		return nil, nil
	}
	return selected, nil
}

// BookedOf is the money of a row as the API shows it, in statistics and in the totals of a list.
func BookedOf(d *statistics.Day) types.Booked {
	of := func(t statistics.Tally) types.Tally {
		return types.Tally{Count: t.Count, Sum: types.Sum(route.Money(t.Amount, d.Currency))}
	}
	return types.Booked{Paid: of(d.BookedPaid), Returned: of(d.BookedReturned), Recovered: of(d.BookedRecovered), Net: types.Sum(route.Money(d.BookedNet(), d.Currency))}
}

// daysOf returns local days that cover a filter's period, and whether they equal it.
func daysOf(f *records.Filter) (days statistics.Filter, whole bool) {
	const day = 24 * time.Hour
	from, to := projections.Span{From: f.From, To: f.To, LocalFrom: f.LocalFrom, LocalTo: f.LocalTo}.In(time.UTC)
	whole = f.From.IsZero() && f.To.IsZero() && from.Truncate(day).Equal(from) && to.Truncate(day).Equal(to)
	margin := day // for any time zone
	if days.Merchant = f.Merchant; whole {
		margin = 0
	}
	if !from.IsZero() {
		days.From = from.Add(-margin).Format(time.DateOnly)
	}
	if !to.IsZero() {
		days.To = to.Add(margin - 1).Format(time.DateOnly)
	}
	return days, whole
}

// CustomersOf returns the pseudonyms of a stored order's customer.
func (s *Reader) CustomersOf(ctx context.Context, merchant, orderNo string) ([]string, error) {
	if s.Reports.Orders == nil {
		return nil, nil
	}
	found, err := s.Reports.Orders.Search(ctx, orders.Query{Merchant: merchant, Number: orderNo, Limit: 1})
	if err != nil || len(found) == 0 || found[0].Customer == "" {
		return nil, err
	}
	aliases, err := s.Vault.Aliases(ctx, found[0].Customer)
	if privacy.IsGone(err) {
		return []string{found[0].Customer}, nil
	}
	return aliases, err
}

// ReportError turns a period that a report rejects into a 400.
func ReportError(err error) error {
	switch {
	case errors.Is(err, report.ErrTooLarge):
		return route.BadRequest("query.from", report.ErrTooLarge.Error())
	case errors.Is(err, projections.ErrSpan):
		return route.BadRequest("query", err.Error())
	}
	return err
}

// narrowToRequester includes the requests in which an owner was named by role alone, as the CLI does.
func (s *Reader) narrowToRequester(ctx context.Context, f *records.Filter, requester string) error {
	f.Requester = requester
	actor := domain.ParseActor(requester)
	if actor.Role != domain.RoleOwner || actor.ID == "" {
		return nil
	}
	addIfOwned := func(merchant string) error {
		return s.ViewMerchant(ctx, merchant, func(m *domain.Merchant) {
			if m.FirstOwner() == actor.ID {
				f.OwnerOf = append(f.OwnerOf, merchant)
			}
		})
	}
	if f.Merchant != "" {
		return addIfOwned(f.Merchant)
	}
	if err := s.Wait(ctx, Fresh{}, statistics.Name); err != nil {
		return err
	}
	// Only merchants with such requests are loaded.
	unnamed, _, err := statistics.Sum(ctx, s.Views, statistics.Filter{RequestedBy: string(domain.RoleOwner)}, statistics.ByMerchant)
	for _, sum := range unnamed {
		if err == nil && sum.Merchant != "" {
			err = addIfOwned(sum.Merchant)
		}
	}
	return err
}
