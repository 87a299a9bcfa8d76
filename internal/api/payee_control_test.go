package api

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

const (
	ownAccount    = "bank:6222020000001234, Bea Li"
	friendAccount = "bank:6222021111229876, Fu Friend"
)

// payeeShop opens m1 under the default policy, changed by edit, with an SMS exemption of 20.00.
func payeeShop(t *testing.T, edit func(*domain.Policy)) *world {
	w := newWorld(t)
	w.open()
	p := testpolicy.Plain("CNY")
	p.SMSExemptDailyCount, p.OrderRequired = 0, false
	edit(&p)
	w.want(w.send(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(p), "Idempotency-Key", "payees"), 200, nil)
	w.want(w.send(asOwner, "PUT", "/v1/merchants/m1/sms-exemption", types.Exemption{Max: cny("20.00")}), 200, nil)
	return w
}

func (w *world) orderOf(no, customer, payee string) {
	w.t.Helper()
	w.want(w.send(asPlatform, "PUT", "/v1/merchants/m1/orders/"+no, types.OrderFacts{Customer: customer, Payee: payee, Total: cny("100.00")}), 204, nil)
}

// requestTo requests 1.00 and returns the reply.
func (w *world) requestTo(token, key string, q types.PayoutRequest) reply {
	q.Money, q.Reason = cny("1.00"), "shipping"
	return w.send(token, "POST", "/v1/merchants/m1/payouts", q, "Idempotency-Key", key)
}

// recordOf is the record of an accepted request.
func (w *world) recordOf(r reply) (record types.Payout) {
	w.t.Helper()
	var receipt types.PayoutReceipt
	w.want(r, 201, &receipt)
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts/"+receipt.PayoutNo, nil), 200, &record)
	return record
}

// However an agent names an account, one that the order does not name waits for approval.
func TestPayeeOrigins(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(p *domain.Policy) { p.PayeeCustomersMax = 0 })
	// The vault knows this person as an account before anyone types the unreadable spelling.
	if _, err := w.vault.Issue(t.Context(), vault.Customer, "wechat:oßenid"); err != nil {
		t.Fatal(err)
	}
	for i, c := range []struct {
		name                      string
		orderCustomer, orderPayee string
		noOrder                   bool
		customer, payee           string
		origin, masked            string
	}{
		{name: "no account", orderCustomer: "c1"},
		{name: "the order's", orderCustomer: "c2", orderPayee: ownAccount, origin: "order", masked: "bank:****1234, B**"},
		{name: "typed with another name", orderCustomer: "c3", orderPayee: ownAccount, payee: "BANK：6222 0200-0000 1234，李贝", origin: "order", masked: "bank:****1234, 李**"},
		{name: "the customer is the account", orderCustomer: "bank:6222020000005555, Al"},
		{name: "that account typed", orderCustomer: "bank:6222020000006666, Al", payee: "bank:6222020000006666, Ali", origin: "order", masked: "bank:****6666, A**"},
		{name: "another", orderCustomer: "c4", orderPayee: ownAccount, payee: friendAccount, origin: "replaced", masked: "bank:****9876, F**"},
		{name: "the order has none", orderCustomer: "c5", payee: friendAccount, origin: "added", masked: "bank:****9876, F**"},
		{name: "no order", noOrder: true, customer: "c6", payee: friendAccount, origin: "added", masked: "bank:****9876, F**"},
		{name: "no order and no account", noOrder: true, customer: "c7"},
		{name: "as the customer", customer: friendAccount, origin: "added", masked: "bank:****9876, F**"},
		{name: "as the customer without an order", noOrder: true, customer: "bank:6222021111228888", origin: "added", masked: "bank:****8888"},
		{name: "an openid in other capitals", orderCustomer: "wechat:oTeaFriend0000000abcd", customer: "wechat:oTeaFriend0000000ABCD", origin: "replaced", masked: "wechat:****ABCD"},
		{name: "another spelling of a known account", customer: "wechat:ossenid", origin: "added", masked: "wechat:****d"},
	} {
		q := types.PayoutRequest{Customer: c.customer, Payee: c.payee}
		if !c.noOrder {
			q.OrderNo = "o" + number(int64(i))
			w.orderOf(q.OrderNo, c.orderCustomer, c.orderPayee)
		}
		got, want := w.recordOf(w.requestTo(asAgent, "k"+number(int64(i)), q)), domain.ConfirmExempt
		if domain.PayeeOrigin(c.origin).NotOnOrder() {
			want = domain.ConfirmByApproval
		}
		if got.PayeeOrigin != c.origin || got.Payee != c.masked || got.ConfirmMethod != want {
			t.Errorf("%s: payee %q, origin %q, confirmed by %s; want %q, %q, %s", c.name, got.Payee, got.PayeeOrigin, got.ConfirmMethod, c.masked, c.origin, want)
		}
	}
}

// A platform's order facts are trusted, and the payee that it passes on for an agent is not.
func TestPayeeFromPlatform(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(p *domain.Policy) { p.PayeeNotOnOrder = domain.PayeeForbid })
	ask := func(no string, order types.OrderFacts, payee string) reply {
		order.Total = cny("100.00")
		q := types.PayoutRequest{Money: cny(no + ".00"), Reason: "shipping", OrderNo: no, Order: &order, Payee: payee}
		return w.send(asPlatform, "POST", "/v1/merchants/m1/payouts", q, "Idempotency-Key", no, "Amends-Actor", "agent/amy")
	}
	w.want(ask("1", types.OrderFacts{Customer: "c1", Payee: ownAccount}, ""), 201, nil)
	w.want(ask("2", types.OrderFacts{Customer: "wechat:oABC"}, ""), 201, nil)
	w.want(ask("3", types.OrderFacts{Customer: "wechat:oabc"}, "wechat:oabc"), 201, nil)
	w.refusedWith(ask("4", types.OrderFacts{Customer: "wechat:oabc"}, "wechat:oABC"), 422, "PAYEE_NOT_ON_ORDER")
	w.refusedWith(ask("5", types.OrderFacts{Customer: "c5", Payee: ownAccount}, friendAccount), 422, "PAYEE_NOT_ON_ORDER")
}

// The limit sees one account through all spellings and names, also within one batch.
func TestPayeeLimitInBatch(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(*domain.Policy) {})
	var body strings.Builder
	for i, payee := range []string{"alipay:13900000071, A", "alipay:+86 139 0000 0071, B", "ALIPAY：8613900000071", "alipay:139-0000-0071, D"} {
		body.Write(route.JSON(types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", Customer: "c" + number(int64(i)), Payee: payee}))
		body.WriteByte('\n')
	}
	for _, query := range []string{"?dry_run=true", ""} {
		got := string(w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts:batch"+query, body.String(), "Idempotency-Key", "b", "Content-Type", route.NDJSON), 200, nil).body)
		rows := strings.Split(strings.TrimSpace(got), "\n")
		if strings.Count(got, `"status":"AWAITING_APPROVAL"`) != 3 || !strings.Contains(rows[3], "PAYEE_LIMIT_EXCEEDED") {
			t.Errorf("batch%s: %s", query, got)
		}
	}
}

func TestAccountIdentity(t *testing.T) {
	t.Parallel()
	seen := map[string]string{}
	for _, same := range [][]string{
		{"bank:DE89370400440532013000", "bank:de89 3704 0044 0532 0130 00, Bea", "bank:Bea, DE89370400440532013000"},
		{"alipay:bea@example.com", "alipay:Bea@Example.COM, Bea"},
		{"alipay:13900000071", "alipay:+8613900000071"},
		{"bank:13900000071"},
		{"wechat:oAbc", "wechat:oAbc, 王"},
		{"wechat:oABC"},
		{"wechat-auth:oAbc"},
		{"alipay:074abcdefABCDEF0123456789"},
		{"alipay:074ABCDEFabcdef0123456789"},
		{"buyer-1", "bank:", ""},
	} {
		id := privacy.AccountIdentity(same[0])
		if other, ok := seen[id]; ok {
			t.Errorf("%q and %q are one account", same[0], other)
		}
		seen[id] = same[0]
		for _, text := range same {
			if privacy.AccountIdentity(text) != id {
				t.Errorf("%q and %q are two accounts", same[0], text)
			}
		}
	}
}

// After approval the payout takes a code that is bound to its account. A corrected name is a new
// request to the same account, and the first payout keeps the text that it was ordered with.
func TestPayeeFromApprovalToErasure(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(*domain.Policy) {})
	w.orderOf("o1", "bea", ownAccount)
	first := w.requestTo(asAgent, "k1", types.PayoutRequest{OrderNo: "o1", Payee: friendAccount})
	terms, record := w.asked(first), w.recordOf(first)
	no, path := record.PayoutNo, "/v1/merchants/m1/payouts/"+record.PayoutNo
	w.want(w.send(asOwner, "POST", path+":approve", types.Deed{}, "Idempotency-Key", "approve"), 200, nil)
	code, err := w.inbox.Code(t.Context(), "m1", no)
	if err != nil {
		t.Fatal(err)
	}
	codes, err := sms.NewCodes(key32)
	if err != nil {
		t.Fatal(err)
	}
	codeFor := func(accountID string) string {
		p := &domain.Payout{No: no, Money: terms.Money, Customer: *terms.Customer, Payee: terms.Payee, AccountID: accountID}
		return codes.Code(ledger.CodeInput{
			Merchant: "m1", Payout: no, Challenge: domain.ChallengeID(no, 1), Send: 1, Money: p.Money, Customer: p.Customer.Pseudonym,
			Digits: len(code), Binding: domain.Binding([]*domain.Payout{p}),
		})
	}
	if codeFor(record.PayeeID) != code || codeFor("ac_other") == code && codeFor("") == code {
		t.Errorf("the code is not bound to account %s", record.PayeeID)
	}
	w.restart()
	w.want(w.send(asAgent, "POST", path+":confirm", types.Deed{Code: code}, "Idempotency-Key", "confirm"), 200, nil)
	w.process(domain.SubmitPayout{Payout: no, Rail: "bank"}, "submit")
	w.process(domain.RecordFailed{Payout: no, Code: "NAME_NOT_CORRECT"}, "fail")

	corrected := w.recordOf(w.requestTo(asAgent, "k2", types.PayoutRequest{OrderNo: "o1", Payee: "bank:6222021111229876, Fu Freund"}))
	if corrected.PayeeID != record.PayeeID || corrected.PayeeID == w.vault.AccountID("m2", privacy.AccountIdentity(friendAccount)) {
		t.Errorf("account IDs are %s and %s; want the same one, and another for another merchant", record.PayeeID, corrected.PayeeID)
	}
	text, salt, err := w.vault.Reveal(t.Context(), terms.PaidTo())
	if err != nil || text != friendAccount || !vault.Verify(terms.Account.Commitment, vault.Payee, text, salt) {
		t.Errorf("the first payout's account is %q, or its event does not commit to it: %v", text, err)
	}

	if err := w.vault.Erase(t.Context(), terms.Customer.Pseudonym); err != nil {
		t.Fatal(err)
	}
	if got := w.recordOf(first); got.Payee != types.PayeeErased || got.PayeeID != "" || got.PayeeOrigin != "replaced" {
		t.Errorf("after erasure: payee %q, ID %q, origin %q", got.Payee, got.PayeeID, got.PayeeOrigin)
	}
}
