package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
)

// notRepeatable are the write routes whose answers are by design not stored under a key.
var notRepeatable = map[string]string{
	"check-payout":              "a dry run records nothing",
	"ask-what-if":               "it only reads",
	"test-rails":                "it asks the rails for their present state",
	"check-funds":               "it compares present balances",
	"test-webhook":              "it calls the receiver each time",
	"test-sms-provider":         "it sends a message each time",
	"test-notification-channel": "it sends a message each time",
	"save-connection":           "connections are outside the log, and each save is tested and recorded",
	"remove-connection":         "connections are outside the log",
	"go-live":                   "it happens once, and replaces the log",
	"void-tests":                "it voids what is left, and counts that",
	"download-recovery-key":     "every download is recorded",
	"reveal-personal-data":      "a used key shows nothing (409): every look is recorded",
	"reveal-evidence":           "a used key shows nothing (409): every look is recorded",
	"find-person":               "it only reads",
	"export-person":             "every export is recorded",
	"rebuild-projection":        "the key finds a job, whose answer is its progress and which ends with the process",
	"verify-projection":         "the key finds a job, whose answer is its progress and which ends with the process",
	"create-backfill":           "the key finds a job, whose answer is its progress and which ends with the process",
	"stop-job":                  "jobs end with the process",
	"create-export":             "an export is a temporary file of the present records",
	"make-copy":                 "a copy is a temporary snapshot of the data directory",
	"seal-statements":           "a day is sealed once, under a key that the ledger derives from it",
	"store-statement-chunk":     "a chunk is identified by its content",
	"store-statement-file":      "a file is identified by its content",
	"put-order":                 "order facts are outside the log; the newest version wins",
	"put-orders":                "order facts are outside the log; the newest version wins",
	"batch-paid-elsewhere":      "each row counts once, by its external number",
	"compare-orders":            "it only reads",
	"put-order-schedule":        "the schedule is outside the log; the latest call wins",
	"enrol-second-factor":       "its secret is shown once and is not in the log",
	"confirm-second-factor":     "a one-time code counts once",
	"step-up":                   "a one-time code counts once",
	"remove-second-factor":      "second factors are outside the log",
	"add-webhook":               "its secret is shown once and is not in the log",
	"renew-webhook":             "its secret is shown once and is not in the log",
	"change-webhook":            "webhooks are outside the log",
	"remove-webhook":            "webhooks are outside the log",
	"replay-webhook":            "webhooks are outside the log",
	"show-claim-link":           "a link is never stored, and a repeat withholds one that no longer works",
	"fetch-receipt":             "it returns the present state of the receipt",
	"cancel-at-rail":            "it acts on the rail's book, which knows a payment by its reference",
	"settle-at-rail":            "it acts on the demo rail's book",
	"order-rail-fault":          "it acts on the demo rail's book",
	"clear-rail-faults":         "it acts on the demo rail's book",

	// Logins and tokens are outside the log.
	"log-in":                 "its token is shown once",
	"check-invitation":       "it only reads",
	"accept-invitation":      "a link works once",
	"create-panel-link":      "its link is shown once",
	"end-session":            "a session ends once",
	"switch-role":            "it stores nothing",
	"change-password":        "it needs the current password",
	"invite-member":          "its link is shown once, and replaces the earlier one",
	"invite-platform-member": "its link is shown once, and replaces the earlier one",
	"reset-password":         "its link is shown once, and replaces the earlier one",
	"remove-member":          "a role is removed once",
	"remove-platform-member": "a role is removed once",
	"assume-ownership":       "a login has a role once",
	"issue-token":            "its token is shown once",
	"add-automated-agent":    "its key is shown once",
	"record-access-change":   "every change is recorded",
	"revoke-token":           "a token is revoked once",

	// The ledger derives the keys of these.
	"resume-ledger":          "a recovery ends once",
	"open-unassigned-break":  "a transaction opens one break",
	"close-unassigned-break": "a break is closed once",
	"book-lost-payout":       "a payout number is booked once",
}

// TestEveryWriteRepeats sends the example of each write route twice, under two keys: the
// second request mostly finds its work done, or is refused. After further activity and a restart
// both keys must get their first answers, and append nothing.
func TestEveryWriteRepeats(t *testing.T) {
	if testing.Short() && !roundrobin.Enabled() { // a retry that reaches another node is what that mode is for
		t.Skip("long: opens a ledger for each route")
	}
	t.Parallel()
	unused := slices.Concat(slices.Collect(maps.Keys(repeatCases)), slices.Collect(maps.Keys(notRepeatable)))
	routes := routesOf(newWorld(t).served())
	for _, r := range routes {
		if r.method == http.MethodGet {
			continue
		}
		unused = slices.DeleteFunc(unused, func(id string) bool { return id == r.id })
		prepare := repeatCases[r.id]
		if notRepeatable[r.id] != "" {
			if prepare != nil {
				t.Errorf("%s is in both repeatCases and notRepeatable", r.id)
			}
			continue
		}
		t.Run(r.id, func(t *testing.T) {
			t.Parallel()
			w := newWorldWith(t, lazyRoutes)
			w.open()
			q := w.example(routes, r.id)
			var later func()
			if prepare != nil {
				later = prepare(w, q)
			}
			first, second := q.send("first"), q.send("second")
			if first.StatusCode >= 300 || second.StatusCode >= 500 || bytes.Contains(first.body, []byte(`"problem"`)) {
				t.Fatalf("the example of %s does not work: %d %s, then %d %s\n"+
					"Give its fields `example` tags, or add a body to %s. If it needs prepared state, add it to repeatCases "+
					"in internal/api/repeat_cases_test.go. If its response is not stored under a key, add it to notRepeatable.",
					r.id, first.StatusCode, first.body, second.StatusCode, second.body, examplesFile)
			}
			if later != nil {
				later()
			}
			w.moveOn()
			tail := w.tail()
			w.sameAnswer(first, q.send("first"))
			w.sameAnswer(second, q.send("second"))
			if now := w.tail(); now != tail {
				t.Errorf("the repeats moved the log from %s to %s", tail, now)
			}
		})
	}
	if len(unused) > 0 {
		t.Errorf("%v are no write routes", unused)
	}
}

// moveOn cancels all payouts that can be, credits the wallet, and restarts.
func (w *world) moveOn() {
	w.t.Helper()
	var open []string
	if err := w.ledger.View(w.t.Context(), "m1", func(m *domain.Merchant) {
		for no, p := range m.Payouts {
			if slices.Contains([]domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized}, p.State) {
				open = append(open, no)
			}
		}
	}); err != nil {
		w.t.Fatal(err)
	}
	for _, no := range open {
		w.must(asOwner, "POST", m1+"/payouts/"+no+":cancel", nil)
	}
	w.must(asPlatform, "POST", m1+"/wallet/credits", types.Movement{Money: cny("7.00"), Reference: "bank-later"})
	w.restart()
}

// sameAnswer compares two answers, apart from the request id and the mark of a replay.
func (w *world) sameAnswer(first, again reply) {
	w.t.Helper()
	comparable := func(r reply) []any {
		all := []any{r.StatusCode, r.Header.Get("Ledger-Position")}
		for lines := json.NewDecoder(bytes.NewReader(r.body)); lines.More(); {
			var body node
			if err := lines.Decode(&body); err != nil {
				w.t.Fatalf("%v in %s", err, r.body)
			}
			delete(body, "replayed")
			delete(body, "request_id")
			delete(in(body, "problem"), "request_id")
			all = append(all, body)
		}
		return all
	}
	if diff := cmp.Diff(comparable(first), comparable(again)); diff != "" {
		w.t.Errorf("key %s got another answer (-first +again):\n%s", first.Request.Header.Get("Idempotency-Key"), diff)
	}
}

// The answer that says that no code will come stays, though the payout ends.
func TestUnsentRepeats(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for i := range 5 { // all that a phone gets in an hour
		w.newPayout(fmt.Sprint("sent", i), "1.00")
	}
	single, rows := w.payoutOf("single", "1.00"), w.batchOf("a", "b")
	send := func() []reply {
		return []reply{w.send(asAgent, "POST", m1+"/payouts", single, "Idempotency-Key", "single"), w.batch("batch", rows)}
	}
	first := send()
	w.moveOn()
	for i, again := range send() {
		if !bytes.Contains(first[i].body, []byte("SMS_LIMIT_EXCEEDED")) {
			t.Errorf("the first answer does not say that no code comes: %s", first[i].body)
		}
		w.sameAnswer(first[i], again)
	}
}

// A row with a key of its own keeps its code in whichever batch it comes again.
func TestRowsRepeatInOtherBatches(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	rows := w.batchOf("a", "b", "c", "single")
	for i := range rows {
		rows[i].Key = rows[i].OrderNo
	}
	var single types.PayoutReceipt
	w.want(w.send(asAgent, "POST", m1+"/payouts", rows[3].PayoutRequest, "Idempotency-Key", "single"), 201, &single)
	two := rowsIn(t, w.batch("two", rows[:2]))
	first := w.batch("all", rows)
	all := rowsIn(t, first)
	if all[0].Challenge != two[0].Challenge || all[1].Challenge != two[0].Challenge || all[0].Position != two[0].Position ||
		all[2].Challenge != domain.ChallengeID(all[2].PayoutNo, 1) || all[3].Challenge != domain.ChallengeID(single.PayoutNo, 1) {
		t.Errorf("after %+v:\n%s", two, first.body)
	}
	w.moveOn()
	w.sameAnswer(first, w.batch("all", rows))
}

// A retry gets its answer although its own change has outdated its If-Match.
func TestRepeatWithIfMatch(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	tag := w.want(w.send(asOwner, "GET", m1+"/sms-exemption", nil), 200, nil).Header.Get("ETag")
	send := func(key string) reply {
		return w.send(asOwner, "PUT", m1+"/sms-exemption", types.Exemption{Max: cny("5.00")}, "If-Match", tag, "Idempotency-Key", key)
	}
	w.sameAnswer(w.want(send("one"), 200, nil), send("one"))
	w.refusedWith(send("two"), 412, "CHANGED_MEANWHILE")
}

// Only a caller with a key can repeat a request, so only then is "nothing changed" stored.
func TestNothingChangedIsStoredForKeysAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	tail := w.tail()
	w.want(w.send(asOwner, "POST", m1+"/service:resume", nil), 200, nil)
	if w.tail() != tail {
		t.Error("a request without a key that changed nothing was stored")
	}
	var got types.Changed
	w.want(w.send(asOwner, "POST", m1+"/service:resume", nil, "Idempotency-Key", "k"), 200, &got)
	if len(got.Events) > 0 || got.Position != 0 || got.Revision != -1 {
		t.Errorf("the answer does not say that nothing changed: %+v", got)
	}
	if r := w.send(asOwner, "POST", m1+"/service:suspend", nil, "Idempotency-Key", "k"); !bytes.Contains(r.body, []byte("IDEMPOTENCY_KEY_REUSED")) {
		t.Errorf("the key was taken for another request: %s", r.body)
	}
}
