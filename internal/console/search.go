package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// searchHandler finds payouts, orders and cases by one value: the API decides what kind of value it is.
// A user who is bound to no merchant searches all of them.
var searchHandler = handler{of: &searchPage, get: showSearch}

// maxQuery is the longest value that the API searches for.
const maxQuery = 128

type searchView struct {
	Query   string
	Allowed bool
	Head    *tableHead
	Payouts []recordRow
	Pager   *pager

	Orders    []orderRow
	OrderHead *tableHead
	Elsewhere []orderElsewhere
	Unstored  []string // see types.StoredOrders

	profiles merchantProfiles // of the merchants among the results
}

func showSearch(v *visit) (any, error) {
	view := &searchView{Query: pasted.Number(v.URL.Query().Get("q")), Allowed: v.can("list-payouts"), profiles: merchantProfiles{}}
	if view.Query == "" || !view.Allowed {
		return view, nil
	}
	if utf8.RuneCountInString(view.Query) > maxQuery {
		return view, v.wrongField("q", "search.long", "n", maxQuery)
	}
	if to, err := findCase(v, view.Query); err != nil {
		return view, err
	} else if to != "" {
		return redirect(to), nil
	}
	scope, everywhere := v.scope(), v.caller.Merchant == ""
	found, err := scope.PayoutsPage(v.Context(), client.PayoutFilter{Search: view.Query, Totals: true}, client.Page{Limit: recordsShown, Cursor: v.URL.Query().Get("cursor")})
	if err != nil {
		return view, err
	}
	view.Pager = v.newPager(found.Next)
	view.setPayouts(v, &found, everywhere)
	if len(view.Payouts) == 1 && strings.EqualFold(view.Payouts[0].PayoutNo, view.Query) {
		return redirect(view.Payouts[0].Href), nil
	}
	if len(view.Payouts) == 0 && !everywhere {
		no := strings.ToUpper(view.Query)
		if shop := v.shopOfPayout(no); shop != nil {
			return redirect(withMerchant(payoutAddress(no), shop.merchant.ID())), nil
		}
	}
	if to := customerFound(view.Query, &found); to != "" {
		return redirect(to), nil
	}
	if v.URL.Query().Has(cursorParameter) || !v.can("search-orders") { // the further pages are those of the payouts
		return view, nil
	}
	if !everywhere {
		view.Elsewhere = ordersElsewhere(v, view.Query, "elsewhere.open", orderAddress)
	}
	if err := view.addOrders(v, scope, everywhere); err != nil {
		return view, err
	}
	return view, view.addPayoutsOfOrder(v, everywhere)
}

func (s *searchView) setPayouts(v *visit, found *types.Payouts, everywhere bool) {
	s.Head, s.Payouts = payoutsHead(v, found.Totals), recordRows(v, found.Payouts)
	for i := range s.Payouts {
		if row := &s.Payouts[i]; everywhere {
			row.Href += "?merchant=" + url.QueryEscape(row.Merchant)
			row.Shop, row.Asked = s.atMerchant(v, row.Merchant, row.RequestedAt)
		}
	}
}

// addPayoutsOfOrder lists the newest payouts of the one order that was found by a value which payouts
// do not have, such as a tracking number or the end of its number.
func (s *searchView) addPayoutsOfOrder(v *visit, everywhere bool) error {
	if len(s.Payouts) > 0 || len(s.Orders)+len(s.Unstored) != 1 {
		return nil
	}
	merchant, orderNo := v.merchant, ""
	if len(s.Orders) == 1 {
		merchant, orderNo = v.api.Merchant(cmp.Or(s.Orders[0].Merchant, v.merchant.ID())), s.Orders[0].OrderNo
	} else {
		orderNo, s.Unstored = s.Unstored[0], nil
	}
	if orderNo == s.Query {
		return nil
	}
	found, err := merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: orderNo, Totals: true}, client.Page{Limit: recordsShown})
	if err == nil {
		s.setPayouts(v, &found, everywhere)
	}
	return err
}

// customerFound returns the address of a customer's payouts, if a search found those of one merchant
// by their label, and nothing else.
func customerFound(query string, found *types.Payouts) string {
	if len(found.Payouts) == 0 {
		return ""
	}
	first := found.Payouts[0]
	other := func(p types.Payout) bool { return p.Merchant != first.Merchant || !isLabel(query, p.CustomerLabel) }
	if slices.ContainsFunc(found.Payouts, other) {
		return ""
	}
	return withMerchant(customerAddress(first.CustomerLabel), first.Merchant)
}

// orderMatches are the orders that a text may mean, stored or not.
type orderMatches types.StoredOrders

// findOrders is the search for an order behind Pay, Records and the search box.
func findOrders(v *visit, scope client.Merchant, text string, limit int) (orderMatches, error) {
	found, err := scope.SearchOrders(v.Context(), text, client.Page{Limit: limit})
	if own := v.merchant.ID(); err == nil && own != "" && own != scope.ID() { // only one merchant's records can be searched so
		ofOwn, _ := v.merchant.SearchOrders(v.Context(), text, client.Page{Limit: limit}) // the page has the other results
		found.Unstored = ofOwn.Unstored
	}
	return orderMatches(found), err
}

func (m orderMatches) numbers() (all []string) {
	for _, o := range m.Orders {
		all = append(all, o.OrderNo)
	}
	return append(all, m.Unstored...)
}

// isOnlyMatch reports whether there is one match, and not by part of a nickname.
func isOnlyMatch(m orderMatches) bool { return len(m.Orders)+len(m.Unstored) == 1 && !m.Partial }

// ordersFound is how many of a customer's newest orders are listed above their payouts.
const ordersFound = 10

func (s *searchView) addOrders(v *visit, scope client.Merchant, everywhere bool) error {
	found, err := findOrders(v, scope, s.Query, ordersFound)
	for _, o := range found.Orders {
		row := newOrderRow(v, o)
		if everywhere {
			row.Shop, row.Placed = s.atMerchant(v, o.Merchant, o.PlacedAt)
		}
		s.Orders = append(s.Orders, row)
	}
	s.Unstored = found.Unstored
	s.OrderHead = &tableHead{Count: int64(len(s.Orders)), More: found.Next != ""}
	if s.OrderHead.More {
		all := url.Values{"q": {s.Query}, "merchant": {cmp.Or(s.Orders[0].Merchant, v.merchant.ID())}}
		s.OrderHead.Links = []choice{{Name: v.say("search.orders.all"), Href: Root + ordersPage.path + "?" + all.Encode()}}
	}
	return err
}

// atMerchant returns a merchant's name, and a time in its zone, as its own pages show it.
func (s *searchView) atMerchant(v *visit, id string, t *time.Time) (string, *moment) {
	name, there := s.profiles.visit(v, id)
	return name, there.at(t)
}

// merchantProfiles caches the profiles for a list that covers several merchants.
type merchantProfiles map[string]types.MerchantProfile

// visit returns a merchant's name, and v in its time zone.
func (p merchantProfiles) visit(v *visit, id string) (string, *visit) {
	profile, known := p[id]
	if !known && id != "" {
		m, _ := v.api.Merchant(id).Get(v.Context()) // without it the result has the ID and UTC
		profile, p[id] = m.Profile, m.Profile
	}
	there := *v
	if zone, err := time.LoadLocation(profile.Zone); err == nil {
		there.zone = zone
	}
	return cmp.Or(profile.Name, id), &there
}
