package api

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

const m1 = "/v1/merchants/m1"

// repeatCases prepare a request of each write route, by operation id, in an open shop.
var repeatCases = map[string]func(w *world) write{
	"put-merchant": func(w *world) write {
		profile := types.MerchantProfile{Name: "One", Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
		return write{asPlatform, m1, node{"profile": profile}, w.then(asPlatform, "PATCH", m1, node{"name": "Two"})}
	},
	"change-merchant": func(w *world) write {
		return write{asPlatform, m1, node{"name": "One"}, w.then(asPlatform, "PATCH", m1, node{"name": "Two", "wallet_open": false})}
	},
	"attach-file": func(w *world) write {
		path := attachmentsOf(w.newPayout("o1", "1.00"))
		return write{asAgent, path, screenshot, w.then(asOwner, "POST", path, "%PDF-")}
	},
	"invite-merchant": func(*world) write { return write{asPlatform, m1 + "/invitation", nil, nil} },
	"set-order-uploads": func(w *world) write {
		return write{asPlatform, m1 + "/order-uploads", node{"allowed": true}, w.then(asPlatform, "PUT", m1+"/order-uploads", node{"allowed": false})}
	},
	"close-day": func(*world) write { return write{asPlatform, m1 + "/days:close", node{"day": "2001-01-01"}, nil} },
	"suspend-merchant": func(w *world) write {
		return write{asPlatform, m1 + "/suspension", nil, w.then(asPlatform, "POST", m1+"/reinstatement", nil)}
	},
	"reinstate-merchant": func(w *world) write {
		w.must(asPlatform, "POST", m1+"/suspension", nil)
		return write{asPlatform, m1 + "/reinstatement", nil, w.then(asPlatform, "POST", m1+"/suspension", nil)}
	},
	"publish-policy": func(w *world) write {
		const path = "/v1/policies/standard"
		strict := domain.DefaultPolicy("CNY")
		strict.OrderCountMax = 1
		return write{asPlatform, path, encoded(strict), w.then(asPlatform, "PUT", path, encoded(domain.DefaultPolicy("CNY")))}
	},

	"open-service": func(w *world) write {
		w.must(asOwner, "DELETE", m1+"/service", nil)
		return write{asOwner, m1 + "/service", types.ServiceOpen{Agreement: "1"}, w.then(asOwner, "DELETE", m1+"/service", nil)}
	},
	"close-service": func(w *world) write {
		w.newPayout("o1", "1.00")
		return write{asOwner, m1 + "/service", nil, w.then(asOwner, "PUT", m1+"/service", types.ServiceOpen{Agreement: "1"})}
	},
	"suspend-service": func(w *world) write {
		return write{asOwner, m1 + "/service:suspend", nil, w.then(asOwner, "POST", m1+"/service:resume", nil)}
	},
	"resume-service": func(w *world) write {
		suspend := w.then(asOwner, "POST", m1+"/service:suspend", nil)
		suspend()
		return write{asOwner, m1 + "/service:resume", nil, suspend}
	},
	"set-sms-exemption": func(w *world) write {
		const path = m1 + "/sms-exemption"
		return write{asOwner, path, types.Exemption{Max: cny("5.00")}, w.then(asOwner, "PUT", path, types.Exemption{Max: cny("0.00")})}
	},

	"add-agent": func(w *world) write {
		return write{asOwner, m1 + "/agents", types.Operator{ID: "ned", Phone: "+8613700137000"}, w.then(asOwner, "DELETE", m1+"/agents/ned", nil)}
	},
	"grant-permissions": func(w *world) write {
		const path = m1 + "/agents/amy"
		return write{asOwner, path, node{"permissions": []string{"view"}}, w.then(asOwner, "PATCH", path, node{"permissions": []string{"export"}})}
	},
	"remove-agent": func(w *world) write {
		return write{asOwner, m1 + "/agents/amy", nil, w.then(asOwner, "POST", m1+"/agents", types.Operator{ID: "amy", Phone: "+8613700137000"})}
	},
	"change-phone": func(w *world) write {
		const path = m1 + "/phone"
		return write{asOwner, path, types.Phone{Phone: "+8613700137000"}, w.then(asOwner, "PUT", path, types.Phone{Phone: "+8613600136000"})}
	},
	"set-quota":     func(w *world) write { return write{asOwner, amysQuota, node{"daily_count": 5}, w.otherQuota()} },
	"change-quota":  func(w *world) write { return write{asOwner, amysQuota, node{"daily_count": 5}, w.otherQuota()} },
	"disable-quota": func(w *world) write { return write{asOwner, amysQuota + ":disable", nil, w.otherQuota()} },
	"remove-quota":  func(w *world) write { return write{asOwner, amysQuota, nil, w.otherQuota()} },
	"enable-quota": func(w *world) write {
		disable := w.then(asOwner, "POST", amysQuota+":disable", nil)
		disable()
		return write{asOwner, amysQuota + ":enable", nil, disable}
	},

	"credit-wallet": func(*world) write { return write{asPlatform, m1 + "/wallet/credits", movement("r1"), nil} },
	"debit-wallet":  func(*world) write { return write{asPlatform, m1 + "/wallet/debits", movement("r1"), nil} },
	"reverse-top-up": func(w *world) write {
		w.then(asPlatform, "POST", m1+"/wallet/credits", movement("r1"))()
		return write{asPlatform, m1 + "/wallet/reversals", movement("r1"), nil}
	},
	"record-arrears": func(w *world) write {
		return write{asPlatform, m1 + "/wallet/arrears", movement("r1"), w.then(asPlatform, "DELETE", m1+"/wallet/arrears?reference=r2", nil)}
	},
	"clear-arrears": func(w *world) write { // nothing is owed yet: a retry must not clear later arrears
		return write{asPlatform, m1 + "/wallet/arrears?reference=r1", nil, w.then(asPlatform, "POST", m1+"/wallet/arrears", movement("r2"))}
	},
	"correct-refund": func(w *world) write {
		w.then(asPlatform, "POST", m1+"/orders/o1/refunds", movement("r1"))()
		to := func(amount string) types.RefundCorrection {
			return types.RefundCorrection{Money: types.Money{Amount: amount, Currency: "CNY"}, Reference: "r1"}
		}
		return write{asPlatform, m1 + "/orders/o1/refunds:correct", to("0.50"), w.then(asPlatform, "POST", m1+"/orders/o1/refunds:correct", to("0.70"))}
	},
	"observe-refund": func(w *world) write {
		w.newPayout("o1", "5.00")
		return write{asPlatform, m1 + "/orders/o1/refunds", movement("r1"), nil}
	},

	"request-payout": func(w *world) write { return write{asAgent, m1 + "/payouts", w.payoutOf("o1", "1.00"), nil} },
	"batch-payouts": func(w *world) write {
		return write{asAgent, m1 + "/payouts:batch", ndjsonOf(w.batchOf("o1", "o2")), nil}
	},
	"confirm-payout": func(w *world) write { // of a batch, so that the second request finds it confirmed
		all, code := w.sharingCode()
		return write{asAgent, m1 + "/payouts/" + all[1] + ":confirm", types.Deed{Code: code}, nil}
	},
	"confirm-payouts": func(w *world) write {
		all, code := w.sharingCode()
		return write{asAgent, m1 + "/payouts:confirm", types.PayoutsCode{Payouts: all, Code: code}, nil}
	},
	"resend-payout": func(w *world) write { return write{asAgent, m1 + "/payouts/" + w.unsentCode() + ":resend", nil, nil} },
	"resend-payouts": func(w *world) write {
		return write{asAgent, m1 + "/payouts:resend", types.PayoutsCode{Payouts: []string{w.unsentCode()}}, nil}
	},
	"revoke-claim-link": func(w *world) write {
		at := m1 + "/payouts/" + w.unclaimed(false)
		return write{asAgent, at + ":revoke-link", nil, w.then(asAgent, "POST", at+":reissue-link", nil)}
	},
	"reissue-claim-link": func(w *world) write {
		return write{asAgent, m1 + "/payouts/" + w.unclaimed(false) + ":reissue-link", nil, nil}
	},
	"cancel-payout": func(w *world) write {
		return write{asAgent, m1 + "/payouts/" + w.newPayout("o1", "1.00") + ":cancel", nil, nil}
	},
	"approve-payout": func(w *world) write {
		return write{asOwner, m1 + "/payouts/" + w.newPayout("o1", "250.00") + ":approve", nil, nil}
	},
	"reject-payout": func(w *world) write {
		return write{asOwner, m1 + "/payouts/" + w.newPayout("o1", "250.00") + ":reject", types.Deed{Why: "too much"}, nil}
	},

	"resolve-payout": func(w *world) write {
		no := w.submitted("o1", "sandbox")
		w.process(domain.RecordUnknown{Payout: no}, "unknown")
		return write{asPlatform, m1 + "/payouts/" + no + ":resolve", types.Outcome{Outcome: "paid", Evidence: "a letter"}, w.returned(no)}
	},
	"rail-callback": func(w *world) write {
		no := w.submitted("o1", "sandbox")
		paid := types.RailCallback{Reference: no, Outcome: "paid", Money: cny("12.30"), RailID: "r-1"}
		return write{"processor::sandbox", "/v1/rails/sandbox/callbacks", paid, w.returned(no)}
	},
	"open-dispute": func(w *world) write {
		path := m1 + "/payouts/" + w.paid("o1") + "/disputes"
		return write{asOwner, path, nil, w.then(asOwner, "POST", path+"/-:resolve", types.DisputeResolve{Outcome: "upheld"})}
	},
	"reply-to-dispute": func(w *world) write {
		path := m1 + "/payouts/" + w.paid("o1") + "/disputes"
		w.then(asOwner, "POST", path, nil)()
		return write{asOwner, path + "/-/replies", types.DisputeReply{Text: "it was sent"}, w.then(asOwner, "POST", path+"/-:resolve", types.DisputeResolve{Outcome: "upheld"})}
	},
	"resolve-dispute": func(w *world) write {
		path := m1 + "/payouts/" + w.paid("o1") + "/disputes"
		open := w.then(asOwner, "POST", path, nil)
		open()
		return write{asOwner, path + "/-:resolve", types.DisputeResolve{Outcome: "upheld"}, open}
	},
	"import-statement": func(w *world) write {
		return write{asPlatform, m1 + "/statements", statementOf(w.submitted("o1", "sandbox")), func() { w.paid("o2") }}
	},
	"close-break": func(w *world) write {
		var got types.StatementResult
		w.want(w.must(asPlatform, "POST", m1+"/statements", statementOf("UNKNOWN1")), 201, &got)
		return write{asPlatform, m1 + "/breaks/" + got.Breaks[0].Break + ":close", types.BreakClose{Resolution: "rail_corrected"}, nil}
	},

	"raise-finding": func(w *world) write {
		return write{asAuditor, m1 + "/findings", finding, w.then(asAuditor, "POST", m1+"/findings/F-1:close", types.Reason{Why: "explained"})}
	},
	"close-finding": func(w *world) write {
		raise := w.then(asAuditor, "POST", m1+"/findings", finding)
		raise()
		return write{asAuditor, m1 + "/findings/F-1:close", types.Reason{Why: "explained"}, raise}
	},
	"erase-person": func(w *world) write {
		w.storeOrders("m1", beaOrder("o1", beaCard, time.Hour))
		return write{asAuditor, m1 + "/people:erase", beaRequest, nil}
	},
	"erase-personal-data": func(w *world) write {
		no, customer := w.paid("o1"), ""
		if err := w.ledger.View(w.t.Context(), "m1", func(m *domain.Merchant) { customer = m.Payouts[no].Customer.Pseudonym }); err != nil {
			w.t.Fatal(err)
		}
		return write{asAuditor, m1 + "/personal-data/" + customer + ":erase", types.Reason{Why: "requested"}, nil}
	},
}

const amysQuota = m1 + "/quotas/amy"

var finding = types.FindingRaise{Finding: "F-1", About: "wallet", Why: "it looks wrong"}

// must sends a request, under a new key, that has to succeed.
func (w *world) must(token, method, path string, body any) reply {
	w.t.Helper()
	r := w.send(token, method, path, body, "Idempotency-Key", uuid.NewString())
	if r.StatusCode >= 300 {
		w.t.Fatalf("%s %s answered %d: %s", method, path, r.StatusCode, r.body)
	}
	return r
}

// then is must for later.
func (w *world) then(token, method, path string, body any) func() {
	return func() { w.must(token, method, path, body) }
}

func (w *world) otherQuota() func() { return w.then(asOwner, "PUT", amysQuota, node{"daily_count": 9}) }

func movement(reference string) types.Movement {
	return types.Movement{Money: cny("5.00"), Reference: reference}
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
	now := time.Now()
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
		text += string(encoded(row)) + "\n"
	}
	return text
}

func (w *world) batch(key string, rows []types.BatchRequest) reply {
	return w.want(w.send(asAgent, "POST", m1+"/payouts:batch", ndjsonOf(rows), "Idempotency-Key", key, "Content-Type", ndjson), 200, nil)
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
