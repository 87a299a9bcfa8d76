package shell

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
)

// joinRoles lets an administrator who also owns shops work without switching roles. At one of their
// shops they are the owner, except on a page or for an operation that needs the administrator.
func (v *Visit) joinRoles() error {
	roles := v.Caller.Roles
	admin := slices.IndexFunc(roles, Administers)
	owned := slices.DeleteFunc(slices.Clone(roles), func(m types.Membership) bool { return m.Role != string(domain.RoleOwner) })
	if admin < 0 || len(owned) == 0 || !Administers(v.Role()) && !slices.Contains(owned, v.Role()) {
		return nil
	}
	session := RoleAccess{TokenOf(v.Request), v.API, v.Caller}
	second, err := v.InRole(session, roles[admin])
	if err != nil {
		return err
	}
	v.OwnShop, v.Caller = cmp.Or(v.Caller.Merchant, owned[0].Merchant), second.Caller
	if v.API, v.Horizon = v.Console.ClientFor(v.Request, second.token); v.Shops == nil {
		v.Shops = v.firstShops(v.API)
	}
	id := v.OwnShop
	if len(v.Shops) > 1 || v.shopsUnknown {
		if id, err = v.merchantOfPayout(); err != nil {
			return err
		}
		id = cmp.Or(id, v.PathValue("id"), v.chosenMerchant())
		wantsAll := v.URL.Query().Has("merchant") || v.CoversCurrency()
		staysAtShop := session.Caller.Merchant != "" && !wantsAll
		needsShop := !v.Open(v.Page) || v.Page.anyOwnShop || staysAtShop
		if id == "" && needsShop {
			id = v.OwnShop
		}
	}
	i := slices.IndexFunc(owned, func(m types.Membership) bool { return m.Merchant == id })
	if i < 0 {
		return nil
	}
	first, err := v.InRole(session, owned[i])
	if err != nil {
		return err
	}
	v.Owner, v.Administrator, v.Caller = first.API, second.API, first.Caller
	if !v.Open(v.Page) || v.Page.Name == "case" { // only the platform can decide every dispute
		first, second = second, first
	}
	v.Caller = first.Caller
	v.Caller.Operations = slices.Concat(first.Caller.Operations, second.Caller.Operations)
	v.API, v.Horizon = v.Console.clientWith(v.Request, first.token, func(operation string) string {
		if slices.Contains(first.Caller.Operations, operation) {
			return first.token
		}
		return second.token
	})
	return nil
}

// Administers reports whether a role is the administrator's.
func Administers(m types.Membership) bool {
	return m.Role == string(domain.RolePlatform) && m.Merchant == ""
}

// InRole is a session in one of its roles.
func (v *Visit) InRole(session RoleAccess, m types.Membership) (other RoleAccess, err error) {
	if session.Caller.Role == m.Role && session.Caller.Merchant == m.Merchant {
		return session, nil
	}
	switched, err := session.API.SwitchRole(v.Context(), types.RoleSwitch(m))
	if err != nil {
		return other, err
	}
	other.token = switched.Token
	other.API, _ = v.Console.ClientFor(v.Request, other.token)
	other.Caller, err = other.API.Caller(v.Context())
	return other, err
}

// RoleAccess is the API in one of a session's roles.
type RoleAccess struct {
	token  string
	API    *client.Client
	Caller types.Caller
}

// Role is the one in which the person acts.
func (v *Visit) Role() types.Membership {
	return types.Membership{Role: v.Caller.Role, Merchant: v.Caller.Merchant, Account: v.Caller.Subject}
}

// HasOtherRoles reports whether switching gives the person anything that they lack now.
func (v *Visit) HasOtherRoles() bool {
	if v.OwnShop != "" {
		return slices.ContainsFunc(v.Caller.Roles, func(m types.Membership) bool { return !Administers(m) && m.Role != string(domain.RoleOwner) })
	}
	return len(v.Caller.Roles) > 1
}

// RoleValue writes a role for a form.
func RoleValue(m types.Membership) string {
	return display.Escape(m.Role) + "/" + display.Escape(m.Merchant) + "/" + display.Escape(m.Account)
}

// WithOwnerID completes an actor that names the merchant's owner by role alone, as the CLI does.
func (v *Visit) WithOwnerID(actor string) string {
	if actor != string(domain.RoleOwner) {
		return actor
	}
	first := v.About.Owner
	if former := domain.Each(v.About.FormerOwners); len(former) > 0 {
		first = former[0]
	}
	return domain.Actor{Role: domain.RoleOwner, ID: first}.String()
}

// ownName is the user's login, but for an agent the account, as in every list.
func (v *Visit) ownName() string {
	if v.Caller.Role == string(domain.RoleAgent) || v.Caller.User == "" {
		return v.Caller.Subject
	}
	return v.Caller.User
}

// IsCaller reports whether an actor is the user.
func (v *Visit) IsCaller(actor string) bool {
	return v.WithOwnerID(actor) == v.Caller.Role+"/"+v.Caller.Subject
}
