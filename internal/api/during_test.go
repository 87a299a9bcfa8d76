package api

import (
	"net/url"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// Days over HTTP are the merchant's, and a merchant that is not there has no list.
func TestDaysAreTheMerchants(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.order("o1")
	made := types.PayoutReceipt{}
	w.want(w.send(asAgent, "POST", "/v1/merchants/m1/payouts", types.PayoutRequest{
		Money: cny("1.00"), Reason: "shipping", OrderNo: "o1", InternalNote: "call back",
	}, "Idempotency-Key", "k"), 201, &made)
	shanghai := time.FixedZone("", 8*3600)
	at := made.EffectiveAt.In(shanghai)
	day, before := at.Format(time.DateOnly), at.AddDate(0, 0, -1).Format(time.DateOnly)
	after := at.AddDate(0, 0, 1).Format(time.DateOnly)
	fresh := "min_position=" + w.tail() + "&"
	for query, want := range map[string]int{
		"day=" + day:                          1,
		"day=" + before:                       0,
		"month=" + at.Format("2006-01"):       1,
		"month=2020-01":                       0,
		"from=" + day:                         1,
		"from=" + after:                       0,
		"through=" + day:                      1,
		"through=" + before:                   0,
		"before=" + day:                       0,
		"from=" + before + "&before=" + after: 1,
		"from=" + day + "T00:00:00%2B08:00&to=" + after + "T00:00:00%2B08:00": 1,
		"from=" + day + "T00:00:00+08:00":                                     1,
		"from=" + url.QueryEscape(at.Add(time.Minute).Format(time.RFC3339)):   0,
	} {
		var payouts types.Payouts
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/payouts?"+fresh+query, nil), 200, &payouts)
		if len(payouts.Payouts) != want {
			t.Errorf("%s: %d payouts, want %d", query, len(payouts.Payouts), want)
		} else if want > 0 && payouts.Payouts[0].InternalNote != "call back" {
			t.Errorf("%s: the note is missing: %+v", query, payouts.Payouts[0])
		}
		var entries types.Entries
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/wallet/entries?kind=hold&"+fresh+query, nil), 200, &entries)
		if len(entries.Entries) != want {
			t.Errorf("%s: %d movements, want %d", query, len(entries.Entries), want)
		}
	}
	for _, query := range []string{"day=" + day, "month=" + at.Format("2006-01")} {
		var sums types.Statistics
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/statistics?"+fresh+query, nil), 200, &sums)
		if len(sums.Groups) != 1 || sums.Groups[0].Group != day {
			t.Errorf("%s: %+v", query, sums.Groups)
		}
	}
	for _, list := range []string{"payouts", "wallet/entries", "wallet/period"} {
		w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/"+list+"?to="+day, nil), 400, "INVALID_REQUEST")
		w.want(w.send(asOwner, "GET", "/v1/merchants/m1/"+list+"?through="+day, nil), 200, nil)
	}
	for _, what := range []string{"payouts", "wallet", "journal", "trial-balance"} {
		w.refusedWith(w.send(asOwner, "POST", "/v1/merchants/m1/exports", types.ExportRequest{What: what, LocalTo: day}), 400, "INVALID_REQUEST")
		w.finishJob(asOwner, "/v1/merchants/m1/exports", w.send(asOwner, "POST", "/v1/merchants/m1/exports", types.ExportRequest{What: what, Through: day}))
	}
	w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/payouts?day="+day+"&from="+day, nil), 400, "INVALID_REQUEST")
	w.refusedWith(w.send(asOwner, "GET", "/v1/merchants/m1/statistics?month=2026-13", nil), 400, "INVALID_REQUEST")
	w.want(w.send(asPlatform, "GET", "/v1/merchants/nobody/payouts", nil), 404, nil)
	w.want(w.send(asPlatform, "GET", "/v1/merchants/nobody/wallet/entries", nil), 404, nil)
}
