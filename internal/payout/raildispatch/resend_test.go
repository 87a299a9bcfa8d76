package raildispatch

import (
	"context"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/ledger"
)

func (l *logged) RuleAgainstRetry(ctx context.Context, merchant, payout string) (domain.Rule, error) {
	return l.w.Ledger.RuleAgainstRetry(ctx, merchant, payout)
}

func TestUnansweredTransferIsResentOnlyWhileItsOrderStands(t *testing.T) {
	for name, c := range map[string]struct {
		payee string
		err   error
		trace string
	}{
		"another account":    {"account2", nil, "query RecordUnknown !NOT_RESENT again"},
		"deleted":            {"account1", ledger.ErrOrderMissing, "query RecordUnknown !NOT_RESENT again"},
		"source unavailable": {"account1", errDown, "query RecordUnknown again"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLogged(t)
			order := domain.OrderFacts{ID: "O1", State: "completed", Total: ledgertest.CNY(100_00), Payee: "account1"}
			account := &domain.PayeeAccount{Pseudonym: "account1", ID: "account1", Origin: domain.PayeeOfOrder}
			terms := domain.PayoutTerms{Money: fiveYuan, Reason: "quality", Entry: "cli", OrderNo: "O1", Order: &order, Account: account}
			no := l.w.Give("m1", "on an order", ledgertest.Owner, time.Time{}, domain.RequestPayout{PayoutTerms: terms}).Payout()
			receipt := l.w.Give("m1", "submit:"+no, processor, time.Time{}, domain.SubmitPayout{Payout: no, Rail: "bank"})
			l.submitted = receipt.Events[0].(domain.PayoutSubmitted)
			l.try(0, "pay RecordUnknown again", errDown)

			changed := order
			changed.Payee = c.payee
			l.w.Ledger.LookAgain(func(context.Context, string, string) (*domain.OrderFacts, error) { return &changed, c.err })
			l.restarted(c.trace, isMissing)
			l.is(domain.Unknown, false)

			l.w.Ledger.LookAgain(func(context.Context, string, string) (*domain.OrderFacts, error) { return &order, nil })
			l.restarted("query pay RecordPaid done", isMissing, isPaid)
		})
	}
}

// paidMeanwhile is a ledger on which another node records the payment just before a resend is checked.
type paidMeanwhile struct{ *logged }

func (l paidMeanwhile) RuleAgainstRetry(ctx context.Context, merchant, payout string) (domain.Rule, error) {
	l.w.Give("m1", "the other node", processor, time.Time{}, domain.RecordPaid{Payout: payout, RailID: "bank-1"})
	return l.logged.RuleAgainstRetry(ctx, merchant, payout)
}

func TestPayoutThatAnotherNodeHasPaidNeedsNoOperator(t *testing.T) {
	l := newLogged(t)
	l.try(0, "pay RecordUnknown again", errDown)
	l.d.o.Ledger = paidMeanwhile{l}
	l.try(1, "query again", isMissing) // no order, and no trouble, which the trace would show with a "!"
	l.is(domain.Paid, false)
}
