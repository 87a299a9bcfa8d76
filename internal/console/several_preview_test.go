package console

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
)

// chooseBatch previews a file.
func (b *browser) chooseBatch(content string) shown {
	return b.upload("/several", "batch.csv", []byte(content), "do", "judge")
}

// tickOf returns the checkbox of a line of the preview, or nil.
func tickOf(t *testing.T, page shown, line int) *html.Node {
	t.Helper()
	row := readDocument(t, page).find("id", fmt.Sprint("line-", line))
	if row == nil {
		t.Fatalf("no line %d: %s", line, page.html)
	}
	for n := range row.Descendants() {
		if attribute(n, "name") == "tick" {
			return n
		}
	}
	return nil
}

// toggle changes the tick of a line, and presses a button.
func toggle(b *browser, t *testing.T, page shown, line int, action string) shown {
	t.Helper()
	tick := attribute(tickOf(t, page, line), "value")
	for _, f := range readDocument(t, page).forms {
		if values := f.values(func(*html.Node) bool { return true }); slices.Contains(f.actions(), action) {
			values["tick"] = setMember(values["tick"], tick, !slices.Contains(values["tick"], tick))
			return b.submit(f, with(values, "do", action)).shown
		}
	}
	t.Fatal("no form")
	return shown{}
}

// answerOn ticks the checkboxes that have these entries, and presses a button.
func answerOn(b *browser, t *testing.T, page shown, action string, entries ...string) shown {
	t.Helper()
	for _, f := range readDocument(t, page).forms {
		if !slices.Contains(f.actions(), action) {
			continue
		}
		values := f.values(func(*html.Node) bool { return true })
		for _, entry := range entries {
			if !slices.ContainsFunc(f.fields, func(n *html.Node) bool { return attribute(n, "value") == entry }) {
				t.Fatalf("no checkbox has %q: %s", entry, page.html)
			}
			values.Add(answerField, entry)
		}
		return b.submit(f, with(values, "do", action)).shown
	}
	t.Fatalf("no button %s: %s", action, page.html)
	return shown{}
}

func wantRequested(t *testing.T, page shown, lines string) {
	t.Helper()
	field := readDocument(t, page).find("name", "requested")
	if field == nil || attribute(field, "value") != lines {
		t.Fatalf("the preview does not request the lines %q: %s", lines, page.html)
	}
}

// batchPayouts lists the order, amount and reason of each request that came in a batch.
func batchPayouts(s *site) (all []string) {
	page, err := s.As(apitest.Owner).Merchant("m1").PayoutsPage(s.t.Context(), client.PayoutFilter{Entries: []string{"batch"}}, client.Page{Limit: 100})
	if err != nil {
		s.t.Fatal(err)
	}
	for _, p := range page.Payouts {
		all = append(all, p.OrderNo+" "+p.Money.Amount+" "+p.Reason)
	}
	slices.Sort(all)
	return all
}

func TestShopsOwnSheetIsAnsweredInPlace(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	if err := s.Orders(t.Context(), "o4", "o5", "o6"); err != nil {
		t.Fatal(err)
	}
	const header = "一月售后,,,,\n单子,返款,缘由,进度,备注\n"
	file, err := simplifiedchinese.GBK.NewEncoder().String(header + "o1,3,少发,可以打,\no2,4,运费,可以打,先别打\no3,5,运费,等店长,\no4,待定,运费,可以打,\n")
	if err != nil {
		t.Fatal(err)
	}
	amy := s.as(apitest.Agent)
	page := amy.chooseBatch(file)
	page.has(t, "GB18030", english("upload.fault.column.header"))
	page = amy.pressOn(page, "judge", "column_0", "order_no", "column_1", "amount", "column_2", "reason")
	page.has(t, `id="open"`, "一月售后", "先别打")
	page.lacks(t, `value="ask"`, `可以打" checked`)
	page = amy.pressOn(answerOn(amy, t, page, "judge", "pay=进度:可以打"), "judge", reasonPrefix+hashOf("少发"), "reason:少发=other")
	wantRequested(t, page, "3")
	if tickOf(t, page, 4) == nil || tickOf(t, page, 5) != nil || tickOf(t, page, 6) != nil {
		t.Errorf("only the row with a remark can be ticked: %s", page.html)
	}
	amy.pressOn(page, "ask").has(t, `id="skipped"`)

	page = amy.chooseBatch(header + "o1,3,少发,可以打,\no5,6,少发,可以打,\no6,7,运费,可以打,老客\n")
	page.has(t, `id="recalled"`, fragment("several.before"))
	wantRequested(t, page, "4")
	page = toggle(amy, t, page, 5, "ask")
	page.has(t, `id="changed"`, "¥13.00")
	amy.pressOn(page, "ask")
	if got, want := batchPayouts(s), []string{"o1 3.00 other", "o5 6.00 other", "o6 7.00 shipping"}; !slices.Equal(got, want) {
		t.Errorf("requested %q, want %q", got, want)
	}
}

func TestBatchAsksWhatADividerMeans(t *testing.T) {
	t.Parallel()
	amy := newSite(t).as(apitest.Agent)
	page := amy.act(Root+"/several", "judge", "table", "订单号,金额,原因\no1,3,运费\n以下已打款,,\no2,4,运费")
	page.lacks(t, `value="ask"`)
	for answer, lines := range map[string]string{lineHoldsBelow: "2", lineHoldsAbove: "4", lineIgnored: "2 4"} {
		answered := amy.pressOn(page, "judge", linePrefix+hashOf("3 以下已打款"), answer)
		wantRequested(t, answered, lines)
		answered.has(t, `value="ask"`)
	}
}

func TestAnswersOutlastAMistakeInTheColumns(t *testing.T) {
	t.Parallel()
	amy := newSite(t).as(apitest.Agent)
	page := amy.chooseBatch("订单号,金额,原因,进度\no1,3,少发,可以打\no2,4,运费,等店长\no3,5,运费,可以打\n以下已打款,,,\no4,6,运费,可以打\n")
	page = answerOn(amy, t, page, "judge", "pay=进度:可以打")
	page = amy.pressOn(page, "judge", reasonPrefix+hashOf("少发"), "reason:少发=other", linePrefix+hashOf("5 以下已打款"), lineHoldsBelow)
	page = amy.pressOn(toggle(amy, t, page, 4, "judge"), "judge", "column_1", unused)
	if page.status != http.StatusUnprocessableEntity {
		t.Fatalf("a table without amounts got the status %d", page.status)
	}
	page = amy.pressOn(page, "judge", "column_1", "")
	wantRequested(t, page, "2")
	page.has(t, `value="ask"`)
}

func TestBatchIsRequestedOnlyAsPreviewed(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	amy := s.as(apitest.Agent)
	const table = "订单号,金额,原因,应退\no1,3,运费,1\no2,4,运费,2"
	page := amy.pressOn(amy.act(Root+"/several", "judge", "table", table), "judge", "column_3", unused)
	amy.pressOn(page, "ask", "table", strings.Replace(table, "4", "40", 1)).has(t, `id="changed"`)
	amy.pressOn(page, "ask", "column_1", unused, "column_3", "amount").has(t, `id="changed"`)
	wantRequested(t, toggle(amy, t, page, 2, "ask"), "3")
	if got := batchPayouts(s); got != nil {
		t.Fatalf("requested %q", got)
	}
	second := amy.pressOn(page, "judge") // another tab
	first := amy.pressOn(page, "ask")
	if again := amy.pressOn(page, "ask"); again.at != first.at {
		t.Errorf("the same form leads to %s, then to %s", first.at, again.at)
	}
	amy.pressOn(second, "ask").has(t, english("several.none"))
	if got := batchPayouts(s); len(got) != 2 {
		t.Errorf("requested %q", got)
	}
}

func TestRowToAnAccountThatBouncedStartsUnticked(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	for _, no := range []string{"same1", "same2", "same3"} {
		if err := s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00")}); err != nil {
			t.Fatal(err)
		}
	}
	no := s.returned("same1", "15.00", "quality")
	const table = "same2,4,shipping\no2,5,shipping"
	page := s.upToDate(apitest.Agent).act(Root+"/several", "judge", "table", table)
	wantRequested(t, page, "2")
	page.has(t, english("several.bounced", "payout", no))
	wantRequested(t, toggle(s.upToDate(apitest.Agent), t, page, 1, "judge"), "1 2")

	s.send(types.PayoutRequest{OrderNo: "same3", Money: apitest.CNY("2.00"), Reason: "activity"}, "PAID")
	wantRequested(t, s.upToDate(apitest.Agent).act(Root+"/several", "judge", "table", table), "1 2")
}

func TestLongBatchKeepsTicksAcrossPages(t *testing.T) {
	t.Parallel()
	amy := newSite(t).as(apitest.Agent)
	table := "order_no,amount,reason,x\n"
	for i := range rowsShown {
		table += fmt.Sprintf("none%d,1,shipping,\n", i)
	}
	page := amy.pressOn(amy.act(Root+"/several", "judge", "table", table+"o1,3,shipping,\no2,4,shipping,"), "judge", "page", fmt.Sprint(rowsShown))
	page = amy.pressOn(toggle(amy, t, page, rowsShown+2, "judge"), "judge", "page", "0")
	page.lacks(t, fmt.Sprintf(`id="line-%d"`, rowsShown+2))
	wantRequested(t, amy.pressOn(page, "judge"), fmt.Sprint(rowsShown+3))
}

func TestGoingBackKeepsAChosenBatch(t *testing.T) {
	t.Parallel()
	owner := newCardShop(t).session(apitest.Owner)
	page := toggle(owner, t, owner.chooseBatch("order_no,amount,reason\nc1,1,shipping\nc2,2,shipping\n"), 3, "judge")
	f := readDocument(t, owner.pressOn(page, "ask")).confirmation()
	if f == nil {
		t.Fatal("nothing asks for confirmation")
	}
	wantRequested(t, owner.submit(f, with(f.filled(), confirmField, goBack)).shown, "2")
}
