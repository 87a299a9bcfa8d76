package admin

import (
	"cmp"
	"html/template"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/policy"
)

// setupHandler has one form that takes an empty ledger to its first payout, and afterwards links to
// what is left before going live. The API derives each step's state from the ledger.
var setupHandler = shell.Handler{
	Of: &shell.SetupPage, Actions: []string{"start"},
	Get: func(v *shell.Visit) (any, error) {
		view, err := showSetup(v)
		if err != nil {
			return nil, err
		}
		return view, nil
	},
	Post: func(v *shell.Visit) (any, error) {
		view, err := showSetup(v)
		if err != nil {
			return nil, err
		}
		next, err := startShop(v, view)
		if err != nil {
			return view, err
		}
		return next, nil
	},
}

const setupPath = shell.Root + "/setup"

// stepPages are where the steps behind the form are taken.
var stepPages = map[string]string{"agreement": "service", "funds": "wallet", "orders": "order_upload", "staff": "team", "payout": "pay"}

type setupView struct {
	Form     *display.Form
	Platform bool // the person is an administrator

	// What the form asks for.
	AskShop, AskPolicy bool
	Agreement          *types.Agreement // nil unless the person can accept it as the owner
	Text               template.HTML
	AskCover           bool
	Samples            bool // sample orders and sandbox money are on offer

	Steps   []setupStep // listed once the form is done with
	Owner   string      // where the merchant's owner is invited; "" if the person has no need to
	Sandbox types.Sandbox

	policy *types.PolicyVersion // that the shop is or will be under; nil if none is published
}

type setupStep struct {
	types.SetupStep
	Href string // "" if the person cannot take it
}

// Asks reports whether the form has a required part.
func (s *setupView) Asks() bool { return s.AskShop || s.AskPolicy || s.Agreement != nil }

func showSetup(v *shell.Visit) (*setupView, error) {
	ctx := v.Context()
	setup, err := v.API.Setup(ctx, v.Merchant.ID())
	if err != nil {
		return nil, err
	}
	if setup.Merchant != v.Merchant.ID() {
		m, err := v.API.Merchant(setup.Merchant).Get(ctx)
		if err != nil {
			return nil, err
		}
		v.TurnTo(m)
	}
	view, done := &setupView{Form: v.NewForm(), Platform: v.Can("publish-policy")}, map[string]bool{}
	for _, s := range setup.Steps {
		done[s.Step] = s.Done
		if name, listed := stepPages[s.Step]; listed && (s.Step != "agreement" || !s.Done) {
			step := setupStep{SetupStep: s}
			for _, p := range v.OpenPages(name) {
				step.Href = shell.Root + p.Path
			}
			view.Steps = append(view.Steps, step)
		}
	}
	if done["merchant"] {
		view.Sandbox, err = v.Merchant.Sandbox(ctx)
	} else {
		view.Sandbox, err = v.API.Sandbox(ctx)
	}
	if err != nil || !view.Platform {
		return view, err
	}
	simulated := view.Sandbox.Payouts == types.SandboxAll
	view.AskShop, view.AskPolicy, view.Samples = !done["merchant"], !done["policy"], simulated && !done["funds"]
	if done["merchant"] && v.Administrator == nil {
		view.Owner = shell.ShopsPath + display.Escape(v.Merchant.ID())
	}
	if view.policy, err = policyOfShop(v); err != nil || done["agreement"] || v.Caller.User == "" || len(v.Shops) > 1 {
		return view, err
	}
	return view, view.addAgreement(v)
}

// policyOfShop is the merchant's policy or, before there is a merchant, the one that it would get.
func policyOfShop(v *shell.Visit) (*types.PolicyVersion, error) {
	all, err := v.API.Policies(v.Context())
	i := slices.IndexFunc(all.Policies, func(p types.PolicyVersion) bool { return p.Name == cmp.Or(v.About.Profile.Policy, policy.TemplateName) })
	if err != nil || len(all.Policies) == 0 || i < 0 && v.Merchant.ID() != "" {
		return nil, err
	}
	return &all.Policies[max(i, 0)], nil
}

func (s *setupView) addAgreement(v *shell.Visit) error {
	version := domain.DefaultAgreement
	s.AskCover = s.AskPolicy // the policy of the set-up allows one
	if s.policy != nil {
		p, err := shell.PolicyIn(s.policy)
		if err != nil {
			return err
		}
		version, s.AskCover = cmp.Or(p.AgreementVersion, version), parts.OffersCover(v, &p)
	}
	agreement, err := v.API.Agreement(v.Context(), version)
	if client.IsNotFound(err) {
		return v.Wrong("service.notext", "version", version)
	}
	if err == nil {
		s.Agreement = &agreement
		s.Text, err = parts.Markdown(agreement.Text)
	}
	return err
}
