package records

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The address is the filter: each part of it leaves what fits, and the file that can be
// downloaded from the page has the same rows.
func TestRecords(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, second := s.Pay("o1", "12.30"), s.Pay("o2", "4.00")
	refused := s.Refuse("o3")
	b := s.BrowserAs(apitest.Agent)
	all := consoletest.Listed(b.Get("/console/records"))
	if len(all) != 3 || all[0] != refused || all[1] != second || all[2] != first {
		t.Fatalf("all: %v", all)
	}
	for address, want := range map[string]string{
		"status=PAID": second + first, "status=REFUSED": refused, "reason=shipping": second + first, "agent=amy": refused + second + first, "agent=boss": "",
		"least=4&most=%C2%A512.29": second, "month=2001-01": "", "from=2001-01-01&to=2001-02-01": "", "from=2001-01-01": refused + second + first,
		"search=" + strings.ToLower(first): first, "search=o2": second, "search=BUYER-o1": first, "customer=buyer-o2": second, "search=nothing": "",
	} {
		page := b.Get("/console/records?" + address)
		if got := strings.Join(consoletest.Listed(page), ""); got != want || page.Status != http.StatusOK {
			t.Errorf("%s: %d, %s, not %s", address, page.Status, got, want)
		}
		if want == "" {
			continue
		}
		fields := []string{"what", "payouts", "format", "csv"}
		for _, m := range regexp.MustCompile(`<input type="hidden" name="([a-z]+)" value="([^"]*)">`).FindAllStringSubmatch(page.HTML[strings.Index(page.HTML, "data-file"):], -1) {
			if m[1] != "what" {
				fields = append(fields, m[1], strings.ReplaceAll(m[2], "&#43;", "+"))
			}
		}
		file := b.Post("/console/exports", fields...)
		if rows := strings.Count(file.HTML, "\n") - 1; rows != len(consoletest.Listed(page)) || !strings.HasPrefix(file.Header.Get("Content-Disposition"), "attachment; filename=m1-payouts-") {
			t.Errorf("%s: a file of %d rows, %v: %s", address, rows, file.Header, file.HTML)
		}
	}
	if page := b.Get("/console/records?from=yesterday"); page.Status != http.StatusUnprocessableEntity || !strings.Contains(page.HTML, "yesterday") {
		t.Errorf("a day that is none: %d", page.Status)
	}
	if page := b.Get("/console/exports"); strings.Count(page.HTML, "/console/exports/ex_") != 8 {
		t.Errorf("the files: %s", page.HTML)
	}
}

// A record tells what happened, with the rules that stood against it, and what can be done.
func TestRecord(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "12.30")
	amy := s.BrowserAs(apitest.Agent)
	page := amy.Get("/console/records/" + no)
	for _, want := range []string{"¥12.30", "buyer-o1"[:1], "late &lt;parcel&gt;", consoletest.Fragment("step.PayoutRequested"), consoletest.English("step.SMSConfirmed"), consoletest.English("step.PayoutPaid", "rail", "sandbox")} {
		if !strings.Contains(page.HTML, want) {
			t.Errorf("the story lacks %s", want)
		}
	}
	if strings.Contains(page.HTML, `value="dispute"`) {
		t.Error("an agent can open a dispute")
	}
	no = s.Refuse("o3")
	refused := amy.Get("/console/records/" + no)
	if !strings.Contains(refused.HTML, "500.00") || !strings.Contains(refused.HTML, `href="/console/pay?order=o3"`) {
		t.Errorf("a refusal without its figures: %s", refused.HTML)
	}
}
