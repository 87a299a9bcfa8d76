package admin

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/orders/orderno"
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

const (
	firstShop  = "shop"
	firstOwner = "owner"
)

// startShop takes the steps that the ledger still lacks, so a form that failed halfway can be
// sent again. It leads to the first payout if there are sample orders to pay.
func startShop(v *shell.Visit, s *setupView) (any, error) {
	source := v.PostFormValue("payee_source")
	switch {
	case s.Agreement != nil && v.PostFormValue("read") == "":
		return nil, v.WrongField("read", "service.tick")
	case s.AskPolicy && !slices.Contains(domain.PayeeSources(), source):
		return nil, v.WrongField("payee_source", "problem.wrong.value")
	}
	var err error
	if !s.AskPolicy {
		source = ""
	}
	if s.AskShop {
		err = registerShop(v, s.policy, source)
	} else if s.AskPolicy {
		_, err = v.Merchant.Change(v.Context(), types.MerchantPatch{PayeeSource: source}, v.Key("policy"))
	}
	if err != nil {
		return nil, err
	}
	if s.Agreement != nil {
		owner, err := asOwner(v, v.Merchant.ID())
		if err == nil {
			_, err = owner.AcceptAgreement(v.Context(), parts.OpeningTyped(v), v.Key("agreement"))
		}
		if err != nil {
			return nil, err
		}
	}
	if !s.Samples || v.PostFormValue("samples") == "" {
		return v.GoTo(setupPath)
	}
	if err := addSamples(v); err != nil {
		return nil, err
	}
	if s.Agreement == nil && !v.Open(&shell.PayPage) {
		return v.GoTo(setupPath)
	}
	return v.GoOn(shell.Root + shell.PayPage.Path + "?order=" + sampleOrder(0))
}

// registerShop registers the first merchant, under a published policy if there is one.
func registerShop(v *shell.Visit, published *types.PolicyVersion, payeeSource string) error {
	profile := types.MerchantProfile{Name: v.Text("name"), Zone: v.Text("zone"), Currency: strings.ToUpper(v.Text("currency"))}
	if published != nil {
		p, err := shell.PolicyIn(published)
		if err != nil {
			return err
		}
		profile.Currency, profile.Policy = cmp.Or(string(p.Currency()), profile.Currency, "CNY"), published.Name
		profile.WalletOpen = p.WalletRequired
	}
	if _, known := domain.Currency(profile.Currency).Scale(); !known {
		return v.WrongField("currency", "limits.currency.wrong")
	}
	shop := v.API.Merchant(firstShop)
	put := types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: firstOwner, Phone: v.Text("phone")}, PayeeSource: payeeSource}
	if _, err := shop.Put(v.Context(), put, v.Key("shop")); err != nil {
		return err
	}
	about, err := shop.Get(v.Context())
	if err == nil {
		v.TurnTo(about)
	}
	return err
}

// sampleTotals are those of the sample orders, and sampleFunds is the sandbox's top-up, in yuan.
var sampleTotals = []int64{199, 89, 358, 46, 129}

const sampleFunds = 1000

func sampleOrder(i int) string { return fmt.Sprint(orderno.SamplePrefix, 1+i) }

// addSamples stores made-up orders and tops up the wallet. The orders have an account only if the
// shop's real ones will.
func addSamples(v *shell.Visit) error {
	p, err := v.NextPolicy()
	if err != nil {
		return err
	}
	currency := v.About.Profile.Currency
	scaled := func(yuan int64) types.Money {
		return types.Money{Amount: fmt.Sprint(yuan * domain.DefaultFactor(domain.Currency(currency))), Currency: currency}
	}
	var orders []types.OrderPut
	for i, total := range sampleTotals {
		placed := v.Console.Now().Add(-time.Duration(i+1) * 24 * time.Hour)
		facts := types.OrderFacts{
			State: domain.OrderCompleted, Customer: fmt.Sprint("sample-buyer-", i+1), Total: scaled(total), PlacedAt: &placed, CompletedAt: &placed,
		}
		if p.PayeeSource == domain.PayeeSourceOrder {
			facts.Payee = fmt.Sprintf("alipay:buyer%d@example.com, %s", i+1, v.Say("setup.samples.holder"))
		}
		orders = append(orders, types.OrderPut{OrderNo: sampleOrder(i), OrderFacts: facts})
	}
	// The top-up comes last: it ends the offer of samples.
	if _, err := v.Merchant.PutOrders(v.Context(), orders); err != nil {
		return err
	}
	_, err = v.Merchant.Credit(v.Context(), types.Movement{Money: scaled(sampleFunds), Reference: "sample-funds"}, v.Key("funds"))
	return err
}

// asOwner makes the administrator the owner of a merchant too, and returns the API as that owner.
// The browser keeps its role.
func asOwner(v *shell.Visit, merchant string) (client.Merchant, error) {
	if _, err := v.API.Merchant(merchant).AssumeOwnership(v.Context()); err != nil {
		return client.Merchant{}, err
	}
	session, err := v.API.SwitchRole(v.Context(), types.RoleSwitch{Role: string(domain.RoleOwner), Merchant: merchant})
	if err != nil {
		return client.Merchant{}, err
	}
	api, _ := v.Console.ClientFor(v.Request, session.Token)
	return api.Merchant(merchant), nil
}
