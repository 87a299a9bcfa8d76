package team

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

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
