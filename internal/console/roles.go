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

const rolesPath = "/roles"

// joinRoles lets an administrator who also owns shops work without switching roles. At one of their
// shops they are the owner, except on a page or for an operation that needs the administrator.
func (v *visit) joinRoles() error {
	roles := v.caller.Roles
	admin := slices.IndexFunc(roles, administers)
	owned := slices.DeleteFunc(slices.Clone(roles), func(m types.Membership) bool { return m.Role != string(domain.RoleOwner) })
	if admin < 0 || len(owned) == 0 || !administers(v.role()) && !slices.Contains(owned, v.role()) {
		return nil
	}
	session := roleAccess{tokenOf(v.Request), v.api, v.caller}
	second, err := v.inRole(session, roles[admin])
	if err != nil {
		return err
	}
	v.ownShop, v.caller = cmp.Or(v.caller.Merchant, owned[0].Merchant), second.caller
	if v.api, v.horizon = v.c.clientFor(v.Request, second.token); v.shops == nil {
		v.shops = v.firstShops(v.api)
	}
	id := v.ownShop
	if len(v.shops) > 1 || v.shopsUnknown {
		if id, err = v.merchantOfPayout(); err != nil {
			return err
		}
		id = cmp.Or(id, v.PathValue("id"), v.chosenMerchant())
		wantsAll := v.URL.Query().Has("merchant") || v.coversCurrency()
		staysAtShop := session.caller.Merchant != "" && !wantsAll
		needsShop := !v.open(v.page) || v.page.anyOwnShop || staysAtShop
		if id == "" && needsShop {
			id = v.ownShop
		}
	}
	i := slices.IndexFunc(owned, func(m types.Membership) bool { return m.Merchant == id })
	if i < 0 {
		return nil
	}
	first, err := v.inRole(session, owned[i])
	if err != nil {
		return err
	}
	v.owner, v.administrator, v.caller = first.api, second.api, first.caller
	if !v.open(v.page) || v.page.name == "case" { // only the platform can decide every dispute
		first, second = second, first
	}
	v.caller = first.caller
	v.caller.Operations = slices.Concat(first.caller.Operations, second.caller.Operations)
	v.api, v.horizon = v.c.clientWith(v.Request, first.token, func(operation string) string {
		if slices.Contains(first.caller.Operations, operation) {
			return first.token
		}
		return second.token
	})
	return nil
}

func administers(m types.Membership) bool {
	return m.Role == string(domain.RolePlatform) && m.Merchant == ""
}

// inRole is a session in one of its roles.
func (v *visit) inRole(session roleAccess, m types.Membership) (other roleAccess, err error) {
	if session.caller.Role == m.Role && session.caller.Merchant == m.Merchant {
		return session, nil
	}
	switched, err := session.api.SwitchRole(v.Context(), types.RoleSwitch(m))
	if err != nil {
		return other, err
	}
	other.token = switched.Token
	other.api, _ = v.c.clientFor(v.Request, other.token)
	other.caller, err = other.api.Caller(v.Context())
	return other, err
}

// roleAccess is the API in one of a session's roles.
type roleAccess struct {
	token  string
	api    *client.Client
	caller types.Caller
}

func (v *visit) role() types.Membership {
	return types.Membership{Role: v.caller.Role, Merchant: v.caller.Merchant, Account: v.caller.Subject}
}

// hasOtherRoles reports whether switching gives the person anything that they lack now.
func (v *visit) hasOtherRoles() bool {
	if v.ownShop != "" {
		return slices.ContainsFunc(v.caller.Roles, func(m types.Membership) bool { return !administers(m) && m.Role != string(domain.RoleOwner) })
	}
	return len(v.caller.Roles) > 1
}

// rolesHandler lets somebody with several roles choose one: after logging in, and at any time.
var rolesHandler = handler{
	of: &rolesPage, actions: []string{"switch"},
	get: showRoles,
	post: func(v *visit) (any, error) {
		if err := useRole(v, roleIn(v.PostFormValue("as"))); err != nil {
			return roleChoices(v), err
		}
		return redirect(inside(v.PostFormValue("to"))), nil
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

func showRoles(v *visit) (any, error) {
	view := roleChoices(v)
	if v.ownShop != "" && !v.hasOtherRoles() {
		return redirect(view.To), nil
	}
	return view, nil
}

func roleChoices(v *visit) *rolesView {
	view := &rolesView{To: inside(v.FormValue("to"))}
	for _, m := range v.caller.Roles {
		view.Roles = append(view.Roles, roleChoice{m, roleValue(m), m == v.role(), workplaceName(v, m.Merchant)})
	}
	return view
}

// workplaceName also knows the shops that the person can read only in another role.
func workplaceName(v *visit, id string) string {
	for _, shop := range v.otherShops() {
		if shop.merchant.ID() == id {
			return shop.shopName()
		}
	}
	return merchantName(v, id)
}

func roleValue(m types.Membership) string {
	return escape(m.Role) + "/" + escape(m.Merchant) + "/" + escape(m.Account)
}

// roleIn reads what roleValue writes. Merchant and account may be left out.
func roleIn(value string) types.Membership {
	var parts [3]string
	for i, part := range strings.SplitN(value, "/", len(parts)) {
		parts[i], _ = url.PathUnescape(part) // a malformed part names no role
	}
	return types.Membership{Role: parts[0], Merchant: parts[1], Account: parts[2]}
}

// useRole makes the browser's next requests use another role of its session.
func useRole(v *visit, m types.Membership) error {
	session, err := v.api.SwitchRole(v.Context(), types.RoleSwitch(m))
	if err == nil {
		v.c.keepToken(v.w, v.Request, session.Token, &session.ExpiresAt)
	}
	return err
}

// asOwner makes the administrator the owner of a merchant too, and returns the API as that owner.
// The browser keeps its role.
func asOwner(v *visit, merchant string) (client.Merchant, error) {
	if _, err := v.api.Merchant(merchant).AssumeOwnership(v.Context()); err != nil {
		return client.Merchant{}, err
	}
	session, err := v.api.SwitchRole(v.Context(), types.RoleSwitch{Role: string(domain.RoleOwner), Merchant: merchant})
	if err != nil {
		return client.Merchant{}, err
	}
	api, _ := v.c.clientFor(v.Request, session.Token)
	return api.Merchant(merchant), nil
}
