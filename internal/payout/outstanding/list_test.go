package outstanding

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

type noCodes struct{}

func (noCodes) Code(ledger.CodeInput) string { return "" }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// The list asks the state only about a few candidates. It must equal what the state says of every payout.
func TestListEqualsWhatTheDomainSaysOfEveryPayout(t *testing.T) {
	t.Parallel()
	ctx, log := t.Context(), projtest.NewLog()
	story := must(projtest.NewStory(1, log, 2))
	must(0, story.Play(1500))
	must(0, story.PlayDisputes())
	l, db := must(ledger.Open(ctx, ledger.Options{Store: log, Codes: noCodes{}})), must(projections.OpenMemory(projections.Options{}))
	defer l.Close()
	defer db.Close()
	projtest.Run(t, log, db, []*projections.View{records.View()}, projections.RunnerOptions{})
	now := time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC) // whatever is at a provider hangs
	source := Source{Ledger: l, Views: db, Now: func() time.Time { return now }}

	want, rests := map[string]string{}, 0
	for _, merchant := range story.Merchants() {
		rows := rowsOf(t, db, records.Filter{Merchant: merchant.ID})
		trial := ledger.Request{Merchant: merchant.ID, Key: "trial", Actor: domain.Actor{Role: domain.RoleOwner}, Command: domain.RequestPayout{}}
		must(0, source.eachPayout(ctx, rows, func(r *records.Record, m *domain.Merchant, p *domain.Payout) {
			if due := m.DueOn(p, now); due.Minor > 0 && r.UnpaidAt != 0 { // the view drops what an earlier release left long ago
				want[r.Payout] = fmt.Sprint(due.Minor)
			}
		}))
		left := map[string]domain.Money{}
		must(0, l.Try(ctx, trial, func(m *domain.Merchant, _ domain.Meta, _ *domain.PolicyPublished) {
			for _, r := range rows {
				if rest, is := m.RestLeft(r.Payout, now); is {
					left[r.Payout] = rest
				}
			}
		}))
		for no, rest := range left {
			want[no], rests = want[no]+fmt.Sprint("+", rest.Minor), rests+1
		}
	}

	var filter records.Filter
	must(source.Read(ctx, "")).Narrow(&filter)
	rows, got := rowsOf(t, db, filter), map[string]string{}
	debts := must(source.Debts(ctx, rows))
	for _, r := range rows {
		debt := debts[r.Payout]
		got[r.Payout] = ""
		if debt.Due > 0 {
			got[r.Payout] = fmt.Sprint(debt.Due)
		}
		if debt.Rest != nil {
			got[r.Payout] += fmt.Sprint("+", debt.Total()-debt.Due)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" || rests == 0 || len(want) == rests {
		t.Errorf("%d debts with %d rests (-domain +list):\n%s", len(want), rests, diff)
	}
}

func rowsOf(t *testing.T, db *projections.DB, f records.Filter) (all []records.Record) {
	must(records.Each(t.Context(), db, f, func(r records.Record) error {
		all = append(all, r)
		return nil
	}))
	return all
}
