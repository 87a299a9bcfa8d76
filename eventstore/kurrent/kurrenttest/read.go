package kurrenttest

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Read answers reads of a stream, and reads of and subscriptions to $all.
func (n *Node) Read(q *streams.ReadReq, call streams.Streams_ReadServer) error {
	ctx, o, stream := call.Context(), q.GetOptions(), "$all"
	if o.GetStream() != nil {
		stream = string(o.GetStream().GetStreamIdentifier().GetStreamName())
	}
	if err := n.authorize(ctx, stream, "$r"); err != nil {
		return err
	}
	time.Sleep(time.Duration(n.Delay.Load()))
	if o.GetSubscription() != nil {
		return n.subscribe(o, call)
	}
	if err := n.requireLeader(ctx); err != nil {
		return err
	}
	if err := n.fake.awaitResume(ctx, stream, o); err != nil {
		return err
	}
	var responses []*streams.ReadResp
	var err error
	n.fake.mu.Lock()
	n.fake.reads++
	if strings.HasPrefix(stream, "$$") {
		n.fake.metadataReads++
	}
	if o.GetStream() != nil {
		responses, err = n.fake.readStream(ctx, stream, o)
	} else {
		responses, err = n.fake.readAll(o)
	}
	n.fake.mu.Unlock()
	if err != nil {
		return err
	}
	return send(call, responses...)
}

func send(call streams.Streams_ReadServer, responses ...*streams.ReadResp) error {
	for _, r := range responses {
		if err := call.Send(r); err != nil {
			return err
		}
	}
	return nil
}

// event counts an event as sent. The caller holds f.mu.
func (f *Fake) event(r record) *streams.ReadResp {
	f.counts.EventsSent++
	return &streams.ReadResp{Content: &streams.ReadResp_Event{Event: &streams.ReadResp_ReadEvent{
		Event: r.recorded, Position: &streams.ReadResp_ReadEvent_CommitPosition{CommitPosition: r.GetCommitPosition()},
	}}}
}

func backwards(o *streams.ReadReq_Options) bool {
	return o.GetReadDirection() == streams.ReadReq_Options_Backwards
}

// readStream: a soft-deleted stream is absent, and a truncated one starts late. Recorded: "read
// stream: bounds", "soft delete", "hard delete", "truncation of everything".
func (f *Fake) readStream(ctx context.Context, stream string, o *streams.ReadReq_Options) (responses []*streams.ReadResp, err error) {
	l, indexes := f.log, f.log.streams[stream]
	if l.tombstoned(stream) {
		return nil, streamDeleted(ctx, stream)
	}
	if f.lag > 0 && len(indexes) > 0 && indexes[len(indexes)-1] == len(l.records)-1 {
		f.lag, indexes = f.lag-1, indexes[:len(indexes)-1]
	}
	if len(indexes) == 0 || l.softDeleted(stream) {
		return []*streams.ReadResp{{Content: &streams.ReadResp_StreamNotFound_{
			StreamNotFound: &streams.ReadResp_StreamNotFound{StreamIdentifier: o.GetStream().GetStreamIdentifier()},
		}}}, nil
	}
	first, end, from := l.firstVisible(stream), int64(len(indexes)), int64(o.GetStream().GetRevision())
	if o.GetStream().GetEnd() != nil {
		from = end
	}
	at, step := max(from, first), int64(1)
	if backwards(o) {
		at, step = min(from, end-1), -1
	}
	for ; at >= first && at < end && uint64(len(responses)) < o.GetCount(); at += step {
		if r := l.records[indexes[at]]; !r.scavenged {
			responses = append(responses, f.event(r))
		}
	}
	return responses, nil
}

// readAll starts only at the first byte of a record, which is included forwards and excluded
// backwards. Past the last record, a forward read is empty. Recorded: the cases "read all: …".
func (f *Fake) readAll(o *streams.ReadReq_Options) ([]*streams.ReadResp, error) {
	l, position := f.log, o.GetAll().GetPosition().GetCommitPosition()
	if o.GetAll().GetEnd() != nil {
		position = l.size
	}
	result := "ReadAllResult"
	if o.GetFilter() != nil {
		result = "FilteredReadAllResult"
	}
	at, exact := l.search(position)
	startsInLog := backwards(o) || at < len(l.records)
	invalid := startsInLog && !exact && position != l.size
	switch {
	case invalid && f.before("24"):
		return nil, status.Errorf(codes.Unknown, "Unexpected %s: Error", result)
	case backwards(o) && position > l.size:
		return nil, status.Errorf(codes.Unknown, "Unexpected %s: Error >> position %d is past the end", result, position)
	case invalid:
		return nil, status.Errorf(codes.Unknown, "Unexpected %s: InvalidPosition >> no record at %d", result, position)
	}
	step := 1
	if backwards(o) {
		at, step = at-1, -1
	}
	responses, _ := f.scan(o, at, step, o.GetCount())
	return responses, nil
}

// scan collects up to count matching records and returns the index at which to continue. Links
// and tombstones match like any event. Recorded: "links are returned like events", "hard delete".
func (f *Fake) scan(o *streams.ReadReq_Options, at, step int, count uint64) (responses []*streams.ReadResp, next int) {
	prefixes := o.GetFilter().GetStreamIdentifier().GetPrefix()
	for ; at >= 0 && at < len(f.log.records) && uint64(len(responses)) < count; at += step {
		switch r := f.log.records[at]; {
		case r.scavenged:
		case len(prefixes) == 0 || slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(r.stream(), p) }):
			responses = append(responses, f.event(r))
		default:
			f.counts.RecordsPassed++
		}
	}
	return responses, at
}

// subscribe delivers what follows a position. The position and the leader are checked only if
// there is history to read: a subscription past the end is accepted, even by a follower, and
// skips every event up to its position. Recorded: the cases "subscribe: …" and "a follower";
// Enumerator.AllSubscriptionFiltered.cs, MainLoop and GoLive. A server before 24 reads at the
// position first, and confirms only then (Enumerators.AllSubscriptionFiltered.cs of 23.10.8, Subscribe).
func (n *Node) subscribe(o *streams.ReadReq_Options, call streams.Streams_ReadServer) error {
	f, ctx := n.fake, call.Context()
	f.mu.Lock()
	after, newest := o.GetAll().GetPosition().GetCommitPosition(), f.log.records[len(f.log.records)-1].GetCommitPosition()
	if o.GetAll().GetEnd() != nil {
		after = newest
	}
	_, exact := f.log.search(after)
	readsFirst := f.before("24") && o.GetAll().GetEnd() == nil
	f.counts.Subscriptions++
	f.mu.Unlock()
	defer func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.counts.Subscriptions--
	}()
	if readsFirst {
		if after < newest && !exact {
			return status.Error(codes.Unknown, "Exception was thrown by handler.")
		}
		if err := n.requireLeader(ctx); err != nil {
			return err
		}
	}
	if err := send(call, &streams.ReadResp{Content: &streams.ReadResp_Confirmation{Confirmation: &streams.ReadResp_SubscriptionConfirmation{SubscriptionId: "1"}}}); err != nil {
		return err
	}
	if after < newest || o.GetAll().GetStart() != nil {
		if err := n.requireLeader(ctx); err != nil {
			return err
		}
		if !exact {
			return status.Error(codes.InvalidArgument, "Trying to read from an invalid position.")
		}
	}
	return n.deliver(o, after, call)
}

// deliverAtOnce limits the events that are collected under the lock.
const deliverAtOnce = 500

func (n *Node) deliver(o *streams.ReadReq_Options, after uint64, call streams.Streams_ReadServer) error {
	f, ctx, live := n.fake, call.Context(), false
	for !n.CutOff.Load() && !n.Frozen.Load() {
		f.mu.Lock()
		grown := f.grown
		from, _ := f.log.search(after + 1)
		responses, next := f.scan(o, from, 1, deliverAtOnce)
		if next > from {
			after = f.log.records[next-1].GetCommitPosition()
		}
		silent := f.before("23.10")
		f.mu.Unlock()
		more := len(responses) == deliverAtOnce
		if !more && !live && !silent {
			live = true
			responses = append(responses,
				&streams.ReadResp{Content: &streams.ReadResp_Checkpoint_{Checkpoint: &streams.ReadResp_Checkpoint{CommitPosition: after, PreparePosition: after}}},
				&streams.ReadResp{Content: &streams.ReadResp_CaughtUp_{CaughtUp: &streams.ReadResp_CaughtUp{}}})
		}
		if err := send(call, responses...); err != nil {
			return err
		}
		if more {
			continue
		}
		select {
		case <-grown:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	<-ctx.Done()
	return ctx.Err()
}
