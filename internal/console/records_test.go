package console

import (
	"errors"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// pay asks for a payout for an order and confirms it; it comes back when the customer has it.
func (s *site) pay(order, amount string) string {
	s.t.Helper()
	ctx, amy := s.t.Context(), s.As(apitest.Agent).Merchant("m1")
	asked, err := amy.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY(amount), Reason: "shipping", OrderNo: order, InternalNote: "late <parcel>"})
	if err != nil {
		s.t.Fatal(err)
	}
	no := asked.Value.PayoutNo
	code, err := s.Code(ctx, no)
	if err != nil {
		s.t.Fatal(err)
	}
	done, err := amy.Confirm(ctx, no, code)
	if err != nil {
		s.t.Fatal(err)
	}
	poll.Until(s.t, "the payout is paid", func() bool {
		p, err := amy.Payout(ctx, no, client.MinPosition(done.Position))
		if err != nil {
			s.t.Fatal(err)
		}
		return p.Status == "PAID"
	})
	return no
}

// refuse asks for more than there is.
func (s *site) refuse(order string) string {
	s.t.Helper()
	amy := s.As(apitest.Agent).Merchant("m1")
	_, err := amy.RequestPayout(s.t.Context(), types.PayoutRequest{Money: apitest.CNY("999.00"), Reason: "quality", OrderNo: order})
	no, ok := errors.AsType[*types.Problem](err)
	if !ok {
		s.t.Fatal(err)
	}
	return no.PayoutNo
}

var payoutRow = regexp.MustCompile(`<th scope="row" class="no"><a href="/console/records/([A-Z0-9]+)"`)

// listed are the payouts on a page, the first one first.
func listed(page shown) (all []string) {
	for _, m := range payoutRow.FindAllStringSubmatch(page.html, -1) {
		all = append(all, m[1])
	}
	return all
}

// The address is the filter: each part of it leaves what fits, and the file that can be
// downloaded from the page has the same rows.
func TestRecords(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, second := s.pay("o1", "12.30"), s.pay("o2", "4.00")
	refused := s.refuse("o3")
	b := s.as(apitest.Agent)
	all := listed(b.get("/console/records"))
	if len(all) != 3 || all[0] != refused || all[1] != second || all[2] != first {
		t.Fatalf("all: %v", all)
	}
	for address, want := range map[string]string{
		"status=PAID": second + first, "status=REFUSED": refused, "reason=shipping": second + first, "agent=amy": refused + second + first, "agent=boss": "",
		"least=4&most=%C2%A512.29": second, "month=2001-01": "", "from=2001-01-01&to=2001-02-01": "", "from=2001-01-01": refused + second + first,
		"search=" + strings.ToLower(first): first, "search=o2": second, "search=BUYER-o1": first, "customer=buyer-o2": second, "search=nothing": "",
	} {
		page := b.get("/console/records?" + address)
		if got := strings.Join(listed(page), ""); got != want || page.status != http.StatusOK {
			t.Errorf("%s: %d, %s, not %s", address, page.status, got, want)
		}
		if want == "" {
			continue
		}
		fields := []string{"what", "payouts", "format", "csv"}
		for _, m := range regexp.MustCompile(`<input type="hidden" name="([a-z]+)" value="([^"]*)">`).FindAllStringSubmatch(page.html[strings.Index(page.html, "data-file"):], -1) {
			if m[1] != "what" {
				fields = append(fields, m[1], strings.ReplaceAll(m[2], "&#43;", "+"))
			}
		}
		file := b.post("/console/exports", fields...)
		if rows := strings.Count(file.html, "\n") - 1; rows != len(listed(page)) || !strings.HasPrefix(file.header.Get("Content-Disposition"), "attachment; filename=m1-payouts-") {
			t.Errorf("%s: a file of %d rows, %v: %s", address, rows, file.header, file.html)
		}
	}
	if page := b.get("/console/records?from=yesterday"); page.status != http.StatusUnprocessableEntity || !strings.Contains(page.html, "yesterday") {
		t.Errorf("a day that is none: %d", page.status)
	}
	if page := b.get("/console/exports"); strings.Count(page.html, "/console/exports/ex_") != 8 {
		t.Errorf("the files: %s", page.html)
	}
}

// A record tells what happened, with the rules that stood against it, and what can be done.
func TestRecord(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no := s.pay("o1", "12.30")
	amy := s.as(apitest.Agent)
	page := amy.get("/console/records/" + no)
	for _, want := range []string{"¥12.30", "buyer-o1"[:1], "late &lt;parcel&gt;", fragment("step.PayoutRequested"), english("step.SMSConfirmed"), english("step.PayoutPaid", "rail", "sandbox")} {
		if !strings.Contains(page.html, want) {
			t.Errorf("the story lacks %s", want)
		}
	}
	if strings.Contains(page.html, `value="dispute"`) {
		t.Error("an agent can open a dispute")
	}
	no = s.refuse("o3")
	refused := amy.get("/console/records/" + no)
	if !strings.Contains(refused.html, "500.00") || !strings.Contains(refused.html, `href="/console/pay?order=o3"`) {
		t.Errorf("a refusal without its figures: %s", refused.html)
	}
}
