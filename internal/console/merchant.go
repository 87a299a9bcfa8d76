package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// merchantHandler is one merchant as the platform knows it: where it stands, what it is, and what
// its policy asks of who opens the service.
var merchantHandler = handler{
	of: &merchantPage, actions: []string{"invite", "profile", "suspend", "reinstate", "owner", "own", "change_owner"},
	get: func(v *visit) (any, error) { return showMerchant(v) },
	post: func(v *visit) (any, error) {
		again := orShow(v, func(v *visit) (any, error) { return showMerchant(v) })
		if v.action() == "owner" {
			return again(inviteOwner(v, v.PathValue("id")))
		}
		if v.action() == "own" {
			return again(ownMerchant(v, v.PathValue("id")))
		}
		if v.action() == "change_owner" {
			return again(handOver(v, v.PathValue("id")))
		}
		err := actOnMerchant(v)
		if err != nil {
			return again(nil, err)
		}
		return v.goTo(v.URL.Path)
	},
}

type merchantView struct {
	types.Merchant
	Form         *form
	State        string // of the service, as its label has it
	Owes         bool
	AgreedAt     *moment
	Rules        []keyValue // that its policy has about who may open the service
	Invites      bool       // buttons for who may
	InvitesOwner bool
	MayOwn       bool // its owner has no login
	Suspends     bool
	HandOver     *handOverForm // nil for who cannot change the owner
	Edit         *profileForm  // nil for who cannot change the profile
	Links        []choice
}

// keyValue is a line of a policy.
type keyValue struct{ Key, Value string }

func (m *merchantView) title(*visit) string {
	if m.Profile.Name != "" {
		return m.Profile.Name
	}
	return m.ID
}

func showMerchant(v *visit) (*merchantView, error) {
	m, err := v.api.Merchant(v.PathValue("id")).Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.turnTo(m)
	view := &merchantView{
		Merchant: m, Form: v.newForm(), State: strings.TrimPrefix(m.Service.State, "none"), Owes: !isZero(m.Arrears), AgreedAt: v.at(m.Service.AgreedAt),
		Invites: v.can("invite-merchant") && !m.Invited, InvitesOwner: v.can("invite-member") && v.administrator == nil, Suspends: v.can("suspend-merchant"),
	}
	if view.HandOver, err = newHandOverForm(v); err != nil {
		return nil, err
	}
	for _, p := range []*page{&walletPage, &recordsPage, &teamPage, &reportPage, &todoPage, &webhooksPage} {
		if v.open(p) {
			view.Links = append(view.Links, choice{Name: v.say(p.name + ".title"), Href: Root + p.path + "?merchant=" + escape(m.ID)})
		}
	}
	if v.administrator == nil && v.ownShop != "" && v.caller.User != "" {
		members, err := v.merchant.Members(v.Context())
		if err != nil {
			return nil, err
		}
		view.MayOwn = !slices.ContainsFunc(members.Members, func(m types.Member) bool { return m.Role == string(domain.RoleOwner) })
	}
	if v.can("put-merchant") {
		if view.Edit, err = newProfileForm(v, m.Profile); err != nil {
			return nil, err
		}
	}
	view.Rules, err = eligibility(v, v.about.Profile.Policy)
	return view, err
}

// ownMerchant makes the administrator the owner of a merchant that was registered without saying so.
func ownMerchant(v *visit, id string) (any, error) {
	if err := v.confirm(confirmation{Action: "own", Facts: []keyValue{v.fact("merchant", id)}}); err != nil {
		return nil, err
	}
	if _, err := v.api.Merchant(id).AssumeOwnership(v.Context()); err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}

// eligibility is what a policy says of who may open the service. A merchant may name one that
// is not published yet.
func eligibility(v *visit, name string) (rules []keyValue, err error) {
	published, err := v.api.Policy(v.Context(), name)
	if err != nil {
		if client.IsNotFound(err) {
			err = nil
		}
		return nil, err
	}
	p, err := policyIn(&published)
	who := policy.Keys()[0].Section // what a policy begins with
	return slices.DeleteFunc(values(v, &p), func(line keyValue) bool {
		return !slices.ContainsFunc(policy.Keys(), func(k policy.Key) bool { return k.Name == line.Key && k.Section == who })
	}), err
}

func policyIn(published *types.PolicyVersion) (domain.Policy, error) {
	return policy.ReadJSON(published.Policy)
}

// actOnMerchant does what the pressed button says.
func actOnMerchant(v *visit) error {
	m := v.api.Merchant(v.PathValue("id"))
	switch v.action() {
	case "invite":
		if err := v.confirm(confirmation{Action: "invite", Facts: []keyValue{v.fact("merchant", m.ID()), v.entered("merchant.invite.why", "why")}}); err != nil {
			return err
		}
		_, err := m.Invite(v.Context(), strings.TrimSpace(v.PostFormValue("why")), v.key(""))
		return err
	case "suspend", "reinstate":
		send, suspends := m.Reinstate, v.action() == "suspend"
		if suspends {
			send = m.Suspend
		}
		if err := v.confirm(confirmation{Action: v.action(), Facts: []keyValue{v.fact("merchant", m.ID()), v.entered("payment.why", "why")}, Danger: suspends}); err != nil {
			return err
		}
		_, err := send(v.Context(), strings.TrimSpace(v.PostFormValue("why")), v.key(""))
		return err
	case "profile":
		now, err := m.Get(v.Context())
		if err != nil {
			return err
		}
		e, err := v.edit()
		if err != nil {
			return err
		}
		patch := patchOf(profileTyped(e.form))
		if *patch.WalletOpen == now.Profile.WalletOpen { // an empty box closes no wallet that was never called open
			patch.WalletOpen = nil
		}
		saved, err := m.Change(v.Context(), patch, v.key(""))
		return e.saved(saved.Replayed, err)
	}
	return v.wrong("problem.action")
}

// patchOf sets every field of a profile.
func patchOf(p types.MerchantProfile) types.MerchantPatch {
	return types.MerchantPatch{
		Name: &p.Name, Mode: &p.Mode, EntityType: &p.EntityType, Zone: &p.Zone, Currency: &p.Currency, Policy: &p.Policy,
		SelfAfterSales: &p.SelfAfterSales, WalletOpen: &p.WalletOpen,
	}
}
