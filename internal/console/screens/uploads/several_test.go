package uploads

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// An agent's own table, with the labels of Pay and everyday headings, is paid as it says.
func TestBatchAtTheFirstAttempt(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	table := "订单号,金额,原因,姓名,银行卡号,快递\n"
	for i := range 12 {
		no, amount, state := fmt.Sprint("b", i), "6", "completed"
		switch i {
		case 4:
			amount = "250"
		case 7:
			state = "refund_open"
		}
		s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{State: state, Customer: "buyer-" + no, Total: apitest.CNY("900.00")}))
		table += fmt.Sprintf("%s,%s,补运费,客户%c,6222021200%02d,中通\n", no, amount, '甲'+rune(i), i)
	}
	s.Amy.Lang = "zh-Hans"
	preview := s.Amy.PressOn(s.Amy.Act(shell.Root+"/several", "judge", "table", table), "judge", "column_5", unused)
	preview.Has(t, "<dt>"+display.Say("zh-Hans", "several.good")+"</dt><dd>12</dd>")
	for line, want := range map[string]string{"2": "several.ok", "6": "several.approval", "9": "label.order_state.refund_open"} {
		if row := consoletest.WordsAt(t, preview, "line-"+line); !strings.Contains(row, display.Say("zh-Hans", want)) || !strings.Contains(row, "快递 中通") {
			t.Errorf("line %s lacks %s: %s", line, want, row)
		}
	}
	batch := s.Amy.PressOn(preview, "ask")
	asked, err := s.Platform().PayoutsPage(t.Context(), client.PayoutFilter{OrderNo: "b11"}, client.Page{Limit: 2})
	if err != nil || len(asked.Payouts) != 1 || !strings.Contains(asked.Payouts[0].Payee, "*011") {
		t.Fatalf("%+v, %v\n%s", asked, err, batch.HTML)
	}
	batch.Has(t, `name="code"`)
}

func TestBatchStopsAtAnUnreadAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	page := s.Session(apitest.Agent).Act(shell.Root+"/several", "judge", "table", "order_no,amount,reason,Refund card\no1,3,shipping,6222021234567890128")
	if !strings.Contains(page.HTML, `id="open"`) || strings.Contains(page.HTML, `value="ask"`) {
		t.Error(page.HTML)
	}
}

func TestPayShowsARefundInProgress(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Must(nil, s.Platform().PutOrder(t.Context(), "back", types.OrderFacts{State: "refund_open", Customer: "lily", Total: apitest.CNY("80.00")}))
	agent := s.Session(apitest.Agent)
	agent.Get(shell.Root+"/pay?order=back").Has(t, `id="refund-open"`, `value="ask"`)
	agent.Get(shell.Root+"/pay?order=o1").Lacks(t, `id="refund-open"`)
	answer, err := s.As(apitest.Agent).Merchant("m1").CheckPayout(t.Context(), types.PayoutRequest{OrderNo: "back", Money: apitest.CNY("5.00"), Reason: "shipping"})
	if err != nil || !answer.RefundOpen {
		t.Errorf("%+v, %v", answer, err)
	}
}

func TestApproverSeesARefundThatBeganLater(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	asked, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality"})
	s.Must(nil, err)
	owner, notice := s.Session(apitest.Owner), consoletest.English("order.refund_open")
	pages := []string{shell.Root + "/records/" + asked.Value.PayoutNo, shell.Root + "/todo"}
	for _, page := range pages {
		owner.Get(page).Lacks(t, notice)
	}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "o1", types.OrderFacts{State: "refund_open", Customer: "buyer-o1", Total: apitest.CNY("300.00")}))
	for _, page := range pages {
		owner.Get(page).Has(t, notice)
	}
}

func TestBatchPreviewNamesAnUnpaidPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Returned("o1", "15.00", "quality")
	for row, named := range map[string]bool{"o1,14,shipping": true, "o1,15,quality": false, "o2,14,shipping": false} {
		preview := s.UpToDate(apitest.Agent).Act(shell.Root+"/several", "judge", "table", row)
		preview.Has(t, `name="tick"`)
		if strings.Contains(preview.HTML, consoletest.English("several.unpaid", "payouts", no)) != named {
			t.Errorf("%s: named is not %t", row, named)
		}
	}
	declared := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("14.00"), Reason: "shipping", AdditionalTo: &[]string{no}}
	rows, err := s.As(apitest.Agent).Merchant("m1").CheckBatch(t.Context(), []types.BatchRequest{{PayoutRequest: declared}})
	if err != nil || rows[0].Problem != nil || rows[0].Unpaid != nil {
		t.Errorf("%+v, %v", rows, err)
	}
}

func TestBatchNamesTheRowsThatItSkips(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	const table = "o1,14,shipping\no1,13,shipping"
	b := s.UpToDate(apitest.Agent)
	preview := b.Act(shell.Root+"/several", "judge", "table", table)
	preview.Has(t, "may repeat line 1")
	progress := b.PressOn(preview, "ask")
	progress.Has(t, `id="skipped"`, `/console/pay?order=o1`)
}

func TestPreviewShowsOnlyTheUsersHeadings(t *testing.T) {
	t.Parallel()
	const heading = "<small>reason</small>"
	amy := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	amy.Act(shell.Root+"/several", "judge", "table", "order_no,amount,reason\no1,3,shipping").Has(t, heading)
	amy.Act(shell.Root+"/several", "judge", "table", "o1,3,shipping").Lacks(t, heading)
}
