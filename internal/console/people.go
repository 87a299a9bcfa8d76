package console

import (
	"cmp"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/qr"
)

const peoplePath = "/platform/people"

// peopleHandler lists every login, and invites owners and the platform's own staff.
var peopleHandler = handler{
	of: &peoplePage, actions: []string{"invite", "renew", "reset", "remove"},
	get:  showPeople,
	post: func(v *visit) (any, error) { return orShow(v, showPeople)(actOnPeople(v)) },
}

// credentialsShown is the size of a page of logins or tokens.
const credentialsShown = 50

type peopleView struct {
	Form    *form
	Search  string
	Members []memberRow
	Pager   *pager
	Roles   []string // that can be invited
}

type memberRow struct {
	types.Member
	Shop    string // the merchant's name
	Value   string // see roleValue
	Invited *moment
	Given   domain.Credential
	Last    bool // the only administrator, who cannot be removed
}

func newMemberRow(v *visit, m types.Member) memberRow {
	given, _ := domain.ParseCredential(m.Credential)
	return memberRow{Member: m, Shop: merchantName(v, m.Merchant), Given: given, Value: roleValue(m.Membership), Invited: v.at(m.InvitedUntil)}
}

// merchantName is the name of a merchant that the page knows, and otherwise its ID.
func merchantName(v *visit, id string) string {
	if id != "" && id == v.merchant.ID() && v.about.Profile.Name != "" {
		return v.about.Profile.Name
	}
	for _, shop := range v.shops {
		if shop.Merchant == id && shop.Name != "" {
			return shop.Name
		}
	}
	return id
}

// pageOf cuts the requested page out of a list that the API returns whole.
func pageOf[T any](v *visit, all []T) ([]T, *pager) {
	first, _ := strconv.Atoi(v.URL.Query().Get(cursorParameter)) // anything else is the first page
	all = all[min(max(first, 0), len(all)):]
	if len(all) > credentialsShown {
		return all[:credentialsShown], v.newPager(strconv.Itoa(max(first, 0) + credentialsShown))
	}
	return all, v.newPager("")
}

func showPeople(v *visit) (any, error) {
	list, err := v.api.Members(v.Context())
	if err != nil {
		return nil, err
	}
	view := &peopleView{
		Form: v.newForm(), Search: strings.TrimSpace(v.URL.Query().Get("find")),
		Roles: []string{string(domain.RoleOwner), string(domain.RoleFinance), string(domain.RoleAuditor), string(domain.RoleViewer), string(domain.RolePlatform)},
	}
	admins := 0
	for _, m := range list.Members {
		if isAdministrator(m) {
			admins++
		}
	}
	members := slices.DeleteFunc(list.Members, func(m types.Member) bool {
		return !strings.Contains(strings.ToLower(m.Merchant+"\n"+m.Account+"\n"+m.User), strings.ToLower(view.Search))
	})
	members, view.Pager = pageOf(v, members)
	for _, m := range members {
		row := newMemberRow(v, m)
		row.Last = admins == 1 && isAdministrator(m)
		view.Members = append(view.Members, row)
	}
	return view, nil
}

func isAdministrator(m types.Member) bool {
	return m.Role == string(domain.RolePlatform) && m.User != ""
}

func actOnPeople(v *visit) (any, error) {
	const back = Root + peoplePath
	switch v.action() {
	case "invite":
		m := typedMembership(v)
		if m.Role == string(domain.RoleOwner) && m.Merchant == "" {
			return nil, v.wrongField("of", "people.merchant.needed")
		}
		if m.Role == string(domain.RolePlatform) && m.Merchant != "" {
			return nil, v.wrongField("of", "people.merchant.none")
		}
		result, err := invite(v, m, back)
		return result, membershipError(v, m, err)
	case "renew":
		return invite(v, roleIn(v.PostFormValue("member")), back)
	case "reset":
		link, err := v.api.ResetPassword(v.Context(), v.PostFormValue("user"))
		if err != nil {
			return nil, err
		}
		return showLink(v, link, back)
	}
	return removeMember(v, roleIn(v.PostFormValue("member")), back)
}

// typedMembership reads the template "membership".
func typedMembership(v *visit) types.Membership {
	return types.Membership{Role: v.PostFormValue("role"), Merchant: strings.TrimSpace(v.PostFormValue("of")), Account: strings.TrimSpace(v.PostFormValue("account"))}
}

// membershipError says which merchant or account of a role does not exist.
func membershipError(v *visit, m types.Membership, err error) error {
	switch unknown := m.Account != "" && rejectsField(err, "account"); {
	case problemCode(err) == "NOT_FOUND":
		return v.wrongField("of", "choose.unknown", "merchant", m.Merchant)
	case unknown && m.Role == string(domain.RoleAgent):
		return v.wrongField("account", "people.agent.unknown", "merchant", m.Merchant, "account", m.Account)
	case unknown && m.Role == string(domain.RoleOwner):
		return v.wrongField("account", "people.owner.unknown", "merchant", m.Merchant, "account", m.Account)
	}
	return err
}

// invite creates a link for a role and shows it.
func invite(v *visit, m types.Membership, back string) (any, error) {
	if err := confirmNewOwner(v, m); err != nil {
		return nil, err
	}
	invite := v.api.InviteMember
	if m.Merchant != "" {
		invite = v.api.Merchant(m.Merchant).InviteMember
	}
	link, err := invite(v.Context(), types.MemberInvite{Role: m.Role, Account: m.Account})
	if err != nil {
		return nil, err
	}
	return showLink(v, link, back)
}

func removeMember(v *visit, m types.Membership, back string) (any, error) {
	if err := v.confirm(confirmation{Action: "remove_login", Facts: factsOf(v, m), Remaining: remainingOf(v, m), Danger: true}); err != nil {
		return nil, err
	}
	remove := v.api.RemoveMember
	if m.Merchant != "" {
		remove = v.api.Merchant(m.Merchant).RemoveMember
	}
	if err := remove(v.Context(), m.Role, m.Account); err != nil && problemCode(err) != "NOT_FOUND" { // confirming twice acts once
		return nil, err
	}
	return v.goTo(back)
}

// remainingOf lists what would outlast a role.
func remainingOf(v *visit, m types.Membership) []types.Remaining {
	if !v.can("list-members") { // the server stores no logins
		return nil
	}
	api := cmp.Or(v.administrator, v.api)
	list := api.Members
	if m.Merchant != "" {
		list = api.Merchant(m.Merchant).Members
	}
	all, err := list(v.Context(), client.Leaving(m.Role+"/"+m.Account))
	return orUnknown(v, all.Remaining, err)
}

// orUnknown lets a removal go on if what remains cannot be listed.
func orUnknown(v *visit, left []types.Remaining, err error) []types.Remaining {
	if err != nil {
		return []types.Remaining{{Note: v.say("remaining.unknown")}}
	}
	return left
}

func factsOf(v *visit, m types.Membership) []keyValue {
	shop := m.Merchant
	if shop != "" {
		shop, _ = merchantProfiles{}.visit(v, shop)
	}
	return []keyValue{{v.say("people.role"), capital(v.lang, v.label("role", m.Role))}, {v.say("team.id"), m.Account}, v.fact("merchant", shop)}
}

// secretView shows a link or token in the response to the form that created it. It is not stored,
// so no redirect could show it.
type secretView struct {
	Kind    string // names its messages: secret.KIND.title and secret.KIND.help
	Secret  string
	QR      template.URL
	Facts   []keyValue
	Expires *moment
	Back    string
	Notes   []string
}

func (s *secretView) title(v *visit) string { return v.say("secret." + s.Kind + ".title") }

func showLink(v *visit, link types.Invitation, back string) (_ any, err error) {
	view := &secretView{Kind: "reset", Secret: originOf(v.Request) + link.Path, Facts: []keyValue{{v.say("login.name"), link.User}}, Expires: v.at(&link.ExpiresAt), Back: back}
	if link.Grants != nil {
		view.Kind, view.Facts = "invitation", factsOf(v, *link.Grants)
		view.Notes = domain.Each(link.Notes)
	}
	if link.Administrator {
		view.Facts[0].Value += " · " + v.say("people.administrator")
	}
	if view.QR, err = qr.DataURL(view.Secret); err != nil {
		return nil, err
	}
	v.show(http.StatusOK, "secret", view, nil)
	return answered{}, nil
}
