package api

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	messages "github.com/amends-ledger/amends/internal/text/texts"
)

func TestLiftedStopsAreReported(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const profile = `{"profile":{"mode":"POP-SOP","self_after_sales":true,"wallet_open":true,"zone":"Asia/Shanghai","currency":"CNY"}}`
	for i, step := range []struct {
		by, method, path string
		body             any
		lifts            bool
	}{
		{asOwner, "PUT", "/quotas/amy", `{"daily_count":5}`, false},
		{asOwner, "POST", "/quotas/amy:disable", nil, false},
		{asOwner, "PUT", "/quotas/amy", `{"daily_count":4,"keep_disabled":true}`, false},
		{asOwner, "PATCH", "/quotas/amy", `{"suggested":true,"keep_disabled":true}`, false},
		{asOwner, "PUT", "/quotas/amy", `{"daily_count":3}`, false},
		{asOwner, "PUT", "/quotas/amy", `{"daily_count":3,"keep_disabled":false}`, true},
		{asOwner, "POST", "/quotas/amy:disable", nil, false},
		{asOwner, "PATCH", "/quotas/amy", `{"daily_count":2,"keep_disabled":false}`, true},
		{asOwner, "POST", "/agents", `{"id":"dan","phone":"+8613900139002"}`, false},
		{asOwner, "DELETE", "/quotas/amy", nil, false},
		{asOwner, "PUT", "/quotas/dan", `{"daily_count":2}`, false},
		{asOwner, "PATCH", "/quotas/amy", `{"daily_count":2,"keep_disabled":false}`, true},
		{asOwner, "PATCH", "/quotas/amy", `{"daily_count":1}`, false},
		{asOwner, "DELETE", "/agents/dan", nil, false},
		{asOwner, "POST", "/agents", `{"id":"dan","phone":"+8613900139002"}`, true},
		{asOwner, "PUT", "/service", `{"agreement":"1"}`, false},
		{asOwner, "DELETE", "/service", nil, false},
		{asOwner, "PUT", "/service", `{"agreement":"1"}`, true},
		{asPlatform, "PUT", "?register_only=false", profile, false},
		{asPlatform, "PATCH", "", `{"wallet_open":false}`, false},
		{asPlatform, "PATCH", "", `{"name":"Tea"}`, false},
		{asPlatform, "PUT", "?register_only=false", profile, true},
	} {
		for attempt := range 2 { // the first response may be lost
			var changed types.Changed
			w.want(w.send(step.by, step.method, m1+step.path, step.body, "Idempotency-Key", "step-"+strconv.Itoa(i)), 200, &changed)
			if slices.Contains(changed.Warnings, types.WarningStopLifted) != step.lifts {
				t.Errorf("step %d, attempt %d, %s %s: warnings %v", i, attempt, step.method, step.path, changed.Warnings)
			}
		}
	}
}

func (w *world) backendKey(merchant string) (key types.AccessToken) {
	grant := types.AccessTokenIssue{Role: "platform", Merchant: merchant, Account: "backend", Abilities: "manage-merchants,request-payouts,write-orders"}
	w.want(w.send(asPlatform, "POST", "/v1/tokens", grant), 201, &key)
	return key
}

func TestShopsKeyCannotLiftItsSuspension(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	own := w.backendKey("m1").Token
	for _, lifter := range []string{w.backendKey("").Token, w.issue("platform", "branch")} {
		w.want(w.send(own, "POST", m1+"/suspension", nil), 200, nil)
		w.fails(w.send(own, "POST", m1+"/reinstatement", nil), 403, "ROLE_FORBIDDEN")
		w.want(w.send(own, "POST", m1+"/service:resume", nil, "Amends-Actor", "owner"), 422, nil)
		w.want(w.send(lifter, "POST", m1+"/reinstatement", nil), 200, nil)
	}
}

func TestStopsSpareOtherShops(t *testing.T) {
	t.Parallel()
	const m2 = "/v1/merchants/m2"
	w := newWorld(t)
	w.open()
	w.openAs("m2", "boss", "amy") // the same IDs, and the same login
	w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "boss"))
	old, next, own := w.backendKey(""), w.backendKey(""), w.backendKey("m2")
	var link types.Invitation
	w.want(w.send(old.Token, "POST", m2+"/members", types.MemberInvite{Role: "owner"}), 201, &link)
	session := w.tokenIn(w.accept(link.Code, "boss"))
	request := func(order, token string, headers ...string) string {
		w.want(w.send(asPlatform, "PUT", m2+"/orders/"+order, types.OrderFacts{State: "completed", Customer: order, Total: cny("300.00")}), 204, nil)
		var receipt types.PayoutReceipt
		body := types.PayoutRequest{OrderNo: order, Reason: "shipping", Money: cny("5.00")}
		w.want(w.send(token, "POST", m2+"/payouts", body, append(headers, "Idempotency-Key", order)...), 201, &receipt)
		return receipt.PayoutNo
	}
	waiting := request("a", old.Token, "Amends-Actor", "owner/boss")
	for by, want := range map[string]bool{asPlatform: true, asOwner: false} {
		if got := string(w.want(w.send(by, "GET", m1+"/members?leaving=owner/boss", nil), 200, nil).body); strings.Contains(got, "--merchant m2") != want {
			t.Errorf("%s learns %s", by, got)
		}
	}

	w.want(w.send(asPlatform, "DELETE", "/v1/tokens/"+old.ID, nil), 204, nil)
	w.want(w.send(next.Token, "PUT", m1+"/owner", types.Operator{ID: "li", Phone: "+8613700137000"}), 200, nil)
	code, err := w.inbox.Code(t.Context(), "m2", waiting)
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(next.Token, "POST", m2+"/payouts/"+waiting+":confirm", types.Deed{Code: code}, "Idempotency-Key", "code", "Amends-Actor", "owner/boss"), 200, nil)
	request("b", next.Token, "Amends-Actor", "agent/amy")
	request("c", own.Token, "Amends-Actor", "agent/amy")
	request("d", session)
}

func TestApprovingARemovedAgentsRequestSaysWhatToDo(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	approval := m1 + "/payouts/" + w.newPayout("o1", "150.00") + ":approve"
	advice := messages.In("en").Say("payment.removed", "who", "amy")
	refusal := func(key string) types.Problem {
		return w.refusedWith(w.send(asOwner, "POST", approval, `{}`, "Idempotency-Key", key), 403, "PERMISSION_MISSING")
	}
	w.must(asOwner, "PATCH", m1+"/agents/amy", `{"permissions":[]}`)
	if p := refusal("revoked"); p.Hint == advice {
		t.Errorf("an agent who stays is called removed: %+v", p)
	}
	w.must(asOwner, "DELETE", m1+"/agents/amy", nil)
	if p := refusal("removed"); p.Hint != advice || p.Failures[0].Try != advice {
		t.Errorf("got %+v, want the hint %q", p, advice)
	}
}
