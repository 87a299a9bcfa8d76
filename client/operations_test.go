package client_test

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// covered are the tags of the OpenAPI document whose every operation is a method here.
var covered = []string{
	"payouts", "merchants", "service", "agents", "quotas", "policies", "sms-exemption", "wallet", "orders", "disputes", "events",
	"exports", "statements", "audit", "rails", "second-factor", "statistics", "users", "webhooks",
}

// seen notes which operations of a server are called.
type seen struct {
	next  http.RoundTripper
	mu    sync.Mutex
	paths map[string]bool // METHOD path
}

func (s *seen) RoundTrip(r *http.Request) (*http.Response, error) {
	s.mu.Lock()
	s.paths[r.Method+" "+r.URL.EscapedPath()] = true
	s.mu.Unlock()
	return s.next.RoundTrip(r)
}

// Every operation is called, on a real server, and does what it says.
func TestOperations(t *testing.T) {
	t.Parallel()
	w := opened(t)
	ctx, log := t.Context(), &seen{next: w.http.Client().Transport, paths: map[string]bool{}}
	as := func(token client.Token) *client.Client {
		c, err := client.New(w.http.URL, client.Options{Tokens: token, Transport: log, Patience: poll.Timeout})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	market, boss, amy := as(platform), as(owner).Merchant("m1"), as(agent).Merchant("m1")
	merchant(ctx, t, w, market, boss)
	payouts(ctx, t, w, boss, amy, market.Merchant("m1"))
	money(ctx, t, market.Merchant("m1"), boss)
	_, err := as(owner).AllMerchants().WalletPage(ctx, client.Page{})
	equal(t, client.IsNotFound(err), true)
	house(ctx, t, boss, market)
	feeds(ctx, t, market, boss)
	attachments(ctx, t, boss) // before reports erases the customer
	reports(ctx, t, w, market, boss, as(auditor))
	audits(ctx, t, market, boss)
	operate(ctx, t, market, as(auditor))
	evidence(ctx, t, boss, as(auditor))
	hooks(ctx, t, boss, market.Merchant("m1"))
	factor(ctx, t, boss, as, market.Merchant("m1"))
	logins(ctx, t, as)
	lostPayouts(ctx, t, market)
	claimLinks(ctx, t, market.Merchant("m1"), boss)

	document := w.server.OpenAPI()
	for path, item := range document.Paths {
		pattern := regexp.MustCompile("^" + regexp.MustCompile(`\\\{[a-z]+\\\}`).ReplaceAllString(regexp.QuoteMeta(path), "[^/:]+") + "$")
		for method, op := range map[string]any{"GET": item.Get, "PUT": item.Put, "POST": item.Post, "PATCH": item.Patch, "DELETE": item.Delete} {
			text, err := json.Marshal(op)
			if err != nil {
				t.Fatal(err)
			}
			var o struct {
				ID   string   `json:"operationId"`
				Tags []string `json:"tags"`
			}
			if err := json.Unmarshal(text, &o); err != nil || o.ID == "" || !slices.ContainsFunc(o.Tags, func(tag string) bool { return slices.Contains(covered, tag) }) {
				continue
			}
			called := slices.ContainsFunc(slices.Collect(maps.Keys(log.paths)), func(call string) bool {
				m, at, _ := strings.Cut(call, " ")
				return m == method && pattern.MatchString(at)
			})
			if !called {
				t.Errorf("%s (%s %s): no method of this package calls it", o.ID, method, path)
			}
		}
	}
}

func merchant(ctx context.Context, t *testing.T, w *world, market *client.Client, boss client.Merchant) {
	t.Helper()
	m := market.Merchant("m2")
	policy := testpolicy.JSON(testpolicy.Plain("CNY"))
	took(market.PublishPolicy(ctx, "other", policy))(t)
	published, err := market.Policy(ctx, "other")
	must(t, err)
	equal(t, published.Version, 1)
	profile := types.MerchantProfile{Zone: "Europe/London", Currency: "CNY", Policy: "standard"}
	took(m.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "chief", Phone: "+447700900123"}}))(t)
	name := "second"
	last := took(m.Change(ctx, types.MerchantPatch{Name: &name}))(t)
	took(m.Invite(ctx, "pilot"))(t)
	equal(t, took(m.Suspend(ctx, "fake orders"))(t).Value.Events[0].Type, "MerchantSuspended")
	equal(t, took(m.Reinstate(ctx, "cleared"))(t).Value.Events[0].Type, "MerchantReinstated")
	of, err := m.Get(ctx)
	must(t, err)
	equal(t, of.Profile.Name+" "+of.Owner+" "+of.Service.State, "second chief none")
	names := ""
	for b, err := range market.Merchants(ctx, client.MinPosition(last.Position)) {
		must(t, err)
		names += b.Merchant + " "
	}
	equal(t, names, "m1 m2 ")
	found, err := market.FindMerchants(ctx, client.MerchantFilter{Search: "Sec", Service: "none"}, client.Page{})
	must(t, err)
	equal(t, len(found.Merchants), 1)
	equal(t, found.Merchants[0].Merchant+" "+found.Merchants[0].Name, "m2 second")
	setup, err := market.Setup(ctx, "m2")
	must(t, err)
	equal(t, setup.Steps[1], types.SetupStep{Step: "merchant", Done: true})
	queue, err := market.Queue(ctx, "approval", client.Page{})
	must(t, err)
	equal(t, len(queue.Tasks), 0)
	listed, err := market.Policies(ctx)
	must(t, err)
	equal(t, listed.Policies[0].Name, "other")
	versions, err := market.PolicyVersions(ctx, "other")
	must(t, err)
	equal(t, versions.Policies[0].PublishedBy, "platform/market")
	under, err := boss.Policy(ctx)
	must(t, err)
	equal(t, under.Name, "standard")
	service, err := boss.Service(ctx)
	must(t, err)
	equal(t, service.State+" "+service.Agreement, "open 1")
	text, err := market.Agreement(ctx, "1")
	must(t, err)
	equal(t, strings.HasPrefix(text.Text, "# Agreement"), true)
	if _, err := w.as(foreign).Merchant("m1").Get(ctx); !client.IsNotFound(err) {
		t.Errorf("a foreign merchant: %v", err)
	}
}

func payouts(ctx context.Context, t *testing.T, w *world, boss, amy, market client.Merchant) {
	t.Helper()
	checked, err := amy.CheckPayout(ctx, shipping("o1", "12.30"))
	must(t, err)
	equal(t, checked.DryRun, true)
	limits, err := amy.PayoutLimits(ctx, "o1", "")
	must(t, err)
	equal(t, len(limits.Obstacles) == 0 && len(limits.Amounts) > 0, true)
	asked := took(amy.RequestPayout(ctx, shipping("o1", "12.30")))(t)
	no := asked.Value.PayoutNo
	_, err = amy.Resend(ctx, no)
	equal(t, client.IsRefusal(err), true) // too soon
	code, err := w.code(ctx, no)
	must(t, err)
	wrong := "000000"
	if code == wrong {
		wrong = "111111"
	}
	_, err = amy.Confirm(ctx, no, wrong)
	equal(t, problem(t, err).Code, "SMS_WRONG")
	confirmed := took(amy.ConfirmSMS(ctx, no, code))(t)
	paid := paidOut(ctx, t, boss, no, confirmed.Position)
	equal(t, paid.Money, cny("12.30"))
	events, err := boss.PayoutEvents(ctx, no, client.MinPosition(paid.Position))
	must(t, err)
	equal(t, events.Events[0].Type, "PayoutRequested")
	dispute := took(boss.OpenDispute(ctx, no, "not theirs"))(t)
	caseID := client.DisputeOf(dispute.Value)
	replied := took(boss.ReplyToDispute(ctx, no, caseID, types.DisputeReply{Text: "it was sent"}))(t)
	shown, err := boss.Dispute(ctx, caseID, client.MinPosition(replied.Position))
	must(t, err)
	equal(t, shown.History[1].Text, "it was sent")
	document, err := boss.DisputeDocument(ctx, caseID, true)
	must(t, err)
	equal(t, strings.Contains(string(document), "it was sent"), true)
	queue, err := boss.DisputesPage(ctx, client.DisputeFilter{State: "open", Kind: "other", Payout: no}, client.Page{})
	must(t, err)
	equal(t, queue.Disputes[0].Dispute, caseID)
	tasks, err := boss.Tasks(ctx, client.MinPosition(dispute.Position))
	must(t, err)
	equal(t, tasks.Tasks[0].Kind+" "+tasks.Tasks[0].PayoutNo, "dispute "+no)
	took(market.ResolveDispute(ctx, no, caseID, types.DisputeResolve{Outcome: "dismissed"}))(t)
	_, tooMuch := market.RecordRecovery(ctx, no, types.Recovered{Money: cny("99.00")})
	equal(t, problem(t, tooMuch).Code, "INVALID_REQUEST")

	second := took(amy.RequestPayout(ctx, shipping("o2", "3.00")))(t)
	cancelled := took(amy.Cancel(ctx, second.Value.PayoutNo, "typo"))(t)
	equal(t, cancelled.Value.Status, "CANCELLED")
	_, err = boss.Approve(ctx, no, "")
	equal(t, client.IsRefusal(err), true) // it waits for nobody
	_, err = boss.Reject(ctx, no, "")
	equal(t, client.IsRefusal(err), true)
	batch := took(amy.Batch(ctx, []types.BatchRequest{{PayoutRequest: shipping("o3", "2.00")}}))(t)
	alone := []string{batch.Value[0].PayoutNo}
	stands, err := amy.BatchStands(ctx, batch.Key, 1, client.MinPosition(batch.Position))
	must(t, err)
	equal(t, stands.Payouts[0].PayoutNo, alone[0])
	judged, err := amy.CheckBatch(ctx, []types.BatchRequest{{PayoutRequest: shipping("none", "2.00")}})
	must(t, err)
	equal(t, judged[0].Problem.Code, "ORDER_MISSING")
	_, err = amy.ResendAll(ctx, alone)
	equal(t, problem(t, err).Code, "SMS_RESEND_TOO_SOON")
	_, err = amy.ConfirmAll(ctx, append(alone, second.Value.PayoutNo), "000000")
	void := problem(t, err) // it is for one alone
	equal(t, void.Code, "SMS_VOID")
	got := ""
	for p, err := range amy.Payouts(ctx, client.PayoutFilter{Reasons: []string{"shipping"}, Agent: "amy"}, client.MinPosition(void.Position)) {
		must(t, err)
		got += p.OrderNo + " " + p.Status + ", "
	}
	equal(t, got, "o3 AWAITING_SMS, o2 CANCELLED, o1 PAID, ")
	for customer, rows := range map[string]int{"Buyer-o1": 1, "somebody else": 0} {
		page, err := amy.PayoutsPage(ctx, client.PayoutFilter{Customer: customer}, client.Page{})
		must(t, err)
		equal(t, len(page.Payouts), rows)
	}
	page, err := amy.PayoutsPage(ctx, client.PayoutFilter{}, client.Page{Limit: 1})
	must(t, err)
	next, err := amy.PayoutsPage(ctx, client.PayoutFilter{}, client.Page{Limit: 1, Cursor: page.Next})
	must(t, err)
	equal(t, page.Payouts[0].OrderNo+next.Payouts[0].OrderNo, "o3o2")
}

// paidOut waits for the rail.
func paidOut(ctx context.Context, t *testing.T, m client.Merchant, no string, position int64) (p types.Payout) {
	t.Helper()
	poll.Until(t, "the payout is paid", func() bool {
		var err error
		p, err = m.Payout(ctx, no, client.MinPosition(position))
		must(t, err)
		return p.Status == "PAID"
	})
	return p
}

func money(ctx context.Context, t *testing.T, market, boss client.Merchant) {
	t.Helper()
	of := types.Movement{Money: cny("5.00"), Reference: "bank-9"}
	took(market.Credit(ctx, of))(t)
	took(market.Debit(ctx, of))(t)
	took(market.Credit(ctx, types.Movement{Money: cny("70.00"), Reference: "bank-10"}))(t)
	took(market.ReverseTopUp(ctx, types.Reversal{Money: cny("70.00"), Reference: "bank-10", Why: "mistyped"}))(t)
	took(market.Adjust(ctx, types.Adjustment{Category: "fee", Money: cny("0.10"), Reference: "fee-1"}))(t)
	took(market.Adjust(ctx, types.Adjustment{Category: "fee_refund", Money: cny("0.10"), Reference: "fee-1"}))(t)
	period, err := boss.WalletPeriod(ctx, client.Days{Month: "2001-01"})
	must(t, err)
	equal(t, period.Closing.Total, types.Sum(cny("0.00")))
	took(market.RecordArrears(ctx, of))(t)
	last := took(market.ClearArrears(ctx, "paid-1"))(t)
	wallet, err := boss.Wallet(ctx, client.MinPosition(last.Position))
	must(t, err)
	equal(t, wallet.Balances[0].Credited.Amount+" "+wallet.Balances[0].Debited.Amount, "1075.10 75.10")
	got := ""
	for e, err := range boss.WalletEntries(ctx, client.EntryFilter{Kinds: []string{"credit", "debit"}}) {
		must(t, err)
		got += e.Kind + " " + e.Money.Amount + ", "
	}
	equal(t, got, "credit 0.10, debit 0.10, debit 70.00, credit 70.00, debit 5.00, credit 5.00, credit 1000.00, ")
	refund := took(market.ObserveRefund(ctx, "o1", types.Refund{Money: cny("1.00"), Reference: "r-1"}))(t)
	unknown := took(market.ObserveRefund(ctx, "o9", types.Refund{Money: cny("20.00"), Reference: "r-9"}))(t)
	equal(t, unknown.Value.Warnings[0], types.WarningRefundOrderUnknown)
	reversed := took(market.CorrectRefund(ctx, "o9", types.RefundCorrection{Money: cny("0.00"), Reference: "r-9"}))(t)
	equal(t, reversed.Value.Events[0].Type, "RefundCorrected")
	packet := types.PaidElsewhereRequest{Money: cny("1.00"), External: "packet"}
	equal(t, took(market.RecordPaidElsewhere(ctx, "o9", packet))(t).Value.Events[0].Type, "PaidElsewhereRecorded")
	withdrawn := took(market.WithdrawPaidElsewhere(ctx, "o9", domain.ElsewhereNo("packet")))(t)
	equal(t, withdrawn.Value.Events[0].Type, "PaidElsewhereWithdrawn")
	past := types.PaidElsewhereBatch{Rows: []types.PaidElsewhereRow{{OrderNo: "o9", PaidElsewhereRequest: packet}}}
	wouldBe, err := market.CheckPaidElsewhere(ctx, past)
	must(t, err)
	imported, err := market.BatchPaidElsewhere(ctx, past)
	must(t, err)
	equal(t, wouldBe.Rows[0].Changed && imported.Rows[0].Changed, true)
	_, err = boss.InformCustomer(ctx, "PNOSUCHPAYOUT")
	equal(t, err != nil, true)
	reviewed := took(boss.ReviewRefund(ctx, types.RefundReview{OrderNo: "o1", Refunded: cny("1.00")}))(t)
	equal(t, reviewed.Value.Events[0].Type, "RefundReviewed")
	must(t, market.PutOrder(ctx, "o9", types.OrderFacts{State: "completed", Total: cny("10.00")}))
	stored, err := market.PutOrders(ctx, []types.OrderPut{
		{OrderNo: "o9", OrderFacts: types.OrderFacts{Total: cny("11.00"), Customer: "li"}}, {OrderNo: "o10", OrderFacts: types.OrderFacts{Total: cny("12.00"), Customer: "wu"}},
	})
	must(t, err)
	equal(t, stored, types.OrdersStored{Added: 1, Replaced: 1, Raised: 1, FirstRaised: "o9"})
	tried, err := market.CheckOrders(ctx, []types.OrderPut{{OrderNo: "o9", OrderFacts: types.OrderFacts{Total: cny("9.00")}}})
	must(t, err)
	equal(t, (*tried.Preview)[0].State, "completed")
	warned, err := market.CheckRefund(ctx, "o1", types.Refund{Money: cny("299.00"), Reference: "r-2"})
	must(t, err)
	equal(t, warned.Events[len(warned.Events)-1].Type, "DuplicateSuspected")
	cost, err := boss.OrdersPage(ctx, client.OrderFilter{OrderNo: "o1"}, client.Page{}, client.MinPosition(refund.Position))
	must(t, err)
	equal(t, cost.Orders[0].Refunded.Amount, "1.00")
	held, err := boss.HoldsPage(ctx, client.Page{})
	must(t, err)
	equal(t, held.Holds[0].Money, cny("2.00"))
	debts, err := boss.ArrearsPage(ctx, client.Page{})
	must(t, err)
	equal(t, debts.Arrears[0].Reference, "paid-1")
	uses, err := boss.QuotaUsesPage(ctx, client.UseFilter{Account: "amy", Kind: "month"}, client.Page{})
	must(t, err)
	equal(t, len(uses.Uses), 1)
	sealed, err := market.Seal(ctx)
	must(t, err)
	equal(t, len(sealed.Seals), 0) // the merchant's first day is not over
	books, err := boss.Reconciliation(ctx)
	must(t, err)
	took(market.CloseDay(ctx, types.DayClose{Day: books.Today, Early: true}))(t)
	books, err = boss.Reconciliation(ctx)
	must(t, err)
	equal(t, len(books.ClosedDays) > 0, true)
	statement, err := boss.SandboxStatement(ctx)
	must(t, err)
	equal(t, statement.Lines[0].Money.Amount, "12.30")
	compared, err := market.CompareOrders(ctx, types.OrderDigests{OrderNos: []string{"o1"}, Digests: []string{"another"}})
	must(t, err)
	equal(t, len(compared.Changed), 1)
	must(t, market.PutOrderSchedule(ctx, types.OrderSchedule{NextWithin: 1800}))
	took(boss.SetCustomerMark(ctx, types.CustomerMarkChange{Marked: true, OrderNo: "o1"}))(t)
	marks, err := boss.CustomerMarks(ctx, client.Page{})
	must(t, err)
	equal(t, marks.Marks[0].OrderNo, "o1")
	took(boss.SetCustomerMark(ctx, types.CustomerMarkChange{Pseudonym: marks.Marks[0].Pseudonym}))(t)
	took(market.SetOrderUploads(ctx, true))(t)
	uploads, err := boss.OrderUploads(ctx)
	must(t, err)
	equal(t, uploads.Allowed, true)
	found, err := boss.SearchOrders(ctx, "o1", client.Page{}, client.MinPosition(refund.Position))
	must(t, err)
	equal(t, found.Orders[0].Refunded.Amount+" "+found.Orders[0].Compensated.Amount, "1.00 12.30")
	order, err := boss.Order(ctx, "o1", client.MinPosition(refund.Position))
	must(t, err)
	equal(t, order.Refunded.Amount+" "+order.Compensated.Amount, "1.00 12.30")
}
