package ledger

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
)

// A point has what it takes to fold the next pointEvery events of a stream: the state's core, and
// each record as it was before the first of them read or changed it. Whoever folds a stream records
// its points, and stores them with its snapshots. A snapshot therefore has all points up to its
// revision, and they are valid if it is.
//
// Snapshots cut a point into parts. A part is a record named by its first revision. It has its last
// revision in 8 bytes, the length and bytes of the core (empty except in the first part), and records
// as Merchant.AppendRecord writes them.
const (
	// pointEvery weighs the events that a replay folds against disk: each point copies the open
	// payouts and the returning customers.
	pointEvery = 16 * PastEvery
	partKind   = "point"
	partHeader = 8
)

func partName(first int64) string { return strconv.FormatInt(first, 10) }

func (l *Ledger) pointEvery() int64 { return cmp.Or(l.o.pointEvery, pointEvery) }

// recorder has the points of a state that are not in its snapshot yet.
type recorder struct {
	ended   []snapshot.Record
	part    []byte // in progress; empty if there is none
	first   int64  // revision of part
	seen    map[domain.ColdKey]bool
	hasOpen bool // all open payouts are among seen
}

// recordPoint must precede applying e to the state, and so needs the same records in memory.
func (l *Ledger) recordPoint(st *state, e domain.Event) {
	r, m, every := &st.points, st.m, l.pointEvery()
	if m.Rev+1 < every { // folded from the first event
		return
	}
	var core []byte
	if (m.Rev+1)%every == 0 {
		r.endPart(m.Rev)
		clear(r.seen)
		core, r.hasOpen = m.AppendCore(nil), false
	}
	if len(r.part) == 0 {
		r.first, r.part = m.Rev+1, append(binary.AppendUvarint(append(r.part, make([]byte, partHeader)...), uint64(len(core))), core...)
	}
	if !r.hasOpen && m.OpenPayouts <= PastOpen {
		r.addOpen(m)
	}
	if l.addAffected(st, e) != nil {
		r.part = nil // a command must not fail for this: Past notices the gap, and folds the stream itself
	}
}

// addAffected adds the records that an event reads or changes.
func (l *Ledger) addAffected(st *state, e domain.Event) error {
	var room [8]domain.ColdKey
	affected := st.m.AppendAffected(room[:0], e)
	keys := appendRead(affected, e)
	if err := l.recall(st, keys[len(affected):]); err != nil {
		return err
	}
	for _, k := range slices.DeleteFunc(keys, func(k domain.ColdKey) bool { return st.points.seen[k] }) {
		st.points.add(st.m, k)
	}
	return l.addRelated(st, e)
}

// addRelated adds the payouts that the rules compare a request, a claim or an approval with, so that it can be
// decided again under another policy.
func (l *Ledger) addRelated(st *state, e domain.Event) error {
	var c domain.Command
	switch e := e.(type) {
	case domain.PayoutRequested:
		hasParts := e.Order != nil && e.Order.Parts != nil
		if hasParts || e.Uncounted != nil || st.m.Orders[e.OrderNo] != nil {
			c = domain.RequestPayout{PayoutTerms: e.PayoutTerms}
		}
	case domain.PayoutRefused:
		c = domain.RequestPayout{PayoutTerms: e.PayoutTerms}
	case domain.PayoutClaimed:
		c = domain.ApprovePayout{Payout: e.Payout}
	case domain.PayoutApproved:
		c = domain.ApprovePayout{Payout: e.Payout}
	}
	if c == nil {
		return nil
	}
	if err := l.recallFor(st, c); err != nil {
		return err
	}
	for _, k := range st.m.NeedsMore(c) {
		if !st.points.seen[k] {
			st.points.add(st.m, k)
		}
	}
	return nil
}

func (r *recorder) add(m *domain.Merchant, k domain.ColdKey) {
	if r.seen == nil {
		r.seen = map[domain.ColdKey]bool{}
	}
	r.seen[k] = true
	r.part, _ = m.AppendRecord(r.part, k) // one that does not exist yet is created by the events
}

func (r *recorder) addOpen(m *domain.Merchant) {
	var open []string
	for no, payout := range m.Payouts {
		if payout.IsOpen() && !r.seen[domain.ColdKey{Kind: domain.ColdPayout, ID: no}] {
			open = append(open, no)
		}
	}
	slices.Sort(open) // a simulation must write the same files each time
	for _, no := range open {
		r.add(m, domain.ColdKey{Kind: domain.ColdPayout, ID: no})
	}
	r.hasOpen = true
}

// parts returns the ended parts and a copy of the one in progress, which reaches up to last.
func (r *recorder) parts(last int64) []snapshot.Record {
	if len(r.part) == 0 {
		return r.ended
	}
	binary.LittleEndian.PutUint64(r.part, uint64(last))
	return append(slices.Clip(r.ended), snapshot.Record{Kind: partKind, ID: partName(r.first), Data: slices.Clone(r.part)})
}

func (r *recorder) endPart(last int64) { r.ended, r.part = r.parts(last), r.part[:0] }

// newFolding returns a ledger without loops, which only folds streams into snapshots.
func newFolding(store eventstore.Store, snapshots *snapshot.Store) *Ledger {
	return &Ledger{o: Options{Store: store, Snapshots: snapshots, IdleRecords: pastIdle, SnapshotEvery: DefaultSnapshotEvery}}
}

// snapshotOf brings a stream's snapshot up to date.
func (l *Ledger) snapshotOf(ctx context.Context, stream string) (*state, error) {
	st, err := l.fold(ctx, stream)
	if err != nil && st != nil { // the next request continues where this one ran out of time
		return nil, errors.Join(err, l.saveProgress(st))
	}
	if err != nil || st.tail() == 0 {
		return st, err
	}
	if l.o.Snapshots.Ready() != nil {
		if err := l.o.Snapshots.Flush(); err != nil {
			return nil, err
		}
	}
	return st, l.keep(st)
}

// BuildSnapshots takes a snapshot of each merchant with a long stream, so that neither its first
// command nor its first replay has to fold it. dir is the folder "snapshots" of Options.Dir, and no
// ledger may use it meanwhile.
func BuildSnapshots(ctx context.Context, store eventstore.Store, dir string) error {
	snapshots, err := openSnapshots(dir)
	if err != nil {
		return err
	}
	return errors.Join(buildSnapshots(ctx, store, snapshots), snapshots.Close())
}

func buildSnapshots(ctx context.Context, store eventstore.Store, snapshots *snapshot.Store) (failed error) {
	streams := []string{domain.UnroutedStream}
	for e, err := range store.ReadAll(ctx, 0, eventstore.Filter{Types: []string{domain.TypeName(domain.MerchantRegistered{})}}, 0) {
		if err != nil {
			return err
		}
		streams = append(streams, e.Stream)
	}
	l := newFolding(store, snapshots)
	for _, stream := range streams {
		head, err := store.Head(ctx, stream)
		if err == nil && head >= pointEvery {
			_, err = l.snapshotOf(ctx, stream)
		}
		failed = cmp.Or(failed, err)
	}
	return errors.Join(failed, snapshots.Flush())
}

// appendRead appends what somebody reads who looks at how an event came about, besides what it
// changes.
func appendRead(keys []domain.ColdKey, e domain.Event) []domain.ColdKey {
	switch e := e.(type) {
	case domain.PayoutRequested:
		hasParts := e.Order != nil && e.Order.Parts != nil
		if hasParts || e.Customer != nil && e.Customer.Also != "" {
			return append(keys, domain.Needs(domain.RequestPayout{PayoutTerms: e.PayoutTerms})...)
		}
	case domain.PayoutRefused:
		return append(keys, domain.Needs(domain.RequestPayout{PayoutTerms: e.PayoutTerms})...)
	case domain.SMSChallengeIssued:
		if e.First != "" {
			return append(keys, domain.ColdKey{Kind: domain.ColdPayout, ID: e.First})
		}
	}
	return keys
}
