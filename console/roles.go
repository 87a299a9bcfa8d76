package console

import (
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

const rolesPath = "/roles"

// joinRoles lets the person who administers the ledger and owns its only shop use both roles at
// once. They are the owner, except on a page or for an operation that needs the administrator.
func (v *visit) joinRoles() error {
	roles := v.caller.Roles
	admin := slices.IndexFunc(roles, func(m types.Membership) bool { return m.Role == string(domain.RolePlatform) && m.Merchant == "" })
	owner := slices.IndexFunc(roles, func(m types.Membership) bool { return m.Role == string(domain.RoleOwner) })
	current := slices.Index(roles, v.role())
	if admin < 0 || owner < 0 || current != admin && current != owner || len(v.shops) > 1 {
		return nil
	}
	session, err := v.api.SwitchRole(v.Context(), types.RoleSwitch(roles[admin+owner-current]))
	if err != nil {
		return err
	}
	first, second := roleAccess{tokenOf(v.Request), v.api, v.caller}, roleAccess{token: session.Token}
	second.api, _ = v.c.clientFor(v.Request, second.token)
	if second.caller, err = second.api.Caller(v.Context()); err != nil {
		return err
	}
	shops := v.shops
	if current == owner {
		shops = v.firstShops(second.api)
	} else {
		first, second = second, first
	}
	if len(shops) != 1 || shops[0].Merchant != roles[owner].Merchant {
		return nil
	}
	v.shops, v.administrator, v.caller = shops, second.api, first.caller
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
	if v.administrator != nil {
		return len(v.caller.Roles) > 2
	}
	return len(v.caller.Roles) > 1
}

// rolesPage lets somebody with several roles choose one: after logging in, and at any time.
var rolesPage = page{
	name: "roles", path: rolesPath, needs: []string{"switch-role"},
	actions: []string{"switch"},
	get:     showRoles,
	post: func(v *visit) (any, error) {
		if err := v.useRole(roleIn(v.PostFormValue("as"))); err != nil {
			return v.roleChoices(), err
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
}

func showRoles(v *visit) (any, error) {
	view := v.roleChoices()
	if v.administrator != nil && !v.hasOtherRoles() {
		return redirect(view.To), nil
	}
	return view, nil
}

func (v *visit) roleChoices() *rolesView {
	view := &rolesView{To: inside(v.FormValue("to"))}
	for _, m := range v.caller.Roles {
		view.Roles = append(view.Roles, roleChoice{m, roleValue(m), m == v.role()})
	}
	return view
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
func (v *visit) useRole(m types.Membership) error {
	session, err := v.api.SwitchRole(v.Context(), types.RoleSwitch(m))
	if err == nil {
		v.c.keepToken(v.w, v.Request, session.Token, &session.ExpiresAt)
	}
	return err
}

// asOwner makes the administrator the owner of a merchant too, and returns the API as that owner.
// The browser keeps its role.
func (v *visit) asOwner(merchant string) (client.Merchant, error) {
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
