package raildispatch

import (
	"context"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

var (
	errFunds = &rails.Trouble{Code: "EMPTY", Do: "top up", Cause: domain.CauseFunds, Refused: true}
	errToken = &rails.Trouble{Code: "TOKEN", Do: "correct the token", Cause: domain.CauseSettings, Refused: true}
)

// Traces of an order that is refused for lack of funds.
const (
	refusedFirst = "pay query RecordRefused !EMPTY again"
	refusedAgain = "query RetryTransfer pay query RecordRefused !EMPTY again"
	paidOnRetry  = "query RetryTransfer pay RecordPaid done"
)

// logged is a fixture with a real ledger, and one submitted payout.
type logged struct {
	*fixture
	w *ledgertest.World
	// before, if set, runs before each command of the dispatcher. Its error is the command's.
	before func(domain.Command) error
}

const anyCode = "123456"

type sameCodes struct{}

func (sameCodes) Code(ledger.CodeInput) string { return anyCode }

func newLogged(t *testing.T) *logged {
	l := &logged{fixture: newFixture(t), w: ledgertest.New(t, sameCodes{})}
	limit := ledgertest.CNY(100_00)
	l.w.Open("m1", "ph_1", domain.Policy{SMSExemptMax: &limit})
	l.w.Give("m1", "exempt", ledgertest.Owner, time.Time{}, domain.SetSMSExemption{Max: limit})
	l.Ledger, l.Store, l.Now, l.AskFirst, l.AskMax = l, l.w.Store, l.w.Clock.Now, 10*time.Minute, 10*time.Minute
	l.submit("first", "")
	return l
}

func (l *logged) submit(key, settings string) {
	request := domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: fiveYuan, Reason: "shipping", Entry: "cli"}}
	no := l.w.Give("m1", key, ledgertest.Owner, time.Time{}, request).Payout()
	receipt := l.w.Give("m1", "submit:"+no, processor, time.Time{}, domain.SubmitPayout{Payout: no, Rail: "bank", Settings: settings})
	l.submitted = receipt.Events[0].(domain.PayoutSubmitted)
}

func (l *logged) Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	l.trace = append(l.trace, domain.CommandName(r.Command))
	if l.before != nil {
		if err := l.before(r.Command); err != nil {
			return ledger.Receipt{}, err
		}
	}
	return l.w.Ledger.Do(ctx, r)
}

func (l *logged) View(ctx context.Context, merchant string, look func(*domain.Merchant)) error {
	return l.w.Ledger.View(ctx, merchant, look)
}

func (l *logged) ViewIf(ctx context.Context, merchant string, needed func(*domain.Merchant) bool, look func(*domain.Merchant)) error {
	return l.w.Ledger.ViewIf(ctx, merchant, needed, look)
}

func (l *logged) ViewPayouts(ctx context.Context, merchant string, payouts []string, look func(*domain.Merchant)) error {
	return l.w.Ledger.ViewPayouts(ctx, merchant, payouts, look)
}

// try makes an attempt, as fixture.expect does; the one numbered 0 is the first of a new payout.
func (l *logged) try(n int, want string, replies ...any) follow.Answer {
	l.t.Helper()
	w := l.first()
	w.Key, w.Attempt = l.submitted.Payout, n
	return l.expect(w, want, replies...)
}

// restarted is try in a new process.
func (l *logged) restarted(want string, replies ...any) {
	l.t.Helper()
	l.d = nil
	l.try(1, want, replies...)
}

func (l *logged) payout() *domain.Payout { return l.w.State("m1").Payouts[l.submitted.Payout] }

func (l *logged) is(state domain.PayoutState, allRefused bool) {
	l.t.Helper()
	equal(l.t, "state", l.payout().State, state)
	equal(l.t, "every order refused", l.payout().AllRefused(), allRefused)
}

func TestRefusalsSurviveARestart(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.restarted("query again", errDown)
	l.is(domain.Submitted, true)
	l.restarted(refusedAgain, isMissing, errFunds, isMissing)
	l.restarted("query RetryTransfer pay query RecordFailed done", isMissing, errName, isMissing)
	l.is(domain.Failed, false)
	equal(t, "may still be paid", l.payout().MayStillBePaid(), false)
}

func TestLostRetryKeepsItsCaution(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.restarted("query RetryTransfer pay RecordUnknown again", isMissing, errDown)
	l.try(2, "query RetryTransfer pay RecordUnknown !BAD_NAME again", isMissing, errName)
	l.try(3, "query pay RecordUnknown !EMPTY again", isMissing, errFunds)
	l.is(domain.Unknown, false)
}

func TestFirstAttemptWithoutAnAnswerIsLost(t *testing.T) {
	l := newLogged(t)
	l.restarted("query pay RecordUnknown !EMPTY again", isMissing, errFunds)
	l.is(domain.Unknown, false)
}

func TestRefusalFailsAfterTwoDays(t *testing.T) {
	l := newLogged(t)
	l.Rail = hourRail{l.Rail}
	l.submitted.Payee = ""
	w := l.first()
	w.Key, w.Event.RecordedAt = l.submitted.Payout, l.Now()
	w.Event.Meta = l.recordedNow()
	l.expect(w, refusedFirst, errFunds, isMissing)
	l.w.Clock.Advance(48*time.Hour - time.Second)
	l.restarted(refusedAgain, isMissing, errFunds, isMissing)
	l.w.Clock.Advance(time.Second)
	l.restarted("query RetryTransfer pay query RecordUnknown !EMPTY again", isMissing, errFunds, errDown)
	l.try(2, "query RecordRefused again", isMissing)
	l.restarted("query RetryTransfer pay query RecordFailed !EMPTY done", isMissing, errFunds, isMissing)
	equal(t, "unpaid", l.payout().IsUnpaid(l.Now()), true)
}

// recordedNow is the metadata of an event that takes effect now.
func (l *logged) recordedNow() []byte {
	stored, err := domain.Encode(l.submitted, domain.Meta{EffectiveAt: l.Now(), Actor: processor}, 0, 1)
	if err != nil {
		l.t.Fatal(err)
	}
	return stored.Meta
}

func TestPauseAfterARefusal(t *testing.T) {
	l := newLogged(t)
	equal(t, "next look", l.try(0, refusedFirst, errFunds, isMissing).After, time.Minute)
	l.try(1, "again")
	l.w.Clock.Advance(10 * time.Minute)
	l.try(2, refusedAgain, isMissing, errFunds, isMissing)
	l.w.Clock.Advance(19 * time.Minute)
	l.try(3, "again")

	waiting := l.submitted
	l.submit("other", "")
	l.try(0, "pay RecordPaid done", isPaid)
	l.submitted = waiting
	l.try(4, refusedAgain, isMissing, errFunds, isMissing)
	l.try(5, "again")

	for range maxPromptRetries - 3 {
		l.w.Clock.Advance(2 * time.Hour)
		l.try(6, refusedAgain, isMissing, errFunds, isMissing)
	}
	l.d.payments["bank"].Add(1)
	l.try(7, "again")
}

func TestCorrectedCredentialsPayAfterRefusals(t *testing.T) {
	l := newLogged(t)
	l.submit("second", "former")
	l.try(0, "pay query RecordRefused !TOKEN again", errToken, errToken)
	l.restarted("query !TOKEN again", errToken)
	l.Rail = railWithToken{l.Rail}
	l.restarted("query RetryTransfer pay RecordUnknown again", isMissing, errDown)
	l.restarted(paidOnRetry, isMissing, isPaid) // the lost order had the current credentials

	// That payment does not show that the former credentials were this account's.
	l.submit("third", "former")
	l.restarted("query RecordUnknown !OTHER_CREDENTIALS again", isMissing)
}

func TestRetryAfterAManualFailureIsNotSent(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.before = func(domain.Command) error {
		l.w.Give("m1", "by hand", ledgertest.Platform, time.Time{}, domain.RecordFailed{Payout: l.submitted.Payout, Code: "BY_HAND", Evidence: "a call"})
		return nil
	}
	l.restarted("query RetryTransfer again", isMissing)
	l.restarted("query again", isMissing)
	equal(t, "may still be paid", l.payout().MayStillBePaid(), false)
}

func TestClosedPayoutIsNotSentAgain(t *testing.T) {
	l := newLogged(t)
	l.restarted("query pay RecordUnknown again", isMissing, errDown)
	l.w.Clock.Advance(25 * time.Hour)
	l.w.Give("m1", "close", ledgertest.Owner, l.Now(), domain.CloseUnpaid{Payouts: &[]string{l.submitted.Payout}, Why: "paid in cash"})
	l.restarted("query RecordUnknown !NOT_RESENT again", isMissing)
	l.is(domain.Unknown, false)
}

func TestRetryWaitsForTheEndOfASuspension(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.w.Give("m1", "suspend", ledgertest.Owner, time.Time{}, domain.SuspendService{})
	l.restarted("again")
	l.w.Give("m1", "resume", ledgertest.Owner, time.Time{}, domain.ResumeService{})
	l.restarted(paidOnRetry, isMissing, isPaid)
}

func TestRefusedPayoutFailsOnceItsRailIsNotTheChoice(t *testing.T) {
	for name, c := range map[string]struct {
		rail  string
		err   error
		trace string
		state domain.PayoutState
	}{
		"replaced":       {"other", nil, "query RetryTransfer again", domain.Failed},
		"closed":         {"bank", &rails.Trouble{Code: "CLOSED"}, "query RetryTransfer again", domain.Failed},
		"cannot be read": {"", errDown, "query again", domain.Submitted},
		"unchanged":      {"bank", nil, paidOnRetry, domain.Paid},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLogged(t)
			l.try(0, refusedFirst, errFunds, isMissing)
			l.Choose = func(context.Context, string, string) (string, error) { return c.rail, c.err }
			replies := []any{isMissing}
			if c.state == domain.Paid {
				replies = append(replies, isPaid)
			}
			l.restarted(c.trace, replies...)
			equal(t, "state", l.payout().State, c.state)
		})
	}
}

func TestRetryWaitsForItsBackup(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	uploaded, err := l.w.Store.Tail(t.Context())
	equal(t, "tail", err, nil)
	l.BeforePay = func(_ context.Context, at eventstore.Position) error {
		if at > uploaded {
			return rails.ErrNotBegun
		}
		return nil
	}
	l.restarted("query RetryTransfer again", isMissing)
	l.try(2, "query again", isMissing)
	uploaded++
	l.try(3, "query pay query RecordRefused !EMPTY again", isMissing, errFunds, isMissing)
	l.is(domain.Submitted, true)
}

func TestPayoutThatEndsDuringItsUploadIsNotSent(t *testing.T) {
	for step, want := range map[string]string{"close": "again", "fail": "again", "wait": "pay RecordPaid done"} {
		l := newLogged(t)
		no := l.submitted.Payout
		l.BeforePay = func(context.Context, eventstore.Position) error {
			l.w.Clock.Advance(time.Second)
			switch step {
			case "close":
				l.w.Give("m1", step, ledgertest.Owner, l.Now(), domain.CloseUnpaid{Payouts: &[]string{no}, Why: "paid in cash"})
			case "fail":
				l.w.Give("m1", step, ledgertest.Platform, l.Now(), domain.RecordFailed{Payout: no, Code: "X", Evidence: "a call"})
			}
			return nil
		}
		l.try(0, want, isPaid)
	}
}

func TestRefusalIsStoredBeforeTheNextOrder(t *testing.T) {
	l := newLogged(t)
	l.before = func(domain.Command) error { return errDown }
	l.try(0, "pay query RecordRefused !EMPTY error", errFunds, isMissing)
	l.before = nil
	l.try(1, "RecordRefused again")
	l.is(domain.Submitted, true)
}

// Two nodes may both take a new payout for theirs. The one that did not submit it says so in the log.
func TestSecondNodeSpoilsARefusal(t *testing.T) {
	for want, refusal := range map[string]error{"pay query RecordFailed again": errName, "pay query RecordRefused RecordUnknown !EMPTY again": errFunds} {
		l := newLogged(t)
		l.Mine = func(string) bool { return true }
		l.try(0, "query RetryTransfer pay again", isMissing, isPending)
		l.d.tickets.put(l.submitted.Payout, ticket{attempt: 1})
		l.try(0, want, refusal, isMissing)
		equal(t, "may still be paid", l.payout().MayStillBePaid() && !l.payout().AllRefused(), true)
	}
}

func TestTransferInSpiteOfARefusal(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedFirst, errFunds, isPending)
	l.is(domain.Submitted, false)
	equal(t, "cause", l.payout().AttemptsSoFar().Cause, domain.CauseFunds)
	l.restarted("query pay RecordUnknown !BAD_NAME again", isMissing, errName)

	l = newLogged(t)
	l.try(0, refusedFirst, errFunds, isMissing)
	l.restarted("query pay RetryTransfer again", rails.Result{State: rails.Pending, Repeat: true}, isPending)
	l.is(domain.Submitted, false)
	l.try(2, "query again", isPending)
}

// The trace of a refusal whose query fails.
const refusedUnproved = "pay query RecordUnknown !EMPTY again"

func TestRefusalCountsOnceAQueryFindsNothing(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedUnproved, errFunds, errDown)
	l.is(domain.Unknown, false)
	l.try(1, "query RecordUnknown again", errDown)
	l.is(domain.Unknown, false)
	l.try(2, "query RecordRefused again", isMissing)
	l.is(domain.Submitted, true)
}

func TestQueryFindsATransferBehindARefusal(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedUnproved, errFunds, errDown)
	l.try(1, "query again", isPending)
	l.is(domain.Unknown, false)
	l.try(2, "query RecordPaid done", isPaid)
}

func TestUnprovedRefusalIsLostInARestart(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedUnproved, errFunds, errDown)
	l.restarted("query pay RecordUnknown !EMPTY again", isMissing, errFunds)
	l.is(domain.Unknown, false)
}

func TestPayoutFailedByHandAfterAnUnprovedRefusalIsInDoubt(t *testing.T) {
	l := newLogged(t)
	l.try(0, refusedUnproved, errFunds, errDown)
	l.w.Give("m1", "by hand", ledgertest.Platform, time.Time{}, domain.RecordFailed{Payout: l.submitted.Payout, Code: "BY_HAND", Evidence: "a call"})
	equal(t, "may still be paid", l.payout().MayStillBePaid(), true)
}

// A key that is refused for the query alone may have been revoked after the order was read.
func TestOnlyTheSameRefusalOfTheCallerNeedsNoQuery(t *testing.T) {
	l := newLogged(t)
	l.try(0, "pay query RecordUnknown !EMPTY again", errFunds, errToken)
	l.is(domain.Unknown, false)

	l = newLogged(t)
	l.try(0, "pay query RecordUnknown !EMPTY again", errFunds, errFunds)
	l.is(domain.Unknown, false)
}

func TestSameCodeForAnotherCauseProvesNothing(t *testing.T) {
	for _, order := range []*rails.Trouble{
		{Code: errToken.Code, Do: errToken.Do, Cause: domain.CauseLimit, Refused: true},
		{Code: errToken.Code, Do: "declare the scene", Cause: domain.CauseSettings, Refused: true},
	} {
		l := newLogged(t)
		l.try(0, "pay query RecordUnknown !TOKEN again", order, errToken)
		l.try(1, "query RecordUnknown again", errToken)
		l.is(domain.Unknown, false)
	}
}
