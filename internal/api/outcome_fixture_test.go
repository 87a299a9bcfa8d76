package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// fixture puts payouts into a state and brings evidence to them, for TestOutcomeTable.
type fixture struct {
	*world
	provider   *scriptedProvider
	dispatcher *raildispatch.Dispatcher
	customer   domain.Subject
	keys       int
}

var (
	fixtureAccount = rails.Account{Kind: rails.KindBank, ID: "6222020000000000017", Name: "Mia Lu"}
	fixtureRecord  = rails.Record{Payer: "shop", Account: fixtureAccount.ID, Name: fixtureAccount.Name, Note: "sorry"}
)

// scriptedProvider reports what the test has set, through every channel.
type scriptedProvider struct {
	result  rails.Result
	err     error
	notice  rails.Notice
	cancels bool
}

func (*scriptedProvider) Name() string { return "bank" }

func (*scriptedProvider) Accounts() []string { return []string{rails.KindBank} }

func (p *scriptedProvider) At(string) raildispatch.Payees { return p }

func (*scriptedProvider) Check(rails.Payment) error { return nil }

func (r *scriptedProvider) Pay(context.Context, rails.Payment) (rails.Result, error) {
	return r.result, r.err
}

func (r *scriptedProvider) Query(context.Context, string) (rails.Result, error) {
	return r.result, r.err
}

func (r *scriptedProvider) Listen(context.Context, http.Header, []byte) (rails.Notice, error) {
	return r.notice, nil
}

func (r *scriptedProvider) Cancel(context.Context, string) error {
	if !r.cancels {
		return errors.New("too late")
	}
	r.result = rails.Result{State: rails.Failed, Code: "MCH_CANCEL"}
	return nil
}

func (*scriptedProvider) Describe(p rails.Payment) rails.Record {
	return rails.Record{Payer: "shop", Account: p.Account.ID, Name: p.Account.Name, Note: p.Note}
}

func (*scriptedProvider) Account(context.Context, string) (rails.Account, error) {
	return fixtureAccount, nil
}

func newFixture(t *testing.T) *fixture {
	b := &fixture{provider: &scriptedProvider{}}
	b.world = newWorldWith(t, func(o *Options) { o.Rail = func(string) rails.Rail { return b.provider } })
	b.open()
	yuan := func(n int64) *domain.Money { return &domain.Money{Minor: n * 100, Currency: "CNY"} }
	policy := domain.Policy{AmountMax: yuan(3), SMSExemptMax: yuan(1), ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax}}
	b.want(b.send(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(policy), "Idempotency-Key", b.key()), 200, nil)
	b.give(fixtureOwner, domain.SetSMSExemption{Max: *yuan(1)})
	issued, err := b.vault.Issue(t.Context(), vault.Customer, fixtureAccount.Text())
	if err != nil {
		t.Fatal(err)
	}
	b.customer = issued[0]
	b.dispatcher = raildispatch.NewDispatcher(raildispatch.Options{Now: clocktest.Now, Ledger: b.ledger, Store: b.store, Keeper: &follow.Memory{}, Rail: b.provider, Payees: b.provider})
	return b
}

var (
	fixtureOwner    = domain.Actor{Role: domain.RoleOwner, ID: "boss"}
	fixturePlatform = domain.Actor{Role: domain.RolePlatform}
	fixtureRail     = domain.Actor{Role: domain.RoleProcessor}
)

func (b *fixture) key() string {
	b.keys++
	return fmt.Sprint("key-", b.keys)
}

func (b *fixture) give(by domain.Actor, c domain.Command) ledger.Receipt {
	return b.giveAt(time.Time{}, by, c)
}

func (b *fixture) giveAt(at time.Time, by domain.Actor, c domain.Command) ledger.Receipt {
	b.t.Helper()
	receipt, err := b.ledger.Do(b.t.Context(), ledger.Request{Merchant: "m1", Key: b.key(), Actor: by, Command: c, EffectiveAt: at})
	if err != nil || receipt.Refusal() != nil {
		b.t.Fatalf("%T: %v %v", c, err, receipt.Refusal())
	}
	return receipt
}

// situation is one way to be in a column of the table.
type situation struct {
	state domain.PayoutState
	minor int64  // 100 is exempt, 200 needs a code, 400 an approval
	steps []step // after the request
}

type step string

func (s situation) submitted() bool {
	return slices.Contains(s.steps, "submit") || slices.Contains(s.steps, "lock")
}

var situations = map[string][]situation{
	"Not submitted": {
		{domain.Requested, 200, []step{"together"}}, {domain.AwaitingSMS, 200, nil}, {domain.AwaitingApproval, 400, nil}, {domain.Authorized, 100, nil},
	},
	"At the rail": {{domain.Submitted, 100, []step{"submit"}}, {domain.Unknown, 100, []step{"submit", "lose"}}},
	"Locked":      {{domain.Submitted, 100, []step{"lock"}}, {domain.Unknown, 100, []step{"lock", "lose"}}},
	"Waiting":     {{domain.Submitted, 100, []step{"submit", "ask"}}, {domain.Submitted, 100, []step{"lock", "lose", "ask"}}},
	"Never submitted": {
		{domain.Cancelled, 100, []step{"cancel"}}, {domain.Rejected, 400, []step{"reject"}}, {domain.Expired, 200, []step{"expire"}},
	},
	"FAILED":         {{domain.Failed, 100, []step{"submit", "fail"}}},
	"Return awaited": {{domain.Failed, 100, []step{"lock", "line", "fail"}}, {domain.Failed, 100, []step{"lock", "fail", "line"}}},
	"PAID":           {{domain.Paid, 100, []step{"submit", "pay"}}, {domain.Paid, 100, []step{"lock", "ask", "pay"}}},
	"Paid twice":     {{domain.Paid, 100, []step{"submit", "pay", "pay again"}}},
	"RETURNED":       {{domain.Returned, 100, []step{"submit", "pay", "return"}}},
}

type fixturePayout struct {
	no        string
	money     domain.Money
	submitted eventstore.Recorded
}

func (b *fixture) payoutIn(s situation) *fixturePayout {
	p := &fixturePayout{money: domain.Money{Minor: s.minor, Currency: "CNY"}}
	request := domain.RequestPayout{
		PayoutTerms: domain.PayoutTerms{Money: p.money, Reason: "shipping", Entry: "api", Customer: &b.customer, RailNote: fixtureRecord.Note},
		Together:    slices.Contains(s.steps, "together"),
	}
	for _, e := range b.give(fixtureOwner, request).Events {
		if e, ok := e.(domain.PayoutRequested); ok {
			p.no = e.Payout
		}
	}
	for _, step := range s.steps {
		b.take(p, step)
	}
	if got := b.look(p).state; got != s.state {
		b.t.Fatalf("after %v the payout is %s, want %s", s.steps, got, s.state)
	}
	return p
}

func (b *fixture) take(p *fixturePayout, s step) {
	switch s {
	case "submit", "lock":
		receipt := b.give(fixtureRail, domain.SubmitPayout{Payout: p.no, Rail: "bank", Locks: s == "lock"})
		for rec, err := range b.store.ReadStream(b.t.Context(), domain.MerchantStream("m1"), receipt.Last, eventstore.ReadOptions{Limit: 1}) {
			if p.submitted = rec; err != nil {
				b.t.Fatal(err)
			}
			p.submitted.Data, p.submitted.Meta = slices.Clone(rec.Data), slices.Clone(rec.Meta)
		}
	case "lose":
		b.give(fixtureRail, domain.RecordUnknown{Payout: p.no})
	case "ask":
		b.give(fixtureRail, domain.RecordPayeeAsked{Payout: p.no, Link: "https://shop.example/c"})
	case "cancel":
		b.give(fixtureOwner, domain.CancelPayout{Payout: p.no})
	case "reject":
		b.give(fixturePlatform, domain.RejectPayout{Payout: p.no, Why: "no"})
	case "expire":
		var deadline time.Time
		b.view(func(m *domain.Merchant) { deadline = m.Payouts[p.no].Deadline })
		b.giveAt(deadline, domain.Actor{Role: domain.RoleClock}, domain.ExpirePayout{Payout: p.no})
	case "fail":
		b.give(fixtureRail, domain.RecordFailed{Payout: p.no, Code: "X"})
	case "line":
		statementWith("paid R1").deliver(b, p)
	case "pay":
		b.give(fixtureRail, domain.RecordPaid{Payout: p.no, RailID: "R1"})
	case "pay again":
		b.give(fixtureRail, domain.RecordPaid{Payout: p.no, RailID: "R2"})
	case "return":
		b.give(fixtureRail, domain.RecordReturned{Payout: p.no, RailID: "R1"})
	}
}

func (b *fixture) view(look func(*domain.Merchant)) {
	if err := b.ledger.View(b.t.Context(), "m1", look); err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) look(p *fixturePayout) (o observation) {
	b.view(func(m *domain.Merchant) {
		o = observation{m.Payouts[p.no].State, map[string]string{}, funds{m.Wallet.Available, m.Wallet.Held}}
		for id, open := range m.Breaks {
			if open.Payout == p.no {
				o.breaks[id] = open.Kind
			}
		}
	})
	return o
}
