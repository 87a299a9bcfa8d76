package purchase

import (
	"context"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/rails"
)

// Search returns the orders of the first reading of a text that finds any. partial reports that
// they only resemble it.
func (s *Registry) Search(ctx context.Context, q orders.Query) (found []orders.Found, partial bool, err error) {
	if q.Number == "" {
		found, err = s.Orders.Search(ctx, q)
		return found, false, err
	}
	text, clean := q.Number, pasted.OrderNumber(q.Number)
	page := orders.Query{Merchant: q.Merchant, After: q.After, Limit: q.Limit}
	var readings []orders.Query
	for _, number := range pasted.OrderNumbers(text) {
		byMerchant, err := s.purchasesByMerchant(ctx, q.Merchant, number)
		if err != nil {
			return nil, false, err
		}
		reading := q
		reading.Number = number
		for _, all := range byMerchant {
			reading.Number, reading.Numbers = "", append(reading.Numbers, mainNumbers(all)...)
		}
		readings = append(readings, reading)
	}
	if clean != "" {
		anyCase, ending, upper := page, page, page
		anyCase.AnyCase, ending.Ending, upper.Ending = clean, clean, strings.ToUpper(clean)
		readings = append(readings, anyCase, ending, upper)
	}
	for _, reading := range readings {
		found, err = s.Orders.Search(ctx, reading)
		if err != nil || len(found) > 0 {
			return found, false, err
		}
	}
	if q.Merchant == "" {
		return nil, false, nil
	}
	return s.searchRecent(ctx, page, text)
}

// recentOrders is how many of a merchant's newest orders are searched for what the vault has no
// index of. Each one's value is read from the vault.
const recentOrders = 2_000

// searchRecent finds orders by their whole payee account, or by part of a nickname. Part of a phone
// number or an address finds nothing, or staff could spell out what is masked for them.
func (s *Registry) searchRecent(ctx context.Context, page orders.Query, text string) (found []orders.Found, partial bool, err error) {
	text = strings.ToLower(pasted.Number(text))
	byPayee := pasted.AccountKind(text) != ""
	if !byPayee && (utf8.RuneCountInString(text) < 2 || !strings.ContainsFunc(text, unicode.IsLetter)) {
		return nil, false, nil
	}
	recent, err := s.Orders.Search(ctx, orders.Query{Merchant: page.Merchant, Limit: recentOrders})
	if err != nil {
		return nil, false, err
	}
	recent = recent[slices.IndexFunc(recent, func(o orders.Found) bool { return o.Key == page.After })+1:]
	matches := s.inNickname
	if byPayee {
		matches = s.isAccount
	}
	refs := make([]vault.Ref, len(recent))
	for i := range recent {
		refs[i] = vault.Ref{Merchant: page.Merchant, Pseudonym: recent[i].Customer}
		if byPayee {
			refs[i].Pseudonym = recent[i].Payee
		}
	}
	values, err := s.Vault.Values(ctx, refs)
	if err != nil {
		return nil, false, err
	}
	for i := 0; i < len(recent) && len(found) < page.Limit; i++ {
		if values[i] != "" && matches(values[i], text) {
			found = append(found, recent[i])
		}
	}
	return found, !byPayee && len(found) > 0, nil
}

func (s *Registry) inNickname(customer, text string) bool {
	_, err := rails.ReadAccount(customer, s.Privacy.AccountKinds()...)
	isNickname := err != nil && pasted.AccountKind(customer) == ""
	return isNickname && strings.Contains(strings.ToLower(pasted.Number(customer)), text)
}

func (s *Registry) isAccount(payee, text string) bool {
	account, err := rails.ReadAccount(payee, s.Privacy.AccountKinds()...)
	return err == nil && strings.EqualFold(account.ID, strings.Join(strings.Fields(text), ""))
}
