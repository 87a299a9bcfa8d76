package orders

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections/exposure"
)

// readNumbers checks the other numbers of an order, and adds them to its patch.
func readNumbers(o *types.OrderPut, p *orders.Patch) error {
	p.OtherNumbers, p.TrackingNumbers = o.OtherNumbers, o.TrackingNumbers
	for _, list := range [...]struct {
		name    string
		numbers *[]string
	}{{"other_numbers", o.OtherNumbers}, {"tracking_numbers", o.TrackingNumbers}} {
		for _, no := range domain.Each(list.numbers) {
			if len(no) > domain.MaxReferenceBytes || strings.ContainsFunc(no, unicode.IsControl) {
				return route.BadRequest("body.order."+list.name, fmt.Sprintf("a number of order %q has a control character or more than %d bytes", o.OrderNo, domain.MaxReferenceBytes))
			}
		}
	}
	return nil
}

// permitNumbers refuses other numbers while an older node runs, which would neither count an order's
// parts together nor erase their numbers.
func (s *Handlers) permitNumbers(ctx context.Context, patches []orders.Patch) error {
	for i := range patches {
		numbered := len(domain.Each(patches[i].OtherNumbers))+len(domain.Each(patches[i].TrackingNumbers)) > 0
		if numbered && s.RequireUpgrade != nil {
			return s.RequireUpgrade(ctx, "storing the other numbers of an order")
		}
	}
	return nil
}

// describe adds what is stored beside an order's facts. text is what it was asked for by.
func (s *Handlers) describe(ctx context.Context, merchant, text string, o *types.Order) error {
	store, ok := s.Orders.(privacy.OrderSearcher)
	if !ok {
		return nil
	}
	found, err := store.Search(ctx, orders.Query{Merchant: merchant, Number: o.OrderNo, Limit: 1})
	if err != nil || len(found) == 0 {
		return err
	}
	if o.Item, o.Articles, err = s.Privacy.Item(ctx, merchant, &found[0]); err != nil {
		return err
	}
	if o.OtherNumbers, o.TrackingNumbers, err = s.Privacy.Numbers(ctx, merchant, &found[0]); err != nil {
		return err
	}
	for _, number := range pasted.OrderNumbers(text) {
		all, _, err := s.purchases(ctx, merchant, number)
		if err != nil || len(all) > 0 {
			o.AlsoFits = slices.DeleteFunc(mainNumbers(all), func(no string) bool { return no == o.OrderNo })
			return err
		}
	}
	return nil
}

// story is the exposure of an order and of its parts. untouched reports that none has a payout or a refund.
func (s *Handlers) story(ctx context.Context, merchant, orderNo string, facts *domain.OrderFacts) (all exposure.Story, untouched bool, err error) {
	all.Merchant, all.OrderNo, untouched = merchant, orderNo, true
	for _, no := range append([]string{orderNo}, partsOf(facts)...) {
		part, err := exposure.Show(ctx, s.Views, merchant, no)
		if errors.Is(err, exposure.ErrNotFound) {
			continue
		}
		if err != nil {
			return all, false, err
		}
		if no == orderNo {
			all.Paid, all.Stated = part.Paid, part.Stated
		}
		all.Currency, all.AsOf, untouched = part.Currency, part.AsOf, false
		all.Observed += part.Observed
		all.Compensated += part.Compensated
		all.Allowance += part.Allowance
		all.PayoutList = append(all.PayoutList, part.PayoutList...)
		all.Refunds = append(all.Refunds, part.Refunds...)
		all.Warnings = append(all.Warnings, part.Warnings...)
	}
	return all, untouched, nil
}

func partsOf(facts *domain.OrderFacts) []string {
	if facts == nil {
		return nil
	}
	return domain.Each(facts.Parts)
}

// refundedOrder returns the number that a refund is recorded under: the one that already has its
// reference, so that it counts once, and else the main number.
func (s *Handlers) refundedOrder(ctx context.Context, merchant, number, reference string) (string, error) {
	facts, err := s.stored(ctx, merchant, number)
	if err != nil || facts == nil {
		return number, err
	}
	for _, part := range partsOf(facts) {
		recorded := false
		err := s.Ledger.ViewOrder(ctx, merchant, part, func(m *domain.Merchant) {
			recorded = m.Orders[part] != nil && slices.Contains(m.Orders[part].Refunds, reference)
		})
		if err != nil || recorded {
			return part, err
		}
	}
	return facts.ID, nil
}
