package console

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
)

// setupPage is the checklist from an empty ledger to a first payout and going live. The API
// derives each step's state; the page has a form or a link for each step that is possible now.
var setupPage = page{
	name: "setup", path: "/setup", settings: true, needs: []string{"get-setup"},
	actions: []string{"limits", "register", "open", "credit", "staff", "payout"},
	get:     showSetup,
	post: func(v *visit) (any, error) {
		next, err := v.actOnSetup()
		if err == nil {
			return next, nil
		}
		view, failed := showSetup(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	},
}

const (
	setupPath = Root + "/setup"
	// firstPolicy names the policy that the checklist publishes. The CLI defaults to the same name.
	firstPolicy = "standard"
)

// setupRequires names the step that must be done before another can be started.
var setupRequires = map[string]string{
	"merchant": "policy", "agreement": "merchant", "funds": "merchant", "orders": "merchant", "staff": "agreement", "payout": "agreement",
}

type setupView struct {
	Form     *form
	Steps    []setupStep
	Done     int
	Merchant types.Merchant
	Currency *types.Money // any amount of the merchant, for the sign of its currency
	Platform bool         // the person has the platform's role; otherwise the owner's
	AsOwner  bool         // the platform's administrator can also act as the owner

	Limits    *limitsForm
	Agreement *types.Agreement
	Text      template.HTML
	Sandbox   types.Sandbox
	TestMoney bool // the wallet was topped up while payouts are simulated
}

type setupStep struct {
	types.SetupStep
	Number int
	Ready  bool // its prerequisite is done
	Next   bool // it is the first step that is not done
}

func (s *setupView) done(step string) bool {
	return slices.ContainsFunc(s.Steps, func(x setupStep) bool { return x.Step == step && x.Done })
}

// setupUnfinished reports whether the checklist has a required step left for this person to see.
func (v *visit) setupUnfinished() bool {
	if !v.can("get-setup") {
		return false
	}
	setup, err := v.api.Setup(v.Context(), v.merchant.ID(), v.fresh())
	if err != nil {
		v.c.o.Log.WarnContext(v.Context(), "console: cannot get the set-up checklist", "error", err)
	}
	return slices.ContainsFunc(setup.Steps, func(s types.SetupStep) bool { return !s.Done && !s.Optional })
}

func showSetup(v *visit) (any, error) {
	ctx := v.Context()
	setup, err := v.api.Setup(ctx, v.merchant.ID(), v.fresh())
	if err != nil {
		return nil, err
	}
	if setup.Merchant != v.merchant.ID() {
		m, err := v.api.Merchant(setup.Merchant).Get(ctx)
		if err != nil {
			return nil, err
		}
		v.turnTo(m)
	}
	view := &setupView{Form: v.newForm(), Merchant: v.about, Currency: &v.about.Available, Platform: v.caller.Role == string(domain.RolePlatform)}
	view.AsOwner = view.Platform && v.caller.User != ""
	for i, s := range setup.Steps {
		required := setupRequires[s.Step]
		view.Steps = append(view.Steps, setupStep{SetupStep: s, Number: i + 1, Ready: required == "" || view.done(required), Next: !s.Done && view.Done == i})
		if s.Done {
			view.Done++
		}
	}
	if !view.done("policy") && v.can("publish-policy") {
		p := v.shopPolicy("CNY")
		view.Limits = v.limitsForm(&p, true)
	}
	if view.AsOwner && view.done("policy") && view.done("merchant") && !view.done("agreement") {
		if view.Agreement, view.Text, err = v.agreementToAccept(); err != nil {
			return nil, err
		}
	}
	if view.done("merchant") {
		view.Sandbox, err = v.merchant.Sandbox(ctx)
	} else {
		view.Sandbox, err = v.api.Sandbox(ctx)
	}
	view.TestMoney = view.done("funds") && view.Sandbox.Payouts == types.SandboxAll
	return view, err
}

func (v *visit) agreementToAccept() (*types.Agreement, template.HTML, error) {
	version, err := v.agreementInForce()
	if err != nil {
		return nil, "", err
	}
	agreement, err := v.api.Agreement(v.Context(), version)
	if client.IsNotFound(err) {
		return nil, "", v.wrong("service.notext", "version", version)
	}
	if err != nil {
		return nil, "", err
	}
	text, err := markdown(agreement.Text)
	return &agreement, text, err
}

// shopPolicy is the default policy without a marketplace's eligibility rules, which would refuse
// a shop that runs its own ledger, and with labels in the person's language.
func (v *visit) shopPolicy(currency domain.Currency) domain.Policy {
	p := domain.DefaultPolicy(currency)
	p.EligibleModes, p.EligibleTypes, p.IneligibleModes, p.IneligibleTypes = nil, nil, nil, nil
	p.SelfAfterSales, p.WalletRequired, p.Label = false, false, v.say("setup.policy.label")
	for reason := range p.ReasonLabels {
		p.ReasonLabels[reason] = capital(v.lang, v.label(explain.Reason, reason))
	}
	return p
}

func (v *visit) actOnSetup() (any, error) {
	var position int64
	var err error
	switch action := v.action(); {
	case action == "limits":
		position, err = v.publishFirstPolicy()
	case action == "register":
		position, err = v.registerShop()
	case v.merchant.ID() == "":
		err = v.wrong("problem.action")
	case action == "open":
		position, err = v.openAsOwner()
	case action == "credit":
		position, err = v.bookMoney()
	case action == "staff":
		return v.continueAsOwner(Root + teamPage.path)
	case action == "payout":
		return v.continueAsOwner(Root + "/orders")
	}
	if err != nil {
		return nil, err
	}
	return v.goTo(setupPath, position)
}

func (v *visit) publishFirstPolicy() (int64, error) {
	currency := domain.Currency(strings.ToUpper(strings.TrimSpace(v.PostFormValue("currency"))))
	if _, known := currency.Scale(); !known {
		return 0, v.wrongField("currency", "limits.currency.wrong")
	}
	return v.publishLimits(cmp.Or(v.about.Profile.Policy, firstPolicy), v.shopPolicy(currency), currency)
}

// registerShop registers a merchant under the first policy, in that policy's currency.
func (v *visit) registerShop() (int64, error) {
	text := func(name string) string { return strings.TrimSpace(v.PostFormValue(name)) }
	all, err := v.api.Policies(v.Context())
	if err != nil {
		return 0, err
	}
	if len(all.Policies) == 0 {
		return 0, v.wrong("policies.empty")
	}
	published := &all.Policies[max(0, slices.IndexFunc(all.Policies, func(p types.PolicyVersion) bool { return p.Name == firstPolicy }))]
	p, err := policyIn(published)
	if err != nil {
		return 0, err
	}
	profile := types.MerchantProfile{Name: text("name"), Zone: text("zone"), Currency: string(currencyOf(&p)), Policy: published.Name}
	if err := v.confirm(confirmation{Action: "register", Facts: []keyValue{
		v.entered("platform.id", "id"), v.fact("name", profile.Name), v.fact("currency", profile.Currency), v.fact("zone", profile.Zone), v.entered("platform.phone", "phone"),
	}}); err != nil {
		return 0, err
	}
	answer, err := v.api.Merchant(text("id")).Put(v.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "owner", Phone: text("phone")}}, v.key(""))
	return answer.Position, err
}

func (v *visit) openAsOwner() (int64, error) {
	if v.PostFormValue("read") == "" {
		return 0, v.wrong("service.tick")
	}
	owner, err := v.asOwner(v.merchant.ID())
	if err != nil {
		return 0, err
	}
	answer, err := owner.AcceptAgreement(v.Context(), types.ServiceOpen{Agreement: v.PostFormValue("agreement"), TextHash: v.PostFormValue("text_hash")}, v.key(""))
	return answer.Position, err
}

// continueAsOwner switches the administrator's browser to the owner's role, and opens a page.
func (v *visit) continueAsOwner(to string) (any, error) {
	if _, err := v.merchant.AssumeOwnership(v.Context()); err != nil {
		return nil, err
	}
	if err := v.switchRole(string(domain.RoleOwner), v.merchant.ID()); err != nil {
		return nil, err
	}
	return v.goOn(to, everything)
}
