package ledger

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
)

// points reads the points of a stream up to a revision, while its state goes on.
type points struct {
	l      *Ledger
	stream string
	last   int64
	stored snapshot.Place
	recent []snapshot.Record // parts that may not be stored yet
}

func (l *Ledger) pointsOf(st *state) *points {
	return &points{l: l, stream: st.stream, last: st.m.Rev, stored: st.kept.place, recent: st.points.parts(st.m.Rev)}
}

// currentPoints asks the stream's loop, which answers when all that it has folded is durable.
func (l *Ledger) currentPoints(ctx context.Context, stream string) (*points, error) {
	var ps *points
	t := l.newTask()
	t.stream, t.look = stream, func(*domain.Merchant) { ps = l.pointsOf(t.decided.st) }
	if err := l.carryOut(ctx, t).Err; err != nil {
		return nil, err
	}
	return ps, nil
}

func (ps *points) part(first int64) ([]byte, error) {
	name := partName(first)
	for _, r := range ps.recent {
		if r.ID == name {
			return r.Data, nil
		}
	}
	part, _, err := ps.l.o.Snapshots.Get(ps.stored, partKind, name)
	if err == nil && (len(part) < partHeader || int64(binary.LittleEndian.Uint64(part)) < first) {
		err = fmt.Errorf("no point for revision %d: %w", first, snapshot.ErrDamaged)
	}
	return part, err
}

// point is a state on its way from revision first to revision last.
type point struct {
	stream      string
	m           *domain.Merchant
	first, last int64
	// records are those of each part, by its first revision. They must not join the state earlier: after
	// a restart, a part may have records that the events of the part before it create.
	records map[int64][]byte
}

// load reads the point that starts at a revision.
func (ps *points) load(first int64) (*point, error) {
	at := &point{stream: ps.stream, first: first, last: first + ps.l.pointEvery() - 1, records: map[int64][]byte{}}
	if first == 0 {
		at.m = newState(ps.stream).m
		return at, nil
	}
	at.last = min(at.last, ps.last)
	for next := first; next <= at.last; {
		part, err := ps.part(next)
		if err != nil {
			return nil, err
		}
		var core []byte
		if core, at.records[next] = cutField(part[partHeader:]); next == first {
			if at.m, err = domain.UnpackCore(core); err != nil || at.m.Rev != first-1 {
				return nil, errors.Join(err, snapshot.ErrDamaged)
			}
		}
		next = int64(binary.LittleEndian.Uint64(part)) + 1
	}
	return at, nil
}

// cutField splits off bytes that follow their length. Truncated input gives nothing, which is neither
// a core nor a record.
func cutField(b []byte) (field, rest []byte) {
	n, size := binary.Uvarint(b)
	if size <= 0 || n > uint64(len(b)-size) {
		return nil, nil
	}
	return b[size:][:n], b[size:][n:]
}

// recallRecords puts back what domain.Merchant.AppendRecord wrote.
func recallRecords(m *domain.Merchant, records []byte) error {
	for len(records) > 0 {
		var kind, id, data []byte
		kind, records = cutField(records)
		id, records = cutField(records)
		data, records = cutField(records)
		if err := m.Recall(domain.Cold{Kind: string(kind), ID: string(id), Data: data}); err != nil {
			return err
		}
	}
	return nil
}

// fold passes the events up to a revision to apply, each with its records in the state.
func (at *point) fold(ctx context.Context, store eventstore.Store, rev int64, apply func(*eventstore.Recorded) error) error {
	if rev <= at.m.Rev {
		return nil
	}
	for rec, err := range store.ReadStream(ctx, at.stream, at.m.Rev+1, eventstore.ReadOptions{Limit: int(rev - at.m.Rev)}) {
		if err == nil {
			err = recallRecords(at.m, at.records[rec.Revision])
		}
		if err == nil {
			err = apply(&rec)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
