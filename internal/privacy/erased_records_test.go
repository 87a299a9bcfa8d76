package privacy

import (
	"context"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/projections/records"
)

func (w *world) tail() eventstore.Position {
	w.check(w.o.WaitForTail(w.ctx, records.Name))
	tail, err := w.Store.Tail(w.ctx)
	w.check(err)
	return tail
}

// increment reads as an export does. meanwhile runs before it reads the rows.
func (w *world) increment(merchant string, after eventstore.Position, meanwhile ...func()) (payouts []string, next eventstore.Position) {
	w.tail()
	erased, err := w.ErasedSince(w.ctx, merchant, after)
	w.check(err)
	for _, change := range meanwhile {
		change()
	}
	read, err := records.Each(w.ctx, w.o.Views, records.Filter{Merchant: merchant, After: after, Repeat: erased.Records}, func(r records.Record) error {
		payouts = append(payouts, r.Payout)
		return nil
	})
	w.check(err)
	next, err = w.ResumePosition(w.ctx, erased, read)
	w.check(err)
	return payouts, next
}

func TestIncrementRepeatsErasedRecordsOnce(t *testing.T) {
	w := newWorld(t)
	anna, ben := w.customer("anna@example.com"), w.customer("ben@example.com")
	account := w.payee(ben, "alipay:ben@example.com")
	w.order("m1", "o1", anna, "", day(0))
	hers := w.closedPayout("m1", anna, domain.PayoutTerms{})
	onHerOrder := w.closedPayout("m1", ben, domain.PayoutTerms{OrderNo: "o1"})
	toHisAccount := w.closedPayout("m1", ben, paidTo(account, domain.PayeeOfOrder))
	w.closedPayout("m2", anna, domain.PayoutTerms{})
	loaded := w.tail()

	w.eraseCustomer("m1", "anna@example.com")
	got, _ := w.increment("m2", loaded)
	w.expect("at another merchant", got, []string(nil))
	got, loaded = w.increment("", loaded)
	w.expect("after a customer's erasure", got, []string{hers, onHerOrder})

	_, err := w.ErasePseudonym(w.ctx, auditorOf("m1"), account, "requested")
	w.check(err)
	got, loaded = w.increment("m1", loaded)
	w.expect("after an account's erasure", got, []string{toHisAccount})
	got, _ = w.increment("m1", loaded)
	w.expect("without a further erasure", got, []string(nil))
}

func TestNoErasureFallsBetweenIncrements(t *testing.T) {
	w := newWorld(t)
	anna, ben := w.customer("anna@example.com"), w.customer("ben@example.com")
	hers, his := w.closedPayout("m1", anna, domain.PayoutTerms{}), w.closedPayout("m1", ben, domain.PayoutTerms{})

	_, loaded := w.increment("m1", w.tail(), func() { w.eraseCustomer("m1", "anna@example.com") })
	got, loaded := w.increment("m1", loaded)
	w.expect("after an erasure during the last export", got, []string{hers})

	w.give("m1", auditor, domain.ErasePersonalData{Pseudonym: ben, Why: "requested"})
	_, loaded = w.increment("m1", loaded)
	w.check(w.carryOut(w.ctx, []erasure{{"m1", []string{ben}, day(1)}}))
	got, loaded = w.increment("m1", loaded)
	w.expect("after an erasure that was carried out late", got, []string{his})
	w.expect("the position", loaded, w.tail())
}

func TestFullExportWaitsForAnotherNodesErasure(t *testing.T) {
	w := newWorld(t)
	anna := w.customer("anna@example.com")
	w.closedPayout("m1", anna, domain.PayoutTerms{})
	before := w.tail()

	// The erasure stalls after its event, until the other node waits for it.
	resume := sync.OnceFunc(w.HoldErasures())
	defer resume()
	var lock sync.Mutex
	w.o.ErasureLock = func(context.Context) (func(), error) {
		if !lock.TryLock() {
			resume()
			lock.Lock()
		}
		return lock.Unlock, nil
	}
	erased := make(chan error, 1)
	go func() {
		_, err := w.ErasePseudonym(w.ctx, auditorOf("m1"), anna, "requested")
		erased <- err
	}()
	poll.Until(t, "the erasure's event", func() bool { return w.tail() > before })

	_, err := New(w.o).ErasedSince(w.ctx, "m1", 0)
	w.check(err)
	w.expect("the account that the export reads", w.values("m1", anna), []string{""})
	resume()
	w.check(<-erased)
}
