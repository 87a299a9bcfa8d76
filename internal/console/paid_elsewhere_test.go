package console

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/importer"
)

const (
	elsewherePath   = Root + "/paid-elsewhere"
	pastPayoutsPath = "/upload/paid-elsewhere"
)

// books is what a record must not change: the wallet, its entries, from which the journal is written, and the report.
func books(s *formSite) string {
	s.t.Helper()
	ctx := s.t.Context()
	wallet, err := s.owner().Wallet(ctx)
	s.must(nil, err)
	entries, err := s.owner().WalletEntriesPage(ctx, client.EntryFilter{}, client.Page{})
	s.must(nil, err)
	report, err := s.owner().Statistics(ctx, client.StatisticsFilter{})
	s.must(nil, err)
	all, err := json.Marshal([]any{wallet, entries, report})
	s.must(nil, err)
	return regexp.MustCompile(`"\w*(position|revision)":\d+`).ReplaceAllString(string(all), "")
}

func (s *formSite) recordsOf(orderNo string) []types.PaidElsewhere {
	s.t.Helper()
	o, err := s.owner().Order(s.t.Context(), orderNo)
	s.must(nil, err)
	return o.PaidElsewhere
}

func TestPaidElsewhereThroughEveryEntrance(t *testing.T) {
	t.Parallel()
	s, ctx := newPanelSite(t, deskOrigin), t.Context()
	s.must(s.owner().SetSMSExemption(ctx, apitest.CNY("9.00")))
	s.request("2.00", "PAID")
	amy, boss, panel := s.session(apitest.Agent), s.session(apitest.Owner), s.frame(credentialFor(s.link("o1")))
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("8.00"), Reason: "shipping"}
	check := func(b *browser) shown {
		return b.act(Root+"/pay", "check", "order", "o1", "amount", "8", "reason", "shipping")
	}
	inPage := func(b *browser) func() {
		return func() {
			form := b.get(elsewherePath + "?order=o1&from=pay")
			b.pressOn(form, "record", "amount", "8", "reason", "shipping", "note", "red packet").has(t, `name="amount"`, "¥8.00 · red packet")
		}
	}
	before := books(s.formSite)
	for entrance, record := range map[string]func(){
		"console": inPage(amy), "panel": inPage(panel),
		"HTTP": func() {
			s.must(s.owner().RecordPaidElsewhere(ctx, "o1", types.PaidElsewhereRequest{Money: q.Money, Reason: q.Reason, External: "p1", Note: "red packet"}))
		},
	} {
		record()
		number := s.recordsOf("o1")[0].Number
		for _, b := range []*browser{amy, panel} {
			check(b).has(t, english("pay.question.elsewhere"), `name="additional_to" value="`+number+`"`, english("pay.judged.no"))
			b.act(Root+"/pay", "check", "order", "o1", "amount", "8", "reason", "shipping", "additional_to", number).lacks(t, english("pay.judged.no"))
		}
		if _, err := s.owner().CheckPayout(ctx, q); !client.IsRefusal(err) || !strings.Contains(err.Error(), number) {
			t.Errorf("%s: a program gets %v", entrance, err)
		}
		amy.get(Root+"/orders/o1").has(t, "¥8.00 · red packet")
		amy.get(Root+"/orders/o1").lacks(t, `value="withdraw"`)
		if during := books(s.formSite); during != before {
			t.Errorf("%s: the books went from\n%s\nto\n%s", entrance, before, during)
		}
		boss.pressOn(boss.get(Root+"/orders/o1"), "withdraw").lacks(t, "red packet")
		for _, b := range []*browser{amy, panel} {
			check(b).lacks(t, english("pay.question.elsewhere"), english("pay.judged.no"))
		}
		s.must(s.owner().CheckPayout(ctx, q))
	}
	if after := books(s.formSite); after != before {
		t.Errorf("the books went from\n%s\nto\n%s", before, after)
	}
}

func TestReplayAndApproverNameTheRecord(t *testing.T) {
	t.Parallel()
	s, ctx := newFormSite(t, openShop), t.Context()
	s.refusal.Store(nil)
	s.must(s.owner().RecordPaidElsewhere(ctx, "o1", types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), Reason: "shipping", External: "p1", Note: "red packet"}))
	number, boss := domain.ElsewhereNo("p1"), s.session(apitest.Owner)
	refused := s.session(apitest.Agent).act(Root+"/pay", "ask", "order", "o1", "amount", "8", "reason", "shipping")
	refused.has(t, english("pay.question.elsewhere"))
	page, err := s.owner().PayoutsPage(ctx, client.PayoutFilter{}, client.Page{Limit: 1})
	s.must(nil, err)
	replay := s.session(apitest.Auditor).get(payoutAddress(page.Payouts[0].PayoutNo) + "/replay")
	replay.has(t, "compensated elsewhere (record "+number, english("replay.again"))

	no := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "shipping", Earlier: number}, "AWAITING_APPROVAL")
	boss.get(todoAddress).has(t, "¥8.00 · red packet")
	boss.get(payoutAddress(no)).lacks(t, "/records/"+number)
}

func TestPaidElsewhereForm(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	form := s.wang.get(elsewherePath + "?order=o1")
	tomorrow := clocktest.Now().AddDate(0, 0, 2).Format("2006-01-02")
	s.wang.pressOn(form, "record", "amount", "8", "day", tomorrow).has(t, english("paid_elsewhere.day.wrong"))
	s.wang.pressOn(form, "record", "amount", "8").has(t, english("saved.paid_elsewhere.record"))
	s.wang.pressOn(form, "record", "amount", "8").lacks(t, english("paid_elsewhere.known")) // the same form
	s.amy.pressOn(s.amy.get(form.at), "record", "amount", "8").has(t, english("paid_elsewhere.known"))

	s.must(s.platform().RecordPaidElsewhere(t.Context(), "o2", types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), External: "p1"}))
	s.wang.pressOn(s.wang.get(Root+"/orders/o2"), "withdraw") // as the administrator
	if len(s.recordsOf("o1")) != 1 || len(s.recordsOf("o2")) != 0 {
		t.Errorf("o1 has %v, and o2 %v", s.recordsOf("o1"), s.recordsOf("o2"))
	}
}

func TestRecordAboveTheTotalShowsItsWarning(t *testing.T) {
	t.Parallel()
	s, warning := newPanelSite(t, deskOrigin), english("warn.elsewhere.over")
	amy, panel := s.session(apitest.Agent), s.frame(credentialFor(s.link("o1")))
	record := func(amount string) shown {
		return amy.pressOn(amy.get(elsewherePath+"?order=o1"), "record", "amount", amount)
	}
	plain := record("8")
	plain.has(t, "¥8.00")
	plain.lacks(t, warning)
	record("8000").has(t, warning)
	panel.get(Root+"/pay?order=o1").has(t, warning)
	s.session(apitest.Owner).get(Root+"/orders/o1").has(t, warning, `value="withdraw"`)
}

func TestUploadPastPayouts(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	const short = "客户的单,金额,原因\no2,8,补差价\no99,5,补运费\n"
	preview := func(file string) shown {
		return s.wang.pressOn(s.wang.upload(pastPayoutsPath, "past.csv", []byte(file)), "preview", "column_0", "order_no")
	}
	wantFigures := func(page shown, want string) shown {
		t.Helper()
		if got := strings.Join(regexp.MustCompile(`\d+`).FindAllString(wordsAt(t, page, "figures"), -1), " "); got != want {
			t.Errorf("the figures are %s, want %s", wordsAt(t, page, "figures"), want)
		}
		return page
	}
	wantRecords := func(o1, o2 int) {
		t.Helper()
		if len(s.recordsOf("o1")) != o1 || len(s.recordsOf("o2")) != o2 {
			t.Errorf("o1 has %v, and o2 %v", s.recordsOf("o1"), s.recordsOf("o2"))
		}
	}
	first := wantFigures(preview(short), "1 1 1")
	first.has(t, `id="line-3"`, "order o99 was not found")
	wantRecords(0, 0)
	wantFigures(s.wang.pressOn(first, "import"), "1 1 1")
	longer := wantFigures(s.wang.pressOn(preview(short+"o1,3,\n"), "import"), "2 1 1 1")
	wantRecords(1, 1)
	s.wang.pressOn(longer, "undo").has(t, english("elsewhere_upload.undone", "n", 1))
	wantRecords(0, 1)
	s.wang.pressOn(preview(short), "undo")
	wantRecords(0, 0)
	s.amy.get(Root+"/orders").lacks(t, pastPayoutsPath)
}

func TestUndoOfRecordsWithoutASourceNeedsATick(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	paid := types.PaidElsewhereRequest{Money: apitest.CNY("8.00")}
	paid.External = importer.ElsewhereReference("o2", "", paid.Money, "")
	s.must(s.owner().BatchPaidElsewhere(t.Context(), types.PaidElsewhereBatch{Rows: []types.PaidElsewhereRow{{OrderNo: "o2", PaidElsewhereRequest: paid}}}))
	preview := func() shown { return s.wang.upload(pastPayoutsPath, "past.csv", []byte("order_no,amount\no2,8\n")) }

	preview().has(t, english("elsewhere_upload.undo.unsourced", "n", 1))
	s.wang.pressOn(preview(), "undo").has(t, english("elsewhere_upload.unsourced", "n", 1))
	if len(s.recordsOf("o2")) != 1 {
		t.Error("the record was withdrawn without a tick")
	}
	s.wang.pressOn(preview(), "undo", "unsourced", "yes").has(t, english("elsewhere_upload.undone", "n", 1))
	if records := s.recordsOf("o2"); len(records) != 0 {
		t.Errorf("after the tick, o2 has %v", records)
	}
}

func TestRangesOfRows(t *testing.T) {
	t.Parallel()
	ranges := rangesOf([]int{0, 1, 2, 5, 7, 8})
	chosen, got := inRanges(ranges+" 8-999 x", 10), ""
	for i := range 10 {
		got += map[bool]string{true: "x", false: "."}[chosen(i)]
	}
	if ranges != "0-2 5-5 7-8" || got != "xxx..x.xxx" {
		t.Errorf("%s chooses %s", ranges, got)
	}
}

// allowTypedOrders adds typed_orders to the shop's policy.
func (s *formSite) allowTypedOrders() {
	published, err := s.As(apitest.Platform).Policy(s.t.Context(), "standard")
	s.must(nil, err)
	var policy domain.Policy
	policy, err = policyIn(&published)
	s.must(nil, err)
	policy.TypedOrders = true
	document := testpolicy.JSON(policy)
	s.must(s.As(apitest.Platform).PublishPolicy(s.t.Context(), "standard", document))
}

func TestAgentPaysAnOrderThatSheTypes(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.amy.get(Root+"/pay?order=7001").has(t, `id="missing"`)
	s.allowTypedOrders()
	s.wang.get(Root+"/pay?order=7001").has(t, `id="missing"`)
	s.amy.get(Root+"/pay?order=nobody").has(t, `id="missing"`)
	s.amy.get(Root+"/pay?order=o1&order_total=900").lacks(t, `id="typed-order"`)
	s.amy.get(Root+"/pay?order=7001&order_total=much").has(t, `id="e-order_total"`)
	pay := func(order, card string) string {
		s.amy.get(Root+"/pay?order="+order).has(t, `id="type-order"`)
		form := s.amy.get(Root + "/pay?order=" + order + "&order_total=128")
		form.has(t, `id="typed-order"`, "¥128.00")
		asked := s.amy.pressOn(form, "ask", "amount", "8", "reason", "shipping", "customer_account", "buyer-"+order, "payee", card+" 林梅")
		if strings.Contains(asked.html, `name="code"`) {
			s.enterCode(s.amy, asked)
		}
		todo := s.wang.get(todoAddress)
		todo.has(t, english("advice.ORDER_TYPED"), "¥128.00")
		todo.lacks(t, english("payment.less"))
		s.wang.pressOn(todo, "approve")
		s.awaitStatus(payoutAt(asked), "PAID")
		return payoutAt(asked)
	}
	confirmed, contradicted := pay("7001", "6200000000000013"), pay("7002", "6200000000000021")
	parcel := pay("SF7003", "6200000000000039")
	s.must(nil, s.platform().PutOrder(t.Context(), "7003", types.OrderFacts{Customer: "buyer-SF7003", Total: apitest.CNY("128.00"), TrackingNumbers: &[]string{"SF7003"}}))
	s.wang.get(todoAddress).lacks(t, confirmed, contradicted, parcel)
	s.amy.act(Root+"/pay", "check", "order", "7003", "amount", "9", "reason", "shipping", "payee", "6200000000000039 林梅").has(t, `name="additional_to" value="`+parcel)
	s.wang.get(payAgainAddress("7001", confirmed)).lacks(t, fragment("refusal.REPLACEMENT_FORBIDDEN/unrelated.what"))
	s.amy.get(Root+"/pay?order=7001").has(t, `id="type-order"`, `value="128.00"`)

	s.addOrderWithoutAccount("7001", "buyer-7001")
	s.addOrderWithoutAccount("7002", "somebody else")
	todo := s.wang.get(todoAddress)
	todo.has(t, confirmed, contradicted)
	if n := strings.Count(todo.html, "The customer differs"); n != 1 {
		t.Errorf("%d rows say that the customer differs", n)
	}
	s.amy.act(Root+"/pay", "check", "order", "7001", "amount", "8", "reason", "shipping").has(t, english("pay.unpaid"))
}

func TestUnpaidRowShowsTheRecord(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.must(s.platform().ResolvePayout(t.Context(), no, types.Outcome{Outcome: "returned", Code: "account_closed", Evidence: "a letter from the bank"}))
	s.must(s.owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), External: "p1", Note: "red packet"}))
	s.wang.get(todoAddress).has(t, english("todo.at_risk"), "¥8.00 · red packet")
}
