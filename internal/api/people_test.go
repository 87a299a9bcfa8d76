package api

import (
	"bytes"
	"errors"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
)

const (
	bea     = "bea.quorn@example.com"
	beaCard = "bank:6222020200112233445, Bea Quorn"
)

var beaRequest = types.PersonRequest{PersonQuery: types.PersonQuery{Account: " Bea.Quorn@example.com"}, Why: "request 7"}

func beaOrder(no, payee string, age time.Duration) types.OrderPut {
	placed := clocktest.Now().Add(-age)
	return types.OrderPut{OrderNo: no, OrderFacts: types.OrderFacts{State: "completed", Customer: bea, Payee: payee, Total: cny("80.00"), PlacedAt: &placed}}
}

func (w *world) storeOrders(merchant string, orders ...types.OrderPut) (out types.OrdersStored) {
	w.t.Helper()
	w.want(w.send(asPlatform, "POST", "/v1/merchants/"+merchant+"/orders", types.OrdersPut{Orders: orders}), 200, &out)
	return out
}

func (w *world) find(merchant string, q types.PersonQuery) (out types.Person) {
	w.t.Helper()
	token := "auditor:" + strings.TrimPrefix(merchant, "-") + ":eve"
	w.want(w.send(token, "POST", "/v1/merchants/"+merchant+"/people:find", q), 200, &out)
	return out
}

func (w *world) eraseBea(merchant string, headers ...string) reply {
	return w.send(asAuditor, "POST", "/v1/merchants/"+merchant+"/people:erase", beaRequest, headers...)
}

func (w *world) payBea(order, key string) reply {
	return w.send(asOwner, "POST", m1+"/payouts", types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: order}, "Idempotency-Key", key)
}

// inVault lists the values that the vault still stores of some pseudonyms.
func (w *world) inVault(pseudonyms ...string) (values []string) {
	for _, pseudonym := range pseudonyms {
		if value, _, err := w.vault.Reveal(w.t.Context(), pseudonym); !errors.Is(err, vault.ErrErased) {
			values = append(values, value)
		}
	}
	return values
}

func TestErasureAffectsOneMerchant(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bo")
	const otherCard = "bank:6222020200119999999, Bea Quorn"
	w.storeOrders("m1", beaOrder("o1", beaCard, time.Hour))
	if got := w.find("m2", beaRequest.PersonQuery); got.Found || len(got.Pseudonyms) > 0 {
		t.Errorf("m2 learns of m1's customer: %+v", got)
	}
	w.storeOrders("m2", beaOrder("o2", otherCard, time.Hour))
	person := w.find("m1", beaRequest.PersonQuery)
	cards := slices.Concat(
		w.find("m1", types.PersonQuery{Kind: "payee", Account: "6222 0202 0011 2233 445"}).Pseudonyms,
		w.find("m2", types.PersonQuery{Kind: "payee", Account: otherCard}).Pseudonyms)
	if !person.Found || person.Orders != 1 || len(cards) != 2 {
		t.Fatalf("%+v with accounts %v", person, cards)
	}
	var data types.PersonExport
	exported := w.want(w.send(asAuditor, "POST", m1+"/people:export", beaRequest), 200, &data)
	if len(data.Accounts) != 2 || len(data.Orders) != 1 || bytes.Contains(exported.body, []byte("9999999")) {
		t.Errorf("export: %s", exported.body)
	}

	w.want(w.eraseBea("m1"), 200, nil)
	all := append(cards, person.Pseudonyms...)
	if got := w.inVault(all...); !slices.Equal(got, []string{otherCard, bea}) {
		t.Errorf("after m1's erasure the vault has %q", got)
	}
	if at1, at2 := w.find("m1", beaRequest.PersonQuery), w.find("m2", beaRequest.PersonQuery); at1.Found || at1.ErasedAt == nil || !at2.Found || at2.ErasedAt != nil {
		t.Errorf("at m1 %+v, at m2 %+v", at1, at2)
	}
	w.refusedWith(w.send(asAuditor, "POST", m1+"/people:export", beaRequest), 404, "NOT_FOUND")
	w.refusedWith(w.send(asAuditor, "POST", m1+"/personal-data/"+person.Pseudonyms[0]+":reveal", types.Reason{Why: "x"}), 404, "NOT_FOUND")
	w.refusedWith(w.payBea("o1", "k1"), 409, "PERSON_ERASED")
	seconds := regexp.MustCompile(`:\d\d\.\d+`) // their fraction can contain any four digits
	for _, path := range []string{"/orders/o1", "/orders:search?q=" + bea, "/orders:search"} {
		body := seconds.ReplaceAll(w.want(w.send(asOwner, "GET", m1+path, nil), 200, nil).body, nil)
		if bytes.Contains(body, []byte("example.com")) || bytes.Contains(body, []byte("3445")) {
			t.Errorf("%s shows %s", path, body)
		}
	}
	w.want(w.send(asForeign, "POST", "/v1/merchants/m2/payouts:check", types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: "o2"}), 200, nil)

	w.want(w.eraseBea("m2"), 200, nil)
	if got := w.inVault(all...); got != nil {
		t.Errorf("nobody holds %q", got)
	}
}

func TestExportMasksAReplacedAccount(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.storeOrders("m1", beaOrder("o1", beaCard, time.Hour))
	request := types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: "o1", Payee: "bank:6222027777000033334, Ann Other"}
	w.must(asOwner, "POST", m1+"/payouts", request)
	body := string(w.want(w.send(asAuditor, "POST", m1+"/people:export", beaRequest), 200, nil).body)
	if strings.Contains(body, "77770000") || strings.Contains(body, "Ann Other") || !strings.Contains(body, beaCard) || strings.Count(body, "named_by_staff") != 1 {
		t.Errorf("export: %s", body)
	}
}

func TestErasureIsHeldAndNotUndone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.storeOrders("m1", beaOrder("o1", beaCard, 0))
	first := w.payBea("o1", "k1")
	terms, no := w.asked(first), ledger.PayoutOfKey("m1", "k1")
	if got := w.find("m1", beaRequest.PersonQuery).Holds; !slices.Equal(got, []types.ErasureHold{{Merchant: "m1", Kind: "payout", ID: no}}) {
		t.Errorf("holds: %+v", got)
	}
	w.refusedWith(w.eraseBea("m1"), 422, "ERASURE_HELD")
	w.want(w.send(asOwner, "POST", m1+"/payouts/"+no+":cancel", `{}`, "Idempotency-Key", "cancel"), 200, nil)
	w.want(w.send(asOwner, "POST", m1+"/payouts/"+no+"/disputes", nil), 200, nil)
	w.refusedWith(w.eraseBea("-"), 422, "ERASURE_HELD")
	w.want(w.send(asOwner, "POST", m1+"/payouts/"+no+"/disputes/-:resolve", types.DisputeResolve{Outcome: "dismissed"}, "Idempotency-Key", "resolve"), 200, nil)
	var erased, again types.PersonErased
	w.want(w.eraseBea("m1", "Idempotency-Key", "erase"), 200, &erased)
	w.want(w.payBea("o1", "k1"), 201, nil) // its stored answer

	nameless := beaOrder("o1", beaCard, 0)
	nameless.Customer = ""
	for _, merchant := range []string{"m1", "-"} {
		if got := w.storeOrders(merchant, beaOrder("o1", beaCard, 0), beaOrder("o0", beaCard, time.Hour)); got.Erased != 2 || got.Returned != 0 {
			t.Errorf("old orders at %s: %+v", merchant, got)
		}
	}
	w.want(w.send(asPlatform, "PUT", m1+"/orders/o1", nameless.OrderFacts), 204, nil)
	w.order("other")
	stated := beaOrder("o3", beaCard, time.Hour).OrderFacts
	for _, q := range []types.PayoutRequest{{OrderNo: "o1"}, {OrderNo: "o1", Payee: beaCard}, {OrderNo: "other", Customer: bea}, {Customer: bea}, {OrderNo: "o3", Order: &stated}} {
		q.Money, q.Reason = cny("5.00"), "shipping"
		w.refusedWith(w.send(asPlatform, "POST", m1+"/payouts", q, "Idempotency-Key", "k2", "Amends-Actor", "owner/boss"), 409, "PERSON_ERASED")
	}
	accounts, err := w.vault.Payees(t.Context(), "", func(string) bool { return true })
	if got := w.find("-", beaRequest.PersonQuery); got.Found || accounts != nil || err != nil {
		t.Fatalf("she is back: %+v, %v, %v", got, accounts, err)
	}

	if got := w.storeOrders("m1", beaOrder("new", beaCard, 0)); got.Returned != 1 || got.Erased != 0 {
		t.Errorf("a new order: %+v", got)
	}
	if w.want(w.eraseBea("m1", "Idempotency-Key", "erase"), 200, &again); again.Position != erased.Position || !slices.Equal(again.Pseudonyms, erased.Pseudonyms) {
		t.Errorf("a retry answers %+v, not %+v", again, erased)
	}
	if now := w.asked(w.payBea("new", "k3")).Customer; now.Pseudonym == terms.Customer.Pseudonym || !now.Is(terms.Customer.Pseudonym) {
		t.Errorf("limits count %+v; she was %s", now, terms.Customer.Pseudonym)
	}
	w.refusedWith(w.payBea("o1", "k4"), 409, "PERSON_ERASED")
}

func TestSharedOrdersAndPhones(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bo")
	w.storeOrders("-", beaOrder("o1", "", time.Hour))
	var done types.PersonErased
	if w.want(w.eraseBea("m1"), 200, &done); done.SharedOrders != 1 || w.inVault(done.Pseudonyms...) == nil || !w.find("m2", beaRequest.PersonQuery).Found {
		t.Errorf("m2 has lost the shared order's customer: %+v", done)
	}
	if w.want(w.eraseBea("-"), 200, nil); w.inVault(done.Pseudonyms...) != nil {
		t.Error("still stored after all merchants erased her")
	}

	phone := types.PersonRequest{PersonQuery: types.PersonQuery{Kind: "phone", Account: "139 0013 9000"}, Why: "left"}
	w.refusedWith(w.send(asAuditor, "POST", m1+"/people:erase", phone), 422, "ERASURE_HELD")
	w.want(w.send(asOwner, "DELETE", m1+"/agents/amy", nil), 200, nil)
	w.want(w.send(asAuditor, "POST", m1+"/people:erase", phone), 200, nil)
	if w.find("m1", phone.PersonQuery).Found || !w.find("m2", phone.PersonQuery).Found {
		t.Error("the phone is not erased at m1 alone")
	}
}

func TestRetention(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bo")
	undated, paid := beaOrder("o3", "", 0), beaOrder("o4", "", 20*day)
	undated.Customer, undated.PlacedAt, paid.Customer = "undated", nil, "paid"
	w.storeOrders("m1", beaOrder("o1", "", 140*day), undated, paid)
	w.storeOrders("m2", beaOrder("o1", "", 141*day), beaOrder("o2", "", 91*day))
	w.want(w.payBea("o4", "k1"), 201, nil)
	for _, pass := range []struct {
		age    time.Duration
		erased int
	}{{100 * day, 1}, {100 * day, 0}, {-day, 1}} { // the last erases her at m2
		if n, err := w.server.EraseInactive(t.Context(), clocktest.Now().Add(-pass.age)); n != pass.erased || err != nil {
			t.Fatalf("%+v erased %d, %v", pass, n, err)
		}
		if at1, at2 := w.find("m1", beaRequest.PersonQuery), w.find("m2", beaRequest.PersonQuery); at1.Found || at2.Found != (pass.age > 0) {
			t.Errorf("%+v: at m1 %+v, at m2 %+v", pass, at1, at2)
		}
	}
}

func TestRetentionKeepsPayableOrders(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	w := newWorld(t)
	w.open()
	completed, at := beaOrder("o2", "", 200*day), clocktest.Now().Add(-46*day)
	completed.Customer, completed.CompletedAt = "completed", &at
	w.storeOrders("m1", beaOrder("o1", "", 46*day), completed)
	for i, pass := range []struct{ window, erased int }{{90, 0}, {0, 0}, {47, 0}, {45, 2}} {
		policy := testpolicy.Plain("CNY")
		policy.OrderWindowDays = pass.window
		w.want(w.send(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(policy), "Idempotency-Key", "window"+number(int64(i))), 200, nil)
		if n, err := w.server.EraseInactive(t.Context(), clocktest.Now().Add(-30*day)); n != pass.erased || err != nil {
			t.Fatalf("%+v erased %d, %v", pass, n, err)
		}
	}
}

func TestErasureCoversUnregisteredMerchants(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	eraseEverywhere := func(when string) {
		t.Helper()
		person := w.find("-", beaRequest.PersonQuery)
		if !person.Found || len(person.Holds) > 0 {
			t.Fatalf("%s: %+v", when, person)
		}
		w.want(w.eraseBea("-"), 200, nil)
		accounts, err := w.vault.Payees(t.Context(), "", func(string) bool { return true })
		if left := w.inVault(person.Pseudonyms...); left != nil || accounts != nil || err != nil {
			t.Fatalf("%s: the vault has %q and %q, %v", when, left, accounts, err)
		}
	}
	storeAtM7 := func(order types.OrderPut) string { // only the data directory's owner can
		t.Helper()
		r := httptest.NewRequest("POST", "/v1/merchants/m7/orders", bytes.NewReader(route.JSON(types.OrdersPut{Orders: []types.OrderPut{order}})))
		r.Header.Set("Content-Type", "application/json")
		out := httptest.NewRecorder()
		if w.server.Owned().ServeHTTP(out, r); out.Code != 200 {
			t.Fatalf("%d %s", out.Code, out.Body)
		}
		return out.Body.String()
	}
	w.storeOrders("m1", beaOrder("o1", beaCard, time.Hour))
	storeAtM7(beaOrder("o1", beaCard, time.Hour))
	eraseEverywhere("at both")
	if got := storeAtM7(beaOrder("o1", beaCard, time.Hour)); !strings.Contains(got, `"erased":1`) {
		t.Errorf("the same order again: %+v", got)
	}
	storeAtM7(beaOrder("o2", beaCard, 0))
	eraseEverywhere("after a return to m7 alone")

	w.storeOrders("m1", beaOrder("o3", beaCard, 0))
	storeAtM7(beaOrder("o3", beaCard, 0))
	w.want(w.eraseBea("m1"), 200, nil)
	eraseEverywhere("after m1's own erasure")
}

// A stored order does not show whether it arrived before or after the erasure.
func TestCorrectedTimeDoesNotUndoErasure(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.storeOrders("m1", beaOrder("before", "", time.Hour))
	w.want(w.eraseBea("m1"), 200, nil)
	w.storeOrders("m1", beaOrder("after", "", time.Hour))
	if got := w.storeOrders("m1", beaOrder("before", "", 0), beaOrder("after", "", 0)); got.Erased != 2 || got.Returned != 0 {
		t.Errorf("corrected times: %+v", got)
	}
}

func TestInterruptedErasureIsRepeated(t *testing.T) {
	t.Parallel()
	last := &follow.Memory{}
	w := newWorldWith(t, func(o *Options) { o.LastErasure = last })
	w.open()
	w.storeOrders("m1", beaOrder("o1", "", time.Hour))
	pseudonym := w.find("m1", beaRequest.PersonQuery).Pseudonyms[0]
	w.give(domain.Actor{Role: domain.RoleAuditor}, "erase", domain.ErasePersonalData{Pseudonym: pseudonym, Why: "asked"})
	// This is also how an older vault looks: the erasure is done, but the vault does not know it.
	err := last.Save([]byte(`{"merchant":"m1","pseudonym":"` + pseudonym + `","done":true}`))
	if err := errors.Join(err, w.server.RepeatErasures(t.Context())); err != nil || w.inVault(pseudonym) != nil {
		t.Errorf("the vault still has her; %v", err)
	}
}

func TestMaskedNoteKeepsItsKey(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	request := func(note string) reply {
		q := types.PayoutRequest{Money: cny("5.00"), Reason: "shipping", OrderNo: "o1", InternalNote: note}
		return w.send(asOwner, "POST", m1+"/payouts", q, "Idempotency-Key", "k1")
	}
	if got := w.asked(request("call 13800138001")).InternalNote; got != "call ****" {
		t.Errorf("the log has %q", got)
	}
	// The fingerprint covers the text as it was sent, as in releases that did not mask it.
	w.want(request("call 13800138001"), 201, nil)
	w.refusedWith(request("call 13800138002"), 422, "IDEMPOTENCY_KEY_REUSED")
}
