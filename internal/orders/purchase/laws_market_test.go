package purchase_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/shop"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// market plays stories through the API. It has a shop for each kind of story, in which only the order limits a payout.
type market struct {
	*world
	shops  map[string]bool
	played map[string][]result
	ticks  atomic.Int64
}

// result is who was paid at a step, or why nobody was. The account is "" if the payout had none, or was claimed.
type result struct {
	party
	refusal string
}

func (r result) paid() bool { return r.customer != "" }

var (
	marketOpens  = time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC)
	storyReasons = []string{"shipping", "quality", "activity", "price_difference", "goods_payment", "other", "postage", "gift"}
	asOwner      = client.As("owner")
	asAgent      = client.As("agent/amy")
)

// Now advances by a second with each step, however slow the machine is.
func (m *market) Now() time.Time { return marketOpens.Add(time.Duration(m.ticks.Load()) * time.Second) }

type sandboxRails struct{ payout.Rails }

func (sandboxRails) InSandbox() bool      { return true }
func (sandboxRails) SandboxBarred() error { return nil }
func (sandboxRails) PayClaims() bool      { return true }

// openMarket keeps the orders in a file if store is nil.
func openMarket(t *testing.T, store *orders.File) *market {
	m := &market{world: &world{t: t, ctx: t.Context()}, shops: map[string]bool{}, played: map[string][]result{}}
	source := m.openSource()
	var err error
	m.World, err = apitest.OpenWithClock(m.ctx, m, 1, nil, func(o *api.Options) {
		if store != nil {
			o.Orders = store
		}
		o.Shop = func(merchant string) (*shop.Shop, error) {
			if strings.HasPrefix(merchant, string(fromSource)) {
				return source, nil
			}
			return nil, nil
		}
		o.PayoutRouter = &payout.Router{
			Ledger: o.Ledger, RailsOf: func(string) payout.Rails { return sandboxRails{} }, Claims: true,
			ReadAccount: func(ctx context.Context, pseudonym string) (_ rails.Account, _, err error) {
				text, _, err := o.Vault.Reveal(ctx, pseudonym)
				account, _ := rails.ReadAccount(text) // a nickname is none
				return account, nil, err
			},
		}
		m.options = *o
	})
	m.check(err)
	t.Cleanup(func() { m.check(m.Close()) })
	return m
}

func (m *market) openShop(id string, s orderStory) {
	policy := domain.Policy{
		AgreementVersion: "1", CustomerRequired: true, OrderRequired: true, OrderStatesDenied: []string{"locked", "cancelled"},
		OrderPercentMax: testpolicy.Plain("CNY").OrderPercentMax, ReasonsAllowed: storyReasons, DuplicateMinutes: 10,
		ApprovalRules: []domain.Rule{"QUOTA_EXCEEDED"}, SMSExemptMax: &domain.Money{Minor: 300_00, Currency: "CNY"}, TypedOrders: true,
	}
	if s.claims {
		policy.PayeeSource = domain.PayeeSourceClaim
	}
	m.must(m.As(apitest.Platform).PublishPolicy(m.ctx, id, testpolicy.JSON(policy)))
	api, phone := m.As(apitest.Platform).Merchant(id), fmt.Sprintf("+86138001380%02d", len(m.shops))
	m.must(api.Put(m.ctx, types.MerchantPut{Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: id}, Owner: &types.Operator{ID: "boss", Phone: phone}}))
	m.must(api.OpenService(m.ctx, "1", asOwner))
	m.must(api.SetSMSExemption(m.ctx, yuan(300), asOwner))
	m.must(api.SetOrderUploads(m.ctx, true))
	m.must(api.Credit(m.ctx, types.Movement{Money: yuan(9_000_000), Reference: "funds"}))
	m.must(api.AddAgent(m.ctx, types.Operator{ID: "amy", Phone: strings.Replace(phone, "138", "139", 1)}, asOwner))
	m.must(api.GrantPermissions(m.ctx, "amy", []string{"view", "initiate", "export"}, asOwner))
	m.must(api.SetQuota(m.ctx, "amy", types.QuotaPut{PerPayout: new(apitest.CNY("0.50"))}, asOwner)) // so each of her requests waits
	m.check(api.PutOrder(m.ctx, s.prefix+"100000", types.OrderFacts{Total: yuan(10), PlacedAt: &marketOpens}))
	m.shops[id] = true
}

// play returns the result of each step.
func (m *market) play(s orderStory) []result {
	key := s.String()
	if m.played[key] == nil {
		id := fmt.Sprintf("%s-%d-%t", s.feed, len(s.prefix), s.claims)
		if !m.shops[id] {
			m.openShop(id, s)
		}
		p := performance{market: m, orderStory: s, shop: m.As(apitest.Platform).Merchant(id), serial: 100_001 + len(m.played)}
		m.played[key] = p.run()
	}
	return m.played[key]
}

// performance is a story on an order and on people of its own.
type performance struct {
	*market
	orderStory
	shop   client.Merchant
	serial int
}

func (p performance) run() []result {
	results, waiting := make([]result, len(p.steps)), make([]string, len(p.steps))
	for i, s := range p.steps {
		p.ticks.Add(1)
		switch s.do {
		case doUpdate:
			p.update(s)
		case doCorrect:
			p.correct()
		default:
			results[i], waiting[i] = p.ask(s, len(only(p.steps[:i], step.isRequest)))
		}
	}
	for i, no := range waiting {
		if no != "" {
			results[i] = p.finish(no)
		}
	}
	return results
}

func (p performance) number(n numbering) string {
	switch n {
	case ownNo:
		return p.prefix + strconv.Itoa(p.serial)
	case part1No, part2No:
		return fmt.Sprintf("%d-%s", p.serial, n)
	}
	return strconv.Itoa(p.serial)
}

func (p performance) body(d details) types.OrderFacts {
	o := types.OrderFacts{Customer: fmt.Sprint(d.customer, "-buyer-", p.serial), Total: yuan(d.total), State: d.state, PlacedAt: new(marketOpens.AddDate(0, 0, -1))}
	if d.account != "" {
		o.Payee = fmt.Sprintf("alipay:%s%d@shop.example, Lin %[1]s", d.account, p.serial)
	}
	if d.refund != omitted {
		o.Refunded = new(yuan(d.refund))
	}
	switch {
	case d.date == 0:
	case !p.timed:
		o.Version = strconv.Itoa(d.date)
	case d.date >= stampedNow:
		o.ChangedAt = new(p.Now())
	default:
		o.ChangedAt = new(marketOpens.Add(time.Duration(d.date-stampedNow) * time.Hour))
	}
	return o
}

func (p performance) update(s step) {
	o := types.OrderPut{OrderNo: p.number(s.number), OrderFacts: p.body(s.says)}
	if s.number == ownNo && slices.ContainsFunc(p.steps, step.isOfPart) {
		o.OtherNumbers = &[]string{p.number(part1No), p.number(part2No)}
	}
	switch {
	case p.feed == fromSource:
		p.atSource.Store(&o)
		p.must(p.shop.Order(p.ctx, o.OrderNo))
	case p.feed == fromPlatform, s.byPlatform, s.says.date == newest:
		p.must(p.shop.PutOrders(p.ctx, puts{o}))
	case p.feed == fromOwner:
		p.must(p.shop.PutOrders(p.ctx, puts{o}, asOwner))
	default:
		p.must(p.As(apitest.Platform).AllMerchants().PutOrders(p.ctx, puts{o}))
	}
}

// correct replaces the customer and the account, and sends the rest back as it is shown.
func (p performance) correct() {
	shown, err := p.shop.Order(p.ctx, p.number(ownNo))
	p.check(err)
	o := types.OrderPut{OrderNo: shown.OrderNo, OrderFacts: p.body(details{party: corrected, total: wholeTotal, state: shown.State})}
	o.Refunded = &shown.Refunded
	p.must(p.shop.PutOrders(p.ctx, puts{merging(o, types.OrderMerge{Correction: true})}))
}

// ask makes a story's nth request. It returns its result, or the number of a payout that waits.
func (p performance) ask(s step, nth int) (_ result, waiting string) {
	q := types.PayoutRequest{OrderNo: p.number(s.number), Money: apitest.CNY(fmt.Sprintf("%d.%02d", s.amount, nth)), Reason: storyReasons[nth]}
	if p.oneReason {
		q.Reason = storyReasons[0]
	}
	if sent := cmp.Or(s.says, s.ignored); sent != (details{}) {
		q.Order = new(p.body(sent))
	}
	shop, as := p.shop, []client.Option{asOwner}
	switch s.do {
	case doRefuse:
		q.Reason = "not_allowed"
	case doCancel, doWait:
		as[0] = asAgent
	case doType:
		shop, as = p.As(client.Token("agent:"+shop.ID()+":amy")).Merchant(shop.ID()), nil
		q.Payee, q.Order = q.Order.Payee, &types.OrderFacts{Total: q.Order.Total, Customer: q.Order.Customer}
	}
	response, err := shop.RequestPayout(p.ctx, q, as...)
	no := response.Value.PayoutNo
	switch {
	case err != nil:
		return result{refusal: p.codeOf(nil, err)}, ""
	case s.do == doCancel:
		p.must(shop.Cancel(p.ctx, no, "a mistake", asAgent))
		return result{}, ""
	case s.do == doWait && p.claims && p.payout(no).Claim.Kind == domain.ClaimAccount:
		return result{refusal: p.authorize(no)}, no
	case s.do == doWait:
		return result{}, no
	case s.do == doType: // before its review, it is a duplicate on any order
		defer func() { p.must(p.shop.Review(p.ctx, []string{no}, asOwner)) }()
	}
	return p.finish(no), ""
}

func (p performance) payout(no string) (found *domain.Payout) {
	p.check(p.options.Ledger.ViewPayouts(p.ctx, p.shop.ID(), []string{no}, func(m *domain.Merchant) {
		found = new(*m.Payouts[no])
		if found.Claim != nil {
			found.Claim = new(*found.Claim)
		}
	}))
	return found
}

// authorize gives a payout the approval and the code that it waits for, and returns the last refusal.
func (p performance) authorize(no string) (refusal string) {
	for range 2 { // an approval may first show what has changed
		if p.payout(no).State == domain.AwaitingApproval {
			refusal = p.codeOf(p.shop.Approve(p.ctx, no, "", asOwner))
		}
	}
	if waiting := p.payout(no); waiting.State == domain.AwaitingSMS {
		requester := client.As(waiting.By.String())
		sms, err := p.shop.SandboxCode(p.ctx, no, requester)
		p.check(err)
		refusal = p.codeOf(p.shop.Confirm(p.ctx, no, sms.Code, requester))
	}
	return refusal
}

func (p performance) finish(no string) result {
	refusal, byClaim := p.authorize(no), p.payout(no).AwaitsClaim()
	if byClaim {
		claim := domain.ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "sandbox"}
		p.must(p.options.Ledger.Do(p.ctx, ledger.Request{Merchant: p.shop.ID(), Key: "claim-" + no, Actor: domain.Actor{Role: domain.RoleCustomer}, Command: claim}))
	}
	got := p.payout(no)
	if got.AwaitsClaim() || !slices.Contains([]domain.PayoutState{domain.Authorized, domain.Submitted, domain.Paid}, got.State) {
		return result{refusal: cmp.Or(refusal, string(got.State))}
	}
	names := p.seller(p.shop.ID())
	_, account, _ := strings.Cut(names.reveal(got.Payee), "Lin ")
	return result{party: party{strings.ToUpper(names.reveal(got.Customer.Pseudonym)[:1]), account}}
}
