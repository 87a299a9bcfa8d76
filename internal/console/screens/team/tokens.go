package team

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// tokensHandler issues and revokes the API tokens of programs.
var tokensHandler = shell.Handler{Of: &shell.TokensPage, Actions: []string{"issue", "revoke"}, Get: showTokens, Post: parts.Acting(actOnTokens, showTokens)}

type tokensView struct {
	Form   *display.Form
	Tokens []tokenRow
	Pager  *display.Pager
	Roles  []string
	Days   []int // lifetimes to choose from

	Abilities []string
}

type tokenRow struct {
	types.AccessToken
	Value           string        // see RoleValue
	Issued, Expires *shell.Moment // Expires is nil for a key that lasts until it is revoked
	Can             []string
	Shop            string // the merchant's name
}

func expiryOf(v *shell.Visit, t *types.AccessToken) *shell.Moment {
	if t.LastsUntilRevoked() {
		return nil
	}
	return v.At(&t.ExpiresAt)
}

func tokenRows(v *shell.Visit) (rows []tokenRow, _ *display.Pager, _ error) {
	list, err := v.API.AccessTokens(v.Context())
	tokens, pager := parts.PageOf(v, list.Tokens)
	for _, t := range tokens {
		rows = append(rows, tokenRow{t, shell.RoleValue(t.Membership), v.At(&t.IssuedAt), expiryOf(v, &t), strings.Fields(strings.ReplaceAll(t.Abilities, ",", " ")), parts.MerchantName(v, t.Merchant)})
	}
	return rows, pager, err
}

func showTokens(v *shell.Visit) (any, error) {
	rows, pager, err := tokenRows(v)
	if err != nil {
		return nil, err
	}
	view := &tokensView{Form: v.NewForm(), Tokens: rows, Pager: pager, Days: []int{1, 7, 30, 90}, Abilities: access.AbilityNames()}
	for _, r := range []domain.Role{domain.RolePlatform, domain.RoleFinance, domain.RoleAuditor, domain.RoleViewer, domain.RoleOwner, domain.RoleAgent, domain.RoleProcessor} {
		view.Roles = append(view.Roles, string(r))
	}
	return view, nil
}

func actOnTokens(v *shell.Visit) (any, error) {
	const back = shell.Root + shell.TokensPath
	if v.Action() == "revoke" {
		id := v.PostFormValue("id")
		facts := append([]display.KeyValue{{Key: v.Say("tokens.id"), Value: id}}, parts.FactsOf(v, parts.RoleIn(v.PostFormValue("member")))...)
		list, err := v.API.AccessTokens(v.Context(), client.Leaving(id))
		if err := v.Confirm(shell.Confirmation{Action: "revoke_token", Facts: facts, Remaining: parts.OrUnknown(v, list.Remaining, err), Danger: true}); err != nil {
			return nil, err
		}
		if err := v.API.RevokeToken(v.Context(), id); err != nil {
			return nil, err
		}
		return v.GoTo(back)
	}
	m := typedMembership(v)
	if m.Merchant == "" && (m.Role == string(domain.RoleOwner) || m.Role == string(domain.RoleAgent)) {
		return nil, v.WrongField("of", "people.merchant.needed")
	}
	chosen := v.PostForm["can"]
	abilities, err := access.ParseAbilities(domain.Role(m.Role), strings.Join(chosen, ","))
	if err != nil && len(chosen) > 1 && slices.Contains(chosen, access.RecordTopUps) {
		return nil, v.WrongField("can", "tokens.can.alone")
	}
	if err != nil {
		return nil, v.WrongField("role", "tokens.can.role")
	}
	if abilities == "" && v.PostFormValue("days") == "0" {
		return nil, v.WrongField("days", "tokens.lasting.needs")
	}
	days, _ := strconv.ParseUint(v.PostFormValue("days"), 10, 8) // anything else gets the default lifetime, or is rejected as too long
	token, err := v.API.IssueToken(v.Context(), types.AccessTokenIssue{
		Role: m.Role, Merchant: m.Merchant, Account: m.Account, Seconds: int64(days) * int64(24*time.Hour/time.Second), Abilities: string(abilities),
	})
	if err != nil {
		return nil, membershipError(v, m, err)
	}
	v.Show(http.StatusOK, "secret", &parts.SecretView{Kind: "token", Secret: token.Token, Facts: parts.FactsOf(v, token.Membership), Expires: expiryOf(v, &token), Back: back}, nil)
	return shell.Answered{}, nil
}

// accessHandler shows auditors who can act in which role and pay how much, and who changed that.
var accessHandler = shell.Handler{Of: &shell.AccessPage, Get: showAccess}

type accessView struct {
	Tabs    []display.Choice
	Changes []accessRow
	Members []memberRow
	Tokens  []tokenRow
	Pager   *display.Pager
	Names   map[string]string // of the current logins, by person ID
}

type accessRow struct {
	types.AccessChange
	When  *shell.Moment
	Given domain.Credential
}

// ByLink reports whether the ID is a link's, which no other page shows. That of a token or a key identifies it.
func (r accessRow) ByLink() bool {
	switch domain.AccessAction(r.Action) {
	case domain.AccessInvited, domain.AccessAccepted, domain.AccessLoginCreated, domain.AccessResetCreated, domain.AccessPasswordReset:
		return true
	}
	return false
}

func showAccess(v *shell.Visit) (any, error) {
	show := v.URL.Query().Get("show")
	tab := func(name, title string) display.Choice {
		return display.Choice{Name: v.Say(title), Href: shell.Root + shell.AccessPath + "?show=" + name, Here: show == name}
	}
	if show != "authority" && show != "logins" && show != "tokens" {
		show = "changes"
	}
	view := &accessView{Tabs: []display.Choice{tab("changes", "access.changes"), tab("authority", "access.authority"), tab("logins", "access.logins")}, Names: map[string]string{}}
	listMembers, listChanges := v.API.Members, v.API.AccessChanges
	if m := v.Caller.Merchant; m != "" {
		listMembers, listChanges = v.API.Merchant(m).Members, v.API.Merchant(m).AccessChanges
	}
	if v.Can("list-tokens") {
		view.Tabs = append(view.Tabs, tab("tokens", "tokens.title"))
	}
	list, err := listMembers(v.Context())
	if err != nil {
		return nil, err
	}
	for _, m := range list.Members {
		if m.Person != "" {
			view.Names[m.Person] = m.User
		}
	}
	switch show {
	case "logins":
		list.Members, view.Pager = parts.PageOf(v, list.Members)
		for _, m := range list.Members {
			view.Members = append(view.Members, newMemberRow(v, m))
		}
		return view, nil
	case "tokens":
		view.Tokens, view.Pager, err = tokenRows(v)
		return view, err
	}
	var opts []client.Option
	if show == "authority" {
		opts = append(opts, client.OfAuthority())
	}
	page, err := listChanges(v.Context(), client.Page{Cursor: v.URL.Query().Get(shell.CursorParameter), Limit: parts.CredentialsShown}, opts...)
	if err != nil {
		return nil, err
	}
	view.Pager = v.NewPager(page.Next)
	for _, c := range page.Changes {
		given, _ := domain.ParseCredential(c.Credential)
		view.Changes = append(view.Changes, accessRow{c, v.At(&c.At), given})
	}
	return view, nil
}
