package statements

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
