package api

import (
	"bytes"
	"context"
	"encoding/base32"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/exports"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

// An owner enrols a second factor; from then on what lets money out needs it, proved
// lately. A platform takes it away, and a code counts once.
func TestSecondFactor(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const path = "/v1/merchants/m1/second-factor"
	exempt := func(token string) reply {
		return w.send(token, "PUT", "/v1/merchants/m1/sms-exemption", types.Exemption{Max: cny("0.00")})
	}
	w.want(exempt(asOwner), 200, nil)
	w.refusedWith(w.send(asOwner, "POST", path+":step-up", types.SecondFactorCode{Code: "123456"}), 404, "TOTP_MISSING")
	var drawn types.SecondFactorEnrolment
	r := w.want(w.send(asOwner, "POST", path, nil), 201, &drawn)
	if r.Header.Get("Cache-Control") != "no-store" {
		t.Error("a secret may be kept by a cache")
	}
	secret := totpSecret(t, drawn.Secret)
	w.want(exempt(asOwner), 200, nil) // not before it is confirmed
	w.refusedWith(w.send(asOwner, "POST", path+":confirm", types.SecondFactorCode{Code: "x"}), 400, "INVALID_REQUEST")
	var state types.SecondFactor
	now := clocktest.Now()
	w.want(w.send(asOwner, "POST", path+":confirm", types.SecondFactorCode{Code: totp.Code(secret, now)}), 200, &state)
	if !state.Enrolled || state.Since == nil {
		t.Errorf("%+v", state)
	}
	if p := w.refusedWith(exempt(asOwner), 403, "SECOND_FACTOR_NEEDED"); !strings.Contains(p.Hint, "second-factor:step-up") {
		t.Errorf("it does not say how: %+v", p)
	}
	w.want(w.send(asOwner, "POST", "/v1/merchants/m1/service:suspend", nil), 200, nil) // stops money: nothing more is asked
	w.refusedWith(w.send(asOwner, "POST", path, nil), 409, "TOTP_EXISTS")
	w.refusedWith(w.send(asOwner, "POST", path+":step-up", types.SecondFactorCode{Code: wrongCode(secret, now)}), 422, "TOTP_WRONG")
	var stepped types.SteppedUp
	code := totp.Code(secret, clocktest.Now().Add(totp.Step))
	w.want(w.send(asOwner, "POST", path+":step-up", types.SecondFactorCode{Code: code}), 200, &stepped)
	w.want(exempt(stepped.Token), 200, nil)
	w.refusedWith(w.send(asOwner, "POST", path+":step-up", types.SecondFactorCode{Code: code}), 422, "TOTP_USED")
	w.refusedWith(w.send(asOwner, "DELETE", path, nil), 403, "ROLE_FORBIDDEN")
	w.want(w.send(asPlatform, "DELETE", path, nil), 204, nil)
	w.want(exempt(asOwner), 200, nil)
	if strings.Contains(w.log.String(), drawn.Secret) {
		t.Error("the log has the secret")
	}
}

func wrongCode(secret []byte, now time.Time) string {
	for n := 0; ; n++ {
		code, right := fmt.Sprintf("%06d", n), false
		for step := -3; step <= 3; step++ {
			right = right || totp.Code(secret, now.Add(time.Duration(step)*totp.Step)) == code
		}
		if !right {
			return code
		}
	}
}

// An export is written in the background, fetched whole and in parts, and says in its
// manifest where the next one begins. Who may not see the records gets no file.
func TestExports(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	var asked types.PayoutReceipt
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "k"), 201, &asked)
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts", nil), 200, nil)
	const path = "/v1/merchants/m1/exports"
	export := func(q types.ExportRequest) types.Export {
		t.Helper()
		var e types.Export
		w.want(w.send(asAgent, "POST", path, q), 202, &e)
		poll.Until(t, "the end of the export", func() bool {
			w.want(w.send(asAgent, "GET", path+"/"+e.ID, nil), 200, &e)
			return e.State != "waiting" && e.State != "running"
		})
		return e
	}
	e := export(types.ExportRequest{What: "payouts"})
	if e.State != "done" || e.Manifest == nil || e.Manifest.Rows != 1 || e.Manifest.Sum["CNY"] != "12.30" || e.Manifest.Position < asked.Position {
		t.Fatalf("%+v", e)
	}
	file := w.want(w.send(asAgent, "GET", e.File, nil, "Accept-Encoding", "identity"), 200, nil)
	rows, err := csv.NewReader(bytes.NewReader(file.body)).ReadAll()
	if err != nil || len(rows) != 2 || int64(len(file.body)) != e.Manifest.Bytes || bytes.Contains(file.body, []byte("buyer-o1")) {
		t.Errorf("%v: %s", err, file.body)
	}
	if !strings.Contains(file.Header.Get("Content-Disposition"), "payouts-") || !strings.HasPrefix(file.Header.Get("Content-Type"), "text/csv") {
		t.Errorf("%v", file.Header)
	}
	part := w.want(w.send(asAgent, "GET", e.File, nil, "Range", "bytes=3-9"), 206, nil)
	if string(part.body) != string(file.body[3:10]) {
		t.Errorf("a part: %q", part.body)
	}
	if next := export(types.ExportRequest{What: "payouts", After: e.Manifest.Position}); next.Manifest == nil || next.Manifest.Rows != 0 {
		t.Errorf("the next export: %+v", next.Manifest)
	}
	for _, of := range []struct {
		types.ExportRequest
		rows int64
	}{
		{types.ExportRequest{Customer: "BUYER-o1 "}, 1},
		{types.ExportRequest{Customer: "somebody else"}, 0},
		{types.ExportRequest{Search: "o1", Currency: "CNY", MinAmount: "12.30"}, 1},
		{types.ExportRequest{OrderNo: "o1", Currency: "CNY", MaxAmount: "12.29"}, 0},
	} {
		of.What = "payouts"
		if e := export(of.ExportRequest); e.Manifest == nil || e.Manifest.Rows != of.rows {
			t.Errorf("%+v: %+v", of.ExportRequest, e.Manifest)
		}
	}
	for _, what := range []string{"wallet", "quota"} {
		if e := export(types.ExportRequest{What: what, Format: "jsonl"}); e.State != "done" || e.Manifest.Rows == 0 {
			t.Errorf("%s: %+v", what, e)
		}
	}
	whole := export(types.ExportRequest{What: "wallet"})
	since := types.ExportBefore{What: "wallet", Ledger: whole.Manifest.Ledger, Filter: whole.Manifest.Filter, Position: whole.Manifest.Position}
	for _, of := range []struct {
		types.ExportRequest
		rows int64
	}{
		{types.ExportRequest{What: "wallet", Kind: []string{"credit"}, Currency: "CNY"}, 1},
		{types.ExportRequest{What: "wallet", PayoutNo: "P0"}, 0},
		{types.ExportRequest{What: "wallet", LocalFrom: "2099-01-01"}, 0},
		{types.ExportRequest{What: "wallet", Since: &since}, 0},
		{types.ExportRequest{What: "quota", Kind: []string{"month"}}, 1},
		{types.ExportRequest{What: "quota", LocalTo: "1999-12"}, 0},
		{types.ExportRequest{What: "payouts", Entry: []string{"batch"}}, 0},
	} {
		if e := export(of.ExportRequest); e.Manifest == nil || e.Manifest.Rows != of.rows {
			t.Errorf("%+v: %+v", of.ExportRequest, e.Manifest)
		}
	}
	w.refusedWith(w.send(asAgent, "POST", path, types.ExportRequest{What: "wallet", Kind: []string{"pay"}, Since: &since}), 400, "INVALID_REQUEST")
	w.refusedWith(w.send(asAgent, "POST", path, types.ExportRequest{What: "quota", Since: &since}), 400, "INVALID_REQUEST")
	w.refusedWith(w.send(asAgent, "POST", path, types.ExportRequest{What: "wallet", After: 1 << 40}), 409, "POSITION_AHEAD")
	w.refusedWith(w.send(asAgent, "POST", path, types.ExportRequest{What: "events"}), 403, "ROLE_FORBIDDEN")
	w.refusedWith(w.send(asAgent, "POST", path, types.ExportRequest{What: "payouts", Format: "parquet"}), 400, "INVALID_REQUEST") // this server has none
	w.refusedWith(w.send(asAgent, "POST", path, types.ExportRequest{What: "wallet", Status: []string{"PAID"}}), 400, "INVALID_REQUEST")
	w.refusedWith(w.send(asForeign, "GET", e.File, nil), 404, "NOT_FOUND")
	w.openAs("m2", "chief", "bo")
	w.refusedWith(w.send(asForeign, "GET", strings.Replace(e.File, "/m1/", "/m2/", 1), nil), 404, "NOT_FOUND")
	w.want(w.send(asOwner, "PATCH", "/v1/merchants/m1/agents/amy", types.AgentPatch{Permissions: []string{"view"}}), 200, nil)
	w.refusedWith(w.send(asAgent, "GET", e.File, nil), 403, "PERMISSION_MISSING")
	// Many exports push the oldest out, and none of another merchant.
	var list types.Exports
	for range exports.ExportsKeptEach {
		w.want(w.send(asOwner, "POST", path, types.ExportRequest{What: "quota"}), 202, nil)
		poll.Until(t, "the end of the export", func() bool {
			w.want(w.send(asOwner, "GET", path, nil), 200, &list)
			return list.Exports[0].State == "done" || list.Exports[0].State == "failed"
		})
	}
	if len(list.Exports) != exports.ExportsKeptEach {
		t.Errorf("%d exports are kept", len(list.Exports))
	}
	w.refusedWith(w.send(asOwner, "GET", e.File, nil), 404, "NOT_FOUND")
}

// Auditors see personal values on the record, each look by itself, and of their own
// merchant alone; what is erased is gone.
func TestAudits(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bo")
	w.order("o1")
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("12.30"), Reason: "shipping", OrderNo: "o1"}, "Idempotency-Key", "k"), 201, nil)
	var events bytes.Buffer
	events.Write(w.want(w.send(asAuditor, "GET", "/v1/merchants/m1/events?type=PayoutRequested", nil), 200, nil).body)
	var e struct {
		Data struct {
			Customer struct {
				Pseudonym string `json:"pseudonym"`
			} `json:"customer"`
		} `json:"data"`
	}
	if err := json.Unmarshal(events.Bytes(), &e); err != nil || e.Data.Customer.Pseudonym == "" {
		t.Fatalf("%v: %s", err, &events)
	}
	path := "/v1/merchants/m1/personal-data/" + e.Data.Customer.Pseudonym
	why := types.Reason{Why: "complaint 7"}
	var shown types.Revealed
	w.want(w.send(asAuditor, "POST", path+":reveal", why, "Idempotency-Key", "look"), 200, &shown)
	if shown.Value != "buyer-o1" || shown.Salt == "" || shown.Position == 0 {
		t.Errorf("%+v", shown)
	}
	w.refusedWith(w.send(asAuditor, "POST", path+":reveal", why, "Idempotency-Key", "look"), 409, "REVEALED_ALREADY")
	w.refusedWith(w.send(asAuditor, "POST", path+":reveal", `{"why":""}`), 400, "INVALID_REQUEST")
	w.refusedWith(w.send("auditor:m2:zoe", "POST", strings.Replace(path, "/m1/", "/m2/", 1)+":reveal", why), 404, "NOT_FOUND")
	w.want(w.send("auditor:m1:bob", "POST", path+":reveal", why), 200, nil)
	w.want(w.send(asOwner, "POST", path+":reveal", why), 200, nil)
	w.refusedWith(w.send("owner:m2:boss", "POST", strings.Replace(path, "/m1/", "/m2/", 1)+":reveal", why), 404, "NOT_FOUND")
	w.refusedWith(w.send(asAuditor, "POST", path+":erase", why), 422, "ERASURE_HELD")
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts/"+ledger.PayoutOfKey("m1", "k")+":cancel", `{}`, "Idempotency-Key", "cancel"), 200, nil)
	w.want(w.send(asAuditor, "POST", path+":erase", why, "Idempotency-Key", "gone"), 200, nil)
	w.want(w.send(asAuditor, "POST", path+":erase", why, "Idempotency-Key", "gone"), 200, nil) // as after a cut
	w.refusedWith(w.send(asAuditor, "POST", path+":reveal", why), 404, "NOT_FOUND")
	w.want(w.send(asAuditor, "POST", "/v1/merchants/m1/findings", types.FindingRaise{Finding: "F-1", About: "wallet", Why: "odd"}), 200, nil)
	var found types.Findings
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/findings", nil), 200, &found)
	if len(found.Findings) != 1 || found.Findings[0].About != "wallet" {
		t.Errorf("%+v", found)
	}
	w.want(w.send(asAuditor, "POST", "/v1/merchants/m1/findings/F-1:close", why), 200, nil)
	var views types.Projections
	w.want(w.send(asAuditor, "GET", "/v1/projections", nil), 200, &views)
	if len(views.Views) != 6 || views.Views[0].Engine != "sqlite" {
		t.Errorf("%+v", views)
	}
	w.want(w.send(asAgent, "GET", "/v1/audit/checkpoints", nil), 200, nil)
}

// What was accepted is answered when the server is told to end, and feeds end.
func TestShutdown(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	srv := &http.Server{Handler: w.server}
	srv.RegisterOnShutdown(w.server.Drain)
	ended := make(chan error, 1)
	go func() { ended <- srv.Serve(l) }()
	// A request whose body is on its way when the end is called.
	conn, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	const body = `{"money":{"amount":"1.00","currency":"CNY"},"reference":"late"}`
	fmt.Fprintf(conn, "POST /v1/merchants/m1/wallet/credits HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nIdempotency-Key: late\r\nContent-Length: %d\r\nExpect: 100-continue\r\n\r\n", asPlatform, len(body))
	answer := make([]byte, 4096)
	n, err := conn.Read(answer) // it was accepted: the body is asked for
	if err != nil || !bytes.Contains(answer[:n], []byte("100 Continue")) {
		t.Fatalf("%v: %s", err, answer[:n])
	}
	feed, err := http.NewRequestWithContext(t.Context(), "GET", "http://"+l.Addr().String()+"/v1/events?follow=true", nil)
	if err != nil {
		t.Fatal(err)
	}
	feed.Header.Set("Authorization", "Bearer "+asAuditor)
	res, err := w.http.Client().Do(feed)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	down := make(chan error, 1)
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	go func() { down <- srv.Shutdown(ctx) }()
	if err := <-ended; err != http.ErrServerClosed { // the listener is closed
		t.Fatal(err)
	}
	fmt.Fprint(conn, body)
	n, err = conn.Read(answer)
	if err != nil || !bytes.HasPrefix(answer[:n], []byte("HTTP/1.1 201")) {
		t.Errorf("what was accepted got no answer: %v: %s", err, answer[:n])
	}
	if err := <-down; err != nil {
		t.Errorf("the feed kept the server: %v", err)
	}
}

// totpSecret reads a secret as a person types it.
func totpSecret(t *testing.T, text string) []byte {
	t.Helper()
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(text)
	if err != nil {
		t.Fatal(err)
	}
	return secret
}
