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
var searchHandler = Handler{Of: &SearchPage, Get: showSearch}

// maxQuery is the longest value that the API searches for.
const maxQuery = 128

type searchView struct {
	Query   string
	Allowed bool
	Head    *TableHead
	Payouts []RecordRow
	Pager   *Pager

	Orders    []OrderRow
	OrderHead *TableHead
	Elsewhere []OrderElsewhere
	Unstored  []string // see types.StoredOrders

	profiles MerchantProfiles // of the merchants among the results
}

func showSearch(v *Visit) (any, error) {
	view := &searchView{Query: pasted.Number(v.URL.Query().Get("q")), Allowed: v.Can("list-payouts"), profiles: MerchantProfiles{}}
	if view.Query == "" || !view.Allowed {
		return view, nil
	}
	if utf8.RuneCountInString(view.Query) > maxQuery {
		return view, v.WrongField("q", "search.long", "n", maxQuery)
	}
	if to, err := findCase(v, view.Query); err != nil {
		return view, err
	} else if to != "" {
		return Redirect(to), nil
	}
	scope, everywhere := v.Scope(), v.Caller.Merchant == ""
	found, err := scope.PayoutsPage(v.Context(), client.PayoutFilter{Search: view.Query, Totals: true}, client.Page{Limit: RecordsShown, Cursor: v.URL.Query().Get("cursor")})
	if err != nil {
		return view, err
	}
	view.Pager = v.NewPager(found.Next)
	view.setPayouts(v, &found, everywhere)
	if len(view.Payouts) == 1 && strings.EqualFold(view.Payouts[0].PayoutNo, view.Query) {
		return Redirect(view.Payouts[0].Href), nil
	}
	if len(view.Payouts) == 0 && !everywhere {
		no := strings.ToUpper(view.Query)
		if shop := v.ShopOfPayout(no); shop != nil {
			return Redirect(WithMerchant(PayoutAddress(no), shop.Merchant.ID())), nil
		}
	}
	if to := customerFound(view.Query, &found); to != "" {
		return Redirect(to), nil
	}
	if v.URL.Query().Has(CursorParameter) || !v.Can("search-orders") { // the further pages are those of the payouts
		return view, nil
	}
	if !everywhere {
		view.Elsewhere = OrdersElsewhere(v, view.Query, "elsewhere.open", OrderAddress)
	}
	if err := view.addOrders(v, scope, everywhere); err != nil {
		return view, err
	}
	return view, view.addPayoutsOfOrder(v, everywhere)
}

func (s *searchView) setPayouts(v *Visit, found *types.Payouts, everywhere bool) {
	s.Head, s.Payouts = payoutsHead(v, found.Totals), RecordRows(v, found.Payouts)
	for i := range s.Payouts {
		if row := &s.Payouts[i]; everywhere {
			row.Href += "?merchant=" + url.QueryEscape(row.Merchant)
			row.Shop, row.Asked = s.atMerchant(v, row.Merchant, row.RequestedAt)
		}
	}
}

// addPayoutsOfOrder lists the newest payouts of the one order that was found by a value which payouts
// do not have, such as a tracking number or the end of its number.
func (s *searchView) addPayoutsOfOrder(v *Visit, everywhere bool) error {
	if len(s.Payouts) > 0 || len(s.Orders)+len(s.Unstored) != 1 {
		return nil
	}
	merchant, orderNo := v.Merchant, ""
	if len(s.Orders) == 1 {
		merchant, orderNo = v.API.Merchant(cmp.Or(s.Orders[0].Merchant, v.Merchant.ID())), s.Orders[0].OrderNo
	} else {
		orderNo, s.Unstored = s.Unstored[0], nil
	}
	if orderNo == s.Query {
		return nil
	}
	found, err := merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: orderNo, Totals: true}, client.Page{Limit: RecordsShown})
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
	return WithMerchant(customerAddress(first.CustomerLabel), first.Merchant)
}

// OrderMatches are the orders that a text may mean, stored or not.
type OrderMatches types.StoredOrders

// FindOrders is the search for an order behind Pay, Records and the search box.
func FindOrders(v *Visit, scope client.Merchant, text string, limit int) (OrderMatches, error) {
	found, err := scope.SearchOrders(v.Context(), text, client.Page{Limit: limit})
	if own := v.Merchant.ID(); err == nil && own != "" && own != scope.ID() { // only one merchant's records can be searched so
		ofOwn, _ := v.Merchant.SearchOrders(v.Context(), text, client.Page{Limit: limit}) // the page has the other results
		found.Unstored = ofOwn.Unstored
	}
	return OrderMatches(found), err
}

// Numbers lists the stored orders first.
func (m OrderMatches) Numbers() (all []string) {
	for _, o := range m.Orders {
		all = append(all, o.OrderNo)
	}
	return append(all, m.Unstored...)
}

// isOnlyMatch reports whether there is one match, and not by part of a nickname.
func isOnlyMatch(m OrderMatches) bool { return len(m.Orders)+len(m.Unstored) == 1 && !m.Partial }

// OrdersFound is how many of a customer's newest orders are listed above their payouts.
const OrdersFound = 10

func (s *searchView) addOrders(v *Visit, scope client.Merchant, everywhere bool) error {
	found, err := FindOrders(v, scope, s.Query, OrdersFound)
	for _, o := range found.Orders {
		row := NewOrderRow(v, o)
		if everywhere {
			row.Shop, row.Placed = s.atMerchant(v, o.Merchant, o.PlacedAt)
		}
		s.Orders = append(s.Orders, row)
	}
	s.Unstored = found.Unstored
	s.OrderHead = &TableHead{Count: int64(len(s.Orders)), More: found.Next != ""}
	if s.OrderHead.More {
		all := url.Values{"q": {s.Query}, "merchant": {cmp.Or(s.Orders[0].Merchant, v.Merchant.ID())}}
		s.OrderHead.Links = []Choice{{Name: v.Say("search.orders.all"), Href: Root + OrdersPage.Path + "?" + all.Encode()}}
	}
	return err
}

// atMerchant returns a merchant's name, and a time in its zone, as its own pages show it.
func (s *searchView) atMerchant(v *Visit, id string, t *time.Time) (string, *Moment) {
	name, there := s.profiles.Visit(v, id)
	return name, there.At(t)
}

// MerchantProfiles caches the profiles for a list that covers several merchants.
type MerchantProfiles map[string]types.MerchantProfile

// Visit returns a merchant's name, and v in its time zone.
func (p MerchantProfiles) Visit(v *Visit, id string) (string, *Visit) {
	profile, known := p[id]
	if !known && id != "" {
		m, _ := v.API.Merchant(id).Get(v.Context()) // without it the result has the ID and UTC
		profile, p[id] = m.Profile, m.Profile
	}
	there := *v
	if zone, err := time.LoadLocation(profile.Zone); err == nil {
		there.Zone = zone
	}
	return cmp.Or(profile.Name, id), &there
}
