package api

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// fuzzRounds is how many requests every operation gets.
var fuzzRounds = strconv.Itoa(torture.Of(8, 25))

// Another library than the server's reads the served document, sends requests that it
// allows and requests that it hardly allows to every operation of a live server, and
// finds no fault, no answer that is not documented (status, type, body), and nothing
// that is forbidden and succeeds.
func TestForeignValidator(t *testing.T) {
	if testing.Short() {
		t.Skip("a long one")
	}
	t.Parallel()
	source := filepath.Join("..", "dev", "test", "foreign", "openapi")
	if _, err := os.Stat(filepath.Join(source, "go.mod")); err != nil {
		t.Fatalf("find the validator's module: %v", err) // only a failed download is a reason to skip
	}
	program := filepath.Join(t.TempDir(), "openapi")
	build := exec.CommandContext(t.Context(), "go", "build", "-C", source, "-buildvcs=false", "-ldflags=-s -w", "-o", program, ".")
	build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off")
	if out, err := build.CombinedOutput(); err != nil {
		if bytes.Contains(out, []byte(".go:")) { // our own mistake
			t.Fatalf("%v: %s", err, out)
		}
		t.Skipf("skipped: the foreign OpenAPI validator, whose module can't be had here: %v: %.300s", err, out)
	}
	w := newWorld(t)
	w.open()
	orders := "" // those that nobody has asked for yet can be paid on
	for n := range 12 {
		no := "o" + number(int64(n+1))
		w.order(no)
		orders += "," + no
	}
	var paid, open types.PayoutReceipt
	for n, to := range []*types.PayoutReceipt{&paid, &open} {
		no := number(int64(n + 1))
		w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: "o" + no}, "Idempotency-Key", no), 201, to)
	}
	var events types.Entries
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/wallet/entries?limit=1", nil), 200, &events)
	seed := "1"
	if s := os.Getenv("AMENDS_FUZZ_SEED"); s != "" {
		seed = s
	}
	rounds := fuzzRounds
	if n := os.Getenv("AMENDS_FUZZ_ROUNDS"); n != "" {
		rounds = n
	}
	run := exec.CommandContext(t.Context(), program, w.http.URL, seed, rounds,
		"platform="+asPlatform, "owner="+asOwner, "agent="+asAgent, "auditor="+asAuditor, "processor=processor::sandbox",
		"+merchant=m1", "+payout="+paid.PayoutNo+","+open.PayoutNo, "+payout_no="+paid.PayoutNo, "+agent=amy,nina", "+id=nina,boss", "+order=o1,o2", "+order_no="+orders[1:],
		"+policy=standard", "+currency=CNY", "+reason=shipping,other", "+rail=sandbox", "+finding=f1,f2", "+phone=+8613800138000", "+cursor="+events.Next,
		"+zone=Asia/Shanghai", "+what=payouts,wallet,quota,events", "+format=csv,jsonl", "+permissions=view,initiate,export", "+account=amy",
		"+amount=1.00,2.00,0.50", "+entry=order_detail,api", "+status=PAID,REFUSED", "+external=e1,e2", "+customer_account=c1,c2", "+earlier_payout_no="+paid.PayoutNo,
		"rarely=close-service,remove-agent,suspend-service,suspend-merchant,disable-quota,remove-quota,record-arrears,debit-wallet,put-merchant,publish-policy,change-phone,change-owner")
	var errs bytes.Buffer
	run.Stderr = &errs
	out, err := run.Output()
	t.Logf("seed %s: %s", seed, out)
	if err != nil {
		t.Errorf("%v\n%s\n%s", err, &errs, errorsIn(w.log.String()))
	}
}

// errorsIn are the lines of a log that tell of faults.
func errorsIn(log string) string {
	var out bytes.Buffer
	for line := range bytes.Lines([]byte(log)) {
		if bytes.Contains(line, []byte(`"level":"ERROR"`)) && out.Len() < 20_000 {
			out.Write(line)
		}
	}
	return out.String()
}
