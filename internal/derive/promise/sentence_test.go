package promise

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// AMENDS_UPDATE=1 rewrites the golden file.
func TestSentences(t *testing.T) {
	t.Parallel()
	yuan := func(n int64) domain.Money { return domain.Money{Minor: n * 100, Currency: "CNY"} }
	payout := func(result domain.Result, amount, repaid int64) domain.PromisePayout {
		return domain.PromisePayout{Money: yuan(amount), Result: result, PaidAt: time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC), Repaid: yuan(repaid)}
	}
	of := func(standing domain.Standing, received int64, payouts ...domain.PromisePayout) domain.PromiseSummary {
		for i := range payouts {
			payouts[i].No = fmt.Sprint("P", i+1)
		}
		return domain.PromiseSummary{Standing: standing, Promised: payouts[0].Money, Received: yuan(received), Payouts: payouts}
	}
	paid, failed := payout(domain.ResultReceived, 30, 0), payout(domain.ResultFailed, 30, 0)
	var got strings.Builder
	for _, summary := range []domain.PromiseSummary{
		of(domain.StandingPaid, 30, paid),
		of(domain.StandingPaid, 3, failed, payout(domain.ResultReceived, 3, 0)),
		of(domain.StandingPaid, 28, payout(domain.ResultReceived, 30, 2)),
		of(domain.StandingPaid, 30, payout(domain.ResultMisdirected, 30, 0), paid),
		of(domain.StandingPaidTwice, 60, paid, paid),
		of(domain.StandingPaidTwice, 30, payout(domain.ResultReceived, 30, 30), paid),
		of(domain.StandingPaidTwice, 30, failed, paid),
		of(domain.StandingClosed, 0, payout(domain.ResultReturned, 30, 0)),
		of(domain.StandingClosed, 0, payout(domain.ResultNotSent, 180, 0)),
		of(domain.StandingClosed, 0, failed, payout(domain.ResultWaiting, 30, 0)),
		of(domain.StandingClosed, 0, payout(domain.ResultReceived, 30, 30)),
		of(domain.StandingUnderWay, 0, payout(domain.ResultWaiting, 30, 0)),
		of(domain.StandingUnderWay, 0, payout(domain.ResultNotSent, 30, 0), payout(domain.ResultWaiting, 30, 0)),
		of(domain.StandingUnderWay, 0, payout(domain.ResultDisputed, 30, 0), payout(domain.ResultSent, 30, 0)),
		of(domain.StandingUnpaid, 0, failed, payout(domain.ResultMisdirected, 30, 0)),
		of(domain.StandingUnpaid, 0, payout(domain.ResultInDoubt, 30, 0)),
		of(domain.StandingUnpaid, 0, payout(domain.ResultCredited, 30, 0)),
		of(domain.StandingUnpaid, 0, payout(domain.ResultCredited, 30, 29)),
	} {
		fmt.Fprintln(&got, Sentence(Wire(summary), Wording{}))
		for _, lang := range explain.Langs() {
			wording := Wording{Lang: string(lang), Zone: time.FixedZone("", 8*3600), ToCustomer: true, Shop: "Corner Shop"}
			fmt.Fprintln(&got, Sentence(Wire(summary), wording))
		}
		fmt.Fprintln(&got)
	}
	const golden = "testdata/sentences.txt"
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(golden, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if diff := cmp.Diff(string(want), got.String()); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
}

func TestIsPlain(t *testing.T) {
	t.Parallel()
	type payouts = []domain.PromisePayout
	paid, failed := domain.PromisePayout{Result: domain.ResultReceived}, domain.PromisePayout{Result: domain.ResultFailed}
	for want, summaries := range map[bool][]domain.PromiseSummary{
		true: {{Payouts: payouts{paid}}, {Payouts: payouts{failed}}},
		false: {
			{Payouts: payouts{failed, paid}},
			{Payouts: payouts{paid}, Standing: domain.StandingPaidTwice},
			{Payouts: payouts{{Result: domain.ResultDisputed}}},
			{Payouts: payouts{{Result: domain.ResultReceived, Repaid: domain.Money{Minor: 1, Currency: "CNY"}}}},
		},
	} {
		for _, summary := range summaries {
			if IsPlain(Wire(summary), "") != want {
				t.Errorf("%+v: want %t", summary, want)
			}
		}
	}
}

func TestCorrectedPayoutIsPlain(t *testing.T) {
	t.Parallel()
	p := types.Promise{Payouts: []types.PromisePayout{{PayoutNo: "typo", Result: "not_sent"}, {PayoutNo: "corrected", Result: "received"}}}
	if !IsPlain(p, "corrected") {
		t.Error("the corrected payout has nothing more to tell")
	}
	if IsPlain(p, "typo") {
		t.Error("the cancelled request must say that the customer was paid")
	}
}
