package api

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
)

// eventsAfter returns the events after a position, as the feed shows them.
func (w *world) eventsAfter(position string) (all []types.Event) {
	w.t.Helper()
	r := w.want(w.send(asAuditor, "GET", "/v1/events?after="+position, nil), 200, nil)
	for lines := json.NewDecoder(bytes.NewReader(r.body)); lines.More(); {
		var e types.Event
		if err := lines.Decode(&e); err != nil {
			w.t.Fatal(err)
		}
		all = append(all, e)
	}
	return all
}

// exported makes an export and returns it when it is done.
func (w *world) exported(token, merchant, what string) (e types.Export) {
	w.t.Helper()
	path := "/v1/merchants/" + merchant + "/exports"
	w.want(w.send(token, "POST", path, types.ExportRequest{What: what}), 202, &e)
	w.awaitJob(w.server, token, path+"/"+e.ID, &e)
	return e
}

func TestViaIsRecorded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	request, rows, direct := w.payoutOf("o1", "5.00"), w.batchOf("o2"), w.payoutOf("o3", "5.00")
	start := w.tail()
	w.want(w.send(asPlatform, "POST", m1+"/payouts", request, "Idempotency-Key", "k1", route.ActorHeader, "agent/amy"), 201, nil)
	w.want(w.send(asPlatform, "POST", m1+"/payouts:batch", ndjsonOf(rows), "Content-Type", route.NDJSON, "Idempotency-Key", "k2", route.ActorHeader, "agent/amy"), 200, nil)
	w.want(w.send(asPlatform, "POST", m1+"/payouts", request, "Idempotency-Key", "k3", route.ActorHeader, "agent/nobody"), 403, nil)
	w.want(w.send(asPlatform, "DELETE", m1+"/quotas/amy", nil, route.ActorHeader, "owner"), 200, nil)
	w.want(w.send(asOwner, "POST", m1+"/payouts", direct, "Idempotency-Key", "k4"), 201, nil)

	if r := w.want(w.send(asAgent, "POST", m1+"/payouts", request, "Idempotency-Key", "k1"), 201, nil); r.Header.Get("Idempotency-Replayed") != "true" {
		t.Error("the agent's own retry is not a repeat of the platform's request")
	}
	counts := map[string]int{}
	for _, e := range w.eventsAfter(start) {
		if e.Actor != "sender" {
			counts[e.Actor+" via "+e.Via]++
		}
	}
	want := map[string]int{"agent/amy via platform/market": 4, "agent/nobody via platform/market": 1, "owner via platform/market": 1, "owner/boss via ": 2}
	if diff := cmp.Diff(want, counts); diff != "" {
		t.Errorf("events by actor (-want +got):\n%s", diff)
	}
	file := w.want(w.send(asOwner, "GET", w.exported(asOwner, "m1", "events").File, nil), 200, nil).body
	table, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	if err != nil || table[0][len(table[0])-1] != "via" || len(slices.DeleteFunc(table, func(row []string) bool { return row[len(row)-1] != "platform/market" })) != 6 {
		t.Errorf("the export does not have via six times (%v):\n%s", err, file)
	}
}

func TestExportsAreRecorded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.texted(w.newPayout("o1", "5.00"))
	w.want(w.send(asOwner, "GET", m1+"/payouts", nil), 200, nil)
	var chunk types.StatementChunkHash
	w.want(w.send(asPlatform, "POST", "/v1/statement-chunks", types.StatementChunk{Content: []byte("a bill")}), 201, &chunk)
	ofOne, ofAll, wallet := w.exported(asAgent, "m1", "payouts"), w.exported(asAuditor, "-", "payouts"), w.exported(asOwner, "m1", "wallet")

	type record struct {
		Stream, Actor string
		Export        domain.RecordExport
	}
	start := w.tail()
	w.want(w.send(asOwner, "GET", ofOne.File, nil), 200, nil)
	w.want(w.send(asAuditor, "GET", ofAll.File, nil), 200, nil)
	w.want(w.send(asOwner, "GET", wallet.File, nil), 200, nil)
	w.want(w.send(asAuditor, "GET", "/v1/statement-chunks/"+chunk.SHA256, nil), 200, nil)
	var got []record
	for _, e := range w.eventsAfter(start) {
		r := record{Stream: e.Stream, Actor: e.Actor}
		if err := json.Unmarshal(e.Data, &r.Export); err != nil || e.Type != "PersonalDataExported" {
			t.Fatalf("%s: %v", e.Type, err)
		}
		got = append(got, r)
	}
	want := []record{
		{"merchant-m1", "owner/boss", domain.RecordExport{What: "payouts", Format: "csv", Rows: 1, Bytes: ofOne.Manifest.Bytes, SHA256: ofOne.Manifest.SHA256}},
		{"exports", "auditor/eve", domain.RecordExport{What: "payouts", Format: "csv", Rows: 1, Bytes: ofAll.Manifest.Bytes, SHA256: ofAll.Manifest.SHA256, AllMerchants: true}},
		{"exports", "auditor/eve", domain.RecordExport{What: "statement-file", Bytes: 6, SHA256: chunk.SHA256, AllMerchants: true}},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("records (-want +got):\n%s", diff)
	}

	if err := w.ledger.Close(); err != nil {
		t.Fatal(err)
	}
	if r := w.at(w.server, asAuditor, "GET", "/v1/statement-chunks/"+chunk.SHA256, ""); r.StatusCode != 503 {
		t.Errorf("a download that cannot be recorded got %d: %s", r.StatusCode, r.body)
	}
}

func TestWebhooksAreRecorded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	start := w.tail()
	var hook types.Webhook
	first, second := types.WebhookPut{Address: "https://a.example/secret?key=secret"}, types.WebhookPut{Address: "https://b.example:8443/secret"}
	w.want(w.send(asPlatform, "POST", m1+"/webhooks", first, route.ActorHeader, "owner"), 201, &hook)
	path := m1 + "/webhooks/" + hook.ID
	w.want(w.send(asOwner, "POST", m1+"/webhooks", first), 409, nil)
	w.want(w.send(asOwner, "PUT", m1+"/webhooks/wh_none", second), 404, nil)
	first.Types = []string{"PayoutPaid"}
	w.want(w.send(asOwner, "PUT", path, first), 200, nil)
	w.want(w.send(asOwner, "PUT", path, second), 200, nil)
	w.want(w.send(asPlatform, "DELETE", path, nil), 204, nil)

	var got []string
	events := w.eventsAfter(start)
	for _, e := range events {
		got = append(got, strings.Join([]string{e.Type, e.Actor, e.Via, strings.ReplaceAll(string(e.Data), hook.ID, "ID")}, " "))
	}
	want := []string{
		`WebhookAdded owner platform/market {"webhook":"ID","host":"a.example"}`,
		`WebhookChanged owner/boss  {"webhook":"ID","host":"b.example:8443","old_host":"a.example"}`,
		`WebhookRemoved platform/market  {"webhook":"ID","host":"b.example:8443"}`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatalf("events (-want +got):\n%s", diff)
	}
	if hook.Next != events[0].Revision+1 {
		t.Errorf("the webhook starts at revision %d, not after its record at %d", hook.Next, events[0].Revision)
	}
}
