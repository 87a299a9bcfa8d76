package kurrent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// wire is an event as the server has it.
type wire struct {
	id         uuid.UUID
	stream     string
	revision   int64
	position   uint64
	typ        string
	json       bool
	data, meta []byte
}

// anyRevision is the condition of an append that has none.
const anyRevision = -2

// append writes events after a revision, -1 for a new stream. It returns the position of the last
// one, or 0 if the server reports none.
func (r *remote) append(ctx context.Context, stream string, after int64, events []wire) (position uint64, err error) {
	c, err := r.begin(ctx, writeLane, stream)
	if err != nil {
		return 0, err
	}
	defer c.end()
	ctx, cancel := context.WithCancel(r.with(ctx))
	defer cancel()
	call, err := streams.NewStreamsClient(c.conn).Append(ctx)
	if err != nil {
		return 0, c.notStarted(err)
	}
	o := &streams.AppendReq_Options{StreamIdentifier: &shared.StreamIdentifier{StreamName: []byte(stream)}}
	switch after {
	case anyRevision:
		o.ExpectedStreamRevision = &streams.AppendReq_Options_Any{Any: &shared.Empty{}}
	case -1:
		o.ExpectedStreamRevision = &streams.AppendReq_Options_NoStream{NoStream: &shared.Empty{}}
	default:
		o.ExpectedStreamRevision = &streams.AppendReq_Options_Revision{Revision: uint64(after)}
	}
	err = call.Send(&streams.AppendReq{Content: &streams.AppendReq_Options_{Options: o}})
	for i := 0; i < len(events) && err == nil; i++ {
		e := &events[i]
		kind := "application/octet-stream"
		if e.json {
			kind = "application/json"
		}
		err = call.Send(&streams.AppendReq{Content: &streams.AppendReq_ProposedMessage_{ProposedMessage: &streams.AppendReq_ProposedMessage{
			Id: toUUID(e.id), Data: e.data, CustomMetadata: e.meta, Metadata: map[string]string{"type": e.typ, "content-type": kind},
		}}})
	}
	if err != nil && !errors.Is(err, io.EOF) { // EOF: the answer says why the server hears no more
		return 0, c.explain(nil, err)
	}
	answer, err := call.CloseAndRecv()
	if err != nil {
		return 0, c.explain(call.Trailer(), err)
	}
	if answer.GetWrongExpectedVersion() != nil {
		return 0, errMoved
	}
	if answer.GetSuccess() == nil {
		return 0, fmt.Errorf("%w: the append result is neither a success nor a conflict", errNoAnswer)
	}
	// "No stream" also holds for a soft-deleted stream, whose revisions continue.
	if got := int64(answer.GetSuccess().GetCurrentRevision()); after != anyRevision && got != after+int64(len(events)) {
		return 0, distant.Outcome(true, fmt.Errorf("stream %s was deleted on the server during the append, which ended at revision %d", stream, got))
	}
	return answer.GetSuccess().GetPosition().GetCommitPosition(), nil
}

// endOfStream is the place behind the last event, for who reads backwards.
const endOfStream = int64(math.MaxInt64)

func reading(backwards bool, count uint64) *streams.ReadReq_Options {
	o := &streams.ReadReq_Options{
		CountOption:  &streams.ReadReq_Options_Count{Count: count},
		FilterOption: &streams.ReadReq_Options_NoFilter{NoFilter: &shared.Empty{}},
		UuidOption:   &streams.ReadReq_Options_UUIDOption{Content: &streams.ReadReq_Options_UUIDOption_Structured{Structured: &shared.Empty{}}},
	}
	if backwards {
		o.ReadDirection = streams.ReadReq_Options_Backwards
	}
	return o
}

// readStream returns up to count events of a stream. A stream that does not exist, or was
// soft-deleted, has none.
func (r *remote) readStream(ctx context.Context, stream string, from int64, backwards bool, count int) (page []wire, err error) {
	o := reading(backwards, uint64(count))
	at := &streams.ReadReq_Options_StreamOptions{StreamIdentifier: &shared.StreamIdentifier{StreamName: []byte(stream)}}
	if from == endOfStream {
		at.RevisionOption = &streams.ReadReq_Options_StreamOptions_End{End: &shared.Empty{}}
	} else {
		at.RevisionOption = &streams.ReadReq_Options_StreamOptions_Revision{Revision: uint64(from)}
	}
	o.StreamOption = &streams.ReadReq_Options_Stream{Stream: at}
	err = r.read(ctx, readLane, stream, o, func(w wire) bool {
		page = append(page, w)
		return true
	})
	return page, err
}

const (
	// allStream is the server's log of all events.
	allStream = "$all"
	// endOfAll is the position after its last record.
	endOfAll = uint64(math.MaxUint64)
)

// selectAll makes a request one for $all, with a filter if there are prefixes.
func selectAll(o *streams.ReadReq_Options, from uint64, prefixes []string) *streams.ReadReq_Options {
	at := &streams.ReadReq_Options_AllOptions{}
	switch from {
	case 0:
		at.AllOption = &streams.ReadReq_Options_AllOptions_Start{Start: &shared.Empty{}}
	case endOfAll:
		at.AllOption = &streams.ReadReq_Options_AllOptions_End{End: &shared.Empty{}}
	default:
		at.AllOption = &streams.ReadReq_Options_AllOptions_Position{Position: &streams.ReadReq_Options_Position{CommitPosition: from, PreparePosition: from}}
	}
	o.StreamOption = &streams.ReadReq_Options_All{All: at}
	if len(prefixes) > 0 {
		o.FilterOption = &streams.ReadReq_Options_Filter{Filter: &streams.ReadReq_Options_FilterOptions{
			Filter: &streams.ReadReq_Options_FilterOptions_StreamIdentifier{StreamIdentifier: &streams.ReadReq_Options_FilterOptions_Expression{Prefix: prefixes}},
			Window: &streams.ReadReq_Options_FilterOptions_Max{Max: searchWindow}, CheckpointIntervalMultiplier: 1,
		}}
	}
	return o
}

// searchWindow is how many records the server examines in one step of a filtered read.
const searchWindow = 1000

// readAll passes records of $all to each, until that returns false. The record at from is included
// forwards and excluded backwards.
func (r *remote) readAll(ctx context.Context, from uint64, backwards bool, count int, prefixes []string, each func(wire) bool) error {
	received := false
	err := r.read(ctx, readLane, allStream, selectAll(reading(backwards, uint64(count)), from, prefixes), func(w wire) bool {
		received = true
		return each(w)
	})
	// The server does not call every position invalid at which it cannot parse a record.
	if errors.Is(err, errUnreadable) && !received && from != 0 && from != endOfAll {
		return fmt.Errorf("%w: %v", eventstore.ErrPosition, err)
	}
	return err
}

// subscribe passes the events and metadata after a position to each, for ever. The position must be
// known to exist: the server accepts one past the end of its log, and then skips events.
func (r *remote) subscribe(ctx context.Context, after uint64, prefix string, each func(wire) bool) error {
	o := reading(false, 0)
	o.CountOption = &streams.ReadReq_Options_Subscription{Subscription: &streams.ReadReq_Options_SubscriptionOptions{}}
	err := r.read(ctx, subscriptionLane, allStream, selectAll(o, after, []string{prefix, metadataPrefix + prefix}), each)
	// The log has been replaced, perhaps by one that has all of the ledger's events: the next attempt
	// finds out. Servers before 24.2 give no reason, so that is their only treatment too.
	if errors.Is(err, eventstore.ErrPosition) {
		return fmt.Errorf("%w: the server no longer has position %d", errNoAnswer, after)
	}
	return err
}

func (r *remote) read(ctx context.Context, l lane, stream string, o *streams.ReadReq_Options, each func(wire) bool) error {
	c, err := r.begin(ctx, l, stream)
	if err != nil {
		return err
	}
	defer c.end()
	ctx, cancel := context.WithCancel(r.with(ctx))
	defer cancel()
	call, err := streams.NewStreamsClient(c.conn).Read(ctx, &streams.ReadReq{Options: o})
	if err != nil {
		return c.notStarted(err)
	}
	for {
		m, err := call.Recv()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return c.explain(call.Trailer(), err)
		}
		if m.GetStreamNotFound() != nil {
			return nil
		}
		e := m.GetEvent().GetEvent()
		if e == nil { // a confirmation or a checkpoint
			continue
		}
		w := wire{
			id: fromUUID(e.GetId()), stream: string(e.GetStreamIdentifier().GetStreamName()), revision: int64(e.GetStreamRevision()),
			position: e.GetCommitPosition(), typ: e.GetMetadata()["type"], data: e.GetData(), meta: e.GetCustomMetadata(),
		}
		if !each(w) {
			return nil
		}
	}
}

func toUUID(id uuid.UUID) *shared.UUID {
	var most, least int64
	for i := range 8 {
		most, least = most<<8|int64(id[i]), least<<8|int64(id[i+8])
	}
	return &shared.UUID{Value: &shared.UUID_Structured_{Structured: &shared.UUID_Structured{MostSignificantBits: most, LeastSignificantBits: least}}}
}

func fromUUID(u *shared.UUID) (id uuid.UUID) {
	most, least := u.GetStructured().GetMostSignificantBits(), u.GetStructured().GetLeastSignificantBits()
	for i := range 8 {
		id[i], id[i+8] = byte(most>>(56-8*i)), byte(least>>(56-8*i))
	}
	return id
}
