package api

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// promiseCells returns the four columns on its promise for each payout of an export, and the export's position.
func (w *world) promiseCells(after int64) (map[string][]string, int64) {
	w.t.Helper()
	var e types.Export
	w.want(w.send(asOwner, "POST", m1+"/exports", types.ExportRequest{What: "payouts", After: after}), 202, &e)
	w.awaitJob(w.server, asOwner, m1+"/exports/"+e.ID, &e)
	rows, err := csv.NewReader(strings.NewReader(string(w.must(asOwner, "GET", m1+"/exports/"+e.ID+"/file", nil).body))).ReadAll()
	if err != nil {
		w.t.Fatal(err)
	}
	first, paidAt := slices.Index(rows[0], "promise_no"), slices.Index(rows[0], "paid_at")
	cells, paid := map[string][]string{}, map[string]string{}
	for _, row := range slices.Backward(rows[1:]) { // a time is replaced by the latest payout that was paid then
		if row[paidAt] != "" && paid[row[paidAt]] == "" {
			paid[row[paidAt]] = row[0]
		}
		cells[row[0]] = []string{row[first], row[first+1], paid[row[first+2]], row[first+3]}
	}
	return cells, e.Manifest.Position
}

// strand makes a paid payout one that never reached its customer.
func (w *world) strand(no string) {
	w.t.Helper()
	cases := m1 + "/payouts/" + no + "/disputes"
	w.must(asPlatform, "POST", cases, types.DisputeOpen{Kind: domain.DisputeNotReceived, Side: domain.SideCustomer})
	w.must(asPlatform, "POST", cases+"/"+domain.DisputeID(no, 1)+":resolve", node{"outcome": "upheld", "reason": "it did not arrive"})
}

// sendAgain requests a replacement, and submits it.
func (w *world) sendAgain(order, replaces string) string {
	w.t.Helper()
	no := w.accepted(asAgent, again(order, replaces)).PayoutNo
	if w.payout(no).Status == string(domain.AwaitingApproval) {
		w.must(asOwner, "POST", m1+"/payouts/"+no+":approve", types.Deed{})
	}
	w.sendOn(asAgent, no)
	return no
}

func TestExportSaysWhatBecameOfACompensation(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	plain := w.paid("o0")
	w.nextDays(1)
	lost := w.paid("o1")
	w.strand(lost)
	cells, _ := w.promiseCells(0)
	if diff := cmp.Diff(map[string][]string{plain: {plain, "paid", plain, "received"}, lost: {lost, "unpaid", "", "misdirected"}}, cells); diff != "" {
		t.Error(diff)
	}

	w.nextDays(1)
	next := w.sendAgain("o1", lost)
	_, position := w.promiseCells(0)
	w.process(domain.RecordPaid{Payout: next, RailID: "r-next"}, "paid next")
	cells, position = w.promiseCells(position) // only the replacement has had an event
	if diff := cmp.Diff(map[string][]string{lost: {lost, "paid", next, "misdirected"}, next: {lost, "paid", next, "received"}}, cells); diff != "" {
		t.Error(diff)
	}
	if cells, _ := w.promiseCells(position); len(cells) > 0 {
		t.Errorf("an increment without changes has %v", cells)
	}
}

func TestReportCountsAMisdirectedCompensationOnce(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	lost := w.paid("o1")
	w.strand(lost)
	w.process(domain.RecordPaid{Payout: w.sendAgain("o1", lost), RailID: "r-second"}, "paid second")
	failed := w.failed("o2")
	w.process(domain.RecordPaid{Payout: w.sendAgain("o2", failed), RailID: "r-third"}, "paid third")
	for _, by := range []string{"customer", "item"} {
		var report types.Statistics
		w.want(w.send(asOwner, "GET", m1+"/statistics?by="+by, nil), 200, &report)
		var payments, compensations int64
		for _, g := range report.Groups {
			payments, compensations = payments+g.Booked.Paid.Count, compensations+*g.Compensations
		}
		if payments != 3 || compensations != 2 {
			t.Errorf("by %s: %d payments for %d compensations, want 3 for 2", by, payments, compensations)
		}
	}
}
