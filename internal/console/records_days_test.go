package console

import (
	"net/http"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestPayoutIsListedUnderTheDayThatItsRowShows(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	moveTo := func(zone string) { s.must(s.platform().Change(t.Context(), types.MerchantPatch{Zone: &zone})) }
	// The zones are 25 hours apart, so their dates differ at any hour.
	moveTo("Pacific/Pago_Pago")
	west := s.pay("o1", "5.00")
	moveTo("Pacific/Kiritimati")
	east := s.pay("o2", "6.00")
	for _, zone := range []string{"Pacific/Kiritimati", "Pacific/Pago_Pago"} {
		moveTo(zone)
		b := s.session(apitest.Owner)
		for _, no := range []string{west, east} {
			row := b.get(Root + "/records?search=" + no)
			day := regexp.MustCompile(`<td class="at"><time[^>]*>([\d-]{10})`).FindStringSubmatch(row.html)[1]
			if !slices.Contains(listed(b.get(Root+"/records?from="+day+"&to="+day)), no) {
				t.Errorf("in %s, %s is not listed under %s", zone, no, day)
			}
		}
	}
}

func TestRecordsApplyAMonthAndDates(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	paid := s.payout(s.pay("o1", "5.00")).RequestedAt.Add(shanghai).UTC()
	day, month, earlier := paid.Format(time.DateOnly), paid.Format(monthLayout), paid.AddDate(0, 0, -40).Format(monthLayout)
	b := s.session(apitest.Owner)
	for query, want := range map[string]int{
		"month=" + month + "&from=2001-01-01":   1,
		"month=" + month + "&to=" + day:         1,
		"from=" + day + "&to=" + day:            1,
		"month=" + earlier + "&from=2001-01-01": 0,
		"month=" + earlier + "&to=" + day:       0,
		"least=5&most=5":                        1,
	} {
		page := b.get(Root + "/records?" + query)
		if page.hasStatus(t, http.StatusOK); len(listed(page)) != want {
			t.Errorf("%s lists %v, want %d", query, listed(page), want)
		}
	}
	reversed := english("records.days.reversed", "from", "2026-03-02", "to", "2026-03-01")
	for address, want := range map[string]string{
		"/records?month=" + earlier + "&from=" + day: english("records.days.outside", "month", earlier),
		"/records?from=2026-03-02&to=2026-03-01":     reversed,
		"/orders?from=2026-03-02&to=2026-03-01":      reversed,
		"/records?least=10&most=9":                   english("records.amounts.reversed"),
	} {
		page := b.get(Root + address)
		page.hasStatus(t, http.StatusUnprocessableEntity)
		page.has(t, want)
	}
}
