package admin

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy"
)

// merchantHandler is one merchant as the platform knows it: where it stands, what it is, and what
// its policy asks of who opens the service.
var merchantHandler = shell.Handler{
	Of: &shell.MerchantPage, Actions: []string{"invite", "profile", "suspend", "reinstate", "owner", "own", "change_owner"},
	Get: func(v *shell.Visit) (any, error) { return showMerchant(v) },
	Post: func(v *shell.Visit) (any, error) {
		again := parts.OrShow(v, func(v *shell.Visit) (any, error) { return showMerchant(v) })
		if v.Action() == "owner" {
			return again(inviteOwner(v, v.PathValue("id")))
		}
		if v.Action() == "own" {
			return again(ownMerchant(v, v.PathValue("id")))
		}
		if v.Action() == "change_owner" {
			return again(handOver(v, v.PathValue("id")))
		}
		err := actOnMerchant(v)
		if err != nil {
			return again(nil, err)
		}
		return v.GoTo(v.URL.Path)
	},
}

type merchantView struct {
	types.Merchant
	Form         *display.Form
	State        string // of the service, as its label has it
	Owes         bool
	AgreedAt     *shell.Moment
	Rules        []display.KeyValue // that its policy has about who may open the service
	Invites      bool               // buttons for who may
	InvitesOwner bool
	MayOwn       bool // its owner has no login
	Suspends     bool
	HandOver     *handOverForm // nil for who cannot change the owner
	Edit         *profileForm  // nil for who cannot change the profile
	Links        []display.Choice
}

func (m *merchantView) PageTitle(*shell.Visit) string {
	if m.Profile.Name != "" {
		return m.Profile.Name
	}
	return m.ID
}

func showMerchant(v *shell.Visit) (*merchantView, error) {
	m, err := v.API.Merchant(v.PathValue("id")).Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.TurnTo(m)
	view := &merchantView{
		Merchant: m, Form: v.NewForm(), State: strings.TrimPrefix(m.Service.State, "none"), Owes: !display.IsZero(m.Arrears), AgreedAt: v.At(m.Service.AgreedAt),
		Invites: v.Can("invite-merchant") && !m.Invited, InvitesOwner: v.Can("invite-member") && v.Administrator == nil, Suspends: v.Can("suspend-merchant"),
	}
	if view.HandOver, err = newHandOverForm(v); err != nil {
		return nil, err
	}
	for _, p := range []*shell.Page{&shell.WalletPage, &shell.RecordsPage, &shell.TeamPage, &shell.ReportPage, &shell.TodoPage, &shell.WebhooksPage} {
		if v.Open(p) {
			view.Links = append(view.Links, display.Choice{Name: v.Say(p.Name + ".title"), Href: shell.Root + p.Path + "?merchant=" + display.Escape(m.ID)})
		}
	}
	if v.Administrator == nil && v.OwnShop != "" && v.Caller.User != "" {
		members, err := v.Merchant.Members(v.Context())
		if err != nil {
			return nil, err
		}
		view.MayOwn = !slices.ContainsFunc(members.Members, func(m types.Member) bool { return m.Role == string(domain.RoleOwner) })
	}
	if v.Can("put-merchant") {
		if view.Edit, err = newProfileForm(v, m.Profile); err != nil {
			return nil, err
		}
	}
	view.Rules, err = eligibility(v, v.About.Profile.Policy)
	return view, err
}

// ownMerchant makes the administrator the owner of a merchant that was registered without saying so.
func ownMerchant(v *shell.Visit, id string) (any, error) {
	if err := v.Confirm(shell.Confirmation{Action: "own", Facts: []display.KeyValue{v.Fact("merchant", id)}}); err != nil {
		return nil, err
	}
	if _, err := v.API.Merchant(id).AssumeOwnership(v.Context()); err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// eligibility is what a policy says of who may open the service. A merchant may name one that
// is not published yet.
func eligibility(v *shell.Visit, name string) (rules []display.KeyValue, err error) {
	published, err := v.API.Policy(v.Context(), name)
	if err != nil {
		if client.IsNotFound(err) {
			err = nil
		}
		return nil, err
	}
	p, err := shell.PolicyIn(&published)
	who := policy.Keys()[0].Section // what a policy begins with
	return slices.DeleteFunc(parts.Values(v, &p), func(line display.KeyValue) bool {
		return !slices.ContainsFunc(policy.Keys(), func(k policy.Key) bool { return k.Name == line.Key && k.Section == who })
	}), err
}

// actOnMerchant does what the pressed button says.
func actOnMerchant(v *shell.Visit) error {
	m := v.API.Merchant(v.PathValue("id"))
	switch v.Action() {
	case "invite":
		if err := v.Confirm(shell.Confirmation{Action: "invite", Facts: []display.KeyValue{v.Fact("merchant", m.ID()), v.Entered("merchant.invite.why", "why")}}); err != nil {
			return err
		}
		_, err := m.Invite(v.Context(), strings.TrimSpace(v.PostFormValue("why")), v.Key(""))
		return err
	case "suspend", "reinstate":
		send, suspends := m.Reinstate, v.Action() == "suspend"
		if suspends {
			send = m.Suspend
		}
		if err := v.Confirm(shell.Confirmation{Action: v.Action(), Facts: []display.KeyValue{v.Fact("merchant", m.ID()), v.Entered("payment.why", "why")}, Danger: suspends}); err != nil {
			return err
		}
		_, err := send(v.Context(), strings.TrimSpace(v.PostFormValue("why")), v.Key(""))
		return err
	case "profile":
		now, err := m.Get(v.Context())
		if err != nil {
			return err
		}
		e, err := v.Edit()
		if err != nil {
			return err
		}
		patch := patchOf(profileTyped(e.Form))
		if *patch.WalletOpen == now.Profile.WalletOpen { // an empty box closes no wallet that was never called open
			patch.WalletOpen = nil
		}
		saved, err := m.Change(v.Context(), patch, v.Key(""))
		return e.Saved(saved.Replayed, err)
	}
	return v.Wrong("problem.action")
}

// patchOf sets every field of a profile.
func patchOf(p types.MerchantProfile) types.MerchantPatch {
	return types.MerchantPatch{
		Name: &p.Name, Mode: &p.Mode, EntityType: &p.EntityType, Zone: &p.Zone, Currency: &p.Currency, Policy: &p.Policy,
		SelfAfterSales: &p.SelfAfterSales, WalletOpen: &p.WalletOpen,
	}
}

// handOverForm changes the owner of the page's merchant.
type handOverForm struct {
	Administrator bool // the person may hand over that role too
	Ticked        bool // and the ledger has no other merchant that would go with it
}

// changesSearched is how many of a merchant's latest access changes are searched for its founder.
const changesSearched = 200

func newHandOverForm(v *shell.Visit) (*handOverForm, error) {
	if !v.Can("change-owner") {
		return nil, nil
	}
	founder, err := isFounder(v)
	ownsAnother := slices.ContainsFunc(v.Caller.Roles, func(m types.Membership) bool {
		return m.Role == string(domain.RoleOwner) && m.Merchant != v.Merchant.ID()
	})
	return &handOverForm{Administrator: founder && !ownsAnother, Ticked: v.OneShop()}, err
}

// isFounder reports whether the administrator owns the page's merchant, or did until they invited a
// successor or changed the owner.
func isFounder(v *shell.Visit) (bool, error) {
	if v.Caller.User == "" || v.OwnerRole(v.Merchant.ID()).Role != "" {
		return v.Caller.User != "", nil
	}
	members, err := v.API.Members(v.Context())
	i := slices.IndexFunc(members.Members, func(m types.Member) bool { return m.User == v.Caller.User })
	if i < 0 {
		return false, err
	}
	log, err := v.Merchant.AccessChanges(v.Context(), client.Page{Limit: changesSearched})
	return slices.ContainsFunc(log.Changes, func(c types.AccessChange) bool {
		return c.Role == string(domain.RoleOwner) && c.Login == members.Members[i].Person
	}), err
}

// handOver changes a merchant's owner, and shows the link with which the new one logs in. Both steps can
// be repeated, so a form that failed halfway can be sent again.
func handOver(v *shell.Visit, id string) (any, error) {
	shop := cmp.Or(v.Administrator, v.API).Merchant(id)
	about, err := shop.Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.TurnTo(about)
	scope := "" // the server stores no logins, or the caller is an API key
	if v.Can("revoke-token") {
		scope = types.HandOverShop
		if v.Text("administrator") != "" {
			scope = types.HandOverLedger
		}
	}
	c, err := describeHandOver(v, shop, scope)
	if err != nil {
		return nil, err
	}
	if err := v.Confirm(c); err != nil {
		return nil, err
	}
	if v.Administrator != nil { // a founder's browser cannot leave the owner's role once it has ended
		if err := parts.UseRole(v, types.Membership{Role: string(domain.RolePlatform)}); err != nil {
			return nil, err
		}
	}
	if _, err := shop.ChangeOwner(v.Context(), types.Operator{ID: v.Text("id"), Phone: v.Text("phone")}, v.Key("")); err != nil {
		return nil, err
	}
	if err := actAsAdministrator(v); err != nil {
		return nil, err
	}
	if scope == "" {
		return v.GoTo(v.URL.Path)
	}
	link, err := shop.InviteMember(v.Context(), types.MemberInvite{Role: string(domain.RoleOwner), Account: v.Text("id"), HandOver: scope})
	if err != nil {
		return nil, err
	}
	return parts.ShowLink(v, link, shell.ShopsPath+display.Escape(id))
}

// actAsAdministrator takes a founder's visit out of the owner's role, which has ended.
func actAsAdministrator(v *shell.Visit) error {
	if v.Administrator == nil {
		return nil
	}
	caller, err := v.Administrator.Caller(v.Context())
	if err != nil {
		return err
	}
	v.API, v.Caller, v.Administrator, v.Owner = v.Administrator, caller, nil, nil
	v.TurnTo(v.About)
	return nil
}

// describeHandOver says what ends, what becomes of the administrator's role, and what remains.
func describeHandOver(v *shell.Visit, shop client.Merchant, scope string) (shell.Confirmation, error) {
	c := shell.Confirmation{Action: "change_owner", Danger: true, Everywhere: true, Facts: []display.KeyValue{
		v.Fact("merchant", v.ShopName()), v.Entered("hand_over.id", "id"), v.Entered("hand_over.phone", "phone"),
	}}
	owner := types.Membership{Role: string(domain.RoleOwner), Merchant: shop.ID(), Account: v.About.Owner}
	c.Remaining = remaining.AfterHandOver(shop.ID(), remaining.AfterOwnerChange(parts.RemainingOf(v, owner)))
	if scope == "" {
		return c, nil
	}
	members, err := shop.Members(v.Context())
	if err != nil {
		return c, err
	}
	for _, m := range members.Members {
		if m.Membership == owner {
			c.Facts = append(c.Facts, display.KeyValue{Key: v.Say("hand_over.login"), Value: m.User})
		}
	}
	effects := []string{v.Say("hand_over.ends")}
	if i := slices.IndexFunc(v.Caller.Roles, shell.Administers); scope == types.HandOverLedger && i >= 0 {
		effects = append(effects, v.Say("hand_over.leaves"))
		c.Remaining = remaining.AfterLedgerHandOver(shop.ID(), c.Remaining, parts.RemainingOf(v, v.Caller.Roles[i]))
	} else {
		founder, err := isFounder(v)
		if err != nil {
			return c, err
		}
		if founder {
			effects = append(effects, v.Say("hand_over.stays"))
		}
		warning, err := parts.OwnershipWarning(v, false)
		if err != nil {
			return c, err
		}
		effects = append(effects, warning)
	}
	c.Warning = strings.TrimSpace(strings.Join(effects, " "))
	return c, nil
}
