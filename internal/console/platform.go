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
var platformHandler = handler{
	of: &platformPage, actions: []string{"register"},
	get:  showPlatform,
	post: func(v *visit) (any, error) { return orShow(v, showPlatform)(register(v)) },
}

const (
	platformPath = Root + "/platform"
	shopsPath    = platformPath + "/merchants/"
)

type platformView struct {
	Form      *form
	States    []string
	State     string
	Search    string
	Merchants []shopRow
	Pager     *pager
	OwnShops  bool         // see runsOwnShops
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

func showPlatform(v *visit) (any, error) {
	q := v.URL.Query()
	view := &platformView{
		Form: v.newForm(), State: q.Get("service"), Search: strings.TrimSpace(q.Get("search")), States: serviceStates, MayOwn: v.caller.User != "" && v.can("assume-ownership"),
	}
	list, err := v.api.FindMerchants(v.Context(), client.MerchantFilter{Search: view.Search, Service: view.State},
		client.Page{Limit: merchantsShown, Cursor: q.Get("cursor")})
	if err != nil {
		return nil, err
	}
	for _, m := range list.Merchants {
		view.Merchants = append(view.Merchants, shopRow{m, shopsPath + escape(m.Merchant)})
	}
	view.Pager, view.OwnShops = v.newPager(list.Next), v.runsOwnShops()
	if v.can("put-merchant") {
		view.Profile, err = newProfileForm(v, types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", SelfAfterSales: true, WalletOpen: true})
	}
	return view, err
}

// knownCodes are the choices of forms. A policy may name further modes and entity types.
var knownCodes = map[string][]string{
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
func newProfileForm(v *visit, profile types.MerchantProfile) (*profileForm, error) {
	all, err := v.api.Policies(v.Context())
	if err != nil {
		return nil, err
	}
	f := &profileForm{MerchantProfile: profile, Modes: distinct([]string{"", profile.Mode}, knownCodes["mode"]), Entities: distinct([]string{"", profile.EntityType}, knownCodes["entity"])}
	f.Folded = v.runsOwnShops()
	hasOwn := false
	for _, published := range all.Policies {
		p, err := policyIn(&published)
		if err != nil {
			return nil, err
		}
		f.Modes, f.Entities = distinct(f.Modes, p.EligibleModes, p.IneligibleModes), distinct(f.Entities, p.EligibleTypes, p.IneligibleTypes)
		if !provisional.IsPolicy(published.Name) {
			f.Policies = append(f.Policies, published.Name)
			hasOwn = hasOwn || !defaults.IsBuiltin(published.Name)
		}
	}
	isRegistered := profile.Policy != ""
	if first := cmp.Or(profile.Policy, policy.TemplateName); isRegistered || !hasOwn || slices.Contains(f.Policies, first) { // it may not be published yet
		f.Policies = distinct([]string{first}, f.Policies)
	}
	if !isRegistered {
		f.Policies = append(f.Policies, builtinChoice)
	}
	return f, nil
}

// profileTyped is what a form says of a merchant.
func profileTyped(v *visit) types.MerchantProfile {
	text := func(name string) string { return strings.TrimSpace(v.PostFormValue(name)) }
	return types.MerchantProfile{
		Name: text("name"), Mode: text("mode"), EntityType: text("entity_type"), Zone: text("zone"), Currency: strings.ToUpper(text("currency")), Policy: text("policy"),
		SelfAfterSales: text("self_after_sales") != "", WalletOpen: text("wallet_open") != "",
	}
}

// register adds a merchant, and shows the link that invites its owner.
func register(v *visit) (any, error) {
	id, profile := v.text("id"), profileTyped(v)
	warning, err := ownershipWarning(v, v.text("own") != "")
	if err != nil {
		return nil, err
	}
	if profile.Policy == builtinChoice {
		profile.Policy = defaults.BuiltinName(domain.Currency(profile.Currency))
	}
	if err := v.confirm(confirmation{Action: "register", Warning: warning, Facts: []keyValue{
		v.entered("platform.id", "id"), v.fact("name", profile.Name), v.fact("currency", profile.Currency), v.fact("policy", profile.Policy),
		v.entered("platform.phone", "phone"),
	}}); err != nil {
		return nil, err
	}
	owner := &types.Operator{ID: v.text("owner"), Phone: v.text("phone")}
	_, err = v.api.Merchant(id).Put(v.Context(), types.MerchantPut{Profile: profile, Owner: owner}, v.key(""))
	if err != nil {
		return nil, err
	}
	if v.text("own") != "" {
		return takeShop(v, id, profile.Policy)
	}
	if !v.can("invite-member") { // this server has no logins
		return v.goTo(shopsPath + escape(id))
	}
	return inviteOwner(v, id)
}

// takeShop makes the administrator the owner of a new merchant. It leads to the agreement, or to the set-up if
// there is no policy yet.
func takeShop(v *visit, id, policyName string) (any, error) {
	if _, err := asOwner(v, id); err != nil {
		return nil, err
	}
	if _, err := v.api.Policy(v.Context(), policyName); client.IsNotFound(err) {
		return v.goTo(withMerchant(setupPath, id))
	}
	return v.goTo(withMerchant(Root+"/service", id))
}

func inviteOwner(v *visit, merchant string) (any, error) {
	about, err := v.api.Merchant(merchant).Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.turnTo(about)
	return invite(v, types.Membership{Role: string(domain.RoleOwner), Merchant: merchant}, shopsPath+escape(merchant))
}
