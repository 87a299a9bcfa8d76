//go:build long

package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/problem"
)

// compareRetailReport compares the demo's statistics with figures that were computed without the ledger.
func (s *running) compareRetailReport(t *testing.T) {
	type figures map[string][2]any
	var want, got struct {
		Paid      figures `json:"paid_per_month"`
		Orders    figures `json:"orders_per_month"`
		Items     figures `json:"top_items"`
		Top       figures `json:"top_customers"`
		Customers int
	}
	check(t, json.Unmarshal([]byte(readGuideFile(t, "../demo/dataset/online-retail/report-retail-c.json")), &want))
	stats := func(args ...string) (paid []outcomeCount) {
		for line := range strings.Lines(s.verb(problem.ExitOK, append([]string{"stats", "--merchant", "United Kingdom", "-o", "jsonl", "--by"}, args...)...)) {
			var row outcomeCount
			if check(t, json.Unmarshal([]byte(line), &row)); row.Group != "" && row.Booked.Paid.Count > 0 {
				paid = append(paid, row)
			}
		}
		return paid
	}
	pair := func(t tally) [2]any { return [2]any{float64(t.Count), t.Amount} }
	got.Paid, got.Orders, got.Items, got.Top = figures{}, figures{}, figures{}, figures{}
	for _, row := range stats("month", "--sales") {
		got.Paid[row.Group], got.Orders[row.Group] = pair(row.Booked.Paid), pair(row.Sales)
	}
	for _, row := range stats("item", "--limit", "10") {
		got.Items[row.Group] = pair(row.Booked.Paid)
	}
	accounts := map[string]string{} // by label
	for account := range want.Top {
		var page types.Payouts
		_, body := s.ask("platform", "GET", "/v1/merchants/United%20Kingdom/payouts?limit=1&customer_account="+account, "", "")
		check(t, json.Unmarshal(body, &page))
		for _, p := range page.Payouts {
			accounts[p.CustomerLabel] = account
		}
	}
	for _, row := range stats("customer", "--limit", "10") {
		got.Top[accounts[row.Group]] = pair(row.Booked.Paid)
	}
	got.Customers = len(stats("customer"))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
