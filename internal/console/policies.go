package console

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// policiesHandler lists the policies that merchants are under, and takes new ones.
var policiesHandler = handler{
	of:      &policiesPage,
	actions: draftActions,
	get:     func(v *visit) (any, error) { return showPolicies(v, nil) },
	post: func(v *visit) (any, error) {
		return publish(v, func(d *draft) (any, error) { return showPolicies(v, d) })
	},
}

// policyHandler is one policy with its versions, and what changed from one to another.
var policyHandler = handler{
	of:      &policyPage,
	actions: append([]string{"limits", "reasons", "payee", "eligibility"}, draftActions...),
	get:     func(v *visit) (any, error) { return showPolicy(v, nil) },
	post: func(v *visit) (any, error) {
		if edit := policyEdits[v.action()]; edit != nil {
			return orShow(v, func(v *visit) (any, error) { return showPolicy(v, nil) })(editPolicy(v, v.PathValue("policy"), edit))
		}
		return publish(v, func(d *draft) (any, error) { return showPolicy(v, d) })
	},
}

// draftActions are the buttons of the template "draft".
var draftActions = []string{"check", "publish"}

// policiesPath is before the name of a policy.
const policiesPath = platformPath + "/policies/"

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
	Values     []keyValue   // of Is
	Forms      *policyForms // nil for who cannot publish
	Draft      *draft

	compares bool // the address names a version
}

func (p *policyView) title(v *visit) string {
	ofThisShop := v.administrator != nil && p.Name == v.about.Profile.Policy
	if ofThisShop || p.Shops != "" {
		return v.say("limits.title")
	}
	return v.say("policy.title.of", "name", p.Name)
}

// OpensAdvanced reports whether the person has come from the folded part of the page.
func (p *policyView) OpensAdvanced() bool {
	checked := p.Draft != nil && p.Draft.Checked
	return checked || p.compares
}

// versionRow is a policy as it was published.
type versionRow struct {
	types.PolicyVersion
	At   *moment
	By   string
	Href string
	Here bool
}

// draft is a policy that somebody writes, and what it would change.
type draft struct {
	Form     *form
	Text     string
	Edits    bool // a published policy
	Checked  bool
	Mistakes []string
	Name     string
	Against  int // the version that is in force; 0: none
	Changes  []policy.Change
}

func newVersionRow(v *visit, p types.PolicyVersion) versionRow {
	return versionRow{PolicyVersion: p, At: v.at(p.PublishedAt), By: who(v, p.PublishedBy), Href: policiesPath + escape(p.Name)}
}

func showPolicies(v *visit, d *draft) (any, error) {
	all, err := v.api.Policies(v.Context())
	if err != nil {
		return nil, err
	}
	view := &policiesView{Draft: d}
	for _, p := range all.Policies {
		view.Policies = append(view.Policies, newVersionRow(v, p))
	}
	if d == nil && v.can("publish-policy") {
		name := "standard"
		if len(all.Policies) > 0 {
			name = ""
		}
		template := defaults.BuiltinPolicy(shopCurrency(v, ""))
		view.Draft = &draft{Form: v.newForm(), Text: string(policy.Format(name, template))}
	}
	return view, nil
}

func showPolicy(v *visit, d *draft) (any, error) {
	all, err := v.api.PolicyVersions(v.Context(), v.PathValue("policy"))
	if err != nil {
		return nil, err
	}
	view := &policyView{Name: all.Policies[0].Name, OwnShops: v.runsOwnShops(), SingleShop: v.isSingleShop(), Draft: d}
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
	now, err := policyIn(&all.Policies[is])
	if err != nil {
		return nil, err
	}
	view.Is = all.Policies[is].Version
	if was >= 0 {
		before, err := policyIn(&all.Policies[was])
		if err != nil {
			return nil, err
		}
		view.Was, view.Changes = all.Policies[was].Version, policyChanges(v, before, now)
	}
	view.Values = values(v, &now)
	if v.can("publish-policy") {
		latest, err := policyIn(&all.Policies[0])
		if err != nil {
			return nil, err
		}
		view.Forms = newPolicyForms(v, &latest)
		view.Draft = cmp.Or(d, &draft{Form: v.newForm(), Text: string(policy.Format(view.Name, latest)), Edits: true})
	}
	return view, nil
}

// codesIn are the kinds of codes that lists of a policy have.
var codesIn = map[string]explain.Kind{
	"eligible_modes": explain.Mode, "ineligible_modes": explain.Mode, "eligible_entity_types": explain.EntityType, "ineligible_entity_types": explain.EntityType,
	"order_states_denied": explain.OrderState, "reasons_allowed": explain.Reason, "reasons_denied": explain.Reason, "allowance_reason": explain.Reason,
	"payee_not_on_order": explain.PayeeMode,
}

// values are the lines of a policy, in words: what changes from one that says nothing.
func values(v *visit, p *domain.Policy) (lines []keyValue) {
	for _, c := range policy.Diff(string(v.lang), domain.Policy{}, *p) {
		line := keyValue{c.Key, strings.Trim(c.Is, `"`)}
		codes := strings.Split(line.Value, ", ")
		for i, code := range codes {
			if kind, ok := codesIn[c.Key]; kind == explain.Reason {
				codes[i] = explain.ReasonLabel(v.lang, code, p.ReasonLabels[code])
			} else if ok {
				codes[i] = v.label(kind, code)
			} else if c.Key == "payee_source" {
				codes[i] = v.say("policy.source." + code)
			} else if c.Key == "owner_self_approval" {
				codes[i] = v.say("policy.self." + code)
			} else if c.Key == "approval_rules" {
				codes[i] = explain.Title(v.lang, domain.Rule(code))
			}
		}
		line.Value = strings.Join(codes, ", ")
		if policy.KeyNamed(c.Key).Approvable(p) {
			line.Value += " · " + v.say("pay.room.approvable")
		}
		lines = append(lines, line)
	}
	return lines
}

// chosenVersions are the places of the version that the address names, else the latest, and
// of the one that it is compared with: the one that it names, else the one before. The latter
// is -1 where there is none.
func chosenVersions(v *visit, all []types.PolicyVersion) (is, was int) {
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
func publish(v *visit, show func(*draft) (any, error)) (any, error) {
	e, err := v.edit()
	if err != nil {
		return nil, err
	}
	d := &draft{Form: v.newForm(), Text: strings.ReplaceAll(e.form.PostFormValue("document"), "\r\n", "\n"), Checked: true, Edits: v.PathValue("policy") != ""}
	name, p, mistakes := policy.Parse("", []byte(d.Text))
	for _, m := range mistakes {
		d.Mistakes = append(d.Mistakes, policyError(v, m))
	}
	if len(mistakes) > 0 {
		return show(d)
	}
	d.Name = name
	err = compareDraft(v, d, p)
	if name == v.PathValue("policy") && e.overtaken("document") && len(d.Changes) > 0 { // it would undo the versions in between
		err = cmp.Or(err, errStaleForm())
	}
	if err == nil && d.Mistakes == nil && v.action() == "publish" {
		if err = publishDraft(v, d, p); err == nil {
			return v.goTo(policiesPath + escape(name))
		}
	}
	view, failed := show(d)
	return view, cmp.Or(err, failed)
}

// compareDraft notes what p would change in the published policy of the same name.
func compareDraft(v *visit, d *draft, p domain.Policy) error {
	published, err := v.api.Policy(v.Context(), d.Name)
	if client.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	now, err := policyIn(&published)
	d.Against, d.Changes = published.Version, policyChanges(v, now, p)
	if d.Text == "" { // a form's edit omits nothing
		return err
	}
	for _, m := range policy.Omissions("", []byte(d.Text), now) {
		key, _, _ := strings.Cut(m.What, " ")
		d.Mistakes = append(d.Mistakes, v.say("policy.omitted", "key", key))
	}
	return err
}

func publishDraft(v *visit, d *draft, p domain.Policy) (err error) {
	c := confirmation{Action: "publish", Facts: []keyValue{v.fact("policy", d.Name)}, Changes: d.Changes}
	if v.runsOwnShops() && v.action() != "publish" {
		shops, err := ownShopsUnder(v, d.Name)
		if err != nil {
			return err
		}
		c = confirmation{Action: "save_limits", Facts: []keyValue{{v.say("limits.shops"), shops}}, Changes: d.Changes, Everywhere: true}
	} else if !v.oneShop() {
		c.Facts = append(c.Facts, keyValue{v.say("limits.shops"), merchantsUnder(v, d.Name)})
	}
	written := policy.CompleteJSON(p)
	if v.action() == "publish" { // the forms change a policy that is in use, and know its states and currency
		checked, err := v.api.CheckPolicy(v.Context(), d.Name, written)
		if err != nil {
			return err
		}
		c.Warning = strings.Join(checked.Notes, " ")
	}
	if err := v.confirm(c); err != nil {
		return err
	}
	_, err = v.api.PublishPolicy(v.Context(), d.Name, written, v.key(""))
	return err
}

// merchantsNamed is how many merchants the confirmation of a policy lists.
const merchantsNamed = 10

// merchantsUnder names the merchants that a change of a policy reaches.
func merchantsUnder(v *visit, policy string) string {
	var names []string
	for m, err := range v.api.Merchants(v.Context()) {
		switch {
		case err != nil: // limits can be tightened while the views are unavailable
			v.c.o.Log.WarnContext(v.Context(), "console: cannot list a policy's merchants", "policy", policy, "error", err)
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
