package finance

import (
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestFinanceLeadsThroughThreeSteps(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	path := parts.FinancePath(s.Today()) + "&merchant=m1"
	afterSteps := func(done int) (*consoletest.Browser, consoletest.Shown) {
		t.Helper()
		b := s.UpToDate(apitest.Finance)
		page := b.Get(path)
		for i, id := range []string{"uploading", "breaks", "closing"} {
			if strings.Contains(consoletest.WordsAt(t, page, id), consoletest.English("finance.stage.done")) != (i < done) {
				t.Errorf("after %d steps: %s", done, consoletest.WordsAt(t, page, id))
			}
		}
		return b, page
	}
	afterSteps(0)
	importRows(s, "D,充值,,1000.00,1000.00,\n")
	b, page := afterSteps(1)
	want := []string{`id="upload"`, `id="open-lines"`, `id="suggestions"`, `id="items"`, `name="do" value="close"`}
	got := regexp.MustCompile(strings.Join(want, "|")).FindAllString(page.HTML, -1)
	if !slices.Equal(got, want) {
		t.Errorf("the page has %v, want %v", got, want)
	}
	b.PressOn(page, "accept")
	b, page = afterSteps(2)
	asked := b.PressOn(page, "close")
	asked.Has(t, consoletest.English("confirm.close_today"))
	asked.Lacks(t, `id="warning"`)
	b.Confirmed(asked)
	_, page = afterSteps(3)
	page.Lacks(t, `name="do" value="close"`)
}

func TestClosableDays(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ closed, due, shown, want string }{
		{"01-31", "04-09", "04-10", "02-28 [03-31] 04-09 04-10"},
		{"01-31", "04-09", "02-28", "[02-28] 03-31 04-09 04-10"},
		{"02-28", "04-09", "03-15", "[03-15] 03-31 04-09 04-10"},
		{"03-31", "04-09", "03-31", "[04-09] 04-10"},
		{"03-31", "04-09", "04-30", "[04-09] 04-10"},
		{"04-09", "", "04-10", "[04-10]"},
		{"04-10", "", "04-10", ""},
	} {
		books := types.Reconciliation{Today: "04-10", TodayClosed: c.closed == "04-10", DueDay: c.due, ClosedDays: []types.ClosedDay{{Day: c.closed}}}
		for _, last := range []string{"03-31", "02-28"} {
			month := types.BookMonth{LastDay: last, State: "closed"}
			if last > c.closed {
				month.State = "due"
			}
			books.Months = append(books.Months, month)
		}
		var got []string
		for _, d := range closableDays(books, c.shown) {
			if d.Selected {
				d.Day = "[" + d.Day + "]"
			}
			got = append(got, d.Day)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestStatementIsNamedByItsPeriod(t *testing.T) {
	t.Parallel()
	zone := time.FixedZone("Shanghai", 8*60*60)
	march := func(day int) time.Time { return time.Date(2026, time.March, day, 0, 0, 0, 0, zone).UTC() }
	for want, s := range map[string]types.Statement{
		consoletest.English("finance.statement.name", "period", "2026-03"):                 {From: march(1), To: march(32)},
		consoletest.English("finance.statement.name", "period", "2026-03-01 – 2026-04-01"): {From: march(1), To: march(33)},
		consoletest.English("finance.statement.paired", "period", "2026-03-05"):            {Statement: "paired-abc/1", From: march(5), To: march(6)},
	} {
		got := statementName(explain.English, zone, s)
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOrdinaryMonthClosesInFiveSubmissions(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "14.10")
	b, day := s.UpToDate(apitest.Finance), s.Today()
	file := strings.ReplaceAll("交易日期,摘要,借方发生额,贷方发生额,余额\nD,充值,,1000.00,1000.00\nD,转账,14.10,,985.90\nD,货款,,50.00,1035.90\nD,服务费,3.00,,1032.90\n", "D", day)
	preview := b.Upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox")
	b.PressOn(preview, "import")
	page := b.Get(parts.FinancePath(day) + "&merchant=m1")
	page.Has(t, consoletest.English("finance.suggestions.fee", "money", "−¥3.00"))
	ticked := []string{"day", day}
	for _, box := range regexp.MustCompile(`(?:<input|"checkbox") name="(item|rest)" value="([^"]+)"`).FindAllStringSubmatch(page.HTML, -1) {
		ticked = append(ticked, box[1], box[2])
	}
	settled := b.Act(page.At, "accept", ticked...)
	settled.Has(t, consoletest.English("finance.bank.agrees"), consoletest.English("finance.breaks.none"))
	b.Confirmed(b.PressOn(settled, "close")).Has(t, consoletest.English("finance.closed_through"))
}

// skippingClock is ahead of the tests' clock by a number of days.
type skippingClock struct{ days atomic.Int64 }

func (c *skippingClock) Now() time.Time { return clocktest.Now().AddDate(0, 0, int(c.days.Load())) }

func TestToDoSaysWhenAMonthIsDue(t *testing.T) {
	t.Parallel()
	now := new(skippingClock)
	s := consoletest.NewClearingSite(t, func(o *api.Options) { o.Clock = now })
	due := consoletest.English("todo.month", "month", s.Today()[:len("2006-01")])
	s.Wang.Get(shell.TodoAddress).Lacks(t, due)
	now.days.Store(20)
	owner := s.Session(apitest.Platform)
	owner.Get(shell.TodoAddress).Has(t, due)
	owner.Get(shell.Root+"/home").Has(t, due)
	s.Session(apitest.Agent).Get(shell.TodoAddress).Lacks(t, due)
}
