package reconcile

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

func TestDaysThatFilesCover(t *testing.T) {
	t.Parallel()
	// A file has its source, its day of March, and its closing balance after a debit of 1.00.
	for files, ends := range map[string]string{
		"fetched 31 499":                           "",
		"fetched 30 499":                           "2026-03-30",
		"uploaded 30 499":                          "2026-03-30",
		"fetched 29 499, quiet 30, quiet 31":       "",
		"quiet 31, quiet 30, fetched 29 499":       "",
		"fetched 28 499, quiet 29, quiet 31":       "2026-03-29",
		"uploaded 30 499, quiet 31":                "2026-03-30",
		"fetched 30 499, fetched 32 498":           "",
		"fetched 30 499, fetched 32 468":           "2026-03-30",
		"fetched 30 499, quiet 31, fetched 33 468": "",
		"overnight 30 499":                         "2026-03-30",
	} {
		s := openShop(t)
		for file := range strings.SplitSeq(files, ", ") {
			f := strings.Fields(file)
			day := march(10*int(f[1][0]-'0') + int(f[1][1]-'0')).Format(time.DateOnly)
			info := types.StatementFileInfo{Name: "bank-" + day + ".csv", Rail: "bank", Period: &types.StatementPeriod{FirstDay: day, LastDay: day}}
			switch f[0] {
			case "uploaded":
				info.Name = "export.csv"
			case "overnight": // the provider's day ends on the bank's next one
				info.Period.LastDay = addDays(day, 1)
			}
			if f[0] != "quiet" {
				info.Period.Balances = []types.StatementBalance{{Closing: f[2]}}
				info.Movements = []types.StatementMovement{{Day: info.Period.LastDay, Amount: "-1.00"}}
			}
			s.Clock.Advance(time.Second)
			_, err := s.files.Put(s.ctx, types.StatementFileUpload{StatementFileInfo: info}, s.Clock.Now(), Decisions{})
			s.must(err)
		}
		if got := s.bank().StatementsEnd; got != ends {
			t.Errorf("%s: the statements end on %q, want %q", files, got, ends)
		}
		listed, err := s.files.List(s.ctx, Decisions{})
		if want := 1 + strings.Count(files, ",") - strings.Count(files, "quiet"); err != nil || len(listed) != want {
			t.Errorf("%s: %d files are listed, want %d; %v", files, len(listed), want, err)
		}
	}
}

func TestUploadDoesNotCoverItsOwnDay(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		hour       time.Duration // of the upload, in UTC from the start of 31 March
		next, ends string        // the closing balance of the next file, after a debit of 1.00
	}{
		{1, "", "2026-03-30"},
		{1, "498", ""},
		{1, "493", "2026-03-30"},
		{12, "", ""}, // the day may be over at the bank
		{12, "493", "2026-03-30"},
		{25, "493", ""},
	} {
		s := openShop(t)
		put := func(first, last, closing string, at time.Time) {
			info := types.StatementFileInfo{
				Name: "export.csv", Rail: "bank", Movements: []types.StatementMovement{{Day: last, Amount: "-1.00"}},
				Period: &types.StatementPeriod{FirstDay: first, LastDay: last, Balances: []types.StatementBalance{{Closing: closing}}},
			}
			_, err := s.files.Put(s.ctx, types.StatementFileUpload{StatementFileInfo: info}, at, Decisions{})
			s.must(err)
		}
		put("2026-03-01", "2026-03-31", "499", time.Date(2026, 3, 31, 0, 0, 0, 0, time.UTC).Add(c.hour*time.Hour))
		if c.next != "" {
			put("2026-04-02", "2026-04-02", c.next, s.Clock.Now())
		}
		if got := s.bank().StatementsEnd; got != c.ends {
			t.Errorf("%+v: the statements end on %q", c, got)
		}
	}
}

func TestExportOfABusyAccountThatIsCutOff(t *testing.T) {
	for name, c := range map[string]struct {
		days    []int
		through int
	}{
		"daily rows stop":           {[]int{24, 25, 26, 27, 28}, 28},
		"a weekend ends the month":  {[]int{25, 26, 27, 28, 29}, 31},
		"it has paused before":      {[]int{2, 3, 11, 12, 15}, 31},
		"but not half as long":      {[]int{2, 3, 10, 12, 15}, 15},
		"too few days show a habit": {[]int{2, 2, 3, 4, 5}, 31},
	} {
		var r FileRecord
		for _, day := range c.days {
			r.Movements = append(r.Movements, types.StatementMovement{Day: march(day).Format(time.DateOnly)})
		}
		if got := r.span(r.period(), march(41)).last; got != march(c.through).Format(time.DateOnly) {
			t.Errorf("%s: the file counts through %s", name, got)
		}
	}
}
