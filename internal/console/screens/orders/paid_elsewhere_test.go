package orders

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
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/importer"
)

// books is what a record must not change: the wallet, its entries, from which the journal is written, and the report.
func books(s *consoletest.FormSite) string {
	s.T.Helper()
	ctx := s.T.Context()
	wallet, err := s.Owner().Wallet(ctx)
	s.Must(nil, err)
	entries, err := s.Owner().WalletEntriesPage(ctx, client.EntryFilter{}, client.Page{})
	s.Must(nil, err)
	report, err := s.Owner().Statistics(ctx, client.StatisticsFilter{})
	s.Must(nil, err)
	all, err := json.Marshal([]any{wallet, entries, report})
	s.Must(nil, err)
	return regexp.MustCompile(`"\w*(position|revision)":\d+`).ReplaceAllString(string(all), "")
}

func TestPaidElsewhereThroughEveryEntrance(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewPanelSite(t, consoletest.DeskOrigin), t.Context()
	s.Must(s.Owner().SetSMSExemption(ctx, apitest.CNY("9.00")))
	s.Request("2.00", "PAID")
	amy, boss, panel := s.Session(apitest.Agent), s.Session(apitest.Owner), s.Frame(consoletest.CredentialFor(s.Link("o1")))
	q := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("8.00"), Reason: "shipping"}
	check := func(b *consoletest.Browser) consoletest.Shown {
		return b.Act(shell.Root+"/pay", "check", "order", "o1", "amount", "8", "reason", "shipping")
	}
	inPage := func(b *consoletest.Browser) func() {
		return func() {
			form := b.Get(consoletest.ElsewherePath + "?order=o1&from=pay")
			b.PressOn(form, "record", "amount", "8", "reason", "shipping", "note", "red packet").Has(t, `name="amount"`, "¥8.00 · red packet")
		}
	}
	before := books(s.FormSite)
	for entrance, record := range map[string]func(){
		"console": inPage(amy), "panel": inPage(panel),
		"HTTP": func() {
			s.Must(s.Owner().RecordPaidElsewhere(ctx, "o1", types.PaidElsewhereRequest{Money: q.Money, Reason: q.Reason, External: "p1", Note: "red packet"}))
		},
	} {
		record()
		number := s.RecordsOf("o1")[0].Number
		for _, b := range []*consoletest.Browser{amy, panel} {
			check(b).Has(t, consoletest.English("pay.question.elsewhere"), `name="additional_to" value="`+number+`"`, consoletest.English("pay.judged.no"))
			b.Act(shell.Root+"/pay", "check", "order", "o1", "amount", "8", "reason", "shipping", "additional_to", number).Lacks(t, consoletest.English("pay.judged.no"))
		}
		if _, err := s.Owner().CheckPayout(ctx, q); !client.IsRefusal(err) || !strings.Contains(err.Error(), number) {
			t.Errorf("%s: a program gets %v", entrance, err)
		}
		amy.Get(shell.Root+"/orders/o1").Has(t, "¥8.00 · red packet")
		amy.Get(shell.Root+"/orders/o1").Lacks(t, `value="withdraw"`)
		if during := books(s.FormSite); during != before {
			t.Errorf("%s: the books went from\n%s\nto\n%s", entrance, before, during)
		}
		boss.PressOn(boss.Get(shell.Root+"/orders/o1"), "withdraw").Lacks(t, "red packet")
		for _, b := range []*consoletest.Browser{amy, panel} {
			check(b).Lacks(t, consoletest.English("pay.question.elsewhere"), consoletest.English("pay.judged.no"))
		}
		s.Must(s.Owner().CheckPayout(ctx, q))
	}
	if after := books(s.FormSite); after != before {
		t.Errorf("the books went from\n%s\nto\n%s", before, after)
	}
}

func TestReplayAndApproverNameTheRecord(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewFormSite(t, consoletest.OpenShop), t.Context()
	s.Refusal.Store(nil)
	s.Must(s.Owner().RecordPaidElsewhere(ctx, "o1", types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), Reason: "shipping", External: "p1", Note: "red packet"}))
	number, boss := domain.ElsewhereNo("p1"), s.Session(apitest.Owner)
	refused := s.Session(apitest.Agent).Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "8", "reason", "shipping")
	refused.Has(t, consoletest.English("pay.question.elsewhere"))
	page, err := s.Owner().PayoutsPage(ctx, client.PayoutFilter{}, client.Page{Limit: 1})
	s.Must(nil, err)
	replay := s.Session(apitest.Auditor).Get(shell.PayoutAddress(page.Payouts[0].PayoutNo) + "/replay")
	replay.Has(t, "compensated elsewhere (record "+number, consoletest.English("replay.again"))

	no := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "shipping", Earlier: number}, "AWAITING_APPROVAL")
	boss.Get(shell.TodoAddress).Has(t, "¥8.00 · red packet")
	boss.Get(shell.PayoutAddress(no)).Lacks(t, "/records/"+number)
}

func TestPaidElsewhereForm(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	form := s.Wang.Get(consoletest.ElsewherePath + "?order=o1")
	tomorrow := clocktest.Now().AddDate(0, 0, 2).Format("2006-01-02")
	s.Wang.PressOn(form, "record", "amount", "8", "day", tomorrow).Has(t, consoletest.English("paid_elsewhere.day.wrong"))
	s.Wang.PressOn(form, "record", "amount", "8").Has(t, consoletest.English("saved.paid_elsewhere.record"))
	s.Wang.PressOn(form, "record", "amount", "8").Lacks(t, consoletest.English("paid_elsewhere.known")) // the same form
	s.Amy.PressOn(s.Amy.Get(form.At), "record", "amount", "8").Has(t, consoletest.English("paid_elsewhere.known"))

	s.Must(s.Platform().RecordPaidElsewhere(t.Context(), "o2", types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), External: "p1"}))
	s.Wang.PressOn(s.Wang.Get(shell.Root+"/orders/o2"), "withdraw") // as the administrator
	if len(s.RecordsOf("o1")) != 1 || len(s.RecordsOf("o2")) != 0 {
		t.Errorf("o1 has %v, and o2 %v", s.RecordsOf("o1"), s.RecordsOf("o2"))
	}
}

func TestRecordAboveTheTotalShowsItsWarning(t *testing.T) {
	t.Parallel()
	s, warning := consoletest.NewPanelSite(t, consoletest.DeskOrigin), consoletest.English("warn.elsewhere.over")
	amy, panel := s.Session(apitest.Agent), s.Frame(consoletest.CredentialFor(s.Link("o1")))
	record := func(amount string) consoletest.Shown {
		return amy.PressOn(amy.Get(consoletest.ElsewherePath+"?order=o1"), "record", "amount", amount)
	}
	plain := record("8")
	plain.Has(t, "¥8.00")
	plain.Lacks(t, warning)
	record("8000").Has(t, warning)
	panel.Get(shell.Root+"/pay?order=o1").Has(t, warning)
	s.Session(apitest.Owner).Get(shell.Root+"/orders/o1").Has(t, warning, `value="withdraw"`)
}

func TestUploadPastPayouts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	const short = "客户的单,金额,原因\no2,8,补差价\no99,5,补运费\n"
	preview := func(file string) consoletest.Shown {
		return s.Wang.PressOn(s.Wang.Upload(consoletest.PastPayoutsPath, "past.csv", []byte(file)), "preview", "column_0", "order_no")
	}
	wantFigures := func(page consoletest.Shown, want string) consoletest.Shown {
		t.Helper()
		if got := strings.Join(regexp.MustCompile(`\d+`).FindAllString(consoletest.WordsAt(t, page, "figures"), -1), " "); got != want {
			t.Errorf("the figures are %s, want %s", consoletest.WordsAt(t, page, "figures"), want)
		}
		return page
	}
	wantRecords := func(o1, o2 int) {
		t.Helper()
		if len(s.RecordsOf("o1")) != o1 || len(s.RecordsOf("o2")) != o2 {
			t.Errorf("o1 has %v, and o2 %v", s.RecordsOf("o1"), s.RecordsOf("o2"))
		}
	}
	first := wantFigures(preview(short), "1 1 1")
	first.Has(t, `id="line-3"`, "order o99 was not found")
	wantRecords(0, 0)
	wantFigures(s.Wang.PressOn(first, "import"), "1 1 1")
	longer := wantFigures(s.Wang.PressOn(preview(short+"o1,3,\n"), "import"), "2 1 1 1")
	wantRecords(1, 1)
	s.Wang.PressOn(longer, "undo").Has(t, consoletest.English("elsewhere_upload.undone", "n", 1))
	wantRecords(0, 1)
	s.Wang.PressOn(preview(short), "undo")
	wantRecords(0, 0)
	s.Amy.Get(shell.Root+"/orders").Lacks(t, consoletest.PastPayoutsPath)
}

func TestUndoOfRecordsWithoutASourceNeedsATick(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	paid := types.PaidElsewhereRequest{Money: apitest.CNY("8.00")}
	paid.External = importer.ElsewhereReference("o2", "", paid.Money, "")
	s.Must(s.Owner().BatchPaidElsewhere(t.Context(), types.PaidElsewhereBatch{Rows: []types.PaidElsewhereRow{{OrderNo: "o2", PaidElsewhereRequest: paid}}}))
	preview := func() consoletest.Shown {
		return s.Wang.Upload(consoletest.PastPayoutsPath, "past.csv", []byte("order_no,amount\no2,8\n"))
	}

	preview().Has(t, consoletest.English("elsewhere_upload.undo.unsourced", "n", 1))
	s.Wang.PressOn(preview(), "undo").Has(t, consoletest.English("elsewhere_upload.unsourced", "n", 1))
	if len(s.RecordsOf("o2")) != 1 {
		t.Error("the record was withdrawn without a tick")
	}
	s.Wang.PressOn(preview(), "undo", "unsourced", "yes").Has(t, consoletest.English("elsewhere_upload.undone", "n", 1))
	if records := s.RecordsOf("o2"); len(records) != 0 {
		t.Errorf("after the tick, o2 has %v", records)
	}
}

func TestAgentPaysAnOrderThatSheTypes(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.Amy.Get(shell.Root+"/pay?order=7001").Has(t, `id="missing"`)
	s.AllowTypedOrders()
	s.Wang.Get(shell.Root+"/pay?order=7001").Has(t, `id="missing"`)
	s.Amy.Get(shell.Root+"/pay?order=nobody").Has(t, `id="missing"`)
	s.Amy.Get(shell.Root+"/pay?order=o1&order_total=900").Lacks(t, `id="typed-order"`)
	s.Amy.Get(shell.Root+"/pay?order=7001&order_total=much").Has(t, `id="e-order_total"`)
	pay := func(order, card string) string {
		s.Amy.Get(shell.Root+"/pay?order="+order).Has(t, `id="type-order"`)
		form := s.Amy.Get(shell.Root + "/pay?order=" + order + "&order_total=128")
		form.Has(t, `id="typed-order"`, "¥128.00")
		asked := s.Amy.PressOn(form, "ask", "amount", "8", "reason", "shipping", "customer_account", "buyer-"+order, "payee", card+" 林梅")
		if strings.Contains(asked.HTML, `name="code"`) {
			s.EnterCode(s.Amy, asked)
		}
		todo := s.Wang.Get(shell.TodoAddress)
		todo.Has(t, consoletest.English("advice.ORDER_TYPED"), "¥128.00")
		todo.Lacks(t, consoletest.English("payment.less"))
		s.Wang.PressOn(todo, "approve")
		s.AwaitStatus(consoletest.PayoutAt(asked), "PAID")
		return consoletest.PayoutAt(asked)
	}
	confirmed, contradicted := pay("7001", "6200000000000013"), pay("7002", "6200000000000021")
	parcel := pay("SF7003", "6200000000000039")
	s.Must(nil, s.Platform().PutOrder(t.Context(), "7003", types.OrderFacts{Customer: "buyer-SF7003", Total: apitest.CNY("128.00"), TrackingNumbers: &[]string{"SF7003"}}))
	s.Wang.Get(shell.TodoAddress).Lacks(t, confirmed, contradicted, parcel)
	s.Amy.Act(shell.Root+"/pay", "check", "order", "7003", "amount", "9", "reason", "shipping", "payee", "6200000000000039 林梅").Has(t, `name="additional_to" value="`+parcel)
	s.Wang.Get(parts.PayAgainAddress("7001", confirmed)).Lacks(t, consoletest.Fragment("refusal.REPLACEMENT_FORBIDDEN/unrelated.what"))
	s.Amy.Get(shell.Root+"/pay?order=7001").Has(t, `id="type-order"`, `value="128.00"`)

	s.AddOrderWithoutAccount("7001", "buyer-7001")
	s.AddOrderWithoutAccount("7002", "somebody else")
	todo := s.Wang.Get(shell.TodoAddress)
	todo.Has(t, confirmed, contradicted)
	if n := strings.Count(todo.HTML, "The customer differs"); n != 1 {
		t.Errorf("%d rows say that the customer differs", n)
	}
	s.Amy.Act(shell.Root+"/pay", "check", "order", "7001", "amount", "8", "reason", "shipping").Has(t, consoletest.English("pay.unpaid"))
}

func TestUnpaidRowShowsTheRecord(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "8.00", "6200000000000013", "PAID")
	s.Must(s.Platform().ResolvePayout(t.Context(), no, types.Outcome{Outcome: "returned", Code: "account_closed", Evidence: "a letter from the bank"}))
	s.Must(s.Owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("8.00"), External: "p1", Note: "red packet"}))
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("todo.at_risk"), "¥8.00 · red packet")
}
