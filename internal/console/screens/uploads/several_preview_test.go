package uploads

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// tickOf returns the checkbox of a line of the preview, or nil.
func tickOf(t *testing.T, page consoletest.Shown, line int) *html.Node {
	t.Helper()
	row := consoletest.ReadDocument(t, page).Find("id", fmt.Sprint("line-", line))
	if row == nil {
		t.Fatalf("no line %d: %s", line, page.HTML)
	}
	for n := range row.Descendants() {
		if htmlform.Attribute(n, "name") == "tick" {
			return n
		}
	}
	return nil
}

// toggle changes the tick of a line, and presses a button.
func toggle(b *consoletest.Browser, t *testing.T, page consoletest.Shown, line int, action string) consoletest.Shown {
	t.Helper()
	tick := htmlform.Attribute(tickOf(t, page, line), "value")
	for _, f := range consoletest.ReadDocument(t, page).Forms {
		if values := f.Values(func(*html.Node) bool { return true }); slices.Contains(f.Actions(), action) {
			values["tick"] = shell.SetMember(values["tick"], tick, !slices.Contains(values["tick"], tick))
			return b.Submit(f, consoletest.With(values, "do", action)).Shown
		}
	}
	t.Fatal("no form")
	return consoletest.Shown{}
}

// answerOn ticks the checkboxes that have these entries, and presses a button.
func answerOn(b *consoletest.Browser, t *testing.T, page consoletest.Shown, action string, entries ...string) consoletest.Shown {
	t.Helper()
	for _, f := range consoletest.ReadDocument(t, page).Forms {
		if !slices.Contains(f.Actions(), action) {
			continue
		}
		values := f.Values(func(*html.Node) bool { return true })
		for _, entry := range entries {
			if !slices.ContainsFunc(f.Fields, func(n *html.Node) bool { return htmlform.Attribute(n, "value") == entry }) {
				t.Fatalf("no checkbox has %q: %s", entry, page.HTML)
			}
			values.Add(answerField, entry)
		}
		return b.Submit(f, consoletest.With(values, "do", action)).Shown
	}
	t.Fatalf("no button %s: %s", action, page.HTML)
	return consoletest.Shown{}
}

// batchPayouts lists the order, amount and reason of each request that came in a batch.
func batchPayouts(s *consoletest.Site) (all []string) {
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(s.T.Context(), client.PayoutFilter{Entries: []string{"batch"}}, client.Page{Limit: 100})
	if err != nil {
		s.T.Fatal(err)
	}
	for _, p := range page.Payouts {
		all = append(all, p.OrderNo+" "+p.Money.Amount+" "+p.Reason)
	}
	slices.Sort(all)
	return all
}

func TestShopsOwnSheetIsAnsweredInPlace(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	if err := s.Orders(t.Context(), "o4", "o5", "o6"); err != nil {
		t.Fatal(err)
	}
	const header = "一月售后,,,,\n单子,返款,缘由,进度,备注\n"
	file, err := simplifiedchinese.GBK.NewEncoder().String(header + "o1,3,少发,可以打,\no2,4,运费,可以打,先别打\no3,5,运费,等店长,\no4,待定,运费,可以打,\n")
	if err != nil {
		t.Fatal(err)
	}
	amy := s.BrowserAs(apitest.Agent)
	page := amy.ChooseBatch(file)
	page.Has(t, "GB18030", consoletest.English("upload.fault.column.header"))
	page = amy.PressOn(page, "judge", "column_0", "order_no", "column_1", "amount", "column_2", "reason")
	page.Has(t, `id="open"`, "一月售后", "先别打")
	page.Lacks(t, `value="ask"`, `可以打" checked`)
	page = amy.PressOn(answerOn(amy, t, page, "judge", "pay=进度:可以打"), "judge", reasonPrefix+shell.HashOf("少发"), "reason:少发=other")
	consoletest.WantRequested(t, page, "3")
	if tickOf(t, page, 4) == nil || tickOf(t, page, 5) != nil || tickOf(t, page, 6) != nil {
		t.Errorf("only the row with a remark can be ticked: %s", page.HTML)
	}
	amy.PressOn(page, "ask").Has(t, `id="skipped"`)

	page = amy.ChooseBatch(header + "o1,3,少发,可以打,\no5,6,少发,可以打,\no6,7,运费,可以打,老客\n")
	page.Has(t, `id="recalled"`, consoletest.Fragment("several.before"))
	consoletest.WantRequested(t, page, "4")
	page = toggle(amy, t, page, 5, "ask")
	page.Has(t, `id="changed"`, "¥13.00")
	amy.PressOn(page, "ask")
	if got, want := batchPayouts(s), []string{"o1 3.00 other", "o5 6.00 other", "o6 7.00 shipping"}; !slices.Equal(got, want) {
		t.Errorf("requested %q, want %q", got, want)
	}
}

func TestBatchAsksWhatADividerMeans(t *testing.T) {
	t.Parallel()
	amy := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	page := amy.Act(shell.Root+"/several", "judge", "table", "订单号,金额,原因\no1,3,运费\n以下已打款,,\no2,4,运费")
	page.Lacks(t, `value="ask"`)
	for answer, lines := range map[string]string{lineHoldsBelow: "2", lineHoldsAbove: "4", lineIgnored: "2 4"} {
		answered := amy.PressOn(page, "judge", linePrefix+shell.HashOf("3 以下已打款"), answer)
		consoletest.WantRequested(t, answered, lines)
		answered.Has(t, `value="ask"`)
	}
}

func TestAnswersOutlastAMistakeInTheColumns(t *testing.T) {
	t.Parallel()
	amy := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	page := amy.ChooseBatch("订单号,金额,原因,进度\no1,3,少发,可以打\no2,4,运费,等店长\no3,5,运费,可以打\n以下已打款,,,\no4,6,运费,可以打\n")
	page = answerOn(amy, t, page, "judge", "pay=进度:可以打")
	page = amy.PressOn(page, "judge", reasonPrefix+shell.HashOf("少发"), "reason:少发=other", linePrefix+shell.HashOf("5 以下已打款"), lineHoldsBelow)
	page = amy.PressOn(toggle(amy, t, page, 4, "judge"), "judge", "column_1", unused)
	if page.Status != http.StatusUnprocessableEntity {
		t.Fatalf("a table without amounts got the status %d", page.Status)
	}
	page = amy.PressOn(page, "judge", "column_1", "")
	consoletest.WantRequested(t, page, "2")
	page.Has(t, `value="ask"`)
}

func TestBatchIsRequestedOnlyAsPreviewed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	const table = "订单号,金额,原因,应退\no1,3,运费,1\no2,4,运费,2"
	page := amy.PressOn(amy.Act(shell.Root+"/several", "judge", "table", table), "judge", "column_3", unused)
	amy.PressOn(page, "ask", "table", strings.Replace(table, "4", "40", 1)).Has(t, `id="changed"`)
	amy.PressOn(page, "ask", "column_1", unused, "column_3", "amount").Has(t, `id="changed"`)
	consoletest.WantRequested(t, toggle(amy, t, page, 2, "ask"), "3")
	if got := batchPayouts(s); got != nil {
		t.Fatalf("requested %q", got)
	}
	second := amy.PressOn(page, "judge") // another tab
	first := amy.PressOn(page, "ask")
	if again := amy.PressOn(page, "ask"); again.At != first.At {
		t.Errorf("the same form leads to %s, then to %s", first.At, again.At)
	}
	amy.PressOn(second, "ask").Has(t, consoletest.English("several.none"))
	if got := batchPayouts(s); len(got) != 2 {
		t.Errorf("requested %q", got)
	}
}

func TestRowToAnAccountThatBouncedStartsUnticked(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	for _, no := range []string{"same1", "same2", "same3"} {
		if err := s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00")}); err != nil {
			t.Fatal(err)
		}
	}
	no := s.Returned("same1", "15.00", "quality")
	const table = "same2,4,shipping\no2,5,shipping"
	page := s.UpToDate(apitest.Agent).Act(shell.Root+"/several", "judge", "table", table)
	consoletest.WantRequested(t, page, "2")
	page.Has(t, consoletest.English("several.bounced", "payout", no))
	consoletest.WantRequested(t, toggle(s.UpToDate(apitest.Agent), t, page, 1, "judge"), "1 2")

	s.Send(types.PayoutRequest{OrderNo: "same3", Money: apitest.CNY("2.00"), Reason: "activity"}, "PAID")
	consoletest.WantRequested(t, s.UpToDate(apitest.Agent).Act(shell.Root+"/several", "judge", "table", table), "1 2")
}

func TestLongBatchKeepsTicksAcrossPages(t *testing.T) {
	t.Parallel()
	amy := consoletest.NewSite(t).BrowserAs(apitest.Agent)
	table := "order_no,amount,reason,x\n"
	for i := range parts.RowsShown {
		table += fmt.Sprintf("none%d,1,shipping,\n", i)
	}
	page := amy.PressOn(amy.Act(shell.Root+"/several", "judge", "table", table+"o1,3,shipping,\no2,4,shipping,"), "judge", "page", fmt.Sprint(parts.RowsShown))
	page = amy.PressOn(toggle(amy, t, page, parts.RowsShown+2, "judge"), "judge", "page", "0")
	page.Lacks(t, fmt.Sprintf(`id="line-%d"`, parts.RowsShown+2))
	consoletest.WantRequested(t, amy.PressOn(page, "judge"), fmt.Sprint(parts.RowsShown+3))
}

func TestGoingBackKeepsAChosenBatch(t *testing.T) {
	t.Parallel()
	owner := consoletest.NewCardShop(t).Session(apitest.Owner)
	page := toggle(owner, t, owner.ChooseBatch("order_no,amount,reason\nc1,1,shipping\nc2,2,shipping\n"), 3, "judge")
	f := consoletest.ReadDocument(t, owner.PressOn(page, "ask")).Confirmation()
	if f == nil {
		t.Fatal("nothing asks for confirmation")
	}
	consoletest.WantRequested(t, owner.Submit(f, consoletest.With(f.Filled(), shell.ConfirmField, shell.GoBack)).Shown, "2")
}
