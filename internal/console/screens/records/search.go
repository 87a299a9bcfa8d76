package records

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// searchHandler finds payouts, orders and cases by one value: the API decides what kind of value it is.
// A user who is bound to no merchant searches all of them.
var searchHandler = shell.Handler{Of: &shell.SearchPage, Get: showSearch}

// maxQuery is the longest value that the API searches for.
const maxQuery = 128

type searchView struct {
	Query   string
	Allowed bool
	Head    *display.TableHead
	Payouts []parts.RecordRow
	Pager   *display.Pager

	Orders    []parts.OrderRow
	OrderHead *display.TableHead
	Elsewhere []parts.OrderElsewhere
	Unstored  []string // see types.StoredOrders

	profiles parts.MerchantProfiles // of the merchants among the results
}

func showSearch(v *shell.Visit) (any, error) {
	view := &searchView{Query: pasted.Number(v.URL.Query().Get("q")), Allowed: v.Can("list-payouts"), profiles: parts.MerchantProfiles{}}
	if view.Query == "" || !view.Allowed {
		return view, nil
	}
	if utf8.RuneCountInString(view.Query) > maxQuery {
		return view, v.WrongField("q", "search.long", "n", maxQuery)
	}
	if to, err := findCase(v, view.Query); err != nil {
		return view, err
	} else if to != "" {
		return shell.Redirect(to), nil
	}
	scope, everywhere := v.Scope(), v.Caller.Merchant == ""
	found, err := scope.PayoutsPage(v.Context(), client.PayoutFilter{Search: view.Query, Totals: true}, client.Page{Limit: parts.RecordsShown, Cursor: v.URL.Query().Get("cursor")})
	if err != nil {
		return view, err
	}
	view.Pager = v.NewPager(found.Next)
	view.setPayouts(v, &found, everywhere)
	if len(view.Payouts) == 1 && strings.EqualFold(view.Payouts[0].PayoutNo, view.Query) {
		return shell.Redirect(view.Payouts[0].Href), nil
	}
	if len(view.Payouts) == 0 && !everywhere {
		no := strings.ToUpper(view.Query)
		if shop := v.ShopOfPayout(no); shop != nil {
			return shell.Redirect(shell.WithMerchant(shell.PayoutAddress(no), shop.Merchant.ID())), nil
		}
	}
	if to := customerFound(view.Query, &found); to != "" {
		return shell.Redirect(to), nil
	}
	if v.URL.Query().Has(shell.CursorParameter) || !v.Can("search-orders") { // the further pages are those of the payouts
		return view, nil
	}
	if !everywhere {
		view.Elsewhere = parts.OrdersElsewhere(v, view.Query, "elsewhere.open", parts.OrderAddress)
	}
	if err := view.addOrders(v, scope, everywhere); err != nil {
		return view, err
	}
	return view, view.addPayoutsOfOrder(v, everywhere)
}

func (s *searchView) setPayouts(v *shell.Visit, found *types.Payouts, everywhere bool) {
	s.Head, s.Payouts = payoutsHead(v, found.Totals), parts.RecordRows(v, found.Payouts)
	for i := range s.Payouts {
		if row := &s.Payouts[i]; everywhere {
			row.Href += "?merchant=" + url.QueryEscape(row.Merchant)
			row.Shop, row.Asked = s.atMerchant(v, row.Merchant, row.RequestedAt)
		}
	}
}

// addPayoutsOfOrder lists the newest payouts of the one order that was found by a value which payouts
// do not have, such as a tracking number or the end of its number.
func (s *searchView) addPayoutsOfOrder(v *shell.Visit, everywhere bool) error {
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
	found, err := merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: orderNo, Totals: true}, client.Page{Limit: parts.RecordsShown})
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
	return shell.WithMerchant(customerAddress(first.CustomerLabel), first.Merchant)
}

// isOnlyMatch reports whether there is one match, and not by part of a nickname.
func isOnlyMatch(m parts.OrderMatches) bool { return len(m.Orders)+len(m.Unstored) == 1 && !m.Partial }

func (s *searchView) addOrders(v *shell.Visit, scope client.Merchant, everywhere bool) error {
	found, err := parts.FindOrders(v, scope, s.Query, parts.OrdersFound)
	for _, o := range found.Orders {
		row := parts.NewOrderRow(v, o)
		if everywhere {
			row.Shop, row.Placed = s.atMerchant(v, o.Merchant, o.PlacedAt)
		}
		s.Orders = append(s.Orders, row)
	}
	s.Unstored = found.Unstored
	s.OrderHead = &display.TableHead{Count: int64(len(s.Orders)), More: found.Next != ""}
	if s.OrderHead.More {
		all := url.Values{"q": {s.Query}, "merchant": {cmp.Or(s.Orders[0].Merchant, v.Merchant.ID())}}
		s.OrderHead.Links = []display.Choice{{Name: v.Say("search.orders.all"), Href: shell.Root + shell.OrdersPage.Path + "?" + all.Encode()}}
	}
	return err
}

// atMerchant returns a merchant's name, and a time in its zone, as its own pages show it.
func (s *searchView) atMerchant(v *shell.Visit, id string, t *time.Time) (string, *shell.Moment) {
	name, there := s.profiles.Visit(v, id)
	return name, there.At(t)
}
