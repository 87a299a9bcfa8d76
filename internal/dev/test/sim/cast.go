package sim

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// cast is who and what is in the story of a seed.
type cast struct {
	claimHours int       // of policies; 0 in seeds without claims
	begin      time.Time // what the wall clock shows at first
	shops      []*shop
	phones     []domain.Subject
	customers  []domain.Subject
	values     []string // numbers and accounts, which nobody may find anywhere
	limits     int      // how tight policies are, of 3
}

// shop is a merchant. Its policy may be one that others have as well.
type shop struct {
	id, zone, policy string
	currency         domain.Currency
	agents           []string
	orders           []*order
	refunds          int
}

// order is what a trusted source knows of it.
type order struct {
	no             string
	total, back    int64
	state          string
	customer       domain.Subject
	placed         time.Time
	knownCompleted bool
}

// strangerID is a merchant that nobody has registered.
const strangerID = "nobody's shop"

// Limits on texts that every policy of a story is within.
const (
	phoneHourMax = 5
	phoneDayMax  = 9
)

// zones have halves of hours, days that are missed or come twice, and clocks that
// are put forward at midnight.
var zones = []string{
	"Asia/Shanghai", "Europe/London", "America/Sao_Paulo", "Pacific/Apia", "America/New_York", "Asia/Kathmandu", "Australia/Lord_Howe",
}

// begins are moments at which a calendar does something.
var begins = []string{
	"2026-03-28T22:30:00Z", "2026-10-24T23:30:00Z", "2026-12-31T15:30:00Z", "2028-02-28T15:00:00Z", "2026-06-30T12:00:00Z", "2011-12-29T20:00:00Z",
}

func newCast(w *world) (*cast, error) {
	r := source(w.seed, "cast")
	begin, err := time.Parse(time.RFC3339, pick(r, begins...))
	if err != nil {
		return nil, err
	}
	c := &cast{begin: begin.Add(between(r, 0, 2*time.Hour)), limits: r.IntN(4)}
	if c.phones, err = c.subjects(w, vault.Phone, 2+r.IntN(4), func(n int) string { return fmt.Sprintf("+86139%08d", r.IntN(1e8)) }); err != nil {
		return nil, err
	}
	if c.customers, err = c.subjects(w, vault.Customer, 2+r.IntN(5), func(n int) string { return fmt.Sprintf("jd_%c_canary_%06d", 'a'+n, r.IntN(1e6)) }); err != nil {
		return nil, err
	}
	for n := range 1 + r.IntN(3) {
		c.shops = append(c.shops, c.shop(r, n))
	}
	return c, nil
}

// subjects issues pseudonyms before the story begins.
func (c *cast) subjects(w *world, kind vault.Kind, n int, value func(int) string) ([]domain.Subject, error) {
	values := make([]string, n)
	for i := range values {
		values[i] = value(i)
	}
	c.values = append(c.values, values...)
	return w.vault.Issue(context.Background(), kind, values...)
}

func (c *cast) secrets() []string { return c.values }

func (c *cast) shop(r *rand.Rand, n int) *shop {
	s := &shop{
		id: []string{"shop-1", "店.2", "shop 3"}[n], zone: pick(r, zones...), currency: "CNY",
		policy: pick(r, "shared", "shared", fmt.Sprintf("own-%d", n)),
	}
	if s.policy != "shared" {
		s.currency = pick[domain.Currency](r, "CNY", "JPY", "KWD")
	}
	for i := range 1 + r.IntN(2) {
		s.agents = append(s.agents, fmt.Sprintf("agent %d", i+1))
	}
	for i := range 3 + r.IntN(18) {
		s.orders = append(s.orders, &order{
			no: fmt.Sprintf("O%d-%d", n+1, i+1), total: 100 + r.Int64N(20_000), customer: pick(r, c.customers...),
			state:  pick(r, "", "", "", "completed", "completed", "completed", "shipped", "shipped", domain.OrderLocked),
			placed: c.begin.Add(-between(r, 0, 80*24*time.Hour)), knownCompleted: chance(r, 50),
		})
	}
	return s
}

// facts is what the trusted source says of an order now.
func (o *order) facts(c domain.Currency) *domain.OrderFacts {
	f := &domain.OrderFacts{
		ID: o.no, State: o.state, Customer: o.customer.Pseudonym,
		Total: domain.Money{Minor: o.total, Currency: c}, Refunded: domain.Money{Minor: o.back, Currency: c}, PlacedAt: o.placed,
	}
	if o.knownCompleted {
		f.CompletedAt = o.placed.Add(3 * 24 * time.Hour)
	}
	return f
}

func (s *shop) profile() domain.Profile {
	return domain.Profile{
		Name: "Shop of " + s.id, Mode: domain.ModePOPSOP, EntityType: domain.EntityJingxiEnterprise,
		SelfAfterSales: true, WalletOpen: true, Zone: s.zone, Currency: s.currency, Policy: s.policy,
	}
}

func (s *shop) money(minor int64) domain.Money {
	return domain.Money{Minor: minor, Currency: s.currency}
}

// maybe is a limit that the tighter stories have more often.
func (c *cast) maybe(r *rand.Rand, s *shop, from, to int64) *domain.Money {
	if r.IntN(4) > c.limits {
		return nil
	}
	m := s.money(from + r.Int64N(to-from+1))
	return &m
}

// limitsFor draws a policy whose limits the other draws meet now and then. Codes
// have ten digits, so that none is found by chance where it must not be.
func (c *cast) limitsFor(r *rand.Rand, s *shop) domain.Policy {
	p := domain.Policy{
		AgreementVersion: "1", OrderStatesDenied: []string{domain.OrderLocked},
		AmountMin: c.maybe(r, s, 1, 50), AmountMax: c.maybe(r, s, 1_000, 5_000),
		OrderCountMax: pick(r, 0, 0, 1, 2, 3, 6), OrderWindowDays: pick(r, 0, 90, 120), DuplicateMinutes: pick(r, 0, 0, 10, 120),
		MerchantDailyAmount: c.maybe(r, s, 3_000, 30_000), CustomerDailyAmount: c.maybe(r, s, 2_000, 9_000),
		SMSExemptMax: c.maybe(r, s, 300, 2_500), SMSExemptDailyCount: r.IntN(6), SMSExemptDailyAmount: c.maybe(r, s, 1_000, 5_000),
		SMSExemptPhoneHours: pick(r, 0, 24),
		SMSDigits:           10, SMSSeconds: pick(r, 0, 60, 300), SMSTries: pick(r, 0, 2, 5), SMSResendSeconds: pick(r, 0, 10, 60), SMSSendsMax: r.IntN(5),
		SMSPhoneHourMax: 1 + r.IntN(phoneHourMax), SMSPhoneDayMax: phoneHourMax + r.IntN(phoneDayMax-phoneHourMax+1), SMSPhoneFailures: pick(r, 0, 4, 20),
		ExpireSMSMinutes: pick(r, 0, 10), ExpireApprovalHours: pick(r, 0, 1), ExpireAuthorizedHours: pick(r, 0, 2),
		ExpireClaimHours: c.claimHours,
	}
	if c.limits > 0 && chance(r, 60) {
		p.CustomerCountMax, p.CustomerCountDays = 2+r.IntN(4), 1+r.IntN(30)
	}
	share := func(percent int64) *domain.Percent { x := domain.Percent(percent * 10_000); return &x }
	if chance(r, 50) {
		p.OrderPercentMax = share(20 + r.Int64N(100))
	}
	if chance(r, 40) {
		p.ApprovalPercent, p.ApprovalFloor = share(10+r.Int64N(50)), c.maybe(r, s, 100, 2_000)
	}
	for _, rule := range domain.Overridable {
		if chance(r, 30) {
			p.ApprovalRules = append(p.ApprovalRules, rule)
		}
	}
	return p
}
