package sim

import (
	"bytes"
	"context"
	"iter"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// remoteLog is a log on servers that can come back with an older copy of it. Like them, it does not
// tell its clients: their subscriptions go on with whatever it has.
type remoteLog struct {
	mu       sync.Mutex
	log      *segment.Log
	ends     []eventstore.Position // of its writes
	appended func()                // called after each acknowledged batch; nil: nothing is
}

func openMemoryLog() (*segment.Log, error) {
	return segment.Open(context.Background(), segment.Options{Dir: logDir, FS: vfs.NewMem(), ZeroAhead: -1, Reserve: -1})
}

func (r *remoteLog) current() *segment.Log {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.log
}

// rollBack keeps the first so many writes.
func (r *remoteLog) rollBack(writes int) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	older, err := openMemoryLog()
	if err != nil {
		return err
	}
	r.ends = r.ends[:writes]
	for e, err := range r.log.ReadAll(context.Background(), 0, eventstore.Filter{}, int(r.ends[writes-1])) {
		if err == nil {
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
			_, err = older.Append(context.Background(), eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}})
		}
		if err != nil {
			return err
		}
	}
	newer := r.log
	r.log = older
	return newer.Close()
}

func (r *remoteLog) writes() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.ends)
}

func (r *remoteLog) Append(ctx context.Context, w eventstore.Write) (eventstore.Commit, error) {
	result := r.AppendBatch(ctx, []eventstore.Write{w})[0]
	return result.Commit, result.Err
}

func (r *remoteLog) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	results := r.current().AppendBatch(ctx, ws)
	r.mu.Lock()
	for _, result := range results {
		if result.Err == nil && !result.Replayed {
			r.ends = append(r.ends, result.Position)
		}
	}
	appended := r.appended
	r.mu.Unlock()
	if appended != nil {
		appended()
	}
	return results
}

func (r *remoteLog) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	for {
		log := r.current()
		tail, err := log.Tail(ctx)
		if err == nil {
			err = log.Subscribe(ctx, min(after, tail), f, func(ctx context.Context, n eventstore.Notice) error {
				after = n.Position
				return h(ctx, n)
			})
		}
		if ctx.Err() != nil || r.current() == log {
			return err
		}
	}
}

func (r *remoteLog) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return r.current().ReadStream(ctx, stream, from, o)
}

func (r *remoteLog) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return r.current().ReadAll(ctx, after, f, limit)
}

func (r *remoteLog) Head(ctx context.Context, stream string) (int64, error) {
	return r.current().Head(ctx, stream)
}

func (r *remoteLog) Tail(ctx context.Context) (eventstore.Position, error) {
	return r.current().Tail(ctx)
}

func (*remoteLog) Caps() eventstore.Caps   { return eventstore.Caps{Engine: "simulated", Shared: true} }
func (*remoteLog) Close() error            { return nil } // the servers outlive their clients
func (*remoteLog) Err() error              { return nil }
func (*remoteLog) Failed() <-chan struct{} { return nil }
