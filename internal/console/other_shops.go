package console

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// OtherShopsSearched limits the queries of one page.
const OtherShopsSearched = 12

// OrderElsewhere is an order of another shop that the person works for.
type OrderElsewhere struct {
	OrderRow
	Href   string
	Action string // the label of its button
	Role   string // to switch to first, as roleValue writes it; "" if the link suffices
}

// OrdersElsewhere searches the person's other shops, each in the role that they have there. to returns
// the address of an order. A shop that cannot be searched is left out.
func OrdersElsewhere(v *Visit, text, action string, to func(orderNo string) string) (all []OrderElsewhere) {
	session := RoleAccess{API: v.API, Caller: v.Caller}
	searched := []string{v.Merchant.ID()}
	for _, role := range v.Caller.Roles {
		pays := role.Role == string(domain.RoleOwner) || role.Role == string(domain.RoleAgent)
		if !pays || slices.Contains(searched, role.Merchant) || len(searched) > OtherShopsSearched {
			continue
		}
		searched = append(searched, role.Merchant)
		orders, err := searchAs(v, session, role, text)
		if err != nil {
			v.Console.Options.Log.InfoContext(v.Context(), "console: cannot search another shop", "merchant", role.Merchant, "error", err)
		}
		for _, o := range orders {
			o.Href, o.Action = WithMerchant(to(o.OrderNo), role.Merchant), v.Say(action, "shop", o.Shop)
			if v.OwnShop == "" || role.Role != string(domain.RoleOwner) { // see joinRoles
				o.Role = RoleValue(role)
			}
			all = append(all, o)
		}
	}
	return all
}

func searchAs(v *Visit, session RoleAccess, role types.Membership, text string) (all []OrderElsewhere, err error) {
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

// findElsewhere lists the orders of other shops that the Pay form's box may mean.
func (p *payView) findElsewhere(v *Visit) {
	if p.InPanel {
		return
	}
	p.Elsewhere = OrdersElsewhere(v, p.OrderNo, "elsewhere.pay", func(no string) string {
		query := url.Values{"order": {no}, "entry": {p.Entry}}
		if p.External != "" {
			query.Set("external", p.External)
		}
		return Root + "/pay?" + query.Encode()
	})
	for i := range p.Elsewhere {
		if o := &p.Elsewhere[i]; !o.Pay || o.Closed {
			o.Href = WithMerchant(OrderAddress(o.OrderNo), o.Merchant)
			o.Action = v.Say("elsewhere.open", "shop", o.Shop)
		}
	}
}

// OrderAddress is that of an order's page.
func OrderAddress(no string) string { return Root + "/orders/" + Escape(no) }

// OwnsEveryShop reports whether an administrator owns each merchant, and there are few enough to visit all.
func (v *Visit) OwnsEveryShop() bool {
	isOthers := func(shop types.Balance) bool { return v.OwnerRole(shop.Merchant).Role == "" }
	return v.OwnShop != "" && len(v.Shops) > 1 && len(v.Shops) <= shopsInSwitcher && !slices.ContainsFunc(v.Shops, isOthers)
}

// RunsOwnShops reports whether the administrator is the owner of all there is, and so needs no platform.
func (v *Visit) RunsOwnShops() bool {
	ownsTheOnlyShop := v.Administrator != nil && v.OneShop()
	return ownsTheOnlyShop || v.OwnsEveryShop()
}

// ownShopsUnder names the shops that a policy's limits hold for, if the person owns several and all.
func ownShopsUnder(v *Visit, policy string) (names string, err error) {
	if !v.OwnsEveryShop() {
		return "", nil
	}
	for _, shop := range v.Shops {
		about, err := cmp.Or(v.Administrator, v.API).Merchant(shop.Merchant).Get(v.Context())
		if err != nil {
			return "", err
		}
		name := cmp.Or(about.Profile.Name, about.ID)
		switch {
		case about.Profile.Policy != policy:
		case names == "":
			names = name
		default:
			names = v.Say("list", "one", names, "other", name)
		}
	}
	return names, nil
}

// useOwnZone shows an owner of every shop their local time while none is selected.
func (v *Visit) useOwnZone() {
	if !v.OwnsEveryShop() {
		return
	}
	profile, _ := v.LeadingProfile() // without it the zone is UTC, and Health still opens
	if zone, err := time.LoadLocation(profile.Zone); err == nil {
		v.Zone = zone
	}
}

// hasMarketplace reports whether the person works on merchants that are not their own.
func (v *Visit) hasMarketplace() bool { return !v.OneShop() && !v.OwnsEveryShop() }

// OwnerRole is zero unless the person owns the merchant.
func (v *Visit) OwnerRole(merchant string) types.Membership {
	for _, role := range v.Caller.Roles {
		if role.Role == string(domain.RoleOwner) && role.Merchant == merchant {
			return role
		}
	}
	return types.Membership{}
}

// soleOwner returns the administrator who owns every merchant; "" if nobody does, or the person may not know.
func soleOwner(v *Visit) (string, error) {
	if !v.Can("list-all-members") {
		return "", nil
	}
	all, err := v.API.Members(v.Context())
	return all.SoleOwner, err
}

// OwnershipWarning says what changes if a merchant goes to the person, or else to another owner.
func OwnershipWarning(v *Visit, own bool) (string, error) {
	sole, err := soleOwner(v)
	switch {
	case err != nil || sole == "":
		return "", err
	case own && sole == v.Caller.User:
		return v.Say("platform.register.yours"), nil
	}
	return v.Say("platform.register.roles", "login", sole), nil
}

// confirmNewOwner asks before an invitation that would end one person's ownership of every merchant.
func confirmNewOwner(v *Visit, m types.Membership) error {
	if m.Role != string(domain.RoleOwner) {
		return nil
	}
	warning, err := OwnershipWarning(v, false)
	if err != nil || warning == "" {
		return err
	}
	return v.Confirm(Confirmation{Action: "hand_over", Facts: FactsOf(v, m), Warning: warning, Everywhere: true})
}
