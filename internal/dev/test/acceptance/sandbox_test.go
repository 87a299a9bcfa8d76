//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// waysOfPaying is how many payments payEveryWay makes.
const waysOfPaying = 10

// keptItems are what a ledger handed out.
type keptItems struct {
	payout, code, link string
	form, panel        func() (status int, text string)
}

// payEveryWay uses the same keys at every call.
func (s *trialShop) payEveryWay() (k keptItems) {
	s.request(s.agent, "exempt", "1.00")
	k.payout = s.request(s.agent, "code", "30.00").Payout
	k.code = s.confirm(s.agent, k.payout)
	s.request(s.agent, "covered", "25.00")
	approved := s.request(s.agent, "approved", "60.00")
	if approved.Status == "AWAITING_SMS" {
		s.confirm(s.agent, approved.Payout)
	}
	if s.api(s.owner, "POST "+trialMerchant+"/payouts/"+approved.Payout+":approve", "approve", object{}).Status == "AWAITING_SMS" {
		s.confirm(s.agent, approved.Payout)
	}
	s.api(s.agent, "POST "+trialMerchant+"/payouts:batch", "batch", object{"order_no": "batch", "money": yuan("1.00"), "reason": "shipping"})
	s.run("request", "--order", "cli", "--amount", "1.00", "--reason", "shipping", "--idempotency-key", "cli")
	s.accepted(s.send("POST "+trialMerchant+"/mcp", `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"request_payout",
		"arguments":{"customer":"buyer-automated","order_no":"automated","amount":"1.00","reason":"shipping","ticket":"1"}}}`,
		"Authorization", "Bearer "+s.automated, "Content-Type", "application/json", "Accept", "application/json, text/event-stream"))
	k.link = s.link("link")
	s.accepted(s.claim(k.link))

	_, port, _ := strings.Cut(s.listen, ":")
	k.form = s.lastStep("form", "Cookie", "amends_token-"+port+"="+s.agent)
	s.accepted(k.form())
	var panel reply
	s.must(json.Unmarshal([]byte(s.accepted(s.send("POST "+trialMerchant+"/panel-links", `{"order_no":"panel","origin":"`+trialOrigin+`"}`,
		"Authorization", "Bearer "+s.token, "Amends-Actor", "agent/amy", "Content-Type", "application/json"))), &panel))
	_, code, _ := strings.Cut(panel.URL, "#")
	k.panel = s.lastStep("panel", "Amends-Panel", code+"."+strings.Repeat("0", 32))
	s.accepted(k.panel())
	return k
}

func (s *trialShop) accepted(status int, text string) string {
	s.t.Helper()
	if status >= 300 {
		s.t.Fatalf("%d %s", status, text)
	}
	return text
}

func (s *trialShop) refusedAsSandbox(status int, text string) {
	s.t.Helper()
	if status/100 != 4 || !strings.Contains(text, " sandbox") {
		s.t.Errorf("want a refusal that names the sandbox, got %d %s", status, text)
	}
}

// present repeats the requests that got a code and a link, and offers everything that was kept.
func (s *trialShop) present(k keptItems) {
	if again := s.request(s.agent, "code", "30.00"); again.Payout != k.payout || again.Status != "AWAITING_SMS" {
		s.t.Errorf("want payout %s without the sandbox's SMS session, got %+v", k.payout, again)
	}
	s.refusedAsSandbox(s.try(s.agent, "POST "+trialMerchant+"/payouts/"+k.payout+":confirm", "", object{"code": k.code}))
	s.link("link")
	s.refusedAsSandbox(s.claim(k.link))
	s.refusedAsSandbox(k.form())
	s.refusedAsSandbox(k.panel())
	if n := s.bankPayments(); n > 0 {
		s.t.Fatalf("the bank made %d payments", n)
	}
}

// checkPayments compares the receiver with the bank, and returns the IDs of the real payments' events.
func (s *trialShop) checkPayments(want int) (ids []string) {
	s.awaitDeliveries(waysOfPaying + want)
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, e := range s.delivered {
		if e.Livemode {
			ids = append(ids, id)
		}
	}
	if len(ids) != want || s.bankPayments() != want {
		s.t.Errorf("the receiver has %d real payments and the bank %d, want %d", len(ids), s.bankPayments(), want)
	}
	return ids
}

func (s *trialShop) lastEvent() (last event) {
	for line := range strings.Lines(s.accepted(s.try(s.token, "GET /v1/events?type=PayoutPaid", "", nil))) {
		s.must(json.Unmarshal([]byte(line), &last))
	}
	return last
}

// restore returns the new data directory, which must have the given secrets.
func (s *trialShop) restore(backup, key string, secrets []byte) (home string) {
	s.t.Helper()
	home = backup + "-by-" + key
	if s.run("restore", backup, "--home", home, "--secrets", key); !bytes.Equal(s.read(home+"/secrets.json"), secrets) {
		s.t.Errorf("%s has other secrets than the ledger had", home)
	}
	return filepath.Join(s.dir, home)
}

func TestNothingFromTheSandboxPays(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts several processes")
	}
	s := openTrialShop(t, "", "--backup-to", "bucket")
	kept, early, sandboxSecrets := s.payEveryWay(), s.recoveryKey("early"), s.read("home/secrets.json")
	s.awaitDeliveries(waysOfPaying)
	livemode := func() bool { return s.api(s.token, "GET "+trialMerchant+"/payouts/"+kept.payout, "", nil).Livemode }
	last, wasLive := s.lastEvent(), livemode()
	durable := &consumer{shop: &shop{installation: s.installation}, token: s.token, nats: s.nats}
	durable.consumeTo(last.ID)
	s.run("backup", "sandbox-sets")
	s.write("sandbox.jsonl", []byte(s.accepted(s.try(s.token, "GET /v1/events?format=cloudevents", "", nil))))

	s.goLive()
	s.present(kept)
	real := s.payEveryWay()
	for _, id := range s.checkPayments(waysOfPaying) {
		durable.consumeTo(id)
	}
	if wasLive || !livemode() {
		t.Errorf("livemode is %t in the sandbox and %t afterwards", wasLive, livemode())
	}
	s.refusedAsSandbox(s.try(s.token, fmt.Sprint("GET /v1/events?after=", last.Position), "", nil))
	s.refusedAsSandbox(s.try(s.token, "GET /v1/events?"+last.resume(), "", nil))
	s.accepted(s.try(s.token, "GET /v1/events?"+s.lastEvent().resume(), "", nil))

	late, liveSecrets := s.recoveryKey("late"), s.read("home/secrets.json")
	s.run("backup", "live-sets")
	poll.Until(t, "the live ledger has replaced the sandbox's series", func() bool {
		var series []struct{ Replaced bool }
		s.decode(&series, "backup", "ls", "bucket", "--secrets", early)
		return len(series) == 2 && series[0].Replaced != series[1].Replaced
	})
	s.service.stop()
	s.run("fsck")
	s.restore("sandbox-sets", late, sandboxSecrets)
	s.restore("live-sets", early, liveSecrets)
	restored := s.restore("bucket", early, liveSecrets)

	// The early key also replaces a lost secrets.json.
	s.write("home/secrets.json", s.read(early))
	s.start()
	s.service.stop()

	store := natstest.New(t).URL
	s.run("store", "copy", "--to", store)
	s.start("--store", store)
	s.refusedAsSandbox(s.claim(kept.link))
	s.accepted(s.send("GET "+real.link, ""))
	s.service.stop()

	s.home = restored
	s.start()
	s.refusedAsSandbox(s.claim(kept.link))
	if status, _ := s.send("GET "+real.link, ""); status != http.StatusServiceUnavailable {
		t.Errorf("a real link in recovery mode: %d", status)
	}
	report, _ := s.command(s.waiting(), "recover", "--events", "sandbox.jsonl", "-o", "json").Output() // it may wait for a statement
	if !json.Valid(report) || bytes.Contains(report, []byte("900.00")) {
		t.Errorf("recovery takes the sandbox's top-up for a lost one: %s", report)
	}
}

func TestNothingFromTheSandboxPaysAfterAnUpgrade(t *testing.T) {
	release := os.Getenv("AMENDS_TEST_47FAD20E")
	if release == "" {
		t.Skip("set AMENDS_TEST_47FAD20E to a binary of commit 47fad20e")
	}
	s := openTrialShop(t, release)
	kept, key := s.payEveryWay(), s.recoveryKey("key")
	s.awaitDeliveries(waysOfPaying)
	s.goLive()
	openLink, openCode := s.link("open-link"), s.request(s.owner, "open-code", "30.00").Payout
	s.code(s.owner, openCode)
	s.service.stop()

	s.release = ""
	s.start()
	s.present(kept)
	s.payEveryWay()
	s.accepted(s.claim(openLink))
	s.confirm(s.owner, s.request(s.owner, "open-code", "30.00").Payout)
	s.checkPayments(waysOfPaying + 2)
	s.run("backup", "sets")
	s.restore("sets", key, s.read("home/secrets.json"))
	s.run("fsck")
}
