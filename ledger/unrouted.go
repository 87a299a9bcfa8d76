package ledger

import (
	"context"
	"fmt"
	"math"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// A command for a merchant that nobody knows is refused in the stream of such refusals, and its
// key keeps that answer when the merchant is registered later. Where several ledgers work on a
// store, one may refuse what another has just registered. The log settles it: a refusal counts if it
// is before the registration.
//
//   - Who refuses looks at the merchant once more before the answer. If it is there now, the
//     command is decided in its stream, by the same rule.
//   - Who decides for a merchant has read all refusals up to its registration.
//
// So an answer that was given is found by all, and one that does not count was given to nobody.

// unsettled is the place of a registration that is not known to be stored.
const unsettled = eventstore.Position(math.MaxUint64)

// settleKeys reads the refusals that may have answered keys of a merchant before it was
// registered. again says that the registration is not stored yet.
func (lp *loop) settleKeys(ctx context.Context, st *state) (again bool, err error) {
	s := lp.l.several
	if s == nil || st.born == 0 {
		return false, nil
	}
	if uint64(st.born) > s.through.Load() {
		if lp.ahead(st) {
			return true, nil
		}
		if err := lp.l.readUnrouted(ctx); err != nil {
			return false, err
		}
	}
	st.born = 0
	return false, nil
}

// readUnrouted indexes the keys of all refusals that there are.
func (l *Ledger) readUnrouted(ctx context.Context) error {
	s := l.several
	s.unrouted.Lock()
	defer s.unrouted.Unlock()
	keys := keyBatch{l: l}
	next := s.next
	var interrupted error // the next call continues
	for rec, err := range l.o.Store.ReadStream(ctx, domain.UnroutedStream, next, eventstore.ReadOptions{}) {
		if err != nil {
			interrupted = fmt.Errorf("read refusals of unknown merchants: %w", err)
			break
		}
		if err := keys.add(&rec); err != nil {
			return err
		}
		next = rec.Revision + 1
	}
	if err := keys.end(0); err != nil {
		return err
	}
	s.next = next
	return interrupted
}

// refusedBefore answers t with the refusal that its key got before its merchant was registered,
// maybe from another ledger.
func (l *Ledger) refusedBefore(ctx context.Context, t *task) (r Receipt, fingerprint string, found bool, err error) {
	rev, ok, err := l.o.Keys.Get(l.keyOf(domain.UnroutedStream, t.meta.ID))
	if err != nil || !ok {
		return r, "", false, err
	}
	r, fingerprint, found, err = l.stored(ctx, t.merchant, t.meta, domain.UnroutedStream, rev)
	if err != nil || !found {
		return r, "", false, err
	}
	for rec, err := range l.o.Store.ReadStream(ctx, domain.MerchantStream(t.merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return r, "", false, fmt.Errorf("read when %s was registered: %w", t.merchant, err)
		}
		if rec.Type == registered {
			return r, fingerprint, r.Position < rec.Position, nil
		}
	}
	return r, fingerprint, true, nil
}

var registered = domain.TypeName(domain.MerchantRegistered{})

// refuse decides a command for a merchant that does not exist, in the stream that is there for
// such refusals.
func (l *Ledger) refuse(ctx context.Context, r *Request, meta domain.Meta) Result {
	for range maxTries {
		res := l.refuseUnrouted(ctx, r, meta)
		if l.several == nil || res.Err != nil {
			return res
		}
		known := false
		if err := l.View(ctx, r.Merchant, func(m *domain.Merchant) { known = m.Registered }); err != nil {
			return Result{Err: err}
		}
		if !known {
			return res
		}
		t := l.newTask()
		t.merchant, t.stream = r.Merchant, domain.MerchantStream(r.Merchant)
		t.command, t.said, t.again, t.meta = r.Command, r.Said, r.Again, meta
		if res = l.carryOut(ctx, t); res.Err != errUnknownMerchant {
			return res
		}
	}
	return Result{Err: ErrBusy}
}
