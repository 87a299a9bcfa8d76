package team

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
)

// policiesHandler lists the policies that merchants are under, and takes new ones.
var policiesHandler = shell.Handler{
	Of:      &shell.PoliciesPage,
	Actions: draftActions,
	Get:     func(v *shell.Visit) (any, error) { return showPolicies(v, nil) },
	Post: func(v *shell.Visit) (any, error) {
		return publish(v, func(d *draft) (any, error) { return showPolicies(v, d) })
	},
}

// policyHandler is one policy with its versions, and what changed from one to another.
var policyHandler = shell.Handler{
	Of:      &shell.PolicyPage,
	Actions: append([]string{"limits", "reasons", "payee", "eligibility"}, draftActions...),
	Get:     func(v *shell.Visit) (any, error) { return showPolicy(v, nil) },
	Post: func(v *shell.Visit) (any, error) {
		if edit := policyEdits[v.Action()]; edit != nil {
			return parts.OrShow(v, func(v *shell.Visit) (any, error) { return showPolicy(v, nil) })(editPolicy(v, v.PathValue("policy"), edit))
		}
		return publish(v, func(d *draft) (any, error) { return showPolicy(v, d) })
	},
}

// draftActions are the buttons of the template "draft".
var draftActions = []string{"check", "publish"}

type policiesView struct {
	Policies []versionRow
	Draft    *draft // nil for who can't publish
}

type policyView struct {
	SingleShop bool   // who may open the service is no question
	OwnShops   bool   // the administrator sets limits for themselves, so the rest is folded
	Shops      string // see ownShopsUnder
	Name       string
	Versions   []versionRow
	Is, Was    int // versions that are compared; Was is 0 where there is one alone
	Changes    []policy.Change
	Values     []display.KeyValue // of Is
	Forms      *policyForms       // nil for who cannot publish
	Draft      *draft

	compares bool // the address names a version
}

func (p *policyView) PageTitle(v *shell.Visit) string {
	ofThisShop := v.Administrator != nil && p.Name == v.About.Profile.Policy
	if ofThisShop || p.Shops != "" {
		return v.Say("limits.title")
	}
	return v.Say("policy.title.of", "name", p.Name)
}

// OpensAdvanced reports whether the person has come from the folded part of the page.
func (p *policyView) OpensAdvanced() bool {
	checked := p.Draft != nil && p.Draft.Checked
	return checked || p.compares
}

// versionRow is a policy as it was published.
type versionRow struct {
	types.PolicyVersion
	At   *shell.Moment
	By   string
	Href string
	Here bool
}

// draft is a policy that somebody writes, and what it would change.
type draft struct {
	Form     *display.Form
	Text     string
	Edits    bool // a published policy
	Checked  bool
	Mistakes []string
	Name     string
	Against  int // the version that is in force; 0: none
	Changes  []policy.Change
}

func newVersionRow(v *shell.Visit, p types.PolicyVersion) versionRow {
	return versionRow{PolicyVersion: p, At: v.At(p.PublishedAt), By: parts.Who(v, p.PublishedBy), Href: shell.PoliciesPath + display.Escape(p.Name)}
}

func showPolicies(v *shell.Visit, d *draft) (any, error) {
	all, err := v.API.Policies(v.Context())
	if err != nil {
		return nil, err
	}
	view := &policiesView{Draft: d}
	for _, p := range all.Policies {
		view.Policies = append(view.Policies, newVersionRow(v, p))
	}
	if d == nil && v.Can("publish-policy") {
		name := "standard"
		if len(all.Policies) > 0 {
			name = ""
		}
		template := defaults.BuiltinPolicy(shopCurrency(v, ""))
		view.Draft = &draft{Form: v.NewForm(), Text: string(policy.Format(name, template))}
	}
	return view, nil
}

func showPolicy(v *shell.Visit, d *draft) (any, error) {
	all, err := v.API.PolicyVersions(v.Context(), v.PathValue("policy"))
	if err != nil {
		return nil, err
	}
	view := &policyView{Name: all.Policies[0].Name, OwnShops: v.RunsOwnShops(), SingleShop: v.IsSingleShop(), Draft: d}
	view.Shops, err = ownShopsUnder(v, view.Name)
	if err != nil {
		return nil, err
	}
	is, was := chosenVersions(v, all.Policies)
	view.compares = v.URL.Query().Has("version")
	for i, p := range all.Policies {
		row := newVersionRow(v, p)
		row.Href += "?version=" + strconv.Itoa(p.Version)
		row.Here = i == is
		view.Versions = append(view.Versions, row)
	}
	now, err := shell.PolicyIn(&all.Policies[is])
	if err != nil {
		return nil, err
	}
	view.Is = all.Policies[is].Version
	if was >= 0 {
		before, err := shell.PolicyIn(&all.Policies[was])
		if err != nil {
			return nil, err
		}
		view.Was, view.Changes = all.Policies[was].Version, policyChanges(v, before, now)
	}
	view.Values = parts.Values(v, &now)
	if v.Can("publish-policy") {
		latest, err := shell.PolicyIn(&all.Policies[0])
		if err != nil {
			return nil, err
		}
		view.Forms = newPolicyForms(v, &latest)
		view.Draft = cmp.Or(d, &draft{Form: v.NewForm(), Text: string(policy.Format(view.Name, latest)), Edits: true})
	}
	return view, nil
}

// chosenVersions are the places of the version that the address names, else the latest, and
// of the one that it is compared with: the one that it names, else the one before. The latter
// is -1 where there is none.
func chosenVersions(v *shell.Visit, all []types.PolicyVersion) (is, was int) {
	find := func(field string, other int) int {
		for i, p := range all {
			if strconv.Itoa(p.Version) == v.URL.Query().Get(field) {
				return i
			}
		}
		return other
	}
	is = find("version", 0)
	if was = find("against", is+1); was >= len(all) {
		was = -1
	}
	return is, was
}

// publish reads the document of a form, and publishes it or tells what it would change. show
// shows the page again with it.
func publish(v *shell.Visit, show func(*draft) (any, error)) (any, error) {
	e, err := v.Edit()
	if err != nil {
		return nil, err
	}
	d := &draft{Form: v.NewForm(), Text: strings.ReplaceAll(e.Form.PostFormValue("document"), "\r\n", "\n"), Checked: true, Edits: v.PathValue("policy") != ""}
	name, p, mistakes := policy.Parse("", []byte(d.Text))
	for _, m := range mistakes {
		d.Mistakes = append(d.Mistakes, policyError(v, m))
	}
	if len(mistakes) > 0 {
		return show(d)
	}
	d.Name = name
	err = compareDraft(v, d, p)
	if name == v.PathValue("policy") && e.Overtaken("document") && len(d.Changes) > 0 { // it would undo the versions in between
		err = cmp.Or(err, shell.ErrStaleForm())
	}
	if err == nil && d.Mistakes == nil && v.Action() == "publish" {
		if err = publishDraft(v, d, p); err == nil {
			return v.GoTo(shell.PoliciesPath + display.Escape(name))
		}
	}
	view, failed := show(d)
	return view, cmp.Or(err, failed)
}

// compareDraft notes what p would change in the published policy of the same name.
func compareDraft(v *shell.Visit, d *draft, p domain.Policy) error {
	published, err := v.API.Policy(v.Context(), d.Name)
	if client.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	now, err := shell.PolicyIn(&published)
	d.Against, d.Changes = published.Version, policyChanges(v, now, p)
	if d.Text == "" { // a form's edit omits nothing
		return err
	}
	for _, m := range policy.Omissions("", []byte(d.Text), now) {
		key, _, _ := strings.Cut(m.What, " ")
		d.Mistakes = append(d.Mistakes, v.Say("policy.omitted", "key", key))
	}
	return err
}

func publishDraft(v *shell.Visit, d *draft, p domain.Policy) (err error) {
	c := shell.Confirmation{Action: "publish", Facts: []display.KeyValue{v.Fact("policy", d.Name)}, Changes: d.Changes}
	if v.RunsOwnShops() && v.Action() != "publish" {
		shops, err := ownShopsUnder(v, d.Name)
		if err != nil {
			return err
		}
		c = shell.Confirmation{Action: "save_limits", Facts: []display.KeyValue{{Key: v.Say("limits.shops"), Value: shops}}, Changes: d.Changes, Everywhere: true}
	} else if !v.OneShop() {
		c.Facts = append(c.Facts, display.KeyValue{Key: v.Say("limits.shops"), Value: merchantsUnder(v, d.Name)})
	}
	written := policy.CompleteJSON(p)
	if v.Action() == "publish" { // the forms change a policy that is in use, and know its states and currency
		checked, err := v.API.CheckPolicy(v.Context(), d.Name, written)
		if err != nil {
			return err
		}
		c.Warning = strings.Join(checked.Notes, " ")
	}
	if err := v.Confirm(c); err != nil {
		return err
	}
	_, err = v.API.PublishPolicy(v.Context(), d.Name, written, v.Key(""))
	return err
}

// merchantsNamed is how many merchants the confirmation of a policy lists.
const merchantsNamed = 10

// merchantsUnder names the merchants that a change of a policy reaches.
func merchantsUnder(v *shell.Visit, policy string) string {
	var names []string
	for m, err := range v.API.Merchants(v.Context()) {
		switch {
		case err != nil: // limits can be tightened while the views are unavailable
			v.Console.Options.Log.WarnContext(v.Context(), "console: cannot list a policy's merchants", "policy", policy, "error", err)
			return ""
		case m.Policy != policy:
		case len(names) == merchantsNamed:
			return strings.Join(append(names, "…"), ", ")
		default:
			names = append(names, cmp.Or(m.Name, m.Merchant))
		}
	}
	return strings.Join(names, ", ")
}

// ownShopsUnder names the shops that a policy's limits hold for, if the person owns several and all.
func ownShopsUnder(v *shell.Visit, policy string) (names string, err error) {
	if !v.OwnsEveryShop() {
		return "", nil
	}
	for _, shop := range v.Shops {
		about, err := cmp.Or(v.Administrator, v.API).Merchant(shop.Merchant).Get(v.Context())
		if err != nil {
			return "", err
		}
		name := cmp.Or(about.Profile.Name, about.ID)
		switch {
		case about.Profile.Policy != policy:
		case names == "":
			names = name
		default:
			names = v.Say("list", "one", names, "other", name)
		}
	}
	return names, nil
}
