package parts

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// RecordsShown is how many are on one page: enough to look through, and far below what a
// phone takes long to load.
const RecordsShown = 50

// RecordRow is one payout.
type RecordRow struct {
	types.Payout
	Asked *shell.Moment
	By    string
	Href  string
	Rule  string // that refused it
	Debt  string // what its customer is owed, in words
	Shop  string // its merchant, in a list of several
}

// RecordRows describes payouts for a list.
func RecordRows(v *shell.Visit, payouts []types.Payout) (rows []RecordRow) {
	profiles := MerchantProfiles{}
	for _, p := range payouts {
		rows = append(rows, RecordRow{Payout: p, Asked: On(v.At(p.RequestedAt), p.RequestedDay), By: Requester(v, &p), Href: shell.Root + "/records/" + display.Escape(p.PayoutNo)})
		row := &rows[len(rows)-1]
		if p.Status == string(domain.Refused) {
			row.Rule = RuleName(v, p.DecidingRule)
		}
		if p.Owed != nil {
			row.Debt = debtInWords(v, &p)
		}
		if v.CoversCurrency() {
			name, there := profiles.Visit(v, p.Merchant)
			row.Shop, row.Asked = name, On(there.At(p.RequestedAt), p.RequestedDay)
		}
	}
	return rows
}

// WithThe is a list that has one more, where it is not there yet.
func WithThe(one string, all ...string) []string {
	if one != "" && !slices.Contains(all, one) {
		all = append(all, one)
	}
	return all
}

// FirstAdministrator is the account that set-up creates. In a shop that runs its own ledger, it is no platform.
const FirstAdministrator = "platform/admin"

// Who is an actor as "role/account" says it: the account, and the role alone where there is
// none.
func Who(v *shell.Visit, actor string) string {
	if domain.ParseActor(actor).OnSeenLink() {
		return v.Label("role", string(domain.RoleCustomer)) // staff see every link that they send; the history says so
	}
	if IsOwnerAsAdministrator(v, actor) {
		return OwnerName(v)
	}
	if actor == FirstAdministrator {
		return v.Say("people.administrator")
	}
	role, id, _ := strings.Cut(v.WithOwnerID(actor), "/")
	if id == "" || id == role { // the set-up's own accounts
		return v.Label("role", role)
	}
	return id
}

// IsOwnerAsAdministrator reports whether an actor is the user, who owns this shop, in their other role.
// The console chooses the role for each action, so the two should not look like two people.
// That account passes from owner to owner, so once the shop has changed hands, it is called by its role.
func IsOwnerAsAdministrator(v *shell.Visit, actor string) bool {
	isActor := func(m types.Membership) bool { return m.Role+"/"+m.Account == actor }
	isFounder := v.About.FormerOwners == nil
	return actor == FirstAdministrator && isFounder && slices.ContainsFunc(v.Caller.Roles, isActor) && v.OwnerRole(v.About.ID).Role != ""
}

// OwnerName is what lists call the merchant's owner.
func OwnerName(v *shell.Visit) string {
	return Who(v, domain.Actor{Role: domain.RoleOwner, ID: v.About.Owner}.String())
}
