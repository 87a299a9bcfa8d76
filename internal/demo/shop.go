package demo

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
)

// Home is the folder that the demo keeps its ledger in unless --home says otherwise: in
// sight, and easy to throw away. $AMENDS_HOME is not asked, so that nobody fills a ledger of
// their own with it.
const Home = "demo-data"

// The demo's data are of the past; for what people try themselves there is a merchant
// of today beside them: a shop with an agent, money in its wallet, and a few orders.
const (
	// Shop is the merchant's id, Agent and Owner are who acts for it.
	Shop  = "corner-shop"
	Agent = "amy"
	Owner = "owner"
	// Orders is how many payouts can be tried: order-1, order-2, …
	Orders = 9

	policyName = "demo"
	currency   = domain.Currency("CNY")
)

// Stock creates whatever the demo's shop lacks, and dates its orders yesterday, because an order that
// is too old gets no payout. opened is when the shop opened; zero is now.
func Stock(ctx context.Context, h datadir.Home, m *node.Node, lang explain.Lang, opened time.Time) error {
	words := texts.In(string(lang))
	phones, err := m.Vault.Issue(ctx, vault.Phone, "13800138000", "13900139001")
	if err != nil {
		return err
	}
	p := defaults.BuiltinPolicyIn(currency, lang)
	platform, owner := domain.Actor{Role: domain.RolePlatform, ID: "demo"}, domain.Actor{Role: domain.RoleOwner, ID: Owner}
	for _, step := range []struct {
		key      string
		merchant string
		actor    domain.Actor
		command  domain.Command
	}{
		{"policy", "", platform, domain.PublishPolicy{Name: policyName, Policy: p}},
		{"register", Shop, platform, domain.RegisterMerchant{
			Profile: domain.Profile{Name: words.Say("demo.sample.shop"), Zone: "Asia/Shanghai", Currency: currency, Policy: policyName},
			Owner:   domain.Operator{ID: Owner, Phone: phones[0]},
		}},
		{"open", Shop, owner, domain.OpenService{Agreement: p.AgreementVersion}},
		{"agent", Shop, owner, domain.AddAgent{Agent: domain.Operator{ID: Agent, Phone: phones[1]}}},
		{"grant", Shop, owner, domain.GrantPermissions{Agent: Agent, Permissions: []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}}},
		{"quota", Shop, owner, domain.SuggestedQuota(Agent, currency)},
		{"credit", Shop, platform, domain.CreditWallet{Money: domain.Money{Minor: 1_000_00, Currency: currency}, Reference: "demo-top-up"}},
	} {
		receipt, err := m.Ledger.Do(ctx, ledger.Request{Merchant: step.merchant, Key: "demo:" + step.key, Actor: step.actor, EffectiveAt: opened, Command: step.command})
		if errors.Is(err, ledger.ErrKeyReused) { // an earlier release's demo made it in its own way, or one in another language
			continue
		}
		if err == nil && receipt.Refusal() != nil {
			err = receipt.Refusal()
		}
		if err != nil {
			return fmt.Errorf("create the demo shop: %s: %w", step.key, err)
		}
	}
	return placeOrders(ctx, h, m, words)
}

func placeOrders(ctx context.Context, h datadir.Home, m *node.Node, words *texts.Language) (err error) {
	var accounts []string // one each: who gets the same amount twice is asked about
	for i := range Orders {
		accounts = append(accounts, fmt.Sprintf("buyer-%d@example.com", i+1))
	}
	customers, err := m.Vault.Issue(ctx, vault.Customer, accounts...)
	if err != nil {
		return err
	}
	var paid []vault.Paid // with an account on the order, a payout does not wait for a claim
	for i, account := range accounts {
		paid = append(paid, vault.Paid{Customer: customers[i].Pseudonym, Account: "alipay:" + account + ", Bea Li"})
	}
	payees, err := m.Vault.IssuePayees(ctx, paid...)
	if err != nil {
		return err
	}
	table, err := h.OpenOrders(ctx, m.Store)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, table.Close()) }()
	placed := m.Time.Now().UTC().Add(-24 * time.Hour).Truncate(time.Second)
	var patches []orders.Patch
	for i := range Orders {
		patches = append(patches, orders.Patch{Item: basketOf(words, i, false), Facts: domain.OrderFacts{
			ID: Order(i + 1), State: "completed", Customer: customers[i].Pseudonym, Payee: payees[i], PlacedAt: placed,
			Total: domain.Money{Minor: 80_00, Currency: currency}, Refunded: domain.Money{Currency: currency},
		}})
	}
	_, err = table.Merge(ctx, Shop, patches...)
	return err
}

// Order is the number of the nth order, from 1.
func Order(n int) string { return fmt.Sprintf("order-%d", n) }

// NextOrder is the number of the first order that nobody asked a payout for: what is
// printed to be pasted works each time that the demo is started.
func NextOrder(ctx context.Context, m *node.Node) (n int, err error) {
	err = m.Ledger.View(ctx, Shop, func(shop *domain.Merchant) {
		for n = 1; n < Orders; n++ {
			if shop.Orders[Order(n)] == nil {
				return
			}
		}
	})
	return n, err
}
