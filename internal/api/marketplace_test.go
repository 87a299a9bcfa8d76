package api

import (
	"encoding/base32"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

func TestMerchantSyncCanBeRepeated(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	sync := func(query, owner string, walletOpen bool, headers ...string) reply {
		profile := map[string]any{"mode": "POP-SOP", "self_after_sales": true, "wallet_open": walletOpen, "zone": "Asia/Shanghai", "currency": "CNY"}
		return w.send(asPlatform, "PUT", m1+query, map[string]any{"profile": profile, "owner": types.Operator{ID: owner, Phone: "+8613700137000"}}, headers...)
	}
	check := func() reply { return w.send(asAgent, "POST", m1+"/payouts:check", w.payoutOf("o1", "5.00")) }
	const replace = "?register_only=false"
	w.fails(sync("", "boss", false), 422, "MERCHANT_EXISTS")
	w.fails(sync(replace, "another", false), 422, "MERCHANT_EXISTS")
	w.want(check(), 200, nil)

	w.want(sync(replace, "boss", false, "Idempotency-Key", "closes"), 200, nil)
	w.want(check(), 422, nil)
	w.want(sync(replace, "boss", true), 200, nil)
	w.want(sync(replace, "boss", false, "Idempotency-Key", "closes"), 200, nil) // a late retry
	w.want(check(), 200, nil)
	var about types.Merchant
	if w.want(w.send(asPlatform, "GET", m1, nil), 200, &about); about.OwnerPhoneSince != nil {
		t.Errorf("a sync changed the owner's phone to %s", about.OwnerPhone)
	}
}

func TestNothingOfAFormerOwnerReadsOrPays(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	session, token := w.tokenIn(w.accept(w.invitation(asPlatform, "owner", ""), "boss")), w.issue("owner", "boss")
	link := w.invitation(session, "finance", "fred")
	var bot types.AutomatedAgentKey
	w.want(w.send(session, "POST", m1+"/automated-agents", types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(cny("50.00"))}}), 201, &bot)
	w.want(w.send(session, "POST", m1+"/webhooks", types.WebhookPut{Address: "https://boss.example/hooks"}), 201, nil)
	w.want(w.send(asPlatform, "POST", m1+"/webhooks", types.WebhookPut{Address: "https://market.example/hooks"}), 201, nil)
	var enrolment types.SecondFactorEnrolment
	w.want(w.send(session, "POST", m1+"/second-factor", types.SecondFactorEnrol{Verification: &types.Verification{Password: testPassword}}), 201, &enrolment)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(session, "POST", m1+"/second-factor:confirm", types.SecondFactorCode{Code: totp.Code(secret, clocktest.Now())}), 200, nil)
	asOwnerByRole := func(order string) {
		w.want(w.send(asPlatform, "POST", m1+"/payouts", w.payoutOf(order, "5.00"), "Amends-Actor", "owner", "Idempotency-Key", order), 201, nil)
	}
	asOwnerByRole("before")
	agent := w.issue("agent", "amy")

	li := types.Operator{ID: "li", Phone: "+8613700137000"}
	w.want(w.send("platform:m1:branch", "PUT", m1+"/owner", li), 403, nil)
	w.want(w.send(asPlatform, "PUT", m1+"/owner", types.Operator{ID: "boss", Phone: li.Phone}), 400, nil)
	w.tokensAre(200, session, token, bot.Key)
	w.want(w.send(asPlatform, "PUT", m1+"/owner", li), 200, nil)

	w.tokensAre(401, session, token, bot.Key)
	w.tokensAre(200, agent)
	w.fails(w.logIn("boss"), 422, "LOGIN_FAILED")
	w.fails(w.accept(link, "fred"), 422, "LINK_INVALID")
	// asOwner is like an identity provider's token, which Amends cannot revoke.
	for _, path := range []string{"", "/payouts", "/wallet", "/tasks", "/events", "/webhooks", "/members"} {
		w.want(w.send(asOwner, "GET", m1+path, nil), 403, nil)
	}
	w.want(w.send(asOwner, "POST", m1+"/webhooks", types.WebhookPut{Address: "https://boss.example/again"}), 403, nil)
	if p := w.refusedWith(w.send(asOwner, "POST", m1+"/payouts", w.payoutOf("late", "5000.00"), "Idempotency-Key", "late"), 403, "PERMISSION_MISSING"); len(p.Failures) != 1 {
		t.Errorf("the former owner learns %+v", p.Failures)
	}
	var hooks types.Webhooks
	if w.want(w.send(asPlatform, "GET", m1+"/webhooks", nil), 200, &hooks); len(hooks.Webhooks) != 1 || hooks.Webhooks[0].Address != "https://market.example/hooks" {
		t.Errorf("webhooks: %+v", hooks.Webhooks)
	}

	asOwnerByRole("after")
	export := string(w.want(w.send(asPlatform, "GET", m1+"/exports/"+w.exported(asPlatform, "m1", "payouts").ID+"/file", nil), 200, nil).body)
	for order, owner := range map[string]string{"before": "owner/boss", "after": "owner/li"} {
		isTheirs := func(row string) bool {
			return strings.Contains(row, strconv.Quote(order)) && strings.Contains(row, strconv.Quote(owner))
		}
		if !slices.ContainsFunc(strings.Split(export, "\n"), isTheirs) {
			t.Errorf("%s is not %s's in\n%s", order, owner, export)
		}
		var page types.Payouts
		w.want(w.send(asPlatform, "GET", m1+"/payouts?status=CANCELLED,AWAITING_SMS&requested_by="+owner, nil), 200, &page)
		if len(page.Payouts) != 1 || page.Payouts[0].OrderNo != order {
			t.Errorf("payouts of %s: %+v", owner, page.Payouts)
		}
	}

	var factor types.SecondFactor
	w.want(w.send(asPlatform, "PUT", m1+"/owner", types.Operator{ID: "boss", Phone: li.Phone}), 200, nil)
	if w.want(w.send(asOwner, "GET", m1+"/second-factor", nil), 200, &factor); factor.Enrolled {
		t.Error("the authenticator app has outlasted its owner")
	}
	w.tokensAre(401, session, token)
}

func TestBackendKeys(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.openAs("m2", "chief", "bob")
	issue := func(merchant string, abilities ...string) string {
		grant := types.AccessTokenIssue{Role: "platform", Merchant: merchant, Account: "backend", Abilities: strings.Join(abilities, ",")}
		return w.tokenIn(w.send(asPlatform, "POST", "/v1/tokens", grant))
	}
	key, own := issue("", access.ManageMerchants, access.HandleTasks), issue("m1", access.ManageMerchants, access.HandleTasks)

	no := w.paid("o1")
	complaint := types.DisputeOpen{Why: "too much"}
	w.fails(w.send(key, "POST", m1+"/payouts/"+no+"/disputes", complaint), 403, access.CodeActorForbidden)
	w.want(w.send(key, "POST", m1+"/payouts/"+no+"/disputes", complaint, "Amends-Actor", "owner"), 200, nil)
	recovers := map[string]any{"outcome": "upheld", "recovered": cny("1.00")}
	resolve := m1 + "/payouts/" + no + "/disputes/" + no + "-D1:resolve"
	w.fails(w.send(key, "POST", resolve, recovers, "Idempotency-Key", "a"), 403, access.CodeActorForbidden)
	w.fails(w.send(key, "POST", resolve, recovers, "Idempotency-Key", "b", "Amends-Actor", "owner"), 422, "ROLE_FORBIDDEN")
	w.want(w.send(key, "POST", resolve, map[string]any{"outcome": "dismissed"}, "Idempotency-Key", "c", "Amends-Actor", "owner"), 200, nil)

	for role, want := range map[string]int{"owner": 201, "finance": 403, "auditor": 403} {
		w.want(w.send(key, "POST", m1+"/members", types.MemberInvite{Role: role, Account: "boss"}), want, nil)
	}
	w.want(w.send(key, "POST", m1+"/members", types.MemberInvite{Role: "finance", Account: "fred"}, "Amends-Actor", "owner"), 403, nil)

	li := types.Operator{ID: "li", Phone: "+8613700137000"}
	w.want(w.send(own, "POST", m1+"/agents", li, "Amends-Actor", "owner"), 200, nil)
	w.want(w.send(own, "POST", "/v1/merchants/m2/agents", li, "Amends-Actor", "owner"), 404, nil)
	w.want(w.send(own, "GET", "/v1/merchants/m2/tasks", nil, "Amends-Actor", "owner"), 404, nil)
	for _, path := range []string{"/v1/tasks", "/v1/merchants"} {
		w.want(w.send(own, "GET", path, nil), 403, nil)
		w.want(w.send(key, "GET", path, nil), 200, nil)
	}
}

func TestOneTicketIsNotPaidTwiceUnnoticed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	ticket := func(external, reason, amount string) types.PayoutRequest {
		return types.PayoutRequest{OrderNo: "o1", External: external, Reason: reason, Money: cny(amount)}
	}
	w.order("o1")
	var first, second, dry types.PayoutReceipt
	w.want(w.send(asAgent, "POST", m1+"/payouts", ticket("AS-81", "shipping", "9.00"), "Idempotency-Key", "AS-81"), 201, &first)
	code, err := w.inbox.Code(t.Context(), "m1", first.PayoutNo)
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(asAgent, "POST", m1+"/payouts/"+first.PayoutNo+":confirm", types.Deed{Code: code}, "Idempotency-Key", "code"), 200, nil)
	w.process(domain.SubmitPayout{Payout: first.PayoutNo, Rail: "sandbox"}, "submit")
	w.process(domain.RecordPaid{Payout: first.PayoutNo, RailID: "r1"}, "paid")

	namesFirst := func(earlier []types.EarlierPayout) bool {
		return len(earlier) == 1 && earlier[0].PayoutNo == first.PayoutNo && len(earlier[0].Answers) > 0
	}
	w.order("o2")
	otherOrder := types.PayoutRequest{OrderNo: "o2", Reason: "other", Money: cny("10.00")}
	for _, request := range []types.PayoutRequest{ticket("AS-81", "other", "10.00"), ticket("", "other", "10.00"), otherOrder} {
		var p types.Problem
		w.want(w.send(asOwner, "POST", m1+"/payouts", request, "Idempotency-Key", "AS-81"), 422, &p)
		if p.Code != "IDEMPOTENCY_KEY_REUSED" || !namesFirst(p.EarlierPayouts) || !strings.Contains(p.Hint, first.PayoutNo) {
			t.Errorf("%+v gets %+v", request, p)
		}
	}
	answered := ticket("AS-81", "other", "10.00")
	answered.AdditionalTo = &[]string{first.PayoutNo}
	if r := w.send(asOwner, "POST", m1+"/payouts", answered, "Idempotency-Key", "AS-81"); strings.Contains(string(r.body), "earlier_payouts") {
		t.Errorf("a request that has answered is asked again: %s", r.body)
	}
	if r := w.send("agent:m1:stranger", "POST", m1+"/payouts", otherOrder, "Idempotency-Key", "AS-81"); strings.Contains(string(r.body), first.PayoutNo) {
		t.Errorf("somebody who may not read payouts learns %s", r.body)
	}
	for external, want := range map[string]bool{"AS-81": true, "AS-82": false, "": false} {
		dry = types.PayoutReceipt{}
		if w.want(w.send(asAgent, "POST", m1+"/payouts:check", ticket(external, "other", "10.00")), 200, &dry); namesFirst(dry.EarlierPayouts) != want {
			t.Errorf("a dry run for ticket %q lists %+v", external, dry.EarlierPayouts)
		}
	}

	w.want(w.send(asAgent, "POST", m1+"/payouts", ticket("AS-81", "other", "10.00"), "Idempotency-Key", "AS-81-2"), 201, &second)
	code, err = w.inbox.Code(t.Context(), "m1", second.PayoutNo)
	if err != nil {
		t.Fatal(err)
	}
	w.want(w.send(asAgent, "POST", m1+"/payouts/"+second.PayoutNo+":confirm", types.Deed{Code: code}, "Idempotency-Key", "code-2"), 200, nil)
	w.process(domain.SubmitPayout{Payout: second.PayoutNo, Rail: "sandbox"}, "submit-2")
	w.process(domain.RecordPaid{Payout: second.PayoutNo, RailID: "r2"}, "paid-2")
	var list types.Tasks
	w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &list)
	if len(list.Tasks) != 1 || list.Tasks[0].Kind != "review" || list.Tasks[0].PayoutNo != second.PayoutNo || list.Tasks[0].SameExternal != first.PayoutNo {
		t.Errorf("the owner's To do: %+v", list.Tasks)
	}
}

func TestLeavingWarnsOfWhatIsOutstanding(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	leave := func(method, path string, body any, status int) *types.Outstanding {
		t.Helper()
		var out types.Changed
		by := map[string]string{"DELETE": asOwner, "POST": asPlatform}[method]
		w.want(w.send(by, method, m1+path, body, "Idempotency-Key", path+w.tail()), status, &out)
		if slices.Contains(out.Warnings, types.WarningWorkOutstanding) != (out.Outstanding != nil) {
			t.Errorf("%s: %+v", path, out)
		}
		return out.Outstanding
	}
	if left := leave("DELETE", "/service?dry_run=true", nil, 200); left != nil {
		t.Errorf("a merchant without payouts leaves %+v", left)
	}
	w.want(w.send(asOwner, "POST", m1+"/payouts/"+w.paid("disputed")+"/disputes", types.DisputeOpen{Why: "too much"}), 200, nil)
	w.process(domain.RecordFailed{Payout: w.submitted("failed", "sandbox"), Code: "ACCOUNT_CLOSED"}, "fails")
	w.want(w.send(asAgent, "POST", m1+"/payouts", w.payoutOf("open", "5.00"), "Idempotency-Key", "open"), 201, nil)
	total := func(n int, amount string) types.OutstandingTotal {
		return types.OutstandingTotal{Count: n, Money: cny(amount)}
	}
	want := types.Outstanding{OpenPayouts: total(1, "5.00"), Unpaid: total(1, "12.30"), OpenCases: total(1, "12.30")}
	if left := leave("DELETE", "/service?dry_run=true", nil, 200); left == nil || *left != want {
		t.Errorf("a dry run: %+v", left)
	}
	want.OpenPayouts, want.Unpaid = total(0, "0.00"), total(2, "17.30")
	if left := leave("DELETE", "/service", nil, 200); left == nil || *left != want {
		t.Errorf("closing: %+v", left)
	}
	if left := leave("POST", "/wallet/debits", types.Movement{Money: cny("987.69"), Reference: "most"}, 201); left != nil {
		t.Errorf("a debit that leaves money: %+v", left)
	}
	if left := leave("POST", "/wallet/debits", types.Movement{Money: cny("0.01"), Reference: "rest"}, 201); left == nil || *left != want {
		t.Errorf("emptying the wallet: %+v", left)
	}
}
