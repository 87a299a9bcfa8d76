package raildispatch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/text/oneline"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// Bounds of what a rail says, so that no rail can write a report that the ledger
// must refuse as malformed.
const (
	maxRailIDBytes = 64
	maxWhyBytes    = 400
	noCode         = "UNSPECIFIED"
)

// settle brings a submitted payout to its end with the rail, and has the ledger record it.
func (j job) settle(ctx context.Context, e domain.PayoutSubmitted, w follow.Work, answer func(follow.Answer, error)) {
	if later, is := j.paused(); is {
		answer(later, nil)
		return
	}
	what, err := j.ask(ctx, e, w)
	if err != nil || what.command == nil {
		answer(what.then, err)
		return
	}
	attempt := w.Attempt // or the closure would move w to the heap
	j.do(ctx, what.key(e.Reference), what.command, func(receipt ledger.Receipt, err error) {
		// What was recorded under the key before stands, also where a rail words the same
		// outcome differently the second time.
		switch failed, _ := what.command.(domain.RecordFailed); {
		case err != nil && !errors.Is(err, ledger.ErrKeyReused):
			answer(follow.Answer{}, err)
			return
		case err == nil && failed.Attempt > 0 && len(receipt.Events) == 0: // another node has sent an order
			what.then = j.askAgain(attempt)
		}
		if refusal := receipt.Refusal(); err == nil && refusal != nil {
			j.d.o.Log.Error("rail: outcome conflicts with the ledger", "payout", j.payout, "merchant", j.merchant,
				"rail_says", what.name, "refusal", refusal.Error())
		}
		answer(what.then, nil)
	})
}

// outcome is what a rail says of a payout.
type outcome struct {
	name    string         // in the command's key
	command domain.Command // that records it; nil: there is nothing to record
	then    follow.Answer  // when it is recorded
}

func (o outcome) key(reference string) string { return "outcome:" + reference + ":" + o.name }

// ask has the rail pay, or report what it did, and says what to record of it.
func (j job) ask(ctx context.Context, e domain.PayoutSubmitted, w follow.Work) (outcome, error) {
	j.payee, j.reference, j.transfer = e.Payee, e.Reference, transferOf(e.Reference)
	rail := j.d.rails[e.Rail]
	if rail == nil {
		rail = gone(e.Rail)
	}
	s, err := j.stand(ctx, rail, e, w)
	if err != nil {
		return outcome{}, err
	}
	j.standing, e.Settings = s, cmp.Or(s.Settings, e.Settings)
	if s.ticket.unproved {
		return j.proveRefusal(ctx, rail, e, w)
	}
	if s.ticket.report != nil {
		return j.recordRefusal(ctx, rail, *s.ticket.report, w)
	}
	if s.heldBack {
		return outcome{then: j.askAgain(w.Attempt)}, nil
	}
	result, err := j.exchange(ctx, rail, e, w)
	if refusal, ok := errors.AsType[*refusalError](err); ok {
		return j.refusal(ctx, rail, refusal, w)
	}
	if other, ok := errors.AsType[*mismatchError](err); ok {
		j.tell(rail, *other.trouble(), false)
		out := other.outcome()
		out.then = j.askAgain(w.Attempt)
		return out, nil
	}
	switch {
	case errors.Is(err, rails.ErrNotBegun):
		return outcome{then: j.askAgain(0)}, nil // as soon as the first time: the rail is busy, not away
	case err != nil:
		err = j.discreet(ctx, err)
		trouble := rails.TroubleOf(err)
		if trouble != nil {
			j.tell(rail, *trouble, false)
		} else {
			j.d.o.Log.Warn("rail: payout outcome unknown", "payout", j.payout, "rail", rail.Name(), "attempt", w.Attempt, "error", err)
		}
		// A process without the rail has asked nobody, and leaves the payout to one that has it.
		notHere := trouble != nil && trouble.Code == codeNotConnected
		if s.allRefused || notHere { // no order was sent
			return outcome{then: j.askAgain(w.Attempt)}, nil
		}
		return j.unknown(err.Error(), w), nil
	case result.State == rails.Paid && result.Returned:
		return outcome{name: "returned", command: domain.RecordReturned{
			Payout: j.payout, Transfer: j.transfer, RailID: oneline.Printable(result.RailID, maxRailIDBytes), Cause: known(result.Cause),
		}}, nil
	case result.State == rails.Paid:
		j.d.troubles.accepted(rail.Name(), j.payout, true)
		j.d.payments[rail.Name()].Add(1)
		return j.paid(result), nil
	case result.State == rails.Failed:
		return outcome{name: "failed", command: j.failed(ctx, rail, result)}, nil
	}
	if !s.found { // not for a transfer that a query keeps finding
		j.d.troubles.accepted(rail.Name(), j.payout, result.AwaitsCustomer())
	}
	return j.pending(rail, result, w), nil
}

func (j job) paid(result rails.Result) outcome {
	return outcome{name: "paid", command: domain.RecordPaid{
		Payout: j.payout, Transfer: j.transfer, RailID: oneline.Printable(result.RailID, maxRailIDBytes), FundID: oneline.Printable(result.FundID, maxRailIDBytes),
	}}
}

func (j job) unknown(why string, w follow.Work) outcome {
	name := "unknown"
	if last := j.standing.Last; last > 1 { // a proved refusal may have ended an earlier doubt today
		name += "-" + strconv.Itoa(last)
	}
	return outcome{j.daily(name, w), domain.RecordUnknown{Payout: j.payout, Transfer: j.transfer, Why: oneline.Printable(why, maxWhyBytes)}, j.askAgain(w.Attempt)}
}

// failed is the command that records a failure.
func (j job) failed(ctx context.Context, rail rails.Rail, result rails.Result) domain.RecordFailed {
	code, why := j.words(ctx, result.Code, result.Why)
	result.Cause = known(result.Cause)
	if result.Look || result.Cause.OfPayer() {
		trouble := rails.Trouble{Code: code, Do: why, Cause: result.Cause}
		if concernsAll(&trouble) {
			trouble.Do = oneline.Printable(why+": other payouts will fail as well", maxWhyBytes)
		}
		j.tell(rail, trouble, true)
	}
	failed := domain.RecordFailed{Payout: j.payout, Transfer: j.transfer, Code: code, Why: why, Cause: result.Cause, Correctable: result.Correctable()}
	if j.standing.byRefusal {
		failed.Attempt = j.standing.Last
	}
	return failed
}

// words makes a rail's code and reason fit for an event, without the payee's personal data.
func (j job) words(ctx context.Context, code, why string) (string, string) {
	hide, known := j.withoutPayee(ctx)
	if !known { // it may name who was erased, and stays for ever; the code says enough
		why = ""
	}
	return cmp.Or(oneline.Printable(hide(code), rails.MaxCodeBytes), noCode), oneline.Printable(hide(why), maxWhyBytes)
}

// slowAfterAttempts is about a minute by default. A transfer that is still pending then may stay so for
// hours, as at a bank that is closed for the night.
const slowAfterAttempts = 6

// pending records that a payee has to confirm, where that is what the transfer waits for.
func (j job) pending(rail rails.Rail, result rails.Result, w follow.Work) outcome {
	out := outcome{then: j.askAgain(w.Attempt)}
	link := oneline.Printable(result.Waits, len(result.Waits))
	confirming := link != "" || result.Confirming
	if s := j.standing; s.Code != "" && !s.InDoubt { // the log must no longer say that the provider refuses it
		out.name, out.command = fmt.Sprint("found:", s.Last), domain.RetryTransfer{Payout: j.payout, Transfer: j.transfer, Attempt: s.Last + 1, Found: true}
	}
	j.d.confirming.set(j.payout, confirming && j.d.follower.Has(j.payout)) // after a restart, the event is not read again
	if utf8.RuneCountInString(link) > domain.MaxConfirmLinkChars {         // a link that was cut would not work
		j.tell(rail, rails.Trouble{Code: codeLongLink, Do: "the customer's confirmation link is too long to store: shorten the address in the rail's settings", Cause: domain.CauseSettings}, false)
		link = ""
	}
	slow := w.Attempt >= slowAfterAttempts && !result.Repeat
	if confirming || slow { // a reader that has paused would never get to PayeeAsked
		j.d.follower.MarkPolled(j.payout)
	}
	if confirming {
		out.name, out.command = j.daily(keyOf("asked", link), w), domain.RecordPayeeAsked{Payout: j.payout, Transfer: j.transfer, Link: link}
	}
	return out
}

func keyOf(name, content string) string {
	return fmt.Sprintf("%s:%08x", name, crc32.ChecksumIEEE([]byte(content)))
}

// daily gives a report a new key each day. A payout can go from UNKNOWN to waiting for its payee
// and back, and a key that was used records nothing.
func (j job) daily(name string, w follow.Work) string {
	if days := j.d.o.Now().Sub(w.Event.RecordedAt) / (24 * time.Hour); days > 0 {
		return fmt.Sprintf("%s:%d", name, days)
	}
	return name
}

// withoutPayee takes the account that was to be paid and its holder's name out of what a rail
// says: the events keep it for ever, and the log goes to whoever runs the service. Where the
// account is not known, only what looks like one is taken out.
func (j job) withoutPayee(ctx context.Context) (hide func(string) string, known bool) {
	if j.payee == "" || j.d.o.Payees == nil {
		return func(text string) string { return text }, true
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), payeeTimeout) // a call that took too long has ended its own
	defer cancel()
	account, err := j.d.o.Payees.Account(ctx, j.payee)
	if err != nil {
		return rails.PlainText, false
	}
	return account.Hide, true
}

// payeeTimeout bounds the look at the vault.
const payeeTimeout = 5 * time.Second

// discreet is an error in words that may be kept.
func (j job) discreet(ctx context.Context, err error) error {
	hide, _ := j.withoutPayee(ctx)
	kept := &keptError{text: hide(err.Error()), causes: []error{err}}
	if t := rails.TroubleOf(err); t != nil {
		kept.causes = []error{&rails.Trouble{Code: hide(t.Code), Do: hide(t.Do), Cause: t.Cause}, err}
	}
	return kept
}

type keptError struct {
	text   string
	causes []error // the first Trouble is the one that may be kept
}

func (e *keptError) Error() string   { return e.text }
func (e *keptError) Unwrap() []error { return e.causes }

// tell has somebody look at a rail. ends tells whether the payout ends by it.
func (j job) tell(rail rails.Rail, is rails.Trouble, ends bool) {
	seen := sighting{Trouble: is, payout: j.payout, ended: ends}
	if s := j.standing; s != nil && (s.first || s.Code == is.Code) { // else the trouble may be of the payout's past
		seen.payee = cmp.Or(j.payee, j.payout)
	}
	j.d.troubles.note(rail.Name(), seen)
	j.d.o.Log.Error("rail: operator action required", "rail", rail.Name(), "code", is.Code, "do", is.Do, "payout", j.payout, "merchant", j.merchant)
}

func (j job) askAgain(attempt int) follow.Answer {
	after := follow.Backoff(j.payout, attempt, j.d.o.AskFirst, j.d.o.AskMax)
	return follow.Answer{Outcome: follow.Again, After: after}
}
