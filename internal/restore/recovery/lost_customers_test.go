package recovery

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/rails"
)

const oldPayout, newPayout = "P0BQ7ZK3M5N8R2T4V6X9A", "P0BQ7ZK3M5N8R2T4V6X9B"

// dryRunWith is a dry run on a ledger that lists each of the payouts when asked for its number.
func dryRunWith(t *testing.T, payouts ...types.Payout) *run {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		page := map[string][]types.Payout{}
		for _, p := range payouts {
			p.Merchant = "m1"
			if strings.Contains(r.URL.RawQuery, p.PayoutNo) {
				page["payouts"] = append(page["payouts"], p)
			}
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(page) // the client reports a failure
	}))
	t.Cleanup(server.Close)
	c, err := client.New(server.URL, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	s, _ := newService(t)
	return &run{o: s.o, session: statementfile.Session{Client: c}, request: Request{DryRun: true}, booked: map[string]bool{}}
}

func TestLostReturnAndReplacementAreNamed(t *testing.T) {
	listed := types.Payout{PayoutNo: oldPayout, Status: "RETURNED", UnpaidSince: &restored}
	paid := types.Payout{PayoutNo: newPayout, Status: "PAID"}
	for name, c := range map[string]struct {
		payouts []types.Payout
		says    string
	}{
		"the return is lost":      {[]types.Payout{{PayoutNo: oldPayout, Status: "PAID"}}, "came back in the gap"},
		"the link is lost":        {[]types.Payout{listed, paid}, "replaced it and is paid"},
		"the original is lost":    {[]types.Payout{paid}, ""},
		"the replacement is lost": {[]types.Payout{listed}, ""},
		"the replacement failed":  {[]types.Payout{listed, {PayoutNo: newPayout, Status: "FAILED"}}, ""},
		"nothing is lost":         {[]types.Payout{{PayoutNo: oldPayout, Status: "RETURNED"}, paid}, ""},
	} {
		r := dryRunWith(t, c.payouts...)
		r.lost = []survivor{{event: domain.PayoutReturned{Payout: oldPayout}}}
		r.replaces = map[string]string{newPayout: oldPayout}
		err := errors.Join(r.reportSurvivingReturns(t.Context()), r.reportLostReplacements(t.Context()))
		said := strings.Join(r.report.Check, "\n")
		if err != nil || !strings.Contains(said, c.says) || (said == "") != (c.says == "") {
			t.Errorf("%s: reported %q with the error %v, want %q", name, said, err, c.says)
		}
	}
}

func TestRefusedRetryGivesAPaymentItsOrder(t *testing.T) {
	r := dryRunWith(t, types.Payout{PayoutNo: oldPayout, OrderNo: "o1", Status: "REFUSED"})
	r.noteMaybeSent(oldPayout, "m1")
	bank := &askedRail{rail: knownTransfers{results: map[string]rails.Result{oldPayout: {State: rails.Paid, Money: domain.Money{Minor: 5_00, Currency: "CNY"}}}}}
	err := errors.Join(r.catchUp(t.Context()), r.settleAll(t.Context(), []*askedRail{bank}))
	if err != nil || len(r.report.Actions) != 1 || r.report.Actions[0].OrderNo != "o1" {
		t.Errorf("error %v, report %+v", err, r.report)
	}
}
