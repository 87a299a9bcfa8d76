package todo

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/exposure"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/sms"
)

const (
	day  = 24 * time.Hour
	code = "123456"

	// Amounts in yuan, by what a request for them needs.
	exempt, needsCode, needsApproval = 20, 80, 150
)

var (
	owner, platform = ledgertest.Owner, ledgertest.Platform

	amy        = domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	bob        = domain.Actor{Role: domain.RoleAgent, ID: "bob"}
	supervisor = domain.Actor{Role: domain.RoleAgent, ID: "sue"}
	bot        = domain.Actor{Role: domain.RoleAgent, ID: "bot"} // its approver is the supervisor
	auditor    = domain.Actor{Role: domain.RoleAuditor, ID: "aud"}
	processor  = domain.Actor{Role: domain.RoleProcessor}
)

type fixedCodes struct{ *sms.Codes }

func (fixedCodes) Code(ledger.CodeInput) string { return code }

// shop is the merchant m1 on a real ledger with real views. Its wallet starts with a million.
type shop struct {
	*ledgertest.World
	ctx       context.Context
	lister    *Lister
	orders    *orders.File
	serial    int
	isLive    bool
	wentLive  time.Time
	isFrozen  bool
	stopViews func()
}

func openShop(t *testing.T, changes ...func(*domain.Policy)) *shop {
	codes, err := sms.NewCodes([]byte(ledgertest.Key))
	s := &shop{World: ledgertest.New(t, fixedCodes{codes}), ctx: workflow.WithUnlimitedWait(t.Context())}
	s.must(err)
	s.assemble()
	policy := domain.Policy{
		SMSExemptMax: new(yuan(50)), AmountMax: new(yuan(100)), ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax},
		PayeeNotOnOrder: domain.PayeeRequireApproval, PayeeReviewMax: new(yuan(50)), PayeeCustomersMax: 10, PayeeCustomersDays: 30,
		OrderStatesDenied: []string{domain.OrderCancelled}, ClaimLinksToStaff: true,
	}
	for _, change := range changes {
		change(&policy)
	}
	s.Open("m1", s.subject(vault.Phone, "+8613800138000").Pseudonym, policy)
	s.do(owner, domain.SetSMSExemption{Max: yuan(50), TypedAccounts: true})
	s.hire(amy)
	s.hire(bob)
	s.hire(supervisor, domain.PermissionApprove)
	s.do(owner, domain.AddAutomatedAgent{Agent: bot.ID, Approver: supervisor.ID, PerPayout: new(yuan(500)), DailyAmount: new(yuan(5000)), DailyCount: 50})
	return s
}

func (s *shop) assemble() {
	people, err := vault.OpenMemory([]byte(ledgertest.Key), nil)
	s.must(err)
	db, err := projections.OpenMemory(projections.Options{})
	s.must(err)
	views := []*projections.View{records.View(), exposure.View(), statistics.View(), wallet.View()}
	runner, err := projections.NewRunner(s.Store, db, views, projections.RunnerOptions{})
	s.must(err)
	running, stop := context.WithCancel(s.ctx)
	stopped := make(chan error)
	go func() { stopped <- runner.Run(running) }()
	s.stopViews = sync.OnceFunc(func() {
		stop()
		<-stopped
	})
	s.T.Cleanup(func() {
		s.stopViews()
		s.must(errors.Join(db.Close(), people.Close()))
	})
	log := slog.New(slog.NewTextHandler(s.Log, nil))
	reader := workflow.Reader{Store: s.Store, Views: db, Runner: runner}
	s.orders, err = orders.OpenFile(filepath.Join(s.T.TempDir(), "orders.db"))
	s.must(err)
	s.T.Cleanup(func() { s.must(s.orders.Close()) })
	private := privacy.New(privacy.Options{Reader: reader, Ledger: s.Ledger, Vault: people, Orders: s.orders, Clock: s.Clock, Log: log})
	purchases := &purchase.Registry{Finder: purchase.Finder{Orders: s.orders, Ledger: s.Ledger}}
	s.lister = &Lister{
		Preparer: &payout.Preparer{Ledger: s.Ledger, Vault: people, Privacy: private, Clock: s.Clock, Purchases: purchases},
		Reader:   reader, Reports: report.New(s.Ledger, db, people, s.orders), Log: log,
		Owed: outstanding.Source{Ledger: s.Ledger, Views: db, Now: s.Clock.Now},
	}
}

func (s *shop) hire(agent domain.Actor, permissions ...string) {
	s.do(owner, domain.AddAgent{Agent: domain.Operator{ID: agent.ID, Phone: domain.Subject{Pseudonym: "ph-" + agent.ID}}})
	s.do(owner, domain.GrantPermissions{Agent: agent.ID, Permissions: append(permissions, domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport)})
	s.do(owner, domain.SetQuota{Agent: agent.ID, DailyAmount: new(yuan(100_000))})
}

func (s *shop) must(err error) {
	s.T.Helper()
	if err != nil {
		s.T.Fatal(err)
	}
}

func (s *shop) equal(what string, got, want any) {
	s.T.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		s.T.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

func yuan(n int64) domain.Money { return ledgertest.CNY(n * 100) }

// figure is "" for an absent amount.
func figure(m *types.Money) string {
	if m == nil {
		return ""
	}
	return m.Amount
}

func (s *shop) unique() string {
	s.serial++
	return fmt.Sprint("n", s.serial)
}

func (s *shop) subject(kind vault.Kind, value string) domain.Subject {
	issued, err := s.lister.Vault.Issue(s.ctx, kind, value)
	s.must(err)
	return issued[0]
}

// do runs a command that must be accepted, a second after the last one.
func (s *shop) do(by domain.Actor, c domain.Command) ledger.Receipt {
	s.T.Helper()
	s.Clock.Advance(time.Second)
	return s.Give("m1", s.unique(), by, s.Clock.Now(), c)
}

// attempt runs a command that the rules may refuse.
func (s *shop) attempt(by domain.Actor, c domain.Command) {
	s.T.Helper()
	_, err := s.Ledger.Do(s.ctx, ledger.Request{Merchant: "m1", Key: s.unique(), Actor: by, Command: c})
	s.must(err)
}

func (s *shop) payout(no string) (p domain.Payout) {
	s.must(s.Ledger.ViewPayouts(s.ctx, "m1", []string{no}, func(m *domain.Merchant) { p = *m.Payouts[no] }))
	return p
}

type term = func(*domain.PayoutTerms)

func onOrder(no string) term { return func(t *domain.PayoutTerms) { t.OrderNo = no } }

func because(why domain.Because) term { return func(t *domain.PayoutTerms) { t.Because = why } }

func byClaim(t *domain.PayoutTerms) { t.Claim = domain.ClaimAccount }

// withFacts states the order, with a total of 1,000.00 and the customer that the request has so far.
func withFacts(t *domain.PayoutTerms) {
	t.Order = &domain.OrderFacts{ID: t.OrderNo, Total: yuan(1000), PlacedAt: ledgertest.Day(39)}
	if t.Customer != nil {
		t.Order.Customer = t.Customer.Pseudonym
	}
}

func (s *shop) replacing(no string) term {
	return func(t *domain.PayoutTerms) { t.OrderNo, t.Replaces = s.payout(no).Order, no }
}

func (s *shop) onTopOf(numbers ...string) term {
	return func(t *domain.PayoutTerms) { t.OrderNo, t.AdditionalTo = s.payout(numbers[0]).Order, &numbers }
}

// paying names a customer, and an account that staff have typed.
func (s *shop) paying(customer, payee string) term {
	return func(t *domain.PayoutTerms) {
		t.Customer = new(s.subject(vault.Customer, customer))
		pseudonym, err := s.lister.Vault.IssuePayee(s.ctx, t.Customer.Pseudonym, payee)
		s.must(err)
		id := s.lister.Vault.AccountID("m1", privacy.AccountIdentity(payee))
		t.Payee, t.Account = pseudonym, &domain.PayeeAccount{Pseudonym: pseudonym, ID: id, Origin: domain.PayeeAdded}
	}
}

// request asks for a payout, by default on an order of its own, and returns its number.
func (s *shop) request(by domain.Actor, major int64, changes ...term) string {
	s.T.Helper()
	terms := domain.PayoutTerms{Money: yuan(major), Reason: domain.ReasonQuality, Entry: "api", OrderNo: s.unique()}
	for _, change := range changes {
		change(&terms)
	}
	for _, e := range s.do(by, domain.RequestPayout{PayoutTerms: terms}).Events {
		if requested, ok := e.(domain.PayoutRequested); ok {
			return requested.Payout
		}
	}
	s.T.Fatal("no payout was requested")
	return ""
}

// The following steps take a payout on from wherever it is, and return its number.

func (s *shop) authorize(no string) string {
	s.T.Helper()
	if s.payout(no).State == domain.AwaitingApproval {
		s.do(platform, domain.ApprovePayout{Payout: no})
	}
	if p := s.payout(no); p.State == domain.AwaitingSMS {
		if p.By == bot {
			p.By = supervisor
		}
		s.do(p.By, domain.ConfirmSMS{Payout: no, Code: code})
	}
	return no
}

func (s *shop) submit(no string) string {
	s.T.Helper()
	s.do(processor, domain.SubmitPayout{Payout: s.authorize(no), Rail: "sandbox"})
	return no
}

func (s *shop) pay(no string) string {
	s.T.Helper()
	s.do(processor, domain.RecordPaid{Payout: s.submit(no)})
	return no
}

func (s *shop) fail(no string) string {
	s.T.Helper()
	s.do(processor, domain.RecordFailed{Payout: s.submit(no), Code: "CLOSED"})
	return no
}

func (s *shop) reject(no string) string {
	s.T.Helper()
	s.do(owner, domain.RejectPayout{Payout: no, Why: "too much"})
	return no
}

func (s *shop) dispute(no string, by domain.Actor, kind string) string {
	s.T.Helper()
	s.do(by, domain.OpenDispute{Payout: no, Kind: kind, Why: "a complaint"})
	return no
}

func (s *shop) resolve(no, outcome string) string {
	s.T.Helper()
	s.do(platform, domain.ResolveDispute{Payout: no, Dispute: s.payout(no).Dispute, Outcome: outcome, Reason: "checked", FollowUp: domain.NoFollowUp})
	return no
}

// owingRest returns a paid payout whose upheld complaint leaves 5.00 to pay.
func (s *shop) owingRest() string {
	s.T.Helper()
	no := s.pay(s.request(amy, exempt))
	s.do(platform, domain.OpenDispute{Payout: no, Kind: domain.DisputeUnderpaid, Claimed: new(yuan(5))})
	return s.resolve(no, domain.DisputeUpheld)
}

// debited imports a statement with one transfer.
func (s *shop) debited(reference string, major int64) {
	s.T.Helper()
	s.do(platform, domain.ImportStatement{
		Statement: s.unique(), Rail: "sandbox", From: s.Clock.Now().Add(-time.Hour), To: s.Clock.Now(), Currency: "CNY",
		Lines: []domain.StatementLine{{Reference: reference, Money: yuan(major), Outcome: domain.LinePaid}},
	})
}

func (s *shop) store(facts domain.OrderFacts) {
	_, err := s.orders.Put(s.ctx, "m1", facts)
	s.must(err)
}

func (s *shop) awaitViews() {
	if !s.isFrozen {
		s.must(s.lister.WaitForTail(s.ctx, records.Name, exposure.Name, statistics.Name, wallet.Name))
	}
}

// freezeViews keeps all later events from the views.
func (s *shop) freezeViews() {
	s.awaitViews()
	s.stopViews()
	s.isFrozen = true
}

func (s *shop) caller(who domain.Actor) Caller {
	policy, _ := s.Ledger.Policy("test")
	return Caller{
		Merchant: "m1", Actor: who, Zone: time.FixedZone("Shanghai", 8*60*60), Policy: &policy, IsLive: s.isLive,
		May: func(operation string) bool { return slices.Contains(access.Of(operation).Roles, who.Role) },
		Rights: func(m *domain.Merchant, p *domain.Payout) domain.ApprovalRights {
			return m.ApprovalRights(p, domain.Meta{Actor: who}, "", &policy)
		},
		Excess: func(p *domain.Payout) (over []types.Failure) {
			for _, f := range p.Excess {
				over = append(over, types.Failure{Rule: string(f.Rule)})
			}
			return over
		},
		WasLive:       func(r *records.Record) (bool, error) { return !r.RequestedAt.Time().Before(s.wentLive), nil },
		AwaitView:     func(string) error { return nil },
		HasOpenReturn: func(string) (bool, error) { return false, nil },
	}
}

func (s *shop) list(c Caller) types.Tasks {
	s.T.Helper()
	s.awaitViews()
	list, err := s.lister.List(s.ctx, c)
	s.must(err)
	return list
}

// noPayout selects the tasks about the shop or its orders.
const noPayout = ""

func about(list types.Tasks, no string) []types.Task {
	return slices.DeleteFunc(list.Tasks, func(t types.Task) bool { return t.PayoutNo != no })
}

// sees checks all of somebody's tasks about a payout, and returns the first. Each is given as its kind, after
// "your " if they can act on it.
func (s *shop) sees(who domain.Actor, no string, want ...string) types.Task {
	s.T.Helper()
	found := about(s.list(s.caller(who)), no)
	var got []string
	for _, t := range found {
		if t.Yours {
			t.Kind = "your " + t.Kind
		}
		got = append(got, t.Kind)
	}
	if !slices.Equal(got, want) {
		s.T.Errorf("%s sees %q, want %q", who, got, want)
	}
	if len(found) == 0 {
		return types.Task{}
	}
	return found[0]
}
