package batch

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/sms"
)

// shop is the merchant m1 on a real ledger. A payout above 50.00 needs a code, and one above 100.00 an approval.
type shop struct {
	*ledgertest.World
	ctx    context.Context
	runner Runner
	views  *projections.Runner
	head   eventstore.Position // that the view has to reach
	skip   bool                // doubtful rows
	waits  int                 // for the view of records
}

func openShop(t *testing.T) *shop {
	t.Parallel()
	codes, err := sms.NewCodes([]byte(ledgertest.Key))
	s := &shop{World: ledgertest.New(t, codes), ctx: t.Context()}
	s.must(err)
	people, err := vault.OpenMemory([]byte(ledgertest.Key), nil)
	s.must(err)
	db, err := projections.OpenMemory(projections.Options{})
	s.must(err)
	t.Cleanup(func() { s.must(errors.Join(db.Close(), people.Close())) })
	s.views, err = projections.NewRunner(s.Store, db, []*projections.View{records.View()}, projections.RunnerOptions{})
	s.must(err)
	stopped := make(chan error)
	go func() { stopped <- s.views.Run(s.ctx) }()
	t.Cleanup(func() { <-stopped })
	table, err := orders.OpenFile(filepath.Join(t.TempDir(), "orders.db"))
	s.must(err)
	t.Cleanup(func() { s.must(table.Close()) })
	private := privacy.New(privacy.Options{
		Reader: workflow.Reader{Store: s.Store, Views: db, Runner: s.views}, Ledger: s.Ledger, Vault: people, Orders: table, Clock: s.Clock, Log: slog.New(slog.DiscardHandler),
	})
	purchases := &purchase.Registry{Finder: purchase.Finder{Orders: table, Ledger: s.Ledger}}
	purchases.SourceOf = func(string) (purchase.Source, error) { return purchase.Source{}, nil }
	s.runner = Runner{&payout.Preparer{Ledger: s.Ledger, Vault: people, Privacy: private, Clock: s.Clock, Purchases: purchases}, db}
	exempt := ledgertest.CNY(50_00)
	s.Open("m1", "phone", domain.Policy{SMSExemptMax: &exempt, AmountMax: new(ledgertest.CNY(100_00)), ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax}})
	s.Give("m1", "exempt", ledgertest.Owner, s.Clock.Now(), domain.SetSMSExemption{Max: exempt})
	return s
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

func row(order, amount string) (r Row) {
	r.OrderNo, r.Money = order, types.Money{Amount: amount, Currency: "CNY"}
	return r
}

// read takes an order without a state for a typed one.
func read(_ context.Context, q *types.PayoutRequest) (r payout.Request, err error) {
	r.Terms = domain.PayoutTerms{Reason: domain.ReasonQuality, Entry: "batch", OrderNo: q.OrderNo}
	r.Terms.Order = &domain.OrderFacts{ID: q.OrderNo, Total: ledgertest.CNY(1000_00), PlacedAt: ledgertest.Day(39)}
	if q.Order != nil {
		r.Order = &payout.StatedOrder{Typed: q.Order.State == ""}
	}
	r.Terms.Money, err = domain.ParseMoney(q.Money.Amount, "CNY")
	return r, err
}

func (s *shop) run(key string, dry bool, rows ...Row) (out *Outcome, answers []types.BatchRow) {
	s.T.Helper()
	out, err := s.runner.Run(s.ctx, &Batch{
		Merchant: "m1", Key: key, Dry: dry, SkipDoubtful: s.skip, Rows: rows, Read: read,
		Prepare: func(_ context.Context, key string, asked payout.Request) ledger.Request {
			return ledger.Request{Merchant: "m1", Key: key, Actor: ledgertest.Owner, Command: domain.RequestPayout{PayoutTerms: asked.Terms}}
		},
		AwaitRecords: func() error {
			s.waits++
			return s.views.WaitFor(s.ctx, s.head, records.Name)
		},
	})
	s.must(err)
	for _, result := range out.Results {
		s.must(result.Err)
		if refusal := result.Receipt.Refusal(); refusal != nil {
			s.T.Fatalf("refused: %+v", refusal)
		}
		answer := types.BatchRow{Replayed: result.Receipt.Repeated}
		out.Describe(&answer, result.Receipt.Events)
		answers = append(answers, answer)
	}
	return out, answers
}

func TestDryRunPredictsAndRetryRepeats(t *testing.T) {
	s := openShop(t)
	rows := func() []Row { return []Row{row("a", "5"), row("b", "60"), row("c", "70"), row("d", "150")} }
	want := []types.BatchRow{{Status: "AUTHORIZED"}, {Status: "AWAITING_SMS"}, {Status: "AWAITING_SMS"}, {Status: "AWAITING_APPROVAL", NeedsApproval: true}}
	_, got := s.run("k", true, rows()...)
	s.equal("dry run", got, want)
	s.equal("waits for unused orders", s.waits, 0)

	want[3].NeedsApproval = false
	out, got := s.run("k", false, rows()...)
	s.equal("real run", got, want)
	s.equal("codes", len(out.Codes), 1)
	s.equal("awaiting it", []bool{AwaitsCode(out.Results[0]), AwaitsCode(out.Results[1])}, []bool{false, true})

	for i := range want {
		want[i].Replayed = true
	}
	_, got = s.run("k", false, rows()...)
	s.equal("retry", got, want)
}

func TestFailedRowsDoNotShiftTheKeysOfOthers(t *testing.T) {
	s := openShop(t)
	rows := []Row{row("a", "5"), row("b", "much"), row("c", "5"), row("d", "5"), row("e", "5")}
	rows[0].Err, rows[2].Order, rows[4].Key = errors.New("unreadable"), &types.OrderFacts{}, "own"
	out, _ := s.run("k", false, rows...)
	var keys []string
	for _, r := range out.Requests {
		keys = append(keys, r.Key)
	}
	s.equal("keys", keys, []string{"k/4", "own"})
	if rows[1].Err == nil || !errors.Is(rows[2].Err, ErrTypedOrder) {
		t.Errorf("a wrong amount: %v; a typed order: %v", rows[1].Err, rows[2].Err)
	}
}

func TestDryRunReportsWhatOrdersHaveHad(t *testing.T) {
	s := openShop(t)
	out, _ := s.run("first", false, row("paid", "5"), row("unpaid", "60"))
	expired := out.Results[1].Receipt.Payout()
	s.Clock.Advance(time.Hour)
	s.head = s.Give("m1", "expire", domain.Actor{Role: domain.RoleClock}, s.Clock.Now(), domain.ExpirePayout{Payout: expired}).Position
	_, got := s.run("second", true, row("paid", "7"), row("unpaid", "7"), row("new", "7"))
	s.equal("rows", got, []types.BatchRow{
		{Status: "AUTHORIZED", OtherPayouts: &types.Money{Amount: "5.00", Currency: "CNY"}},
		{Status: "AUTHORIZED", Unpaid: &[]string{expired}},
		{Status: "AUTHORIZED"},
	})
}
