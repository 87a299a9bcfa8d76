package ledger

import (
	"context"
	"fmt"
	"path/filepath"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
)

// Draft is a state that somebody folds events of their own choice into: another history of a
// merchant, which is recorded nowhere. What it does not need in memory waits in files, as
// that of a ledger does. It is for one goroutine.
type Draft struct {
	l    *Ledger
	st   *state
	keys []domain.ColdKey
}

// Draft calls use with a draft of a stream before its first event. There is one at a time:
// others wait. Its files go when use returns.
func (p *Past) Draft(ctx context.Context, stream string, use func(*Draft) error) error {
	p.drafting.Lock()
	defer p.drafting.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	dir := filepath.Join(p.dir, "draft")
	if err := p.empty(dir); err != nil { // a process that was killed left some
		return err
	}
	s, err := snapshot.Open(snapshot.Options{FS: p.fs, Dir: dir, Shape: domain.Shape(), MemBytes: pastMemory})
	if err != nil {
		return err
	}
	defer func() {
		_ = s.Close() // nobody needs what is in it
		_ = p.empty(dir)
	}()
	o := p.l.o
	o.Snapshots = s
	return use(&Draft{l: &Ledger{o: o}, st: newState(stream)})
}

func (p *Past) empty(dir string) error {
	if err := p.fs.MkdirAll(dir); err != nil {
		return err
	}
	names, err := p.fs.List(dir)
	for _, name := range names {
		if err == nil {
			err = p.fs.Remove(filepath.Join(dir, name))
		}
	}
	if err != nil {
		return fmt.Errorf("empty %s: %w", dir, err)
	}
	return nil
}

// Merchant is the state as it is.
func (d *Draft) Merchant() *domain.Merchant { return d.st.m }

// Recall brings back what a command reads, or an event changes; one of them is nil.
func (d *Draft) Recall(c domain.Command, e domain.Event) error {
	if c != nil {
		return d.l.recallFor(d.st, c)
	}
	return d.l.recallAll(d.st, func() []domain.ColdKey {
		d.keys = d.st.m.AppendAffected(d.keys[:0], e)
		return d.keys
	})
}

// Apply folds an event behind the others.
func (d *Draft) Apply(e domain.Event, meta domain.Meta) error {
	domain.Apply(d.st.m, e, meta, d.st.m.Rev+1)
	d.st.change(e, meta.ID, meta.RecordedAt)
	if d.st.m.Marked() < min(keepFolding, d.l.o.IdleRecords) {
		return nil
	}
	if d.l.o.Snapshots.Ready() != nil {
		if err := d.l.o.Snapshots.Flush(); err != nil {
			return err
		}
	}
	return d.l.keep(d.st)
}
