package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/rails"
)

// payMatches is how many orders Pay lists; more digits narrow them down.
const payMatches = 20

// find lists the orders that the box's text may mean. It returns the address of the only one, but
// not for a link from another system: its order may just be missing, and is not the similar one.
func (p *payView) find(v *visit) (only string, err error) {
	if !v.can("search-orders") {
		return "", v.wrongField("order", "pay.unknown", "order", p.OrderNo)
	}
	found, err := v.merchant.SearchOrders(v.Context(), p.OrderNo, client.Page{Limit: payMatches})
	if number := pastedNumber(p.OrderNo); err == nil && len(found.Orders) == 0 && number != "" && number != p.OrderNo {
		found, err = v.merchant.SearchOrders(v.Context(), number, client.Page{Limit: payMatches})
	}
	if err != nil {
		return "", err
	}
	p.findElsewhere(v)
	switch {
	case len(found.Orders) == 0 && len(p.Elsewhere) > 0:
		return "", nil
	case len(found.Orders) == 0:
		p.Missing = v.missingOrder(cmp.Or(pastedNumber(p.OrderNo), p.OrderNo), found.UploadedAt)
		return "", v.wrongField("order", "pay.unknown", "order", p.OrderNo)
	case slices.ContainsFunc(found.Orders, func(o types.StoredOrder) bool { return o.OrderNo == p.OrderNo }):
		return "", v.wrongField("order", "pay.not_at_shop", "order", p.OrderNo)
	case len(found.Orders) == 1 && len(p.Elsewhere) == 0 && v.FormValue("find") != "":
		query := url.Values{"order": {found.Orders[0].OrderNo}, "entry": {p.Entry}}
		if p.External != "" {
			query.Set("external", p.External)
		}
		return Root + "/pay?" + query.Encode(), nil
	}
	for _, o := range found.Orders {
		p.Matches = append(p.Matches, v.orderRow(o))
	}
	p.MoreMatches = found.Next != ""
	return "", nil
}

// missingOrder says how current the orders are, and how to add one.
type missingOrder struct {
	Uploaded, Newest *moment
	Add              string // address of the form
	Message          string // for the owner, from somebody who cannot add orders
	Contact          bool   // the text looks like a phone or an e-mail address
}

func (v *visit) missingOrder(no string, uploaded *time.Time) *missingOrder {
	m := &missingOrder{Uploaded: v.at(uploaded), Add: Root + "/edit/order?new=" + url.QueryEscape(no)}
	m.Contact = pasted.AccountKind(no) == rails.KindAlipay
	if newest, _ := v.merchant.SearchOrders(v.Context(), "", client.Page{Limit: 1}); len(newest.Orders) > 0 { // only a hint
		m.Newest = v.at(newest.Orders[0].PlacedAt)
	}
	if v.caller.Role == string(domain.RoleAgent) {
		m.Message = v.say("pay.missing.message", "order", no, "link", originOf(v.Request)+withMerchant(m.Add, v.merchant.ID()))
	}
	return m
}

// pastedNumber is an order number without what a chat adds: a label, spaces, wide digits and
// a full stop.
func pastedNumber(text string) string {
	if _, err := rails.ParseAccount(text); err == nil {
		return text
	}
	text = width.Fold.String(text)
	return strings.TrimFunc(strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) || unicode.Is(unicode.Cf, c) {
			return -1
		}
		return c
	}, text[strings.LastIndex(text, ":")+1:]), unicode.IsPunct)
}
