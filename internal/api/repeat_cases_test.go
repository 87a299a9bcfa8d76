package api

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

const m1 = "/v1/merchants/m1"

// A repeatCase prepares the state that a route's example needs, and points the example at it. It may
// return a function that changes the state on which the request was decided, where world.moveOn does not.
type repeatCase func(w *world, q *exampleRequest) (later func())

// repeatCases are by operation ID. A route whose example works after world.open needs no entry.
var repeatCases = map[string]repeatCase{
	"put-merchant":       followedBy("change-merchant", node{"name": "Two"}),
	"change-merchant":    followedBy("change-merchant", node{"name": "Two", "wallet_open": false}),
	"set-order-uploads":  followedBy("set-order-uploads", node{"allowed": false}),
	"suspend-merchant":   followedBy("reinstate-merchant", nil),
	"reinstate-merchant": undoes("suspend-merchant"),
	"set-customer-mark": func(w *world, q *exampleRequest) func() {
		w.order("o1")
		return q.with(node{"marked": false}).do
	},
	"publish-policy": func(_ *world, q *exampleRequest) func() {
		strict, standard := testpolicy.Plain("CNY"), q.with(nil)
		strict.OrderCountMax = 1
		q.body, standard.body = testpolicy.JSON(strict), testpolicy.JSON(testpolicy.Plain("CNY"))
		return standard.do
	},

	"decide-reconciliation": func(w *world, q *exampleRequest) func() {
		file, err := reconcile.Originals{Dir: w.options.StatementFiles}.Put(w.t.Context(), types.StatementFileUpload{}, clocktest.Now(), reconcile.Decisions{})
		if err != nil {
			w.t.Fatal(err)
		}
		q.fields["action"], q.fields["items"], q.fields["why"] = "withdraw", []string{file.ID}, "another account"
		return nil
	},

	"open-service": undoes("close-service"),
	"close-service": func(w *world, q *exampleRequest) func() {
		w.newPayout("o1", "1.00")
		return q.other("open-service").do
	},
	"suspend-service":   followedBy("resume-service", nil),
	"resume-service":    undoes("suspend-service"),
	"set-sms-exemption": followedBy("set-sms-exemption", node{"max": cny("0.00")}),

	"add-agent": func(_ *world, q *exampleRequest) func() {
		q.values["agent"] = q.fields["id"].(string)
		return q.other("remove-agent").do
	},
	"grant-permissions": followedBy("grant-permissions", node{"permissions": []string{"export"}}),
	"remove-agent":      followedBy("add-agent", node{"id": "amy"}),
	"change-owner":      followedBy("change-owner", node{"id": "boss"}),
	"change-phone": func(_ *world, q *exampleRequest) func() {
		q.token = asOwner
		return q.with(node{"phone": "+8613600136000"}).do
	},
	"set-quota":     otherQuota,
	"change-quota":  otherQuota,
	"disable-quota": otherQuota,
	"remove-quota":  followedBy("set-quota", node{"daily_count": 9, "keep_disabled": false}),
	"enable-quota":  undoes("disable-quota"),

	"reverse-top-up": func(_ *world, q *exampleRequest) func() {
		q.other("credit-wallet").do()
		return nil
	},
	"record-arrears": followedBy("clear-arrears", nil),
	"clear-arrears":  followedBy("record-arrears", nil), // nothing is owed yet: a retry must not clear later arrears
	"correct-refund": func(_ *world, q *exampleRequest) func() {
		q.other("observe-refund").do()
		return q.with(node{"money": cny("0.70")}).do
	},
	"record-paid-elsewhere": func(w *world, q *exampleRequest) func() {
		q.values["order"] = "o1"
		w.newPayout("o1", "5.00")
		return nil
	},
	"withdraw-paid-elsewhere": func(w *world, q *exampleRequest) func() {
		q.values["order"], q.fields["number"] = "o1", domain.ElsewhereNo("p1")
		w.newPayout("o1", "5.00")
		record := func() {
			w.must(asOwner, "POST", m1+"/orders/o1/paid-elsewhere", node{"money": cny("1.00"), "external": "p1"})
		}
		record()
		return record
	},
	"observe-refund": func(w *world, q *exampleRequest) func() {
		q.values["order"] = "o1"
		w.newPayout("o1", "5.00")
		return nil
	},

	"request-payout": func(w *world, q *exampleRequest) func() {
		w.order("o1")
		q.fields["order_no"] = "o1"
		return nil
	},
	"batch-payouts": func(w *world, q *exampleRequest) func() {
		q.body = ndjsonOf(w.batchOf("o1", "o2"))
		return nil
	},
	"confirm-payout": func(w *world, q *exampleRequest) func() { // of a batch, so that the second request finds it confirmed
		all, code := w.sharingCode()
		q.values["payout"], q.fields["code"] = all[1], code
		return nil
	},
	"confirm-payouts": func(w *world, q *exampleRequest) func() {
		q.fields["payouts"], q.fields["code"] = w.sharingCode()
		return nil
	},
	"resend-payout": onPayout((*world).unsentCode),
	"resend-payouts": func(w *world, q *exampleRequest) func() {
		q.fields["payouts"] = []string{w.unsentCode()}
		return nil
	},
	"revoke-claim-link": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.unclaimed(false)
		return q.other("reissue-claim-link").do
	},
	"reissue-claim-link": onPayout(func(w *world) string { return w.unclaimed(false) }),
	"cancel-payout":      onPayout(func(w *world) string { return w.newPayout("o1", "1.00") }),
	"approve-payout":     onPayout(func(w *world) string { return w.newPayout("o1", "250.00") }),
	"reject-payout":      onPayout(func(w *world) string { return w.newPayout("o1", "250.00") }),
	"inform-customer": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.paid("o1")
		return nil
	},
	"close-unpaid-payouts": func(w *world, q *exampleRequest) func() {
		q.fields["payouts"] = []string{w.failed("o1")}
		return nil
	},
	"attach-file": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.newPayout("o1", "1.00")
		another := q.with(nil)
		another.token, another.body = asOwner, screenshot
		return another.do
	},

	"resolve-payout": func(w *world, q *exampleRequest) func() {
		no := w.submitted("o1", "sandbox")
		w.process(domain.RecordUnknown{Payout: no}, "unknown")
		q.values["payout"] = no
		return w.returned(no)
	},
	"rail-callback": func(w *world, q *exampleRequest) func() {
		no := w.submitted("o1", "sandbox")
		q.fields["reference"] = no
		return w.returned(no)
	},
	"open-dispute": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.paid("o1")
		return q.other("resolve-dispute").do
	},
	"reply-to-dispute": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.paid("o1")
		q.other("open-dispute").do()
		return q.other("resolve-dispute").do
	},
	"record-recovery": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.paid("o1")
		return nil
	},
	"resolve-dispute": func(w *world, q *exampleRequest) func() {
		q.values["payout"] = w.paid("o1")
		return undoes("open-dispute")(w, q)
	},
	"import-statement": func(w *world, q *exampleRequest) func() {
		q.body = statementOf(w.submitted("o1", "sandbox"))
		return func() { w.paid("o2") }
	},
	"close-break": func(w *world, q *exampleRequest) func() {
		var got types.StatementResult
		w.want(w.must(asPlatform, "POST", m1+"/statements", statementOf("UNKNOWN1")), 201, &got)
		q.values["break"] = got.Breaks[0].Break
		return nil
	},

	"raise-finding": followedBy("close-finding", nil),
	"close-finding": undoes("raise-finding"),
	"erase-person": func(w *world, q *exampleRequest) func() {
		w.storeOrders("m1", beaOrder("o1", beaCard, time.Hour))
		q.fields["account"] = beaRequest.Account
		return nil
	},
	"erase-personal-data": func(w *world, q *exampleRequest) func() {
		no := w.paid("o1")
		if err := w.ledger.View(w.t.Context(), "m1", func(m *domain.Merchant) { q.values["pseudonym"] = m.Payouts[no].Customer.Pseudonym }); err != nil {
			w.t.Fatal(err)
		}
		return nil
	},
}

// followedBy sends the example of an operation later, with some fields replaced.
func followedBy(id string, fields node) repeatCase {
	return func(_ *world, q *exampleRequest) func() { return q.other(id).with(fields).do }
}

// undoes sends the example of the opposite operation first, so that there is something to undo, and
// again later, so that a retry could undo it again.
func undoes(id string) repeatCase {
	return func(_ *world, q *exampleRequest) func() {
		opposite := q.other(id)
		opposite.do()
		return opposite.do
	}
}

// onPayout points the example at a new payout.
func onPayout(create func(*world) string) repeatCase {
	return func(w *world, q *exampleRequest) func() {
		q.values["payout"] = create(w)
		return nil
	}
}

var otherQuota = followedBy("set-quota", node{"daily_count": 9})

// must sends a request, under a new key, that has to succeed.
func (w *world) must(token, method, path string, body any) reply {
	w.t.Helper()
	r := w.send(token, method, path, body, "Idempotency-Key", uuid.NewString())
	if r.StatusCode >= 300 {
		w.t.Fatalf("%s %s answered %d: %s", method, path, r.StatusCode, r.body)
	}
	return r
}

// payoutOf states an order, and returns a request for a payout on it.
func (w *world) payoutOf(order, amount string) types.PayoutRequest {
	w.order(order)
	return types.PayoutRequest{Money: cny(amount), Reason: "shipping", OrderNo: order}
}

// newPayout requests a payout on a new order.
func (w *world) newPayout(order, amount string) (no string) {
	var got types.PayoutReceipt
	w.want(w.must(asAgent, "POST", m1+"/payouts", w.payoutOf(order, amount)), 201, &got)
	return got.PayoutNo
}

// unsentCode is a payout whose code no provider took, so that another may be asked for at once.
func (w *world) unsentCode() (no string) {
	w.textsFail.Store(true)
	defer w.textsFail.Store(false)
	no = w.newPayout("o1", "1.00")
	w.texted(no)
	return no
}

func (w *world) paid(order string) (no string) {
	no = w.submitted(order, "sandbox")
	w.process(domain.RecordPaid{Payout: no, RailID: "r-" + order}, "paid "+order)
	return no
}

func (w *world) returned(no string) func() {
	return func() { w.process(domain.RecordReturned{Payout: no, Code: "ACCOUNT_CLOSED"}, "returned") }
}

// statementOf has one paid line, and covers the present.
func statementOf(reference string) types.StatementImport {
	now := clocktest.Now()
	return types.StatementImport{
		Statement: "s1", Rail: "sandbox", From: now.Add(-time.Hour), To: now.Add(time.Hour),
		Lines: []types.StatementLine{{Reference: reference, Money: cny("12.30"), Outcome: "paid"}},
	}
}

func (w *world) batchOf(orders ...string) (rows []types.BatchRequest) {
	for _, order := range orders {
		rows = append(rows, types.BatchRequest{PayoutRequest: w.payoutOf(order, "1.00")})
	}
	return rows
}

func ndjsonOf(rows []types.BatchRequest) (text string) {
	for _, row := range rows {
		line, _ := json.Marshal(row) // plain data always encodes
		text += string(line) + "\n"
	}
	return text
}

func (w *world) batch(key string, rows []types.BatchRequest) reply {
	return w.want(w.send(asAgent, "POST", m1+"/payouts:batch", ndjsonOf(rows), "Idempotency-Key", key, "Content-Type", "application/x-ndjson"), 200, nil)
}

func rowsIn(t testing.TB, r reply) (rows []types.BatchRow) {
	t.Helper()
	for line := range bytes.Lines(r.body) {
		var row types.BatchRow
		if err := json.Unmarshal(line, &row); err != nil {
			t.Fatal(err)
		}
		rows = append(rows, row)
	}
	return rows
}

// sharingCode are the payouts of a batch, and their code.
func (w *world) sharingCode() (payouts []string, code string) {
	for _, row := range rowsIn(w.t, w.batch("batch", w.batchOf("o1", "o2"))) {
		payouts = append(payouts, row.PayoutNo)
	}
	code, err := w.inbox.Code(w.t.Context(), "m1", payouts[0])
	if err != nil {
		w.t.Fatal(err)
	}
	return payouts, code
}
