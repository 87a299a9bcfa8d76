package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/explain"
)

const (
	// firstPolicy names the policy that the set-up publishes. The CLI defaults to the same name.
	firstPolicy = "standard"
	firstShop   = "shop"
	firstOwner  = "owner"
)

// shopPolicy is the policy that the set-up publishes: the default, with the set-up's answers, and
// with labels in the person's language.
func (v *visit) shopPolicy(currency domain.Currency, payeeSource string) domain.Policy {
	p := defaults.OwnerPolicy(currency)
	p.PayeeSource = payeeSource
	p.ClaimLinksToStaff = v.page.name == "setup" // no platform delivers a single shop's links, which WeChat needs too
	p.Label = v.say("setup.policy.label")
	for reason := range p.ReasonLabels {
		p.ReasonLabels[reason] = v.label(explain.Reason, reason) // unchanged, so that other languages still translate it
	}
	return p
}

// publishFirstPolicy publishes the set-up's policy for a merchant that names it before it exists,
// because its owner could not open the service without one.
func (v *visit) publishFirstPolicy(profile types.MerchantProfile) error {
	if profile.Policy != firstPolicy {
		return nil
	}
	if _, err := v.api.Policy(v.Context(), firstPolicy); !client.IsNotFound(err) {
		return err
	}
	return v.publishShopPolicy(profile, domain.PayeeSourceOrder)
}

// startingPolicy is the policy that a new merchant has chosen. If that is the default and has another
// currency, it is the built-in one of the merchant's currency.
func (v *visit) startingPolicy(profile types.MerchantProfile) (string, error) {
	if profile.Policy != firstPolicy {
		return profile.Policy, nil
	}
	published, err := v.api.Policy(v.Context(), firstPolicy)
	if client.IsNotFound(err) {
		return firstPolicy, nil
	}
	if err != nil {
		return "", err
	}
	standard, err := policyIn(&published)
	if currency := domain.Currency(profile.Currency); cmp.Or(defaults.CurrencyOf(&standard), currency) != currency {
		return defaults.BuiltinName(currency), err
	}
	return firstPolicy, err
}

func (v *visit) publishShopPolicy(profile types.MerchantProfile, payeeSource string) error {
	p := v.shopPolicy(domain.Currency(profile.Currency), payeeSource)
	p.WalletRequired = profile.WalletOpen // a shop that was registered without a wallet could not open
	_, err := v.api.PublishPolicy(v.Context(), profile.Policy, policy.JSON(p), v.key("policy"))
	return err
}

// startShop takes the steps that the ledger still lacks, so a form that failed halfway can be
// sent again. It leads to the first payout if there are sample orders to pay.
func (v *visit) startShop(s *setupView) (any, error) {
	source := v.PostFormValue("payee_source")
	switch {
	case s.Agreement != nil && v.PostFormValue("read") == "":
		return nil, v.wrongField("read", "service.tick")
	case s.AskPolicy && !slices.Contains(domain.PayeeSources(), source):
		return nil, v.wrongField("payee_source", "problem.wrong.value")
	}
	if s.AskShop { // first, because it checks most of what was typed
		if err := v.registerShop(s.policy); err != nil {
			return nil, err
		}
	}
	if s.AskPolicy {
		if err := v.publishShopPolicy(v.about.Profile, source); err != nil {
			return nil, err
		}
	}
	if s.Agreement != nil {
		owner, err := v.asOwner(v.merchant.ID())
		if err == nil && v.about.Service.State == "none" {
			err = v.startCover(owner)
		}
		if err == nil {
			_, err = owner.AcceptAgreement(v.Context(), types.ServiceOpen{Agreement: v.PostFormValue("agreement"), TextHash: v.PostFormValue("text_hash")}, v.key("agreement"))
		}
		if err != nil {
			return nil, err
		}
	}
	if !s.Samples || v.PostFormValue("samples") == "" {
		return v.goTo(setupPath)
	}
	if err := v.addSamples(); err != nil {
		return nil, err
	}
	if s.Agreement == nil && !v.open(&payPage) {
		return v.goTo(setupPath)
	}
	return v.goOn(Root + payPage.path + "?order=" + sampleOrder(0))
}

// registerShop registers the first merchant, under a published policy if there is one.
func (v *visit) registerShop(published *types.PolicyVersion) error {
	profile := types.MerchantProfile{Name: v.text("name"), Zone: v.text("zone"), Currency: strings.ToUpper(v.text("currency")), Policy: firstPolicy, WalletOpen: true}
	if published != nil {
		p, err := policyIn(published)
		if err != nil {
			return err
		}
		profile.Currency, profile.Policy = cmp.Or(string(defaults.CurrencyOf(&p)), profile.Currency, "CNY"), published.Name
	}
	if _, known := domain.Currency(profile.Currency).Scale(); !known {
		return v.wrongField("currency", "limits.currency.wrong")
	}
	shop := v.api.Merchant(firstShop)
	if _, err := shop.Put(v.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: firstOwner, Phone: v.text("phone")}}, v.key("shop")); err != nil {
		return err
	}
	about, err := shop.Get(v.Context())
	if err == nil {
		v.turnTo(about)
	}
	return err
}

// sampleTotals are those of the sample orders, and sampleFunds is the sandbox's top-up, in yuan.
var sampleTotals = []int64{199, 89, 358, 46, 129}

const sampleFunds = 1000

func sampleOrder(i int) string { return fmt.Sprint("SAMPLE-", 1001+i) }

// addSamples stores made-up orders and tops up the wallet. The orders have an account only if the
// shop's real ones will.
func (v *visit) addSamples() error {
	p, err := v.nextPolicy()
	if err != nil {
		return err
	}
	currency := v.about.Profile.Currency
	scaled := func(yuan int64) types.Money {
		return types.Money{Amount: fmt.Sprint(yuan * domain.DefaultFactor(domain.Currency(currency))), Currency: currency}
	}
	var orders []types.OrderPut
	for i, total := range sampleTotals {
		placed := v.c.now().Add(-time.Duration(i+1) * 24 * time.Hour)
		facts := types.OrderFacts{
			State: domain.OrderCompleted, Customer: fmt.Sprint("sample-buyer-", i+1), Total: scaled(total), PlacedAt: &placed, CompletedAt: &placed,
		}
		if p.PayeeSource == domain.PayeeSourceOrder {
			facts.Payee = fmt.Sprintf("alipay:buyer%d@example.com, %s", i+1, v.say("setup.samples.holder"))
		}
		orders = append(orders, types.OrderPut{OrderNo: sampleOrder(i), OrderFacts: facts})
	}
	// The top-up comes last: it ends the offer of samples.
	if _, err := v.merchant.PutOrders(v.Context(), orders); err != nil {
		return err
	}
	_, err = v.merchant.Credit(v.Context(), types.Movement{Money: scaled(sampleFunds), Reference: "sample-funds"}, v.key("funds"))
	return err
}
