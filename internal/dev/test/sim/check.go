package sim

import (
	"bytes"
	"context"
	"fmt"
	"iter"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// lookLimit bounds every look at a process that serves.
const lookLimit = time.Minute

// looked checks right after a process has opened the log, before anybody else
// sees it: what was once shown is there.
func (w *world) looked(l *life) {
	tail, err := l.Store.Tail(context.Background())
	if err != nil && l.failed() == nil {
		w.violate("I12", "process %d serves, but does not tell the tail: %v", l.n, err)
	}
	if err == nil && int(tail) < len(w.observer.seen) {
		w.count(func(s *Stats) { s.Lost++ })
		w.violate("I10", "lost: the log of process %d ends at %d, %d was shown before", l.n, tail, len(w.observer.seen))
	}
	if r := l.Store.(*segment.Log).Recovery(); r.Truncated > 0 {
		w.count(func(s *Stats) { s.Truncated++ })
	}
}

// caughtUp waits until the observer has seen all that the log has.
func (w *world) caughtUp() bool {
	l := w.life
	if l == nil || l.failed() != nil {
		return false
	}
	ok := w.await(lookLimit, func() {}) // lets the observer look
	tail, err := l.Store.Tail(context.Background())
	if err != nil || !ok || w.life != l || w.broken() {
		return false
	}
	if int(tail) != len(w.observer.seen) {
		w.violate("I12", "a subscriber is at position %d, the log at %d, and nothing moves", len(w.observer.seen), tail)
		return false
	}
	return true
}

// check holds everything that can be held against each other at any moment: what
// was acknowledged and the log, the log and the rail's book.
func (w *world) check() {
	if w.broken() || !w.caughtUp() {
		return
	}
	w.count(func(s *Stats) { s.Checks++ })
	if !w.observer.whole() {
		w.violate("I2", "the log ends inside of command %s", w.observer.open.id)
	}
	w.history.check(w.observer)
	for _, b := range w.observer.judge.inOrder() {
		b.check()
	}
	w.checkRail(false)
	w.checkWitness()
}

// checkRail compares the rail's book with the log (I3): every reference there was
// submitted, with this content, and was paid at most once, since a reference has
// one line. At the end both tell the same of every payment.
func (w *world) checkRail(atEnd bool) {
	book := map[string]string{}
	for e, err := range w.bank.Entries(context.Background()) {
		if err != nil {
			w.violate("sim", "read the bank's book: %v", err)
			return
		}
		book[e.Reference] = e.State
		b := w.observer.judge.shops[domain.MerchantStream(e.Merchant)]
		var p *paper
		if b != nil {
			no, _ := domain.ParseReference(e.Reference)
			p = b.byNo[no]
		}
		switch {
		case p == nil:
			w.violate("I3", "the rail has payment %s, which the log does not have", e.Reference)
		case e.Reference != p.reference():
			w.checkEarlierTransfer(p, e)
		case p.minor != e.Money.Minor || p.payee != e.Payee:
			w.violate("I3", "the rail has %s to %s under %s, the log %d to %s", e.Money, e.Payee, e.Reference, p.minor, p.payee)
		case isOpen(p.state) && p.state != domain.Submitted && p.state != domain.Unknown,
			p.state == domain.Cancelled, p.state == domain.Expired, p.state == domain.Rejected:
			w.violate("I3", "the rail has payment %s (%s), the log has it as %s", e.Reference, e.State, p.state)
		}
	}
	for _, b := range w.observer.judge.inOrder() {
		for _, p := range b.papers {
			w.compareWithBook(p, book[p.reference()], atEnd && !w.isNotSentAgain(b, p))
		}
	}
}

func (w *world) compareWithBook(p *paper, inBook string, atEnd bool) {
	want := map[domain.PayoutState]string{
		domain.Paid: rails.Paid.String(), domain.Returned: rails.Paid.String(), domain.Failed: rails.Failed.String(),
	}[p.state]
	if p.state == domain.Paid && w.bank.mishap(p.reference(), p.payee) == otherAccount {
		inBook += " to another account"
	}
	neverAccepted := p.state == domain.Failed && inBook == "" && w.bank.refusals(p.reference()) > 0
	if want != "" && inBook != want && !neverAccepted && !p.byHand { // a person may be wrong until a statement shows it; see checkMoney
		w.violate("I6", "payout %s is %s, the rail's book says %q", p.no, p.state, inBook)
	}
	if atEnd && (p.state == domain.Submitted || p.state == domain.Unknown) {
		w.violate("I12", "payout %s is still %s, the rail's book says %q", p.no, p.state, inBook)
	}
}

// checkViews compares every view with its own, simple evaluator, and with a
// replay from scratch (I7).
func (w *world) checkViews(replay bool) {
	l := w.life
	if w.broken() || l == nil || l.Node == nil || l.Runner == nil || !w.caughtUp() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), lookLimit)
	defer cancel()
	tail := eventstore.Position(len(w.observer.seen))
	err := l.Runner.WaitFor(ctx, tail)
	if err == nil {
		err = w.compareViews(ctx, l, w.views, tail)
	}
	if err == nil && replay {
		err = w.replayViews(ctx, l, tail)
	}
	if err != nil && l.failed() == nil {
		w.violate("I7", "%v", err)
	}
}

func (w *world) compareViews(ctx context.Context, l *life, db *projections.DB, tail eventstore.Position) error {
	for _, v := range node.Views() {
		got, at, err := db.Rows(ctx, v)
		if err != nil {
			return err
		}
		if at != tail {
			return fmt.Errorf("view %s is at %d, the log at %d", v.Name, at, tail)
		}
		want, err := projections.Evaluate(ctx, l.Store, v, tail)
		if err != nil {
			return err
		}
		for _, d := range projections.Compare(v, got, want) {
			w.violate("I7", "view %s at %d: %s", v.Name, tail, d)
		}
	}
	return nil
}

// replayViews fills a new database from the log.
func (w *world) replayViews(ctx context.Context, l *life, tail eventstore.Position) error {
	db, err := projections.OpenMemory(projections.Options{})
	if err != nil {
		return err
	}
	defer db.Close()
	r, err := projections.NewRunner(l.Store, db, node.Views(), projections.RunnerOptions{})
	if err != nil {
		return err
	}
	run, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- r.Run(run) }()
	err = r.WaitFor(ctx, tail)
	if err == nil {
		err = w.compareViews(ctx, l, db, tail)
	}
	stop()
	<-ended
	return err
}

// checkSecrets looks for numbers, accounts and codes where none may be (I11).
func (w *world) checkSecrets() {
	places := map[string][]byte{"what the product logs": []byte(w.log.String())}
	for _, dir := range []string{logDir, mirrorDir, checkDir, treeDir, keysDir, snapshotsDir, cursorDir} {
		for _, name := range files(w.disk, dir) {
			places[name] = w.disk.Bytes(name)
		}
	}
	secrets := append(w.cast.secrets(), w.carrier.secrets()...)
	for place, content := range places {
		for _, s := range secrets {
			if bytes.Contains(content, []byte(s)) {
				at := bytes.Index(content, []byte(s))
				around := content[max(0, at-40):min(len(content), at+len(s)+40)]
				w.violate("I11", "%q is in %s: …%s…", s, place, strings.ToValidUTF8(string(around), "?"))
			}
		}
	}
}

// checkDone is what must hold a minute after the last fault (I12): nothing is
// under way, everything that was asked for is done, nothing lags.
func (w *world) checkDone() {
	if w.broken() || !w.caughtUp() {
		return
	}
	l, waiting := w.life, 0
	for _, b := range w.observer.judge.inOrder() {
		for _, p := range b.papers {
			if w.isNotSentAgain(b, p) {
				waiting++
			}
		}
	}
	for _, lag := range []struct {
		what string
		at   eventstore.Position
		open int
	}{
		{"the payout dispatcher", l.Payer.Stats().Position, l.Payer.Stats().Active - waiting},
		{"the SMS dispatcher", l.Sender.Stats().Position, l.Sender.Stats().Active},
	} {
		if int(lag.at) != len(w.observer.seen) || lag.open > 0 {
			w.violate("I12", "%s is at %d of %d and has %d open", lag.what, lag.at, len(w.observer.seen), lag.open)
		}
	}
	for _, b := range w.observer.judge.inOrder() {
		for _, p := range b.papers {
			w.checkRest(b, p)
		}
	}
	w.checkRail(true)
	w.checkMoney()
}

// checkAudit has the product's own auditor look at the log, the rail's book and
// the key index: it must find nothing, as the judge did.
func (w *world) checkAudit() {
	l := w.life
	if w.broken() || l == nil {
		return
	}
	payments := func(ctx context.Context) iter.Seq2[audit.Payment, error] {
		return func(yield func(audit.Payment, error) bool) {
			for e, err := range w.bank.Entries(ctx) {
				p := audit.Payment{Reference: e.Reference, Merchant: e.Merchant, Money: e.Money, Payee: e.Payee, Note: e.Note, State: e.State}
				if !yield(p, err) {
					return
				}
			}
		}
	}
	keys := audit.KeyIndex{Position: l.Keys.Position(), Each: func(visit func(uuid.UUID, int64) error) error {
		return l.Keys.Each(func(e keyindex.Entry) error { return visit(e.ID, e.Revision) })
	}}
	found, err := audit.Check(context.Background(), l.Store, audit.CheckOptions{
		Rail: &audit.Rail{Name: sandbox.Name, Payments: payments}, Keys: &keys,
	})
	if err != nil && l.failed() == nil {
		w.violate("audit", "%v", err)
	}
	for _, v := range found.First {
		if text := fmt.Sprintf("%+v", v); !w.namesWrongGuess(text) {
			w.violate("audit", "%s", text)
		}
	}
}

// namesWrongGuess tells whether a finding is about a manual outcome that a break has shown up: the
// auditor is right to report it too.
func (w *world) namesWrongGuess(finding string) bool {
	for _, b := range w.observer.judge.shops {
		for _, p := range b.papers {
			if p.byHand && strings.Contains(finding, p.no) && b.hasBreak(p.no) {
				return true
			}
		}
	}
	return false
}

// checkRest: a payout rests only where somebody else has to act.
func (w *world) checkRest(b *books, p *paper) {
	switch p.state {
	case domain.Requested:
		w.violate("I12", "%s rests in %s", p, b.stream)
	case domain.Authorized:
		if b.mayPay() && !p.awaitsClaim() {
			w.violate("I12", "%s rests in %s, and nothing holds it back", p, b.stream)
		}
	case domain.AwaitingSMS:
		if !p.told && !p.locked && !p.confirmed && !b.void(p) {
			w.violate("I12", "%s rests in %s, and nobody knows whether its code went out", p, b.stream)
		}
	}
	if held := b.state.Payouts[p.no]; isOpen(p.state) && !held.Deadline.IsZero() && w.Now().After(held.Deadline.Add(time.Minute)) {
		w.violate("I12", "%s in %s should have expired at %s, it is %s", p, b.stream, held.Deadline, w.Now())
	}
}
