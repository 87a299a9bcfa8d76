package kurrent_test

import (
	"bytes"
	"context"
	"crypto/rand"
	_ "embed"
	"encoding/json"
	"strings"
	"testing"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

//go:embed testdata/deletions.jsonl
var deletions []byte

// delivery is a message of a subscription: an event, or else only its kind.
type delivery struct {
	Kind, Stream, Type, Data string
	Revision                 uint64
}

func (d *delivery) UnmarshalJSON(text []byte) error {
	if text[0] == '"' {
		return json.Unmarshal(text, &d.Kind)
	}
	type event delivery
	return json.Unmarshal(text, (*event)(d))
}

// TestRecordedDeletions requires from the fake what KurrentDB 26.1.0 delivered to the
// subscriptions of a user with the manual's ACLs.
func TestRecordedDeletions(t *testing.T) {
	fake := kurrenttest.New(t, 1)
	fake.SetMetadata("$all", `{"$acl":{"$r":"plain"}}`)
	fake.Write("$settings", "settings", `{"$userStreamAcl":{"$r":"$all","$w":"plain","$d":"$admins","$mr":"plain","$mw":"$admins"},
		"$systemStreamAcl":{"$r":"$admins","$w":"$admins","$d":"$admins","$mr":"$admins","$mw":"$admins"}}`)
	c := dialCluster(t, fake.URL())
	changes := map[string]recordedCall{
		"soft delete": {Op: "delete", Stream: "a"},
		"hard delete": {Op: "tombstone", Stream: "a"},
		"truncation":  {Op: "set_metadata", Stream: "a", Metadata: json.RawMessage(`{"$tb":1}`)},
	}
	for line := range bytes.Lines(deletions) {
		var want struct {
			Case        string
			Live, Later []delivery
		}
		if err := json.Unmarshal(line, &want); err != nil {
			t.Fatal(err)
		}
		t.Run(want.Case, func(t *testing.T) {
			r := &replayer{cluster: c, client: c.leader, prefix: "test_" + rand.Text() + "-", ids: map[string]*shared.UUID{}}
			do := func(call recordedCall) {
				if got := r.do(t, call); got.Error != nil {
					t.Fatalf("%s: %+v", call.Op, got.Error)
				}
			}
			do(recordedCall{Op: "append", Stream: "a", Expect: "no_stream", Events: []string{"e1", "e2"}})
			receive := r.subscribeWithMetadata(t)
			live := receive(len(want.Live) - 1)
			do(changes[want.Case])
			live = append(live, receive(1)...)
			later := r.subscribeWithMetadata(t)(len(want.Later))
			if diff := cmp.Diff([][]delivery{want.Live, want.Later}, [][]delivery{live, later}); diff != "" {
				t.Errorf("live and later (-recorded +got):\n%s", diff)
			}
		})
	}
}

// subscribeWithMetadata returns a function that receives the next messages, without checkpoints.
func (r *replayer) subscribeWithMetadata(t *testing.T) func(count int) []delivery {
	o := r.readOptions(recordedCall{Op: "subscribe_all", From: "start"}, nil)
	o.GetFilter().GetStreamIdentifier().Prefix = []string{r.prefix, "$$" + r.prefix}
	ctx, cancel := context.WithTimeout(r.as(t.Context(), "plain"), poll.Timeout)
	t.Cleanup(cancel)
	call, err := r.client.Read(ctx, &streams.ReadReq{Options: o})
	if err != nil {
		t.Fatal(err)
	}
	return func(count int) (all []delivery) {
		for len(all) < count {
			m, err := call.Recv()
			switch e := m.GetEvent().GetEvent(); {
			case err != nil:
				t.Fatalf("after %+v: %v", all, err)
			case e != nil:
				stream := strings.Replace(string(e.GetStreamIdentifier().GetStreamName()), r.prefix, "", 1)
				all = append(all, delivery{Stream: stream, Type: e.GetMetadata()["type"], Data: string(e.GetData()), Revision: e.GetStreamRevision()})
			case m.GetCheckpoint() == nil:
				message := m.ProtoReflect()
				all = append(all, delivery{Kind: string(message.WhichOneof(message.Descriptor().Oneofs().ByName("content")).Name())})
			}
		}
		return all
	}
}
