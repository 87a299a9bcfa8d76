package console

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/remaining"
)

// handOverForm changes the owner of the page's merchant.
type handOverForm struct {
	Administrator bool // the person may hand over that role too
	Ticked        bool // and the ledger has no other merchant that would go with it
}

// changesSearched is how many of a merchant's latest access changes are searched for its founder.
const changesSearched = 200

func newHandOverForm(v *visit) (*handOverForm, error) {
	if !v.can("change-owner") {
		return nil, nil
	}
	founder, err := isFounder(v)
	ownsAnother := slices.ContainsFunc(v.caller.Roles, func(m types.Membership) bool {
		return m.Role == string(domain.RoleOwner) && m.Merchant != v.merchant.ID()
	})
	return &handOverForm{Administrator: founder && !ownsAnother, Ticked: v.oneShop()}, err
}

// isFounder reports whether the administrator owns the page's merchant, or did until they invited a
// successor or changed the owner.
func isFounder(v *visit) (bool, error) {
	if v.caller.User == "" || v.ownerRole(v.merchant.ID()).Role != "" {
		return v.caller.User != "", nil
	}
	members, err := v.api.Members(v.Context())
	i := slices.IndexFunc(members.Members, func(m types.Member) bool { return m.User == v.caller.User })
	if i < 0 {
		return false, err
	}
	log, err := v.merchant.AccessChanges(v.Context(), client.Page{Limit: changesSearched})
	return slices.ContainsFunc(log.Changes, func(c types.AccessChange) bool {
		return c.Role == string(domain.RoleOwner) && c.Login == members.Members[i].Person
	}), err
}

// handOver changes a merchant's owner, and shows the link with which the new one logs in. Both steps can
// be repeated, so a form that failed halfway can be sent again.
func handOver(v *visit, id string) (any, error) {
	shop := cmp.Or(v.administrator, v.api).Merchant(id)
	about, err := shop.Get(v.Context())
	if err != nil {
		return nil, err
	}
	v.turnTo(about)
	scope := "" // the server stores no logins, or the caller is an API key
	if v.can("revoke-token") {
		scope = types.HandOverShop
		if v.text("administrator") != "" {
			scope = types.HandOverLedger
		}
	}
	c, err := describeHandOver(v, shop, scope)
	if err != nil {
		return nil, err
	}
	if err := v.confirm(c); err != nil {
		return nil, err
	}
	if v.administrator != nil { // a founder's browser cannot leave the owner's role once it has ended
		if err := useRole(v, types.Membership{Role: string(domain.RolePlatform)}); err != nil {
			return nil, err
		}
	}
	if _, err := shop.ChangeOwner(v.Context(), types.Operator{ID: v.text("id"), Phone: v.text("phone")}, v.key("")); err != nil {
		return nil, err
	}
	if err := actAsAdministrator(v); err != nil {
		return nil, err
	}
	if scope == "" {
		return v.goTo(v.URL.Path)
	}
	link, err := shop.InviteMember(v.Context(), types.MemberInvite{Role: string(domain.RoleOwner), Account: v.text("id"), HandOver: scope})
	if err != nil {
		return nil, err
	}
	return showLink(v, link, shopsPath+escape(id))
}

// actAsAdministrator takes a founder's visit out of the owner's role, which has ended.
func actAsAdministrator(v *visit) error {
	if v.administrator == nil {
		return nil
	}
	caller, err := v.administrator.Caller(v.Context())
	if err != nil {
		return err
	}
	v.api, v.caller, v.administrator, v.owner = v.administrator, caller, nil, nil
	v.turnTo(v.about)
	return nil
}

// describeHandOver says what ends, what becomes of the administrator's role, and what remains.
func describeHandOver(v *visit, shop client.Merchant, scope string) (confirmation, error) {
	c := confirmation{Action: "change_owner", Danger: true, Everywhere: true, Facts: []keyValue{
		v.fact("merchant", v.shopName()), v.entered("hand_over.id", "id"), v.entered("hand_over.phone", "phone"),
	}}
	owner := types.Membership{Role: string(domain.RoleOwner), Merchant: shop.ID(), Account: v.about.Owner}
	c.Remaining = remaining.AfterHandOver(shop.ID(), remaining.AfterOwnerChange(remainingOf(v, owner)))
	if scope == "" {
		return c, nil
	}
	members, err := shop.Members(v.Context())
	if err != nil {
		return c, err
	}
	for _, m := range members.Members {
		if m.Membership == owner {
			c.Facts = append(c.Facts, keyValue{v.say("hand_over.login"), m.User})
		}
	}
	effects := []string{v.say("hand_over.ends")}
	if i := slices.IndexFunc(v.caller.Roles, administers); scope == types.HandOverLedger && i >= 0 {
		effects = append(effects, v.say("hand_over.leaves"))
		c.Remaining = remaining.AfterLedgerHandOver(shop.ID(), c.Remaining, remainingOf(v, v.caller.Roles[i]))
	} else {
		founder, err := isFounder(v)
		if err != nil {
			return c, err
		}
		if founder {
			effects = append(effects, v.say("hand_over.stays"))
		}
		warning, err := ownershipWarning(v, false)
		if err != nil {
			return c, err
		}
		effects = append(effects, warning)
	}
	c.Warning = strings.TrimSpace(strings.Join(effects, " "))
	return c, nil
}
