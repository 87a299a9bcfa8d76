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

// otherShopsSearched limits the queries of one page.
const otherShopsSearched = 12

// orderElsewhere is an order of another shop that the person works for.
type orderElsewhere struct {
	orderRow
	Href   string
	Action string // the label of its button
	Role   string // to switch to first, as roleValue writes it; "" if the link suffices
}

// ordersElsewhere searches the person's other shops, each in the role that they have there. to returns
// the address of an order. A shop that cannot be searched is left out.
func ordersElsewhere(v *visit, text, action string, to func(orderNo string) string) (all []orderElsewhere) {
	session := roleAccess{api: v.api, caller: v.caller}
	searched := []string{v.merchant.ID()}
	for _, role := range v.caller.Roles {
		pays := role.Role == string(domain.RoleOwner) || role.Role == string(domain.RoleAgent)
		if !pays || slices.Contains(searched, role.Merchant) || len(searched) > otherShopsSearched {
			continue
		}
		searched = append(searched, role.Merchant)
		orders, err := searchAs(v, session, role, text)
		if err != nil {
			v.c.o.Log.InfoContext(v.Context(), "console: cannot search another shop", "merchant", role.Merchant, "error", err)
		}
		for _, o := range orders {
			o.Href, o.Action = withMerchant(to(o.OrderNo), role.Merchant), v.say(action, "shop", o.Shop)
			if v.ownShop == "" || role.Role != string(domain.RoleOwner) { // see joinRoles
				o.Role = roleValue(role)
			}
			all = append(all, o)
		}
	}
	return all
}

func searchAs(v *visit, session roleAccess, role types.Membership, text string) (all []orderElsewhere, err error) {
	as, err := v.inRole(session, role)
	if err != nil || !slices.Contains(as.caller.Operations, "search-orders") {
		return nil, err
	}
	shop := as.api.Merchant(role.Merchant)
	found, err := shop.SearchOrders(v.Context(), text, client.Page{Limit: ordersFound})
	if err != nil || len(found.Orders) == 0 {
		return nil, err
	}
	about, err := shop.Get(v.Context())
	if err != nil {
		return nil, err
	}
	there := *v
	there.api, there.caller = as.api, as.caller
	there.turnTo(about)
	for _, o := range found.Orders {
		row := newOrderRow(&there, o)
		row.Shop = cmp.Or(about.Profile.Name, about.ID)
		all = append(all, orderElsewhere{orderRow: row})
	}
	return all, nil
}

// findElsewhere lists the orders of other shops that the Pay form's box may mean.
func (p *payView) findElsewhere(v *visit) {
	if p.InPanel {
		return
	}
	p.Elsewhere = ordersElsewhere(v, p.OrderNo, "elsewhere.pay", func(no string) string {
		query := url.Values{"order": {no}, "entry": {p.Entry}}
		if p.External != "" {
			query.Set("external", p.External)
		}
		return Root + "/pay?" + query.Encode()
	})
	for i := range p.Elsewhere {
		if o := &p.Elsewhere[i]; !o.Pay || o.Closed {
			o.Href = withMerchant(orderAddress(o.OrderNo), o.Merchant)
			o.Action = v.say("elsewhere.open", "shop", o.Shop)
		}
	}
}

func orderAddress(no string) string { return Root + "/orders/" + escape(no) }

// ownsEveryShop reports whether an administrator owns each merchant, and there are few enough to visit all.
func (v *visit) ownsEveryShop() bool {
	isOthers := func(shop types.Balance) bool { return v.ownerRole(shop.Merchant).Role == "" }
	return v.ownShop != "" && len(v.shops) > 1 && len(v.shops) <= shopsInSwitcher && !slices.ContainsFunc(v.shops, isOthers)
}

// runsOwnShops reports whether the administrator is the owner of all there is, and so needs no platform.
func (v *visit) runsOwnShops() bool {
	ownsTheOnlyShop := v.administrator != nil && v.oneShop()
	return ownsTheOnlyShop || v.ownsEveryShop()
}

// ownShopsUnder names the shops that a policy's limits hold for, if the person owns several and all.
func ownShopsUnder(v *visit, policy string) (names string, err error) {
	if !v.ownsEveryShop() {
		return "", nil
	}
	for _, shop := range v.shops {
		about, err := cmp.Or(v.administrator, v.api).Merchant(shop.Merchant).Get(v.Context())
		if err != nil {
			return "", err
		}
		name := cmp.Or(about.Profile.Name, about.ID)
		switch {
		case about.Profile.Policy != policy:
		case names == "":
			names = name
		default:
			names = v.say("list", "one", names, "other", name)
		}
	}
	return names, nil
}

// useOwnZone shows an owner of every shop their local time while none is selected.
func (v *visit) useOwnZone() {
	if !v.ownsEveryShop() {
		return
	}
	profile, _ := v.leadingProfile() // without it the zone is UTC, and Health still opens
	if zone, err := time.LoadLocation(profile.Zone); err == nil {
		v.zone = zone
	}
}

// hasMarketplace reports whether the person works on merchants that are not their own.
func (v *visit) hasMarketplace() bool { return !v.oneShop() && !v.ownsEveryShop() }

// ownerRole is zero unless the person owns the merchant.
func (v *visit) ownerRole(merchant string) types.Membership {
	for _, role := range v.caller.Roles {
		if role.Role == string(domain.RoleOwner) && role.Merchant == merchant {
			return role
		}
	}
	return types.Membership{}
}

// soleOwner returns the administrator who owns every merchant; "" if nobody does, or the person may not know.
func soleOwner(v *visit) (string, error) {
	if !v.can("list-all-members") {
		return "", nil
	}
	all, err := v.api.Members(v.Context())
	return all.SoleOwner, err
}

// ownershipWarning says what changes if a merchant goes to the person, or else to another owner.
func ownershipWarning(v *visit, own bool) (string, error) {
	sole, err := soleOwner(v)
	switch {
	case err != nil || sole == "":
		return "", err
	case own && sole == v.caller.User:
		return v.say("platform.register.yours"), nil
	}
	return v.say("platform.register.roles", "login", sole), nil
}

// confirmNewOwner asks before an invitation that would end one person's ownership of every merchant.
func confirmNewOwner(v *visit, m types.Membership) error {
	if m.Role != string(domain.RoleOwner) {
		return nil
	}
	warning, err := ownershipWarning(v, false)
	if err != nil || warning == "" {
		return err
	}
	return v.confirm(confirmation{Action: "hand_over", Facts: factsOf(v, m), Warning: warning, Everywhere: true})
}
