package raildispatch

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

var (
	noon     = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	fiveYuan = domain.Money{Minor: 500, Currency: "CNY"}
	account  = rails.Account{Kind: rails.KindBank, ID: "62220212", Name: "Bea Li"}
	errDown  = errors.New("unavailable")
)

// fixture gives a dispatcher one attempt at a time, and traces its calls of the rail and the ledger.
// Nothing runs in the background, so a test knows what did not happen.
type fixture struct {
	Options
	t         *testing.T
	d         *Dispatcher // built from Options at the first attempt
	submitted domain.PayoutSubmitted
	replies   []any // a Result or an error for each call of the rail
	receipt   ledger.Receipt
	ledgerErr error

	trace   []string
	payment rails.Payment  // the latest
	request ledger.Request // the latest
	log     strings.Builder
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{t: t, submitted: domain.PayoutSubmitted{Payout: "P1", Rail: "bank", Reference: "P1", Money: fiveYuan, Payee: "cu_1"}}
	f.Options = Options{
		Ledger: f, Rail: scriptedRail{f, "bank"},
		Now: func() time.Time { return noon }, Log: slog.New(slog.NewTextHandler(&f.log, nil)),
	}
	return f
}

func (f *fixture) Do(_ context.Context, r ledger.Request) (ledger.Receipt, error) {
	f.trace = append(f.trace, domain.CommandName(r.Command))
	receipt := f.receipt
	if failed, ok := r.Command.(domain.RecordFailed); ok {
		f.trace = append(f.trace, failed.Code)
		if receipt.Events == nil { // none would mean that another node has sent an order
			receipt.Events = []domain.Event{domain.PayoutFailed{}}
		}
	}
	f.request = r
	return receipt, f.ledgerErr
}

// The fixture's ledger shows no state, so nothing stops a payout. See logged for one that does.

func (*fixture) View(context.Context, string, func(*domain.Merchant)) error { return nil }

func (*fixture) ViewIf(context.Context, string, func(*domain.Merchant) bool, func(*domain.Merchant)) error {
	return nil
}

func (*fixture) ViewPayouts(context.Context, string, []string, func(*domain.Merchant)) error {
	return nil
}

func (*fixture) RuleAgainstRetry(context.Context, string, string) (domain.Rule, error) {
	return "", nil
}

// work is the first attempt on a new event.
func (f *fixture) work(e domain.Event) follow.Work {
	stored, err := domain.Encode(e, domain.Meta{EffectiveAt: noon, Actor: processor}, 0, 1)
	if err != nil {
		f.t.Fatal(err)
	}
	event := eventstore.Event{Type: stored.Type, Version: stored.Version, Data: stored.Data, Meta: stored.Meta, RecordedAt: noon}
	return follow.Work{Key: "P1", Fresh: true, Event: eventstore.Recorded{Event: event, Stream: domain.MerchantStream("m1"), Revision: 7}}
}

func (f *fixture) first() follow.Work { return f.work(f.submitted) }

func (f *fixture) retry() follow.Work {
	w := f.first()
	w.Attempt = 1
	return w
}

// expect makes one attempt. want lists its calls, then "!CODE" if the operator is alerted, then its outcome.
func (f *fixture) expect(w follow.Work, want string, replies ...any) follow.Answer {
	f.t.Helper()
	if f.d == nil {
		f.d = NewDispatcher(f.Options)
	}
	f.trace, f.replies = nil, replies
	f.log.Reset()
	answer, err := f.d.Handle(f.t.Context(), w)
	for field := range strings.FieldsSeq(f.log.String()) {
		if code, ok := strings.CutPrefix(field, "code="); ok {
			f.trace = append(f.trace, "!"+code)
		}
	}
	outcome := map[follow.Outcome]string{follow.Done: "done", follow.Again: "again", follow.Aside: "aside"}[answer.Outcome]
	if err != nil {
		outcome = "error"
	}
	if got := strings.Join(append(f.trace, outcome), " "); got != want {
		f.t.Fatalf("got %q, want %q (%v)\n%s", got, want, err, &f.log)
	}
	return answer
}

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}

func (f *fixture) expectCommand(want domain.Command) {
	f.t.Helper()
	equal(f.t, "command", f.request.Command, want)
}

type scriptedRail struct {
	f    *fixture
	name string
}

func (r scriptedRail) Name() string { return r.name }

func (r scriptedRail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	r.f.payment = p
	return r.reply(ctx, "pay")
}

func (r scriptedRail) Query(ctx context.Context, reference string) (rails.Result, error) {
	if reference != r.f.submitted.Reference {
		return r.reply(ctx, "query:"+reference)
	}
	return r.reply(ctx, "query")
}

func (r scriptedRail) reply(ctx context.Context, call string) (rails.Result, error) {
	r.f.trace = append(r.f.trace, call)
	if len(r.f.replies) == 0 {
		return rails.Result{}, fmt.Errorf("unexpected %s", call)
	}
	reply := r.f.replies[0]
	r.f.replies = r.f.replies[1:]
	if err, ok := reply.(error); ok {
		return rails.Result{}, err
	}
	return reply.(rails.Result), ctx.Err()
}

// Replies of a scriptedRail.
var (
	isPaid    = rails.Result{State: rails.Paid}
	isPending = rails.Result{State: rails.Pending}
	isMissing = rails.Result{State: rails.NotFound}
	errName   = &rails.Rejection{Code: "BAD_NAME"}
)

// bankRail pays bank accounts, and reports their details.
type bankRail struct{ rails.Rail }

func (bankRail) Accounts() []string            { return []string{rails.KindBank} }
func (r bankRail) Check(p rails.Payment) error { return rails.CheckAccount(p.Account, r.Accounts()) }
func (bankRail) Source() string                { return "ours" }
func (bankRail) Describe(p rails.Payment) rails.Record {
	return rails.Record{Payer: "shop", Account: p.Account.ID, Name: p.Account.Name, Note: p.Note}
}

// onePayee has the same answer for every pseudonym.
type onePayee struct {
	account rails.Account
	err     error
}

func (p onePayee) Account(context.Context, string) (rails.Account, error) { return p.account, p.err }

func (p onePayee) At(string) Payees { return p }
