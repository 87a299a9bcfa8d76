package parts

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// OrderElsewhere is an order of another shop that the person works for.
type OrderElsewhere struct {
	OrderRow
	Href   string
	Action string // the label of its button
	Role   string // to switch to first, as RoleValue writes it; "" if the link suffices
}

// OrdersElsewhere searches the person's other shops, each in the role that they have there. to returns
// the address of an order. A shop that cannot be searched is left out.
func OrdersElsewhere(v *shell.Visit, text, action string, to func(orderNo string) string) (all []OrderElsewhere) {
	session := shell.RoleAccess{API: v.API, Caller: v.Caller}
	searched := []string{v.Merchant.ID()}
	for _, role := range v.Caller.Roles {
		pays := role.Role == string(domain.RoleOwner) || role.Role == string(domain.RoleAgent)
		if !pays || slices.Contains(searched, role.Merchant) || len(searched) > shell.OtherShopsSearched {
			continue
		}
		searched = append(searched, role.Merchant)
		orders, err := searchAs(v, session, role, text)
		if err != nil {
			v.Console.Options.Log.InfoContext(v.Context(), "console: cannot search another shop", "merchant", role.Merchant, "error", err)
		}
		for _, o := range orders {
			o.Href, o.Action = shell.WithMerchant(to(o.OrderNo), role.Merchant), v.Say(action, "shop", o.Shop)
			if v.OwnShop == "" || role.Role != string(domain.RoleOwner) { // see joinRoles
				o.Role = shell.RoleValue(role)
			}
			all = append(all, o)
		}
	}
	return all
}

func searchAs(v *shell.Visit, session shell.RoleAccess, role types.Membership, text string) (all []OrderElsewhere, err error) {
	as, err := v.InRole(session, role)
	if err != nil || !slices.Contains(as.Caller.Operations, "search-orders") {
		return nil, err
	}
	shop := as.API.Merchant(role.Merchant)
	found, err := shop.SearchOrders(v.Context(), text, client.Page{Limit: OrdersFound})
	if err != nil || len(found.Orders) == 0 {
		return nil, err
	}
	about, err := shop.Get(v.Context())
	if err != nil {
		return nil, err
	}
	there := *v
	there.API, there.Caller = as.API, as.Caller
	there.TurnTo(about)
	for _, o := range found.Orders {
		row := NewOrderRow(&there, o)
		row.Shop = cmp.Or(about.Profile.Name, about.ID)
		all = append(all, OrderElsewhere{OrderRow: row})
	}
	return all, nil
}

// OrderAddress is that of an order's page.
func OrderAddress(no string) string { return shell.Root + "/orders/" + display.Escape(no) }

// Covered is the page's merchant, or all.
func Covered(v *shell.Visit) client.Merchant {
	if v.CoversCurrency() {
		return v.API.AllMerchants()
	}
	return v.Merchant
}

// InScope makes an address without a query cover all merchants, if this page does.
func InScope(v *shell.Visit, address string) string {
	if !v.CoversCurrency() {
		return address
	}
	return address + "?currency=" + url.QueryEscape(v.FormValue("currency"))
}

// AllCurrencies are those of all merchants; v.Shops has only the first few.
func AllCurrencies(v *shell.Visit) ([]string, error) {
	list, err := v.API.FindMerchants(v.Context(), client.MerchantFilter{Currencies: true}, client.Page{Limit: 1})
	return list.Currencies, err
}

// MerchantProfiles caches the profiles for a list that covers several merchants.
type MerchantProfiles map[string]types.MerchantProfile

// Visit returns a merchant's name, and v in its time zone.
func (p MerchantProfiles) Visit(v *shell.Visit, id string) (string, *shell.Visit) {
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
