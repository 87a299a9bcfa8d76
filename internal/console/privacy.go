package console

import (
	"encoding/json"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// privacyHandler finds, exports and erases one person's data. The account is always posted, so that
// it reaches no address bar, browser history or proxy log.
var privacyHandler = handler{
	of: &privacyPage, actions: []string{"find", "export", "erase"},
	get: showPrivacy,
	post: func(v *visit) (any, error) {
		switch v.action() {
		case "export":
			return orShow(v, showPrivacy)(exportPerson(v))
		case "erase":
			return orShow(v, showPrivacy)(erasePerson(v))
		}
		return showPrivacy(v)
	},
}

type privacyView struct {
	Form          *form
	Query         types.PersonQuery
	Kinds         []string
	Unbound, All  bool          // the person can cover all merchants, and has chosen to
	Person        *types.Person // nil before a search
	Last, Erasure *moment
}

// personQuery is whom the form names, and at which merchants.
func personQuery(v *visit) (client.Merchant, types.PersonQuery) {
	q := types.PersonQuery{Account: v.text("person"), Kind: v.text("account_kind")}
	if v.text("all") != "" {
		return v.scope(), q
	}
	return v.merchant, q
}

func showPrivacy(v *visit) (any, error) {
	scope, q := personQuery(v)
	view := &privacyView{Form: v.newForm(), Query: q, Kinds: []string{"customer", "payee", "phone"}, Unbound: v.caller.Merchant == "", All: v.text("all") != ""}
	if q.Account == "" || v.text(formField) == "find" && v.action() != "find" {
		return view, nil
	}
	p, err := scope.FindPerson(v.Context(), q)
	if err == nil {
		view.Person, view.Last, view.Erasure = &p, v.at(p.LastActivity), v.at(p.ErasedAt)
	}
	return view, err
}

func exportPerson(v *visit) (any, error) {
	scope, q := personQuery(v)
	data, err := scope.ExportPerson(v.Context(), types.PersonRequest{PersonQuery: q, Why: v.text("why")})
	if err != nil {
		return nil, err
	}
	file, err := json.MarshalIndent(data, "", "  ")
	if err != nil {
		return nil, err
	}
	return sendFile(v, "personal-data.json", "application/json", file)
}

func erasePerson(v *visit) (any, error) {
	scope, q := personQuery(v)
	p, err := scope.FindPerson(v.Context(), q)
	if err != nil {
		return nil, err
	}
	c := confirmation{Action: "erase", Danger: true, Facts: []keyValue{
		v.entered("privacy.account", "person"), v.entered("privacy.why", "why"),
		{v.say("orders.title"), strconv.Itoa(p.Orders)},
		{v.say("privacy.payouts"), strconv.Itoa(p.Payouts)},
		{v.say("attachment.title"), strconv.Itoa(p.Attachments)},
	}}
	options := []client.Option{v.key("erase")}
	if unpaid := strings.Join(p.Unpaid, ", "); unpaid != "" {
		c.Warning, c.Figures = v.say("privacy.unpaid", "payouts", unpaid), hashOf(unpaid) // a further one is asked about again
		options = append(options, client.EvenIfUnpaid())
	}
	if scope.ID() != v.merchant.ID() {
		c.Action, c.Everywhere = "erase_all", true
	}
	if err := v.confirm(c); err != nil {
		return nil, err
	}
	_, err = scope.ErasePerson(v.Context(), types.PersonRequest{PersonQuery: q, Why: v.text("why")}, options...)
	if err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}
