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

const PeoplePath = "/platform/people"

// peopleHandler lists every login, and invites owners and the platform's own staff.
var peopleHandler = Handler{
	Of: &PeoplePage, Actions: []string{"invite", "renew", "reset", "remove"},
	Get:  showPeople,
	Post: func(v *Visit) (any, error) { return OrShow(v, showPeople)(actOnPeople(v)) },
}

// CredentialsShown is the size of a page of logins or tokens.
const CredentialsShown = 50

type peopleView struct {
	Form    *Form
	Search  string
	Members []memberRow
	Pager   *Pager
	Roles   []string // that can be invited
}

type memberRow struct {
	types.Member
	Shop    string // the merchant's name
	Value   string // see roleValue
	Invited *Moment
	Given   domain.Credential
	Last    bool // the only administrator, who cannot be removed
}

func newMemberRow(v *Visit, m types.Member) memberRow {
	given, _ := domain.ParseCredential(m.Credential)
	return memberRow{Member: m, Shop: MerchantName(v, m.Merchant), Given: given, Value: RoleValue(m.Membership), Invited: v.At(m.InvitedUntil)}
}

// MerchantName is the name of a merchant that the page knows, and otherwise its ID.
func MerchantName(v *Visit, id string) string {
	if id != "" && id == v.Merchant.ID() && v.About.Profile.Name != "" {
		return v.About.Profile.Name
	}
	for _, shop := range v.Shops {
		if shop.Merchant == id && shop.Name != "" {
			return shop.Name
		}
	}
	return id
}

// PageOf cuts the requested page out of a list that the API returns whole.
func PageOf[T any](v *Visit, all []T) ([]T, *Pager) {
	first, _ := strconv.Atoi(v.URL.Query().Get(CursorParameter)) // anything else is the first page
	all = all[min(max(first, 0), len(all)):]
	if len(all) > CredentialsShown {
		return all[:CredentialsShown], v.NewPager(strconv.Itoa(max(first, 0) + CredentialsShown))
	}
	return all, v.NewPager("")
}

func showPeople(v *Visit) (any, error) {
	list, err := v.API.Members(v.Context())
	if err != nil {
		return nil, err
	}
	view := &peopleView{
		Form: v.NewForm(), Search: strings.TrimSpace(v.URL.Query().Get("find")),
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
	members, view.Pager = PageOf(v, members)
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

func actOnPeople(v *Visit) (any, error) {
	const back = Root + PeoplePath
	switch v.Action() {
	case "invite":
		m := typedMembership(v)
		if m.Role == string(domain.RoleOwner) && m.Merchant == "" {
			return nil, v.WrongField("of", "people.merchant.needed")
		}
		if m.Role == string(domain.RolePlatform) && m.Merchant != "" {
			return nil, v.WrongField("of", "people.merchant.none")
		}
		result, err := Invite(v, m, back)
		return result, membershipError(v, m, err)
	case "renew":
		return Invite(v, RoleIn(v.PostFormValue("member")), back)
	case "reset":
		link, err := v.API.ResetPassword(v.Context(), v.PostFormValue("user"))
		if err != nil {
			return nil, err
		}
		return ShowLink(v, link, back)
	}
	return removeMember(v, RoleIn(v.PostFormValue("member")), back)
}

// typedMembership reads the template "membership".
func typedMembership(v *Visit) types.Membership {
	return types.Membership{Role: v.PostFormValue("role"), Merchant: strings.TrimSpace(v.PostFormValue("of")), Account: strings.TrimSpace(v.PostFormValue("account"))}
}

// membershipError says which merchant or account of a role does not exist.
func membershipError(v *Visit, m types.Membership, err error) error {
	switch unknown := m.Account != "" && RejectsField(err, "account"); {
	case ProblemCode(err) == "NOT_FOUND":
		return v.WrongField("of", "choose.unknown", "merchant", m.Merchant)
	case unknown && m.Role == string(domain.RoleAgent):
		return v.WrongField("account", "people.agent.unknown", "merchant", m.Merchant, "account", m.Account)
	case unknown && m.Role == string(domain.RoleOwner):
		return v.WrongField("account", "people.owner.unknown", "merchant", m.Merchant, "account", m.Account)
	}
	return err
}

// Invite creates a link for a role and shows it.
func Invite(v *Visit, m types.Membership, back string) (any, error) {
	if err := confirmNewOwner(v, m); err != nil {
		return nil, err
	}
	invite := v.API.InviteMember
	if m.Merchant != "" {
		invite = v.API.Merchant(m.Merchant).InviteMember
	}
	link, err := invite(v.Context(), types.MemberInvite{Role: m.Role, Account: m.Account})
	if err != nil {
		return nil, err
	}
	return ShowLink(v, link, back)
}

func removeMember(v *Visit, m types.Membership, back string) (any, error) {
	if err := v.Confirm(Confirmation{Action: "remove_login", Facts: FactsOf(v, m), Remaining: RemainingOf(v, m), Danger: true}); err != nil {
		return nil, err
	}
	remove := v.API.RemoveMember
	if m.Merchant != "" {
		remove = v.API.Merchant(m.Merchant).RemoveMember
	}
	if err := remove(v.Context(), m.Role, m.Account); err != nil && ProblemCode(err) != "NOT_FOUND" { // confirming twice acts once
		return nil, err
	}
	return v.GoTo(back)
}

// RemainingOf lists what would outlast a role.
func RemainingOf(v *Visit, m types.Membership) []types.Remaining {
	if !v.Can("list-members") { // the server stores no logins
		return nil
	}
	api := cmp.Or(v.Administrator, v.API)
	list := api.Members
	if m.Merchant != "" {
		list = api.Merchant(m.Merchant).Members
	}
	all, err := list(v.Context(), client.Leaving(m.Role+"/"+m.Account))
	return OrUnknown(v, all.Remaining, err)
}

// OrUnknown lets a removal go on if what remains cannot be listed.
func OrUnknown(v *Visit, left []types.Remaining, err error) []types.Remaining {
	if err != nil {
		return []types.Remaining{{Note: v.Say("remaining.unknown")}}
	}
	return left
}

// FactsOf describes a role for a confirmation.
func FactsOf(v *Visit, m types.Membership) []KeyValue {
	shop := m.Merchant
	if shop != "" {
		shop, _ = MerchantProfiles{}.Visit(v, shop)
	}
	return []KeyValue{{Key: v.Say("people.role"), Value: Capital(v.Lang, v.Label("role", m.Role))}, {Key: v.Say("team.id"), Value: m.Account}, v.Fact("merchant", shop)}
}

// SecretView shows a link or token in the response to the form that created it. It is not stored,
// so no redirect could show it.
type SecretView struct {
	Kind    string // names its messages: secret.KIND.title and secret.KIND.help
	Secret  string
	QR      template.URL
	Facts   []KeyValue
	Expires *Moment
	Back    string
	Notes   []string
}

func (s *SecretView) PageTitle(v *Visit) string { return v.Say("secret." + s.Kind + ".title") }

// ShowLink answers with the page that shows an invitation's link once.
func ShowLink(v *Visit, link types.Invitation, back string) (_ any, err error) {
	view := &SecretView{Kind: "reset", Secret: OriginOf(v.Request) + link.Path, Facts: []KeyValue{{Key: v.Say("login.name"), Value: link.User}}, Expires: v.At(&link.ExpiresAt), Back: back}
	if link.Grants != nil {
		view.Kind, view.Facts = "invitation", FactsOf(v, *link.Grants)
		view.Notes = domain.Each(link.Notes)
	}
	if link.Administrator {
		view.Facts[0].Value += " · " + v.Say("people.administrator")
	}
	if view.QR, err = qr.DataURL(view.Secret); err != nil {
		return nil, err
	}
	v.Show(http.StatusOK, "secret", view, nil)
	return Answered{}, nil
}
