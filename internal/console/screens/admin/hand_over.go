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
)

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
