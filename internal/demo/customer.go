package demo

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// CustomerPath leads to the claim link of a payout that waits for its customer.
const CustomerPath = "/demo/customer"

// WithCustomer serves CustomerPath in front of next. Like the inbox it is for this machine alone, and
// only while no real money moves.
func WithCustomer(m *node.Node, table *orders.File, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != CustomerPath || r.Method != http.MethodGet {
			next.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Cache-Control", "no-store")
		if simulated := m.Live.Sandbox(Shop); !local(r.RemoteAddr) || !localName(r.Host) || simulated.Payouts != types.SandboxAll || !simulated.SMS {
			http.Error(w, "the demo's customer is available only from localhost, and only in the sandbox", http.StatusForbidden)
			return
		}
		words := texts.In(string(explain.Match(r.Header.Get("Accept-Language"))))
		link, err := unclaimedLink(r.Context(), m, table, words.Say("demo.sample.apology"))
		if err != nil {
			http.Error(w, "cannot prepare a payout to claim: "+err.Error(), http.StatusServiceUnavailable)
			return
		}
		http.Redirect(w, r, link, http.StatusSeeOther)
	})
}

// unclaimedLink is the link of a payout that waits for its customer. It makes one if there is none.
func unclaimedLink(ctx context.Context, m *node.Node, table *orders.File, note string) (string, error) {
	var waiting []string
	err := m.Ledger.View(ctx, Shop, func(shop *domain.Merchant) {
		for no, p := range shop.Payouts {
			if p.AwaitsClaim() && !p.Claim.Revoked {
				waiting = append(waiting, no)
			}
		}
	})
	if err != nil {
		return "", err
	}
	if len(waiting) > 0 {
		return m.Claims.Link(ctx, Shop, slices.Min(waiting))
	}
	no, err := payNickname(ctx, m, table, note)
	if err != nil {
		return "", err
	}
	return m.Claims.Link(ctx, Shop, no)
}

// payNickname authorizes a payout, as the owner, for a new order that has only a nickname.
func payNickname(ctx context.Context, m *node.Node, table *orders.File, note string) (no string, err error) {
	id := rand.Text()[:8]
	customers, err := m.Vault.Issue(ctx, vault.Customer, "tea-lover-"+id)
	if err != nil {
		return "", err
	}
	order := domain.OrderFacts{
		ID: "order-" + id, State: "completed", Customer: customers[0].Pseudonym, PlacedAt: m.Time.Now().UTC().Add(-24 * time.Hour).Truncate(time.Second),
		Total: domain.Money{Minor: 80_00, Currency: currency}, Refunded: domain.Money{Currency: currency},
	}
	if _, err := table.Put(ctx, Shop, order); err != nil {
		return "", err
	}
	do := func(step string, c domain.Command) (ledger.Receipt, error) {
		receipt, err := m.Ledger.Do(ctx, ledger.Request{Merchant: Shop, Key: "demo:" + step + ":" + id, Actor: domain.Actor{Role: domain.RoleOwner, ID: Owner}, Command: c})
		if err == nil && receipt.Refusal() != nil {
			err = receipt.Refusal()
		}
		return receipt, err
	}
	terms := domain.PayoutTerms{
		Money: domain.Money{Minor: 8_00, Currency: currency}, Reason: "shipping", Entry: "api", OrderNo: order.ID, Order: &order,
		Customer: &customers[0], BuyerNote: note,
	}
	if err := m.PayoutRouter().Route(ctx, Shop, &terms); err != nil {
		return "", err
	}
	receipt, err := do("request", domain.RequestPayout{PayoutTerms: terms})
	if err != nil {
		return "", err
	}
	no = receipt.Payout()
	messages, err := m.Book.Open(ctx, Shop)
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(messages, func(message sms.Message) bool { return message.Payout == no })
	if i < 0 {
		return "", errors.New("payout " + no + " has no verification code")
	}
	_, err = do("confirm", domain.ConfirmSMS{Payout: no, Code: messages[i].Code})
	return no, err
}
