package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/sandbox"
)

const (
	// historyDays give this month the whole month before to compare with.
	historyDays = 63
	day         = 24 * time.Hour
	// These keys give the disputed payouts numbers that a later run can link to.
	disputedKey = "demo:sample:disputed"
	settledKey  = "demo:sample:settled"
	// regularEvery so many payouts go to one customer, who stays within the policy's 3 in 30 days.
	regularEvery = 21
	// payTimeout limits the wait for the sandbox rail, which normally pays within milliseconds.
	payTimeout = time.Minute
)

// StockWithHistory is Stock, and gives a new shop nine weeks of sample payouts, a pending
// approval, a break, a settled and an open dispute, and an unpaid customer. A shop that exists keeps
// the history that it has. Its invented names and notes are in the given language.
func StockWithHistory(ctx context.Context, h datadir.Home, m *node.Node, lang explain.Lang) error {
	exists := false
	if err := m.Ledger.View(ctx, Shop, func(shop *domain.Merchant) { exists = shop.Registered }); err != nil {
		return err
	}
	if exists {
		return Stock(ctx, h, m, lang, time.Time{})
	}
	words := texts.In(string(lang))
	s := &sampler{m: m, words: words, agent: words.Say("demo.sample.agent"), now: m.Time.Now().UTC().Truncate(time.Second)}
	opened := s.now.Add(-(historyDays + 2) * day) // a phone needs a day before it is exempt from codes
	if err := Stock(ctx, h, m, lang, opened); err != nil {
		return err
	}
	if err := s.write(ctx, h, opened); err != nil {
		return fmt.Errorf("create the demo shop's sample history: %w", err)
	}
	return nil
}

// sample is a made-up payout request.
type sample struct {
	at    time.Time // zero: now
	key   string    // "": the next one
	agent string
	terms domain.PayoutTerms
}

// sampler writes the sample history.
type sampler struct {
	m     *node.Node
	words *texts.Language
	agent string // shares the payouts with Agent, so that reports have two requesters
	now   time.Time
	sent  int // commands so far, for their keys
}

var (
	samplePlatform = domain.Actor{Role: domain.RolePlatform, ID: "admin"}
	sampleOwner    = domain.Actor{Role: domain.RoleOwner, ID: Owner}
	// The lengths have no common factor, so that days and payouts differ without randomness.
	samplesPerDay = []int{1, 2, 1, 3, 2, 0, 1, 2, 3}
	sampleAmounts = []int64{8_00, 12_50, 5_00, 18_00, 6_80, 15_00, 9_90, 20_00, 3_50, 10_00, 14_20}
	sampleReasons = []string{domain.ReasonShipping, domain.ReasonPriceDifference, domain.ReasonQuality, domain.ReasonShipping, domain.ReasonActivity}
)

func yuan(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: currency} }

func (s *sampler) write(ctx context.Context, h datadir.Home, opened time.Time) error {
	all, err := s.placeOrders(ctx, h)
	if err != nil {
		return err
	}
	if err := s.prepare(ctx, opened); err != nil {
		return err
	}
	paid, pending := all[:len(all)-1], all[len(all)-1]
	returned, disputed, differing := len(paid)-4, len(paid)-5, len(paid)-8
	settled := len(paid) - 7 // the last of its day, which leaves time for the case
	paid[disputed].key, paid[settled].key = disputedKey, settledKey
	numbers := make([]string, len(paid))
	for i, one := range paid {
		if numbers[i], err = s.request(ctx, one); err != nil {
			return err
		}
		if err := s.awaitPayment(ctx); err != nil {
			return err
		}
		if i == settled {
			if err := s.settleDispute(ctx, one, numbers[i]); err != nil {
				return err
			}
		}
	}
	at := paid[differing].at
	for _, step := range []struct {
		actor   domain.Actor
		command domain.Command
	}{
		{sampleOwner, domain.SetSMSExemption{Max: yuan(0)}}, // what people try themselves needs a code
		{samplePlatform, domain.OpenDispute{
			Payout: numbers[disputed], Kind: domain.DisputeUnderpaid, Side: domain.SideCustomer, Claimed: new(yuan(7_00)), Why: s.words.Say("demo.sample.complaint"),
		}},
		{samplePlatform, domain.RecordReturned{Payout: numbers[returned], Evidence: s.words.Say("demo.sample.returned")}},
		{samplePlatform, domain.ImportStatement{
			Statement: "ST" + at.Format("20060102"), Rail: sandbox.Name, From: at, To: at.Add(time.Minute), Currency: currency,
			Lines: []domain.StatementLine{{Reference: numbers[differing], Money: yuan(paid[differing].terms.Money.Minor + 1_00), Outcome: domain.LinePaid}},
		}},
	} {
		if err := s.do(ctx, step.actor, time.Time{}, step.command); err != nil {
			return err
		}
	}
	pending.at = time.Time{} // after the steps above
	_, err = s.request(ctx, pending)
	return err
}

// settleDispute lets the customer of a paid sample complain that they were promised more, and get the rest.
func (s *sampler) settleDispute(ctx context.Context, first sample, payout string) error {
	const promised = 20_00 // as the complaint says
	rest := yuan(promised - first.terms.Money.Minor)
	if err := s.do(ctx, samplePlatform, first.at.Add(time.Hour), domain.OpenDispute{
		Payout: payout, Kind: domain.DisputeUnderpaid, Side: domain.SideCustomer, Claimed: &rest, Why: s.words.Say("demo.sample.promised"),
	}); err != nil {
		return err
	}
	second := sample{at: first.at.Add(2 * time.Hour), agent: first.agent, terms: first.terms}
	second.terms.Money, second.terms.Earlier = rest, payout
	followUp, err := s.request(ctx, second)
	if err != nil {
		return err
	}
	if err := s.awaitPayment(ctx); err != nil {
		return err
	}
	return s.do(ctx, samplePlatform, first.at.Add(3*time.Hour), domain.ResolveDispute{
		Dispute: domain.DisputeID(payout, 1), Payout: payout, Outcome: domain.DisputeUpheld, FollowUp: followUp, Reason: s.words.Say("demo.sample.ruling"),
	})
}

// placeOrders stores an order for each sample and returns the samples, oldest first. The last
// one is above the agent's quota.
func (s *sampler) placeOrders(ctx context.Context, h datadir.Home) (all []sample, err error) {
	var accounts []string
	for ago := historyDays - 1; ago >= 0; ago-- {
		for left := samplesPerDay[(ago+1)%len(samplesPerDay)]; left > 0; left-- {
			n := len(all)
			accounts = append(accounts, fmt.Sprint(nth(s.words.Say("demo.sample.customers"), n), 100+n*37%900))
			reason := sampleReasons[n%len(sampleReasons)]
			all = append(all, sample{
				at: s.now.Add(-time.Duration(ago)*day - time.Duration(left)*7*time.Minute), agent: []string{s.agent, Agent, s.agent}[n%3],
				terms: domain.PayoutTerms{
					Money: yuan(sampleAmounts[n%len(sampleAmounts)]), Reason: reason, Entry: "console",
					OrderNo: orderNumber(n + 1), InternalNote: s.words.Say("demo.sample.note." + reason),
				},
			})
		}
	}
	all[len(all)-1].at = s.now // so that Home has a payout today, also just after midnight
	accounts = append(accounts, nth(s.words.Say("demo.sample.customers"), 0))
	all = append(all, sample{at: s.now, agent: s.agent, terms: domain.PayoutTerms{
		Money: yuan(68_00), Reason: domain.ReasonQuality, Entry: "console",
		OrderNo: orderNumber(len(all) + 1), InternalNote: s.words.Say("demo.sample.broken"),
	}})
	customers, err := s.m.Vault.Issue(ctx, vault.Customer, accounts...)
	if err != nil {
		return nil, err
	}
	facts := make([]domain.OrderFacts, len(all))
	patches := plainOrders(s.words, s.now)
	for i := range all {
		if i%regularEvery == 0 && i < len(all)-1 {
			customers[i] = customers[0]
		}
		t := &all[i].terms
		facts[i] = domain.OrderFacts{ID: t.OrderNo, State: "completed", Customer: customers[i].Pseudonym, PlacedAt: all[i].at.Add(-day), Total: yuan(99_00 + t.Money.Minor*10), Refunded: yuan(0)}
		t.Order, t.Customer = &facts[i], &customers[i]
		patches = append(patches, orders.Patch{Facts: facts[i], Item: basketOf(s.words, i, t.Reason == domain.ReasonQuality)})
	}
	table, err := h.OpenOrders(ctx, s.m.Store)
	if err != nil {
		return nil, err
	}
	_, err = table.Merge(ctx, Shop, patches...)
	return all, errors.Join(err, table.Close())
}

// prepare adds the second agent and the money, and exempts the samples from SMS codes.
func (s *sampler) prepare(ctx context.Context, at time.Time) error {
	phones, err := s.m.Vault.Issue(ctx, vault.Phone, "13900139009")
	if err != nil {
		return err
	}
	for _, command := range []domain.Command{
		domain.AddAgent{Agent: domain.Operator{ID: s.agent, Phone: phones[0]}},
		domain.GrantPermissions{Agent: s.agent, Permissions: []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}},
		domain.SuggestedQuota(s.agent, currency),
		domain.SetSMSExemption{Max: yuan(20_00)},
	} {
		if err := s.do(ctx, sampleOwner, at, command); err != nil {
			return err
		}
	}
	return s.do(ctx, samplePlatform, at, domain.CreditWallet{Money: yuan(1_700_00), Reference: "TR" + at.Format("20060102")})
}

func (s *sampler) request(ctx context.Context, one sample) (payout string, err error) {
	agent := domain.Actor{Role: domain.RoleAgent, ID: one.agent}
	receipt, err := s.send(ctx, ledger.Request{Key: one.key, Actor: agent, EffectiveAt: one.at, Command: domain.RequestPayout{PayoutTerms: one.terms}})
	return receipt.Payout(), err
}

func (s *sampler) do(ctx context.Context, actor domain.Actor, at time.Time, command domain.Command) error {
	_, err := s.send(ctx, ledger.Request{Actor: actor, EffectiveAt: at, Command: command})
	return err
}

func (s *sampler) send(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	s.sent++
	r.Merchant, r.Key = Shop, cmp.Or(r.Key, fmt.Sprint("demo:sample:", s.sent))
	receipt, err := s.m.Ledger.Do(ctx, r)
	if err == nil && receipt.Refusal() != nil {
		err = receipt.Refusal()
	}
	return receipt, err
}

// awaitPayment waits until no payout is open, so that the wallet's entries are in order of time.
func (s *sampler) awaitPayment(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, payTimeout)
	defer cancel()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for {
		open := false
		if err := s.m.Ledger.View(ctx, Shop, func(shop *domain.Merchant) { open = shop.OpenPayouts > 0 }); err != nil || !open {
			return err
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("wait for the sandbox rail: %w", ctx.Err())
		}
	}
}

// Disputed has the numbers of the sample shop's disputed payouts. One is "" if an earlier release made the shop without it.
type Disputed struct{ Open, Settled string }

// DisputedPayouts finds the payouts of the sample disputes.
func DisputedPayouts(ctx context.Context, m *node.Node) (d Disputed, err error) {
	for key, found := range map[string]*string{disputedKey: &d.Open, settledKey: &d.Settled} {
		command, _ := commandid.Of(nil, domain.MerchantStream(Shop), key)
		no := domain.PayoutNo(command)
		if err := m.Ledger.ViewPayouts(ctx, Shop, []string{no}, func(shop *domain.Merchant) {
			if shop.Payouts[no] != nil {
				*found = no
			}
		}); err != nil {
			return d, err
		}
	}
	return d, nil
}
