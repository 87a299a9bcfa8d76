package console

import (
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

const rolesPath = "/roles"

// rolesPage lets somebody with several roles choose one: after logging in, and at any time.
var rolesPage = page{
	name: "roles", path: rolesPath, needs: []string{"switch-role"},
	actions: []string{"switch"},
	get:     showRoles,
	post: func(v *visit) (any, error) {
		if err := v.useRole(roleIn(v.PostFormValue("as"))); err != nil {
			view, _ := showRoles(v) // it cannot fail
			return view, err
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
	view := &rolesView{To: inside(v.FormValue("to"))}
	current := types.Membership{Role: v.caller.Role, Merchant: v.caller.Merchant, Account: v.caller.Subject}
	for _, m := range v.caller.Roles {
		view.Roles = append(view.Roles, roleChoice{m, roleValue(m), m == current})
	}
	return view, nil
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
		keepToken(v.w, v.Request, session.Token, &session.ExpiresAt)
	}
	return err
}

// switchRole is useRole for a role at a merchant, or at all ("").
func (v *visit) switchRole(role, merchant string) error {
	return v.useRole(types.Membership{Role: role, Merchant: merchant})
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
