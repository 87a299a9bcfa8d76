package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

const RolesPath = "/roles"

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

// rolesHandler lets somebody with several roles choose one: after logging in, and at any time.
var rolesHandler = Handler{
	Of: &RolesPage, Actions: []string{"switch"},
	Get: showRoles,
	Post: func(v *Visit) (any, error) {
		if err := UseRole(v, RoleIn(v.PostFormValue("as"))); err != nil {
			return roleChoices(v), err
		}
		return Redirect(Inside(v.PostFormValue("to"))), nil
	},
}

type rolesView struct {
	To    string
	Roles []roleChoice
}

type roleChoice struct {
	types.Membership
	Value   string // ROLE/MERCHANT/ACCOUNT, each escaped
	Current bool
	Shop    string // the merchant's name
}

func showRoles(v *Visit) (any, error) {
	view := roleChoices(v)
	if v.OwnShop != "" && !v.HasOtherRoles() {
		return Redirect(view.To), nil
	}
	return view, nil
}

func roleChoices(v *Visit) *rolesView {
	view := &rolesView{To: Inside(v.FormValue("to"))}
	for _, m := range v.Caller.Roles {
		view.Roles = append(view.Roles, roleChoice{m, RoleValue(m), m == v.Role(), workplaceName(v, m.Merchant)})
	}
	return view
}

// workplaceName also knows the shops that the person can read only in another role.
func workplaceName(v *Visit, id string) string {
	for _, shop := range v.OtherShops() {
		if shop.Merchant.ID() == id {
			return shop.ShopName()
		}
	}
	return MerchantName(v, id)
}

// RoleValue writes a role for a form.
func RoleValue(m types.Membership) string {
	return Escape(m.Role) + "/" + Escape(m.Merchant) + "/" + Escape(m.Account)
}

// RoleIn reads what roleValue writes. Merchant and account may be left out.
func RoleIn(value string) types.Membership {
	var parts [3]string
	for i, part := range strings.SplitN(value, "/", len(parts)) {
		parts[i], _ = url.PathUnescape(part) // a malformed part names no role
	}
	return types.Membership{Role: parts[0], Merchant: parts[1], Account: parts[2]}
}

// UseRole makes the browser's next requests use another role of its session.
func UseRole(v *Visit, m types.Membership) error {
	session, err := v.API.SwitchRole(v.Context(), types.RoleSwitch(m))
	if err == nil {
		v.Console.KeepToken(v.Writer, v.Request, session.Token, &session.ExpiresAt)
	}
	return err
}

// asOwner makes the administrator the owner of a merchant too, and returns the API as that owner.
// The browser keeps its role.
func asOwner(v *Visit, merchant string) (client.Merchant, error) {
	if _, err := v.API.Merchant(merchant).AssumeOwnership(v.Context()); err != nil {
		return client.Merchant{}, err
	}
	session, err := v.API.SwitchRole(v.Context(), types.RoleSwitch{Role: string(domain.RoleOwner), Merchant: merchant})
	if err != nil {
		return client.Merchant{}, err
	}
	api, _ := v.Console.ClientFor(v.Request, session.Token)
	return api.Merchant(merchant), nil
}
