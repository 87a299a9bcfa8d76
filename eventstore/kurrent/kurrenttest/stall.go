package kurrenttest

import (
	"context"
	"sync"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
)

type stall struct {
	stream   string
	from, to uint64
	resumed  chan struct{}
}

// StallReads holds the forward reads of a stream that start between two revisions, until resume is called.
func (f *Fake) StallReads(stream string, from, to uint64) (resume func()) {
	s := &stall{stream, from, to, make(chan struct{})}
	f.stall.Store(s)
	return sync.OnceFunc(func() { close(s.resumed) })
}

func (f *Fake) awaitResume(ctx context.Context, stream string, o *streams.ReadReq_Options) error {
	s, start := f.stall.Load(), o.GetStream().GetRevision()
	if s == nil || s.stream != stream || backwards(o) || start < s.from || start > s.to {
		return nil
	}
	select {
	case <-s.resumed:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
