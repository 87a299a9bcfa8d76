package bus

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// What is written by hand reads as the CloudEvent that it is, whatever texts are in it.
func TestEncode(t *testing.T) {
	id := uuid.MustParse("b4fee060-0048-54b6-889f-376e103ee30d")
	for _, name := range []string{"m1", "店 \"7\" <b>&\\"} {
		actor, err := json.Marshal("agent/" + name)
		if err != nil {
			t.Fatal(err)
		}
		at := time.Date(2026, 12, 1, 8, 0, 0, 120, time.UTC)
		body, err := Encode(&eventstore.Recorded{
			Event: eventstore.Event{
				ID: id, Type: "PayoutPaid", Version: 2, RecordedAt: at, Data: []byte(`{"payout_no":"P1","note":"補差價 <1>"}`),
				Meta: append(append([]byte(`{"effective_at":"2026-12-01T16:00:00+08:00","actor":`), actor...), '}'),
			},
			Stream: domain.MerchantStream(name), Revision: 7, Position: 657,
		})
		if err != nil {
			t.Fatal(err)
		}
		var got CloudEvent
		if err := json.Unmarshal(body, &got); err != nil {
			t.Fatalf("%v: %s", err, body)
		}
		want := CloudEvent{
			SpecVersion: "1.0", ID: id.String(), Source: got.Source, Type: "io.amends.PayoutPaid.v2", Subject: "payouts/P1", Time: at.Truncate(time.Second),
			DataContentType: "application/json", DataSchema: "urn:amends:event:PayoutPaid:v2", Sequence: "00000000000000000657",
			PartitionKey: domain.MerchantStream(name), Revision: 7, Actor: "agent/" + name, RecordedAt: at, Data: json.RawMessage(`{"payout_no":"P1","note":"補差價 <1>"}`),
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("-want +got:\n%s", diff)
		}
	}
}

// The time and the actor of an event are taken as they stand where that is how a CloudEvent has
// them, and only there: the event is the same to the byte as when they are read and written.
func TestEncodeAsReadAndWritten(t *testing.T) {
	for _, at := range []string{
		"2026-12-01T08:00:00Z", "2026-12-01T08:00:00.1Z", "2026-12-01T08:00:00.123456789Z", "2026-12-01T08:00:00.120Z", "2026-12-01T16:00:00+08:00",
		"2026-12-01T08:00:00.000Z",
	} {
		for _, actor := range []string{"processor", "agent/a1", "agent/", "agent/李", `agent/\u674e`, `agent/\"x\"`, "", `owner","via":"platform/p`, `owner","via":"platform/\"李`, `agent/李","via":"platform`} {
			rec := eventstore.Recorded{Event: eventstore.Event{Type: "PayoutPaid", Version: 1, Data: []byte(`{}`)}, Stream: "merchant-m1"}
			rec.Meta = []byte(`{"effective_at":"` + at + `","actor":"` + actor + `","key":"k"}`)
			got, err := Encode(&rec)
			if err != nil {
				t.Fatal(err)
			}
			rec.Meta = append([]byte(" "), rec.Meta...) // nothing stands where it is looked for
			want, err := Encode(&rec)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(string(want), string(got)); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		}
	}
	rec := eventstore.Recorded{Event: eventstore.Event{Type: "PayoutPaid", Version: 1}, Stream: "merchant-m1"}
	for _, at := range []string{"", "yesterday", "2026-12-01T08:00Z", "2026-13-01T08:00:00"} {
		rec.Meta = []byte(`{"effective_at":"` + at + `","actor":"processor"}`)
		if got, err := Encode(&rec); err == nil {
			t.Errorf("%q is no time: %s", at, got)
		}
	}
}

func BenchmarkEncode(b *testing.B) {
	rec := eventstore.Recorded{
		Event: eventstore.Event{
			ID: uuid.New(), Type: "PayoutPaid", Version: 1, RecordedAt: time.Now(), Data: []byte(`{"payout_no":"P1","money":{"amount":"12.30","currency":"CNY"}}`),
			Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
		},
		Stream: "merchant-m1",
	}
	for b.Loop() {
		if _, err := Encode(&rec); err != nil {
			b.Fatal(err)
		}
	}
}
