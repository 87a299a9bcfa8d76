package kurrent_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"github.com/google/uuid"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// replayer makes the calls of one recorded case, and names events as the recording does.
type replayer struct {
	*cluster
	client streams.StreamsClient
	prefix string
	ids    map[string]*shared.UUID
	stored []namedEvent
}

type namedEvent struct {
	name     string
	position uint64
}

func (r *replayer) do(t *testing.T, c recordedCall) (got response) {
	ctx, cancel := context.WithTimeout(r.as(t.Context(), c.User), time.Minute)
	defer cancel()
	name := r.prefix + c.Stream
	if other, ok := strings.CutPrefix(c.Stream, "/"); ok {
		name = other + "_" + r.prefix
	}
	stream, anyRevision := &shared.StreamIdentifier{StreamName: []byte(name)}, &shared.Empty{}
	var trailer metadata.MD
	var err error
	switch option := grpc.Trailer(&trailer); c.Op {
	case "append":
		got, err = r.append(ctx, c, name, option)
	case "set_metadata":
		c.Expect, c.Type, c.Events = "any", "$metadata", []string{uuid.NewString()}
		_, err = r.append(ctx, c, "$$"+name, option)
	case "delete":
		_, err = r.client.Delete(ctx, &streams.DeleteReq{Options: &streams.DeleteReq_Options{
			StreamIdentifier: stream, ExpectedStreamRevision: &streams.DeleteReq_Options_Any{Any: anyRevision},
		}}, option)
	case "tombstone":
		_, err = r.client.Tombstone(ctx, &streams.TombstoneReq{Options: &streams.TombstoneReq_Options{
			StreamIdentifier: stream, ExpectedStreamRevision: &streams.TombstoneReq_Options_Any{Any: anyRevision},
		}}, option)
	default:
		got, err = r.read(ctx, c.Got, r.readOptions(c, stream), option)
	}
	if err != nil {
		s := status.Convert(err)
		code := strings.ToUpper(regexp.MustCompile(`(.)([A-Z])`).ReplaceAllString(s.Code().String(), "${1}_$2"))
		got.Error = &callError{Code: code, Message: strings.ReplaceAll(s.Message(), r.prefix, ""), Trailers: map[string]string{}}
		for key, values := range trailer {
			if key != "content-type" && key != "content-length" && key != "date" && key != "server" { // headers of HTTP
				got.Error.Trailers[key] = strings.TrimPrefix(values[0], r.prefix)
			}
		}
	}
	return got
}

func (r *replayer) append(ctx context.Context, c recordedCall, stream string, option grpc.CallOption) (got response, err error) {
	o := &streams.AppendReq_Options{StreamIdentifier: &shared.StreamIdentifier{StreamName: []byte(stream)}}
	switch c.Expect {
	case "any":
		o.ExpectedStreamRevision = &streams.AppendReq_Options_Any{Any: &shared.Empty{}}
	case "no_stream":
		o.ExpectedStreamRevision = &streams.AppendReq_Options_NoStream{NoStream: &shared.Empty{}}
	case "stream_exists":
		o.ExpectedStreamRevision = &streams.AppendReq_Options_StreamExists{StreamExists: &shared.Empty{}}
	default:
		o.ExpectedStreamRevision = &streams.AppendReq_Options_Revision{Revision: uint64(c.Expect.(float64))}
	}
	call, err := r.client.Append(ctx, option)
	if err != nil {
		return got, err
	}
	_ = call.Send(&streams.AppendReq{Content: &streams.AppendReq_Options_{Options: o}}) // CloseAndRecv has the error
	for _, name := range c.Events {
		_ = call.Send(&streams.AppendReq{Content: &streams.AppendReq_ProposedMessage_{ProposedMessage: r.propose(c, name)}})
	}
	result, err := call.CloseAndRecv()
	if err != nil {
		return got, err
	}
	if wrong := result.GetWrongExpectedVersion(); wrong != nil {
		got.Wrong = map[string]any{"current": float64(wrong.GetCurrentRevision())}
		if wrong.GetCurrentNoStream() != nil {
			got.Wrong["current"] = "no_stream"
		}
		return got, nil
	}
	revision := result.GetSuccess().GetCurrentRevision()
	if c.Op == "append" {
		err = r.learn(ctx, c, o.GetStreamIdentifier())
	}
	return response{Revision: &revision, Position: r.nameAt(result.GetSuccess().GetPosition().GetCommitPosition())}, err
}

func (r *replayer) propose(c recordedCall, name string) *streams.AppendReq_ProposedMessage {
	if r.ids[name] == nil {
		r.ids[name] = &shared.UUID{Value: &shared.UUID_String_{String_: uuid.NewString()}}
	}
	m := &streams.AppendReq_ProposedMessage{Id: r.ids[name], Data: []byte("{}"), Metadata: map[string]string{"type": "T", "content-type": "application/json"}}
	if c.Type != "" {
		m.Metadata["type"] = c.Type
	}
	switch {
	case c.Metadata != nil:
		m.Data = c.Metadata
	case c.Link != "":
		m.Data, m.Metadata["content-type"] = []byte(strings.Replace(c.Link, "@", "@"+r.prefix, 1)), "application/octet-stream"
	case c.Bytes > 0:
		m.Data, m.Metadata["content-type"] = make([]byte, c.Bytes), "application/octet-stream"
	}
	return m
}

// learn reads a stream and names the positions of its new events by their ids.
func (r *replayer) learn(ctx context.Context, c recordedCall, stream *shared.StreamIdentifier) error {
	call, err := r.client.Read(ctx, &streams.ReadReq{Options: r.readOptions(recordedCall{Op: "read_stream", Count: 100}, stream)})
	for err == nil {
		var m *streams.ReadResp
		m, err = call.Recv()
		e := m.GetEvent().GetEvent()
		for name, id := range r.ids {
			if e == nil || r.nameAt(e.GetCommitPosition()) != "" || !proto.Equal(structuredID(id), e.GetId()) {
				continue
			}
			if r.positionOf(name) != 0 {
				name += "'" + c.Stream
			}
			r.stored = append(r.stored, namedEvent{name, e.GetCommitPosition()})
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

func structuredID(id *shared.UUID) *shared.UUID {
	digits := strings.ReplaceAll(id.GetString_(), "-", "")
	most, _ := strconv.ParseUint(digits[:16], 16, 64)
	least, _ := strconv.ParseUint(digits[16:], 16, 64)
	return &shared.UUID{Value: &shared.UUID_Structured_{Structured: &shared.UUID_Structured{MostSignificantBits: int64(most), LeastSignificantBits: int64(least)}}}
}

func (r *replayer) nameAt(position uint64) string {
	for _, e := range r.stored {
		if e.position == position {
			return e.name
		}
	}
	return ""
}

func (r *replayer) positionOf(name string) uint64 {
	for _, e := range r.stored {
		if e.name == name {
			return e.position
		}
	}
	return 0
}

func (r *replayer) readOptions(c recordedCall, stream *shared.StreamIdentifier) *streams.ReadReq_Options {
	o := &streams.ReadReq_Options{
		CountOption:  &streams.ReadReq_Options_Count{Count: c.Count},
		FilterOption: &streams.ReadReq_Options_NoFilter{NoFilter: &shared.Empty{}},
		UuidOption:   &streams.ReadReq_Options_UUIDOption{Content: &streams.ReadReq_Options_UUIDOption_Structured{Structured: &shared.Empty{}}},
	}
	if c.Backwards {
		o.ReadDirection = streams.ReadReq_Options_Backwards
	}
	number, _ := c.From.(float64)
	from := uint64(number)
	if c.Op == "read_stream" {
		at := &streams.ReadReq_Options_StreamOptions{StreamIdentifier: stream, RevisionOption: &streams.ReadReq_Options_StreamOptions_Revision{Revision: from}}
		if c.From == "end" {
			at.RevisionOption = &streams.ReadReq_Options_StreamOptions_End{End: &shared.Empty{}}
		}
		o.StreamOption = &streams.ReadReq_Options_Stream{Stream: at}
		return o
	}
	at := &streams.ReadReq_Options_AllOptions{}
	switch c.From {
	case "start":
		at.AllOption = &streams.ReadReq_Options_AllOptions_Start{Start: &shared.Empty{}}
	case "end":
		at.AllOption = &streams.ReadReq_Options_AllOptions_End{End: &shared.Empty{}}
	default:
		if text, ok := c.From.(string); ok { // such as e2-1
			offset, _ := strconv.Atoi(text[2:])
			from = r.positionOf(text[:2]) + uint64(offset)
		}
		at.AllOption = &streams.ReadReq_Options_AllOptions_Position{Position: &streams.ReadReq_Options_Position{CommitPosition: from, PreparePosition: from}}
	}
	o.StreamOption = &streams.ReadReq_Options_All{All: at}
	o.FilterOption = &streams.ReadReq_Options_Filter{Filter: &streams.ReadReq_Options_FilterOptions{
		Filter: &streams.ReadReq_Options_FilterOptions_StreamIdentifier{StreamIdentifier: &streams.ReadReq_Options_FilterOptions_Expression{Prefix: []string{r.prefix}}},
		Window: &streams.ReadReq_Options_FilterOptions_Max{Max: 1000}, CheckpointIntervalMultiplier: 1,
	}}
	if c.Op == "subscribe_all" {
		o.CountOption = &streams.ReadReq_Options_Subscription{Subscription: &streams.ReadReq_Options_SubscriptionOptions{}}
	}
	return o
}

// openAfter is the silence after which the recording calls a subscription open.
const openAfter = 1500 * time.Millisecond

// read lists the messages of a read. A subscription counts as open when it catches up. Servers before
// 23.10 do not say so: there it must stay silent after the recorded events.
func (r *replayer) read(ctx context.Context, recorded response, o *streams.ReadReq_Options, option grpc.CallOption) (got response, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	call, err := r.client.Read(ctx, &streams.ReadReq{Options: o}, option)
	for err == nil {
		var silence *time.Timer
		if recorded.Open && !r.exact && len(got.events()) == len(recorded.events()) {
			silence = time.AfterFunc(openAfter, cancel)
		}
		var m *streams.ReadResp
		m, err = call.Recv()
		if silence != nil && !silence.Stop() && m == nil {
			got.Open = true
			return got, nil
		}
		switch e := m.GetEvent().GetEvent(); {
		case m == nil, m.GetCheckpoint() != nil:
		case e != nil:
			name := r.nameAt(e.GetCommitPosition())
			if name == "" {
				name = e.GetMetadata()["type"]
			}
			got.Messages = append(got.Messages, fmt.Sprintf("%s@%d", name, e.GetStreamRevision()))
		default:
			message := m.ProtoReflect()
			got.Messages = append(got.Messages, string(message.WhichOneof(message.Descriptor().Oneofs().ByName("content")).Name()))
			if got.Open = m.GetCaughtUp() != nil; got.Open {
				return got, nil
			}
		}
	}
	if errors.Is(err, io.EOF) {
		return got, nil
	}
	return got, err
}
