package login

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// rolesHandler lets somebody with several roles choose one: after logging in, and at any time.
var rolesHandler = shell.Handler{
	Of: &shell.RolesPage, Actions: []string{"switch"},
	Get: showRoles,
	Post: func(v *shell.Visit) (any, error) {
		if err := parts.UseRole(v, parts.RoleIn(v.PostFormValue("as"))); err != nil {
			return roleChoices(v), err
		}
		return shell.Redirect(shell.Inside(v.PostFormValue("to"))), nil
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

func showRoles(v *shell.Visit) (any, error) {
	view := roleChoices(v)
	if v.OwnShop != "" && !v.HasOtherRoles() {
		return shell.Redirect(view.To), nil
	}
	return view, nil
}

func roleChoices(v *shell.Visit) *rolesView {
	view := &rolesView{To: shell.Inside(v.FormValue("to"))}
	for _, m := range v.Caller.Roles {
		view.Roles = append(view.Roles, roleChoice{m, shell.RoleValue(m), m == v.Role(), workplaceName(v, m.Merchant)})
	}
	return view
}

// workplaceName also knows the shops that the person can read only in another role.
func workplaceName(v *shell.Visit, id string) string {
	for _, shop := range v.OtherShops() {
		if shop.Merchant.ID() == id {
			return shop.ShopName()
		}
	}
	return parts.MerchantName(v, id)
}
