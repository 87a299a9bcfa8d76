package records

import (
	"net/http"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestPayoutIsListedUnderTheDayThatItsRowShows(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	moveTo := func(zone string) { s.Must(s.Platform().Change(t.Context(), types.MerchantPatch{Zone: &zone})) }
	// The zones are 25 hours apart, so their dates differ at any hour.
	moveTo("Pacific/Pago_Pago")
	west := s.Pay("o1", "5.00")
	moveTo("Pacific/Kiritimati")
	east := s.Pay("o2", "6.00")
	for _, zone := range []string{"Pacific/Kiritimati", "Pacific/Pago_Pago"} {
		moveTo(zone)
		b := s.Session(apitest.Owner)
		for _, no := range []string{west, east} {
			row := b.Get(shell.Root + "/records?search=" + no)
			day := regexp.MustCompile(`<td class="at"><time[^>]*>([\d-]{10})`).FindStringSubmatch(row.HTML)[1]
			if !slices.Contains(consoletest.Listed(b.Get(shell.Root+"/records?from="+day+"&to="+day)), no) {
				t.Errorf("in %s, %s is not listed under %s", zone, no, day)
			}
		}
	}
}

func TestRecordsApplyAMonthAndDates(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	paid := s.Payout(s.Pay("o1", "5.00")).RequestedAt.Add(consoletest.Shanghai).UTC()
	day, month, earlier := paid.Format(time.DateOnly), paid.Format(parts.MonthLayout), paid.AddDate(0, 0, -40).Format(parts.MonthLayout)
	b := s.Session(apitest.Owner)
	for query, want := range map[string]int{
		"month=" + month + "&from=2001-01-01":   1,
		"month=" + month + "&to=" + day:         1,
		"from=" + day + "&to=" + day:            1,
		"month=" + earlier + "&from=2001-01-01": 0,
		"month=" + earlier + "&to=" + day:       0,
		"least=5&most=5":                        1,
	} {
		page := b.Get(shell.Root + "/records?" + query)
		if page.HasStatus(t, http.StatusOK); len(consoletest.Listed(page)) != want {
			t.Errorf("%s lists %v, want %d", query, consoletest.Listed(page), want)
		}
	}
	reversed := consoletest.English("records.days.reversed", "from", "2026-03-02", "to", "2026-03-01")
	for address, want := range map[string]string{
		"/records?month=" + earlier + "&from=" + day: consoletest.English("records.days.outside", "month", earlier),
		"/records?from=2026-03-02&to=2026-03-01":     reversed,
		"/orders?from=2026-03-02&to=2026-03-01":      reversed,
		"/records?least=10&most=9":                   consoletest.English("records.amounts.reversed"),
	} {
		page := b.Get(shell.Root + address)
		page.HasStatus(t, http.StatusUnprocessableEntity)
		page.Has(t, want)
	}
}
