// Package admin has the administration of merchants, connections and the service.
package admin

import (
	"cmp"
	"embed"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/policy/provisional"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{connectionsHandler, connectHandler, goLiveHandler, healthHandler, settingsHandler, merchantHandler, notificationsHandler, platformHandler, privacyHandler, setupHandler, webhooksHandler, webhookHandler}}

// platformHandler is the merchants of a platform, found by a part of their name or by the state
// of their service, and the form for a new one.
var platformHandler = shell.Handler{Of: &shell.PlatformPage, Actions: []string{"register"}, Get: showPlatform, Post: parts.Acting(register, showPlatform)}

type platformView struct {
	Form      *display.Form
	States    []string
	State     string
	Search    string
	Merchants []shopRow
	Pager     *display.Pager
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

func showPlatform(v *shell.Visit) (any, error) {
	q := v.URL.Query()
	view := &platformView{
		Form: v.NewForm(), State: q.Get("service"), Search: strings.TrimSpace(q.Get("search")), States: serviceStates, MayOwn: v.Caller.User != "" && v.Can("assume-ownership"),
	}
	list, err := v.API.FindMerchants(v.Context(), client.MerchantFilter{Search: view.Search, Service: view.State},
		client.Page{Limit: shell.MerchantsShown, Cursor: q.Get("cursor")})
	if err != nil {
		return nil, err
	}
	for _, m := range list.Merchants {
		view.Merchants = append(view.Merchants, shopRow{m, shell.ShopsPath + display.Escape(m.Merchant)})
	}
	view.Pager, view.OwnShops = v.NewPager(list.Next), v.RunsOwnShops()
	if v.Can("put-merchant") {
		view.Profile, err = newProfileForm(v, types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", SelfAfterSales: true, WalletOpen: true})
	}
	return view, err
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
func newProfileForm(v *shell.Visit, profile types.MerchantProfile) (*profileForm, error) {
	all, err := v.API.Policies(v.Context())
	if err != nil {
		return nil, err
	}
	f := &profileForm{MerchantProfile: profile, Modes: parts.Distinct([]string{"", profile.Mode}, display.KnownCodes["mode"]), Entities: parts.Distinct([]string{"", profile.EntityType}, display.KnownCodes["entity"])}
	f.Folded = v.RunsOwnShops()
	hasOwn := false
	for _, published := range all.Policies {
		p, err := shell.PolicyIn(&published)
		if err != nil {
			return nil, err
		}
		f.Modes, f.Entities = parts.Distinct(f.Modes, p.EligibleModes, p.IneligibleModes), parts.Distinct(f.Entities, p.EligibleTypes, p.IneligibleTypes)
		if !provisional.IsPolicy(published.Name) {
			f.Policies = append(f.Policies, published.Name)
			hasOwn = hasOwn || !defaults.IsBuiltin(published.Name)
		}
	}
	isRegistered := profile.Policy != ""
	if first := cmp.Or(profile.Policy, policy.TemplateName); isRegistered || !hasOwn || slices.Contains(f.Policies, first) { // it may not be published yet
		f.Policies = parts.Distinct([]string{first}, f.Policies)
	}
	if !isRegistered {
		f.Policies = append(f.Policies, builtinChoice)
	}
	return f, nil
}

// profileTyped is what a form says of a merchant.
func profileTyped(v *shell.Visit) types.MerchantProfile {
	text := func(name string) string { return strings.TrimSpace(v.PostFormValue(name)) }
	return types.MerchantProfile{
		Name: text("name"), Mode: text("mode"), EntityType: text("entity_type"), Zone: text("zone"), Currency: strings.ToUpper(text("currency")), Policy: text("policy"),
		SelfAfterSales: text("self_after_sales") != "", WalletOpen: text("wallet_open") != "",
	}
}

// register adds a merchant, and shows the link that invites its owner.
func register(v *shell.Visit) (any, error) {
	id, profile := v.Text("id"), profileTyped(v)
	warning, err := parts.OwnershipWarning(v, v.Text("own") != "")
	if err != nil {
		return nil, err
	}
	if profile.Policy == builtinChoice {
		profile.Policy = defaults.BuiltinName(domain.Currency(profile.Currency))
	}
	if err := v.Confirm(shell.Confirmation{Action: "register", Warning: warning, Facts: []display.KeyValue{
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
		return v.GoTo(shell.ShopsPath + display.Escape(id))
	}
	return inviteOwner(v, id)
}

// takeShop makes the administrator the owner of a new merchant. It leads to the agreement, or to the set-up if
// there is no policy yet.
func takeShop(v *shell.Visit, id, policyName string) (any, error) {
	if _, err := asOwner(v, id); err != nil {
		return nil, err
	}
	if _, err := v.API.Policy(v.Context(), policyName); client.IsNotFound(err) {
		return v.GoTo(shell.WithMerchant(setupPath, id))
	}
	return v.GoTo(shell.WithMerchant(shell.Root+"/service", id))
}

func inviteOwner(v *shell.Visit, merchant string) (any, error) {
	about, err := v.API.Merchant(merchant).Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.TurnTo(about)
	return parts.Invite(v, types.Membership{Role: string(domain.RoleOwner), Merchant: merchant}, shell.ShopsPath+display.Escape(merchant))
}

// settingsHandler lists the pages that are not for daily work.
var settingsHandler = shell.Handler{
	Of: &shell.SettingsPage,
	Get: func(v *shell.Visit) (any, error) {
		view := &settingsView{More: slices.DeleteFunc(v.Menu(), func(e shell.Entry) bool { return !e.UnderMore }), Developer: developerEntries(v)}
		for _, s := range shell.SettingsSections {
			pages := v.PagesOf(s)
			if len(pages) == 0 {
				continue
			}
			first := pages[0]
			view.Sections = append(view.Sections, shell.Entry{Name: first.Name, Words: v.Say(first.Name + ".title"), About: v.Say("settings." + s.Name + ".about"), Href: shell.Root + first.Path})
		}
		return view, nil
	},
}

type settingsView struct {
	More      []shell.Entry // of the menu, for a phone
	Sections  []shell.Entry
	Developer []shell.Entry
}

// developerEntries is empty unless the person has a single shop.
func developerEntries(v *shell.Visit) (all []shell.Entry) {
	if !v.IsSingleShop() {
		return nil
	}
	for _, p := range v.OpenPages(shell.DeveloperPages...) {
		all = append(all, shell.Entry{Words: v.Say(p.Name + ".title"), Href: shell.Root + p.Path})
	}
	return append(all,
		shell.Entry{Words: v.Say("team.automated.add"), Href: shell.Root + "/team?" + shell.DeveloperQuery + "=yes#automated"},
		shell.Entry{Words: v.Say("health.views"), Href: shell.Root + "/platform/health?" + shell.DeveloperQuery + "=yes#views"},
	)
}
