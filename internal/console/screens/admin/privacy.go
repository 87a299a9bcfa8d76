package admin

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// privacyHandler finds, exports and erases one person's data. The account is always posted, so that
// it reaches no address bar, browser history or proxy log.
var privacyHandler = shell.Handler{
	Of: &shell.PrivacyPage, Actions: []string{"find", "export", "erase"},
	Get: showPrivacy,
	Post: func(v *shell.Visit) (any, error) {
		switch v.Action() {
		case "export":
			return parts.OrShow(v, showPrivacy)(exportPerson(v))
		case "erase":
			return parts.OrShow(v, showPrivacy)(erasePerson(v))
		}
		return showPrivacy(v)
	},
}

type privacyView struct {
	Form          *display.Form
	Query         types.PersonQuery
	Kinds         []string
	Unbound, All  bool          // the person can cover all merchants, and has chosen to
	Person        *types.Person // nil before a search
	Last, Erasure *shell.Moment
}

// personQuery is whom the form names, and at which merchants.
func personQuery(v *shell.Visit) (client.Merchant, types.PersonQuery) {
	q := types.PersonQuery{Account: v.Text("person"), Kind: v.Text("account_kind")}
	if v.Text("all") != "" {
		return v.Scope(), q
	}
	return v.Merchant, q
}

func showPrivacy(v *shell.Visit) (any, error) {
	scope, q := personQuery(v)
	view := &privacyView{Form: v.NewForm(), Query: q, Kinds: []string{"customer", "payee", "phone"}, Unbound: v.Caller.Merchant == "", All: v.Text("all") != ""}
	if q.Account == "" || v.Text(htmlform.FormField) == "find" && v.Action() != "find" {
		return view, nil
	}
	p, err := scope.FindPerson(v.Context(), q)
	if err == nil {
		view.Person, view.Last, view.Erasure = &p, v.At(p.LastActivity), v.At(p.ErasedAt)
	}
	return view, err
}

func exportPerson(v *shell.Visit) (any, error) {
	scope, q := personQuery(v)
	data, err := scope.ExportPerson(v.Context(), types.PersonRequest{PersonQuery: q, Why: v.Text("why")})
	if err != nil {
		return nil, err
	}
	file, err := json.MarshalIndent(data, "", "  ")
	if err != nil {
		return nil, err
	}
	return parts.SendFile(v, "personal-data.json", "application/json", file)
}

func erasePerson(v *shell.Visit) (any, error) {
	scope, q := personQuery(v)
	p, err := scope.FindPerson(v.Context(), q)
	if err != nil {
		return nil, err
	}
	c := shell.Confirmation{Action: "erase", Danger: true, Facts: []display.KeyValue{
		v.Entered("privacy.account", "person"), v.Entered("privacy.why", "why"),
		{Key: v.Say("orders.title"), Value: strconv.Itoa(p.Orders)},
		{Key: v.Say("privacy.payouts"), Value: strconv.Itoa(p.Payouts)},
		{Key: v.Say("attachment.title"), Value: strconv.Itoa(p.Attachments)},
	}}
	options := []client.Option{v.Key("erase")}
	if unpaid := strings.Join(p.Unpaid, ", "); unpaid != "" {
		c.Warning, c.Figures = v.Say("privacy.unpaid", "payouts", unpaid), shell.HashOf(unpaid) // a further one is asked about again
		options = append(options, client.EvenIfUnpaid())
	}
	if scope.ID() != v.Merchant.ID() {
		c.Action, c.Everywhere = "erase_all", true
	}
	if err := v.Confirm(c); err != nil {
		return nil, err
	}
	_, err = scope.ErasePerson(v.Context(), types.PersonRequest{PersonQuery: q, Why: v.Text("why")}, options...)
	if err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}
