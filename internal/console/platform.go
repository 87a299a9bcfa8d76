package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/policy/provisional"
)

// platformHandler is the merchants of a platform, found by a part of their name or by the state
// of their service, and the form for a new one.
var platformHandler = Handler{
	Of: &PlatformPage, Actions: []string{"register"},
	Get:  showPlatform,
	Post: func(v *Visit) (any, error) { return OrShow(v, showPlatform)(register(v)) },
}

// The addresses of the platform's pages.
const (
	PlatformPath = Root + "/platform"
	ShopsPath    = PlatformPath + "/merchants/"
)

type platformView struct {
	Form      *Form
	States    []string
	State     string
	Search    string
	Merchants []shopRow
	Pager     *Pager
	OwnShops  bool         // see RunsOwnShops
	MayOwn    bool         // the person has a login, which can own the new merchant
	Profile   *profileForm // of a new merchant; nil for who cannot add one
}

// shopRow is a merchant in the list.
type shopRow struct {
	types.Balance
	Href string
}

// serviceStates are those that a list can be narrowed to, in the order of the form.
var serviceStates = []string{"", "open", "suspended", "closed", "none"}

func showPlatform(v *Visit) (any, error) {
	q := v.URL.Query()
	view := &platformView{
		Form: v.NewForm(), State: q.Get("service"), Search: strings.TrimSpace(q.Get("search")), States: serviceStates, MayOwn: v.Caller.User != "" && v.Can("assume-ownership"),
	}
	list, err := v.API.FindMerchants(v.Context(), client.MerchantFilter{Search: view.Search, Service: view.State},
		client.Page{Limit: MerchantsShown, Cursor: q.Get("cursor")})
	if err != nil {
		return nil, err
	}
	for _, m := range list.Merchants {
		view.Merchants = append(view.Merchants, shopRow{m, ShopsPath + Escape(m.Merchant)})
	}
	view.Pager, view.OwnShops = v.NewPager(list.Next), v.RunsOwnShops()
	if v.Can("put-merchant") {
		view.Profile, err = newProfileForm(v, types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", SelfAfterSales: true, WalletOpen: true})
	}
	return view, err
}

// KnownCodes are the choices of forms. A policy may name further modes and entity types.
var KnownCodes = map[string][]string{
	"mode":         {domain.ModePOPSOP, domain.ModeFBP, domain.ModeLOC, domain.ModeCard, domain.ModeSCF, domain.ModeFCS},
	"entity":       {domain.EntityJingxiEnterprise, domain.EntityJingxiSoleTrader, domain.EntitySmallShopSoleTrader, domain.EntityNaturalPerson},
	"payee_source": domain.PayeeSources(),
}

// profileForm is a merchant's profile with its choices, for the template "profile".
type profileForm struct {
	types.MerchantProfile
	Modes, Entities, Policies []string
	Folded                    bool // an owner of all shops needs none of it
}

// builtinChoice stands for the built-in policy of the currency that is typed beside it.
const builtinChoice = "builtin"

// newProfileForm offers the codes that are built in or that a policy names, and those that the
// profile has already: saving the form must not change them.
func newProfileForm(v *Visit, profile types.MerchantProfile) (*profileForm, error) {
	all, err := v.API.Policies(v.Context())
	if err != nil {
		return nil, err
	}
	f := &profileForm{MerchantProfile: profile, Modes: Distinct([]string{"", profile.Mode}, KnownCodes["mode"]), Entities: Distinct([]string{"", profile.EntityType}, KnownCodes["entity"])}
	f.Folded = v.RunsOwnShops()
	hasOwn := false
	for _, published := range all.Policies {
		p, err := PolicyIn(&published)
		if err != nil {
			return nil, err
		}
		f.Modes, f.Entities = Distinct(f.Modes, p.EligibleModes, p.IneligibleModes), Distinct(f.Entities, p.EligibleTypes, p.IneligibleTypes)
		if !provisional.IsPolicy(published.Name) {
			f.Policies = append(f.Policies, published.Name)
			hasOwn = hasOwn || !defaults.IsBuiltin(published.Name)
		}
	}
	isRegistered := profile.Policy != ""
	if first := cmp.Or(profile.Policy, policy.TemplateName); isRegistered || !hasOwn || slices.Contains(f.Policies, first) { // it may not be published yet
		f.Policies = Distinct([]string{first}, f.Policies)
	}
	if !isRegistered {
		f.Policies = append(f.Policies, builtinChoice)
	}
	return f, nil
}

// profileTyped is what a form says of a merchant.
func profileTyped(v *Visit) types.MerchantProfile {
	text := func(name string) string { return strings.TrimSpace(v.PostFormValue(name)) }
	return types.MerchantProfile{
		Name: text("name"), Mode: text("mode"), EntityType: text("entity_type"), Zone: text("zone"), Currency: strings.ToUpper(text("currency")), Policy: text("policy"),
		SelfAfterSales: text("self_after_sales") != "", WalletOpen: text("wallet_open") != "",
	}
}

// register adds a merchant, and shows the link that invites its owner.
func register(v *Visit) (any, error) {
	id, profile := v.Text("id"), profileTyped(v)
	warning, err := OwnershipWarning(v, v.Text("own") != "")
	if err != nil {
		return nil, err
	}
	if profile.Policy == builtinChoice {
		profile.Policy = defaults.BuiltinName(domain.Currency(profile.Currency))
	}
	if err := v.Confirm(Confirmation{Action: "register", Warning: warning, Facts: []KeyValue{
		v.Entered("platform.id", "id"), v.Fact("name", profile.Name), v.Fact("currency", profile.Currency), v.Fact("policy", profile.Policy),
		v.Entered("platform.phone", "phone"),
	}}); err != nil {
		return nil, err
	}
	owner := &types.Operator{ID: v.Text("owner"), Phone: v.Text("phone")}
	_, err = v.API.Merchant(id).Put(v.Context(), types.MerchantPut{Profile: profile, Owner: owner}, v.Key(""))
	if err != nil {
		return nil, err
	}
	if v.Text("own") != "" {
		return takeShop(v, id, profile.Policy)
	}
	if !v.Can("invite-member") { // this server has no logins
		return v.GoTo(ShopsPath + Escape(id))
	}
	return inviteOwner(v, id)
}

// takeShop makes the administrator the owner of a new merchant. It leads to the agreement, or to the set-up if
// there is no policy yet.
func takeShop(v *Visit, id, policyName string) (any, error) {
	if _, err := asOwner(v, id); err != nil {
		return nil, err
	}
	if _, err := v.API.Policy(v.Context(), policyName); client.IsNotFound(err) {
		return v.GoTo(WithMerchant(setupPath, id))
	}
	return v.GoTo(WithMerchant(Root+"/service", id))
}

func inviteOwner(v *Visit, merchant string) (any, error) {
	about, err := v.API.Merchant(merchant).Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.TurnTo(about)
	return Invite(v, types.Membership{Role: string(domain.RoleOwner), Merchant: merchant}, ShopsPath+Escape(merchant))
}
