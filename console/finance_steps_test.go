package console

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/explain"
)

func TestFinanceLeadsThroughThreeSteps(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	path := financePath(s.today()) + "&merchant=m1"
	afterSteps := func(done int) (*browser, shown) {
		t.Helper()
		b := s.upToDate(apitest.Finance)
		page := b.get(path)
		for i, id := range []string{"uploading", "breaks", "closing"} {
			if strings.Contains(wordsAt(t, page, id), english("finance.stage.done")) != (i < done) {
				t.Errorf("after %d steps: %s", done, wordsAt(t, page, id))
			}
		}
		return b, page
	}
	afterSteps(0)
	s.importRows("D,充值,,1000.00,1000.00,\n")
	b, page := afterSteps(1)
	want := []string{`id="upload"`, `id="open-lines"`, `id="suggestions"`, `id="items"`, `name="do" value="close"`}
	got := regexp.MustCompile(strings.Join(want, "|")).FindAllString(page.html, -1)
	if !slices.Equal(got, want) {
		t.Errorf("the page has %v, want %v", got, want)
	}
	b.confirmed(b.pressOn(page, "accept"))
	b, page = afterSteps(2)
	asked := b.pressOn(page, "close")
	asked.has(t, english("confirm.close_today"))
	asked.lacks(t, `id="warning"`)
	b.confirmed(asked)
	_, page = afterSteps(3)
	page.lacks(t, `name="do" value="close"`)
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
		english("finance.statement.name", "period", "2026-03"):                 {From: march(1), To: march(32)},
		english("finance.statement.name", "period", "2026-03-01 – 2026-04-01"): {From: march(1), To: march(33)},
		english("finance.statement.paired", "period", "2026-03-05"):            {Statement: "paired-abc/1", From: march(5), To: march(6)},
	} {
		got := statementName(explain.English, zone, s)
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
