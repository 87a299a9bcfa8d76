package shell

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// OtherShopsSearched limits the queries of one page.
const OtherShopsSearched = 12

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

// useOwnZone shows an owner of every shop their local time while none is selected.
func useOwnZone(v *Visit) {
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

// LeadingProfile gives the trend of all merchants its dates and first currency.
func (v *Visit) LeadingProfile() (types.MerchantProfile, error) {
	if len(v.Shops) == 0 {
		return types.MerchantProfile{}, nil
	}
	first, err := v.API.Merchant(v.Shops[0].Merchant).Get(v.Context())
	return first.Profile, err
}

// A browser has one role for all its tabs, so a tab that was left open may be about another shop.

var errOtherMerchantsForm = errors.New("the form is for another merchant")

// shopLink leads to a page of another shop of the person.
type shopLink struct {
	Href, Action string
	Role         string // as in otherShop
	heading      string
}

func (l *shopLink) PageTitle(*Visit) string { return l.heading }

func (s *otherShop) link(address, heading string) *shopLink {
	return &shopLink{Href: WithMerchant(address, s.Merchant.ID()), Action: s.Say("elsewhere.open", "shop", s.ShopName()), Role: s.Role, heading: heading}
}

// ShopOfPayout returns the other shop that has a payout, or nil.
func (v *Visit) ShopOfPayout(no string) *otherShop {
	if !domain.IsPayoutNo(no) {
		return nil
	}
	for _, shop := range v.OtherShops() {
		if _, err := shop.Merchant.Payout(v.Context(), no); err == nil {
			return &shop
		}
	}
	return nil
}

// showNotFound leads to the shop that has the page's payout, if there is one.
func (v *Visit) showNotFound(err error) {
	shop := v.ShopOfPayout(cmp.Or(strings.ToUpper(v.PathValue("payout")), domain.PayoutOfDispute(v.CaseID())))
	if shop == nil {
		v.Show(http.StatusNotFound, "nothing", nil, err)
		return
	}
	v.Show(http.StatusNotFound, "nothing", shop.link(v.URL.EscapedPath(), v.Say("elsewhere.payout", "shop", shop.ShopName())), nil)
}

// refuseOtherMerchantsForm leads back to the form, if the person works for its shop.
func (v *Visit) refuseOtherMerchantsForm() {
	var back any
	name := v.postedMerchant()
	for _, shop := range v.OtherShops() {
		if shop.Merchant.ID() == v.postedMerchant() {
			back, name = shop.link(v.Address(), v.Say("nothing.title")), shop.ShopName()
		}
	}
	v.Show(http.StatusUnprocessableEntity, "nothing", back, v.Wrong("problem.merchant", "merchant", name))
}

// home answers the console's root, and addresses that no page has.
var home = Page{Name: "root", Handler: Handler{Get: func(v *Visit) (any, error) {
	if v.URL.Path == Root+"/more" { // the earlier address of the settings
		return Redirect(Root + SettingsPath), nil
	}
	if v.URL.Path != Root && v.URL.Path != Root+"/" {
		return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
	}
	if v.Open(&ServicePage) && v.Merchant.ID() != "" && v.About.Service.State != "open" { // nothing else works before
		return Redirect(Root + ServicePage.Path), nil
	}
	return Redirect(Root + v.menuPages()[0].Path), nil
}}}

// merchantOfPayout is the merchant of the payout or case that the page's address names, so that a link
// to it works whichever merchant is selected. It is "" if there is none.
func (v *Visit) merchantOfPayout() (string, error) {
	no := cmp.Or(strings.ToUpper(v.PathValue("payout")), domain.PayoutOfDispute(v.CaseID()))
	if !domain.IsPayoutNo(no) || v.Method != http.MethodGet || !v.Can("list-payouts") {
		return "", nil
	}
	for p, err := range v.API.AllMerchants().Payouts(v.Context(), client.PayoutFilter{Search: no}) {
		if err != nil || p.PayoutNo == no { // the search also matches order and external numbers
			return p.Merchant, err
		}
	}
	return "", nil
}

// otherShop is a further shop of an owner or agent, whose tasks are theirs too.
type otherShop struct {
	*Visit
	Role string // to switch to before acting there, as RoleValue writes it; "" if that is not needed
}

// OtherShops is read once for a page: the menu counts their tasks as well. A shop that cannot be read
// is left out, and noted in v.UnreadShops.
func (v *Visit) OtherShops() []otherShop {
	if v.others != nil || v.Panel != nil {
		return v.others
	}
	v.others = []otherShop{}
	seen := []string{v.Merchant.ID()}
	for _, role := range v.Caller.Roles {
		if !worksIn(v, role) || slices.Contains(seen, role.Merchant) || len(seen) > OtherShopsSearched {
			continue
		}
		seen = append(seen, role.Merchant)
		shop, err := visitShop(v, role)
		if err != nil {
			v.Console.Options.Log.InfoContext(v.Context(), "console: cannot read the tasks of another shop", "merchant", role.Merchant, "error", err)
			v.UnreadShops = append(v.UnreadShops, role.Merchant)
			continue
		}
		v.others = append(v.others, shop)
	}
	return v.others
}

// worksIn reports whether the tasks of a role belong on the person's present To do. Whoever runs a
// marketplace looks at one merchant at a time.
func worksIn(v *Visit, role types.Membership) bool {
	pays := func(name string) bool { return name == string(domain.RoleOwner) || name == string(domain.RoleAgent) }
	if v.OwnShop != "" {
		return pays(role.Role) && v.RunsOwnShops()
	}
	return pays(role.Role) && pays(v.Caller.Role)
}

// visitShop reads a shop's tasks as if the person had opened its To do.
func visitShop(v *Visit, role types.Membership) (shop otherShop, err error) {
	r, err := http.NewRequestWithContext(v.Context(), http.MethodGet, WithMerchant(TodoAddress, role.Merchant), nil)
	if err != nil {
		return shop, err
	}
	r.Header, r.Host, r.RemoteAddr, r.TLS = v.Header, v.Host, v.RemoteAddr, v.TLS
	token := TokenOf(r)
	if v.OwnShop == "" || role.Role != string(domain.RoleOwner) { // see joinRoles
		switched, err := v.API.SwitchRole(v.Context(), types.RoleSwitch(role))
		if err != nil {
			return shop, err
		}
		token, shop.Role = switched.Token, RoleValue(role)
	}
	shop.Visit = &Visit{Request: r, Console: v.Console, Writer: v.Writer, Page: v.Console.PageNamed("todo"), Lang: v.Lang}
	shop.API, shop.Horizon = v.Console.ClientFor(r, token)
	if err := shop.Meet(); err != nil {
		return shop, err
	}
	_, err = shop.whatWaits()
	return shop, err
}
