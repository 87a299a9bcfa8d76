package api

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/ledger"
)

func testClaimURL(_, payout string, number int) string {
	return fmt.Sprintf("https://pay.example/claim/%s-%d", payout, number)
}

// unclaimed is an agent's payout that waits for its customer's account.
func (w *world) unclaimed(toStaff bool) (no string) {
	w.t.Helper()
	limit := domain.Money{Minor: 10_00, Currency: "CNY"}
	w.must(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(domain.Policy{SMSExemptMax: &limit, ClaimLinksToStaff: toStaff}))
	w.give(domain.Actor{Role: domain.RoleOwner}, "exempt", domain.SetSMSExemption{Max: limit})
	terms := domain.PayoutTerms{Money: domain.Money{Minor: 5_00, Currency: "CNY"}, Reason: "shipping", Entry: "api", Claim: domain.ClaimAccount}
	return w.give(domain.Actor{Role: domain.RoleAgent, ID: "amy"}, fmt.Sprint("unclaimed", toStaff), domain.RequestPayout{PayoutTerms: terms}).Payout()
}

func (w *world) give(by domain.Actor, key string, c domain.Command) ledger.Receipt {
	w.t.Helper()
	receipt, err := w.ledger.Do(w.t.Context(), ledger.Request{Merchant: "m1", Key: key, Actor: by, Command: c})
	if err != nil || receipt.Refusal() != nil {
		w.t.Fatalf("%T: %v %+v", c, err, receipt)
	}
	return receipt
}

func TestClaimLinks(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	no := w.unclaimed(false)
	at := m1 + "/payouts/" + no
	var link types.ClaimLink
	got := w.send(asPlatform, "GET", at+"/claim-link", nil)
	if w.want(got, 200, &link); link.URL != testClaimURL("m1", no, 1) || link.ExpiresAt == nil || got.Header.Get("Cache-Control") != "private, no-store" {
		t.Errorf("the platform gets %+v with headers %v", link, got.Header)
	}
	w.want(w.send(asOwner, "GET", at+"/claim-link", nil), 403, nil)
	var problem types.Problem
	if w.want(w.send(asOwner, "POST", at+":show-link", nil, "Idempotency-Key", "show"), 422, &problem); problem.Code != string(domain.RuleClaimLinkForbidden) {
		t.Errorf("the owner is refused with %s", problem.Code)
	}

	w.must(asAgent, "POST", at+":revoke-link", nil)
	w.want(w.send(asPlatform, "GET", at+"/claim-link", nil), 404, nil)
	var revoked types.Tasks
	if w.want(w.send(asAgent, "GET", m1+"/tasks", nil), 200, &revoked); revoked.Yours != 1 || revoked.Tasks[0].Detail != "revoked" {
		t.Errorf("after revoking, the tasks are %+v", revoked.Tasks)
	}
	reissued := w.must(asAgent, "POST", at+":reissue-link", nil)
	if w.want(w.send(asPlatform, "GET", at+"/claim-link", nil), 200, &link); link.URL != testClaimURL("m1", no, 2) {
		t.Errorf("after reissuing, the link is %s", link.URL)
	}

	var record types.Payout
	var tasks types.Tasks
	fresh := "?min_position=" + reissued.Header.Get("Ledger-Position")
	answers := []reply{reissued, w.send(asAgent, "GET", at+fresh, nil), w.send(asAgent, "GET", m1+"/tasks"+fresh, nil), w.send(asOwner, "GET", at+"/events"+fresh, nil)}
	w.want(answers[1], 200, &record)
	w.want(answers[2], 200, &tasks)
	if record.Status != "AUTHORIZED" || record.Claim != types.ClaimRequired || record.Waiting.For != "claim" || !record.Waiting.Until.Equal(*link.ExpiresAt) {
		t.Errorf("the record is %+v, waiting for %+v", record, record.Waiting)
	}
	if len(tasks.Tasks) != 1 || tasks.Tasks[0].Kind != "claim" || !tasks.Tasks[0].Until.Equal(*link.ExpiresAt) {
		t.Errorf("the tasks are %+v", tasks.Tasks)
	}
	for _, r := range answers {
		if bytes.Contains(r.body, []byte("pay.example")) {
			t.Errorf("staff can read the link in %s", r.body)
		}
	}
}

func TestAdministratorsSeeLinksOnTheRecord(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	at := m1 + "/payouts/" + w.unclaimed(false)
	var invited struct{ Code string }
	w.want(w.send(asPlatform, "POST", "/v1/members", map[string]string{"role": "platform", "account": "wen"}), 201, &invited)
	for i, caller := range []string{asPlatform, w.tokenIn(w.accept(invited.Code, "wen"))} {
		w.want(w.send(caller, "GET", at+"/claim-link", nil), 200, nil)
		var record types.Payout
		if w.want(w.send(asOwner, "GET", at, nil), 200, &record); record.ClaimLink.Shown != (i == 1) {
			t.Errorf("after reader %d, the link is %+v", i, record.ClaimLink)
		}
	}
}

func TestOwnersCannotStopTheDeliveryOfLinks(t *testing.T) {
	t.Parallel()
	const path, address = m1 + "/webhooks", "https://market.example/links"
	var shared Options                      // several nodes have one list of endpoints
	w := newWorldWith(t, func(o *Options) { // the sender does not run: nobody is called
		if shared.Webhooks == nil {
			hooks, err := webhooks.Open(t.Context(), webhooks.Options{
				Clock: clocktest.Clock{},
				Store: o.Store, File: ":memory:", Key: make([]byte, 32), ClaimAddress: address, ClaimURL: testClaimURL,
			})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { hooks.Close() })
			shared.Webhooks = hooks
		}
		o.Webhooks = shared.Webhooks
	})
	w.open()
	var own, links types.Webhook
	for i := range webhooks.MaxEach {
		w.want(w.send(asOwner, "POST", path, types.WebhookPut{Address: fmt.Sprint("https://shop.example/", i)}), 201, &own)
	}
	w.want(w.send(asOwner, "POST", path, types.WebhookPut{Address: " " + address}), 403, nil)
	w.want(w.send(asOwner, "PUT", path+"/"+own.ID, types.WebhookPut{Address: address}), 403, nil)
	w.want(w.send(asPlatform, "POST", path, types.WebhookPut{Address: address}), 201, &links)
	at := path + "/" + links.ID
	w.want(w.send(asOwner, "PUT", at, types.WebhookPut{Address: "https://shop.example/links"}), 403, nil)
	w.want(w.send(asOwner, "POST", at+":renew", nil), 403, nil)
	w.want(w.send(asOwner, "POST", at+":replay", nil), 403, nil)
	w.want(w.send(asOwner, "DELETE", at, nil), 403, nil)
	w.want(w.send(asPlatform, "DELETE", at, nil), 204, nil)
}

func TestClaimLinksWhileDisabled(t *testing.T) {
	t.Parallel()
	w := newWorldWith(t, func(o *Options) { o.ClaimURL = nil })
	w.open()
	no := w.unclaimed(true)
	at, before := m1+"/payouts/"+no, w.tail()
	for _, r := range []reply{
		w.send(asPlatform, "GET", at+"/claim-link", nil),
		w.send(asOwner, "POST", at+":show-link", nil, "Idempotency-Key", "show"),
		w.send(asOwner, "POST", at+":reissue-link", nil, "Idempotency-Key", "reissue"),
	} {
		var problem types.Problem
		if w.want(r, 409, &problem); problem.Code != "CLAIMS_DISABLED" {
			t.Errorf("refused with %s", problem.Code)
		}
	}
	if after := w.tail(); after != before {
		t.Errorf("the log grew from %s to %s", before, after)
	}
	w.must(asOwner, "POST", at+":revoke-link", nil)
}

// A provider's reports are matched with the transfer that they name.
func TestCallbacksOfCorrectedAccounts(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	no, customer := w.unclaimed(false), domain.Actor{Role: domain.RoleCustomer}
	report := func(reference, outcome string) types.Payout {
		t.Helper()
		r := w.must("processor::sandbox", "POST", "/v1/rails/sandbox/callbacks", types.RailCallback{Reference: reference, Outcome: outcome, Money: cny("5.00")})
		var record types.Payout
		w.want(w.send(asOwner, "GET", m1+"/payouts/"+no, nil), 200, &record)
		if r.StatusCode != 200 {
			t.Fatalf("%s %s: %s", reference, outcome, r.body)
		}
		return record
	}
	submit := func(transfer int) {
		w.give(customer, fmt.Sprint("claim", transfer), domain.ClaimPayout{Payout: no, Link: 1, Transfer: transfer, Rail: "sandbox"})
		w.process(domain.SubmitPayout{Payout: no, Rail: "sandbox"}, fmt.Sprint("submit", transfer))
	}
	submit(1)
	if r := report(no, "failed"); r.Status != "AUTHORIZED" || r.Claim != types.ClaimRequired {
		t.Errorf("after the rejection: %s, claim %s", r.Status, r.Claim)
	}
	submit(2)
	if r := report(no, "failed"); r.Status != "SUBMITTED" {
		t.Errorf("a repeated report about the first transfer makes the payout %s", r.Status)
	}
	if r := report(no+"R2", "paid"); r.Status != "PAID" || r.RailRef != no+"R2" {
		t.Errorf("after the second transfer: %s under %s", r.Status, r.RailRef)
	}
	w.give(customer, "dispute", domain.OpenDispute{Payout: no})
	var tasks types.Tasks
	if w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &tasks); len(tasks.Tasks) != 1 || tasks.Tasks[0].OpenedBy != "customer" {
		t.Errorf("the tasks are %+v", tasks.Tasks)
	}
}

func TestRemovingALoginReplacesTheLinksThatItSaw(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	seen, unseen := w.unclaimed(false), w.unclaimed(true)
	var invited struct{ Code string }
	w.want(w.send(asPlatform, "POST", "/v1/members", map[string]string{"role": "platform", "account": "wen"}), 201, &invited)
	w.want(w.send(w.tokenIn(w.accept(invited.Code, "wen")), "GET", m1+"/payouts/"+seen+"/claim-link", nil), 200, nil)
	w.must(asAgent, "POST", m1+"/payouts/"+unseen+":show-link", nil)
	w.want(w.send(asPlatform, "POST", "/v1/members", map[string]string{"role": "platform", "account": "yan"}), 201, &invited)
	w.want(w.send(w.tokenIn(w.accept(invited.Code, "yan")), "DELETE", "/v1/members/platform/wen", nil), 204, nil)
	for no, number := range map[string]int{seen: 2, unseen: 1} {
		var link types.ClaimLink
		if w.want(w.send(asPlatform, "GET", m1+"/payouts/"+no+"/claim-link", nil), 200, &link); link.URL != testClaimURL("m1", no, number) {
			t.Errorf("got the link %s, want number %d", link.URL, number)
		}
	}
}

func TestRevokingATokenReplacesTheLinksThatItsAccountSaw(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	seen, unseen := w.unclaimed(false), w.unclaimed(true)
	var issued types.AccessToken
	w.want(w.send(asPlatform, "POST", "/v1/tokens", map[string]string{"role": "agent", "account": "amy", "merchant": "m1"}), 201, &issued)
	w.must(asAgent, "POST", m1+"/payouts/"+seen+":show-link", nil)
	w.want(w.send(asPlatform, "DELETE", "/v1/tokens/"+issued.ID, nil), 204, nil)
	for no, number := range map[string]int{seen: 2, unseen: 1} {
		var link types.ClaimLink
		if w.want(w.send(asPlatform, "GET", m1+"/payouts/"+no+"/claim-link", nil), 200, &link); link.URL != testClaimURL("m1", no, number) {
			t.Errorf("got the link %s, want number %d", link.URL, number)
		}
	}
}
