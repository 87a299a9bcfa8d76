package payout

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	alipay      = "alipay:2088102122524333"
	otherAlipay = "alipay:2088102122524444"
	wechat      = "wechat:o-mye42l80oelymde34nyd456xoy"
	wechatCaps  = "wechat:o-MYE42l80oelYMDE34nYD456Xoy" // the same customer, but another account
	smsCode     = "123456"
)

var (
	cny       = ledgertest.CNY
	owner     = ledgertest.Owner
	amy       = domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	bot       = domain.Actor{Role: domain.RoleAgent, ID: "bot"}
	processor = domain.Actor{Role: domain.RoleProcessor}
	platform  = purchase.Caller{Merchant: "m1", Actor: ledgertest.Platform, IsProgram: true}
)

// shop is a Preparer on real stores. Its merchant m1 has the agent amy and the automated agent bot.
type shop struct {
	*Preparer
	t       *testing.T
	ctx     context.Context
	world   *ledgertest.World
	orders  *orders.File
	policy  domain.Policy
	keys    int
	letters []string // pairs of a payout's number and its letter: A, B and so on
}

type fixedCode struct{}

func (fixedCode) Code(ledger.CodeInput) string { return smsCode }

// newShop makes the test parallel. The shop has the default policy, without its limits on SMS.
func newShop(t *testing.T) *shop {
	t.Parallel()
	w := ledgertest.New(t, fixedCode{})
	s := &shop{t: t, ctx: workflow.WithUnlimitedWait(t.Context()), world: w, policy: testpolicy.Plain("CNY")}
	values, err := vault.OpenMemory([]byte(ledgertest.Key), nil)
	s.check(err)
	stored, err := orders.OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	s.check(err)
	t.Cleanup(func() { s.check(errors.Join(values.Close(), stored.Close())) })
	s.Preparer, s.orders = &Preparer{Ledger: w.Ledger, Vault: values, Clock: w.Clock}, stored
	s.readFrom(workflow.Reader{Store: w.Store})
	s.policy.EligibleModes, s.policy.EligibleTypes, s.policy.AgreementVersion = nil, nil, "v1"
	s.policy.SMSPhoneHourMax, s.policy.SMSPhoneDayMax = 0, 0
	w.Open("m1", "ph_boss", s.policy)
	s.give(owner, domain.AddAgent{Agent: domain.Operator{ID: amy.ID, Phone: domain.Subject{Pseudonym: "ph_amy"}}})
	s.give(owner, domain.GrantPermissions{Agent: amy.ID, Permissions: []string{"view", "initiate", "export"}})
	s.give(owner, domain.SetQuota{Agent: amy.ID, DailyAmount: new(cny(5000_00)), DailyCount: 100})
	s.give(owner, domain.AddAutomatedAgent{Agent: bot.ID, PerPayout: new(cny(50_00)), DailyAmount: new(cny(500_00)), DailyCount: 100})
	return s
}

func (s *shop) readFrom(reader workflow.Reader) {
	log := slog.New(slog.DiscardHandler)
	s.Privacy = privacy.New(privacy.Options{Reader: reader, Ledger: s.Ledger, Vault: s.Vault, Orders: s.orders, Clock: s.Clock, Log: log})
	s.Purchases = &purchase.Registry{
		Finder: purchase.Finder{Orders: s.orders, Ledger: s.Ledger}, Reader: reader, Vault: s.Vault, Privacy: s.Privacy, Clock: s.Clock, Log: log,
		SourceOf: func(string) (purchase.Source, error) { return purchase.Source{}, nil },
	}
}

// startViews runs the view of payouts until the test ends. Few tests need it, and it is slow to open.
func (s *shop) startViews() *workflow.Reader {
	views, err := projections.OpenMemory(projections.Options{})
	s.check(err)
	runner, err := projections.NewRunner(s.world.Store, views, []*projections.View{records.View()}, projections.RunnerOptions{})
	s.check(err)
	stopped := make(chan error)
	go func() { stopped <- runner.Run(s.ctx) }()
	s.t.Cleanup(func() {
		<-stopped
		s.check(views.Close())
	})
	s.readFrom(workflow.Reader{Store: s.world.Store, Views: views, Runner: runner})
	s.check(s.Purchases.Reader.WaitForTail(workflow.WithUnlimitedWait(s.ctx), records.Name)) // until then, it cannot be read
	return &s.Purchases.Reader
}

func (s *shop) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func expect[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

// problemOf returns the field that an error blames, or its kind. It is "" for nil.
func problemOf(err error) string {
	field, isField := errors.AsType[*FieldError](err)
	invalid, isInvalid := errors.AsType[*domain.Invalid](err)
	_, noRail := errors.AsType[workflow.NoRail](err)
	switch {
	case err == nil:
		return ""
	case noRail:
		return "no rail"
	case isField:
		return field.Field
	case isInvalid:
		return invalid.Field
	case errors.Is(err, privacy.ErrErased):
		return "erased"
	}
	return err.Error()
}

func (s *shop) key() string {
	s.keys++
	return "key-" + strconv.Itoa(s.keys)
}

func (s *shop) give(by domain.Actor, c domain.Command) {
	s.t.Helper()
	s.giveAt("m1", by, c)
}

func (s *shop) giveAt(merchant string, by domain.Actor, c domain.Command) ledger.Receipt {
	s.t.Helper()
	return s.world.Give(merchant, s.key(), by, time.Time{}, c)
}

// publish puts changes of s.policy into force.
func (s *shop) publish() {
	s.t.Helper()
	s.giveAt("", ledgertest.Platform, domain.PublishPolicy{Name: "test", Policy: s.policy})
}

// sale is yesterday's order of 300.00.
func sale(customer, payee string) *types.OrderFacts {
	return &types.OrderFacts{State: "completed", Customer: customer, Payee: payee, Total: *workflow.WireMoney(cny(300_00)), PlacedAt: new(ledgertest.Day(39))}
}

func (s *shop) put(orderNo string, facts *types.OrderFacts, parts ...string) {
	s.t.Helper()
	facts.OtherNumbers = domain.Several(parts)
	_, err := s.Purchases.Put(s.ctx, platform, orderNo, facts)
	s.check(err)
}

// putFacts stores an order without the checks of an upload.
func (s *shop) putFacts(facts domain.OrderFacts) {
	s.t.Helper()
	facts.Refunded.Currency = facts.Total.Currency
	_, err := s.orders.Put(s.ctx, "m1", facts)
	s.check(err)
}

func (s *shop) pseudonym(customer string) string {
	issued, err := s.Vault.At("m1").Issue(s.ctx, vault.Customer, "", customer)
	s.check(err)
	return issued[0].Pseudonym
}

func (s *shop) reveal(pseudonym string) string {
	value, err := s.Privacy.Value(s.ctx, "m1", pseudonym)
	s.check(err)
	return value
}

// erase takes effect a week ago.
func (s *shop) erase(pseudonym string) {
	s.check(s.Vault.At("m1").Erase(s.ctx, ledgertest.Day(33), pseudonym))
}

// asking is a request by amy.
func asking(orderNo string, minor int64, reason string) Request {
	return Request{Merchant: "m1", Actor: amy, Terms: domain.PayoutTerms{Entry: "api", OrderNo: orderNo, Money: cny(minor), Reason: reason}}
}

// stating is a dry run that has its order's details.
func (s *shop) stating(orderNo string, facts *types.OrderFacts) Request {
	statement, err := purchase.ReadStatement(orderNo, facts)
	s.check(err)
	r := asking(orderNo, 5_00, "quality")
	r.Order = &StatedOrder{Statement: statement, From: platform}
	return r
}

func (s *shop) veto(r Request) string { return problemOf(s.Prepare(s.ctx, r).Veto) }

// command prepares a request that must get no veto.
func (s *shop) command(r Request) *domain.RequestPayout {
	s.t.Helper()
	prepared := s.Prepare(s.ctx, r)
	s.check(prepared.Veto)
	return &prepared.Command
}

// requested returns the number of a new payout that waits for its approval or code.
func (s *shop) requested(r Request) string {
	s.t.Helper()
	no := s.giveAt(r.Merchant, r.Actor, *s.command(r)).Payout()
	s.letters = append(s.letters, no, string(rune('A'+len(s.letters)/2)))
	return no
}

func (s *shop) submitted(r Request) string {
	s.t.Helper()
	no := s.requested(r)
	if s.world.State(r.Merchant).Payouts[no].State == domain.AwaitingApproval {
		s.giveAt(r.Merchant, ledgertest.Platform, domain.ApprovePayout{Payout: no})
	}
	s.giveAt(r.Merchant, r.Actor, domain.ConfirmSMS{Payout: no, Code: smsCode})
	s.giveAt(r.Merchant, processor, domain.SubmitPayout{Payout: no, Rail: "bank"})
	return no
}

func (s *shop) paid(r Request) string {
	s.t.Helper()
	no := s.submitted(r)
	s.giveAt(r.Merchant, processor, domain.RecordPaid{Payout: no})
	return no
}

// failed returns a payout whose account the provider has refused.
func (s *shop) failed(r Request) string {
	s.t.Helper()
	no := s.submitted(r)
	s.give(processor, domain.RecordFailed{Payout: no, Code: "NO_ACCOUNT", Cause: domain.CausePayee})
	return no
}
