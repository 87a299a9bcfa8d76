package admin

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/orders/orderno"
)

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
