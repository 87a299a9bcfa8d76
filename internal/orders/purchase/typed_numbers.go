package purchase

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// spelledOtherwise returns the stored main numbers that differ from a number at most in a leading #, leading zeros
// or case. People leave those out, and spreadsheets drop zeros.
func (s *Registry) spelledOtherwise(ctx context.Context, merchant, number string) ([]string, error) {
	bare := strings.TrimPrefix(number, "#")
	found, err := s.storedAmong(ctx, merchant, "#"+bare)
	switch {
	case err != nil || found != nil:
		return found, err
	case strings.Trim(bare, "0123456789") != "":
		return s.inAnyCase(ctx, merchant, bare)
	}
	var padded []string
	for digits := strings.TrimLeft(bare, "0"); digits != "" && len(digits) <= pasted.PaddedDigits; digits = "0" + digits {
		padded = append(padded, digits, "#"+digits)
	}
	return s.storedAmong(ctx, merchant, padded...)
}

// storedAmong looks each number up, which costs far less than a search for it.
func (s *Registry) storedAmong(ctx context.Context, merchant string, numbers ...string) (found []string, _ error) {
	for _, number := range numbers {
		facts, err := s.Orders.Order(ctx, merchant, number)
		if err != nil {
			return nil, err
		}
		if facts != nil {
			found = append(found, number)
		}
	}
	return found, nil
}

// inAnyCase returns the stored main numbers that differ from a number at most in case and a leading #.
func (s *Registry) inAnyCase(ctx context.Context, merchant, bare string) (all []string, _ error) {
	const enough = 10
	if strings.ToUpper(bare) == strings.ToLower(bare) {
		return nil, nil
	}
	for _, number := range []string{bare, "#" + bare} {
		found, err := s.Orders.Search(ctx, orders.Query{Merchant: merchant, AnyCase: number, Limit: enough})
		for i := range found {
			all = append(all, found[i].ID)
		}
		if err != nil || all != nil {
			return all, err
		}
	}
	return nil, nil
}

// AsShopSpells returns the number that an order which is not stored yet will most likely arrive under.
func (s *Registry) AsShopSpells(ctx context.Context, merchant, text string) (string, error) {
	number := pasted.OrderNumber(text)
	newest, err := s.Orders.Search(ctx, orders.Query{Merchant: merchant, Limit: 1})
	if err != nil || len(newest) == 0 {
		return number, err
	}
	number = strings.TrimPrefix(number, "#")
	model := strings.TrimPrefix(newest[0].ID, "#")
	if strings.HasPrefix(model, "0") && strings.Trim(model+number, "0123456789") == "" {
		number = strings.Repeat("0", max(0, len(model)-len(number))) + number
	}
	if strings.HasPrefix(newest[0].ID, "#") {
		number = "#" + number
	}
	return number, nil
}
