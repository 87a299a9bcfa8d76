package sandbox

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/rails"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// faultyRail is a Bank or a Shared.
type faultyRail interface {
	rails.Rail
	rails.Canceller
	Order(context.Context, Standing) (Standing, error)
	Speak(context.Context, string) (bool, error)
	Settle(context.Context, string, bool) (bool, error)
	Clear(context.Context) error
}

// meetFaults orders every fault, pays into it, and returns all that the rail responds. Each call
// goes to the rail that next returns.
func meetFaults(t *testing.T, next func() faultyRail) (seen []string) {
	ctx := t.Context()
	note := func(r rails.Result, err error) {
		r.RailID = "" // sequences have gaps
		seen = append(seen, fmt.Sprintf("%+v, %v", r, err))
	}
	payments := 0
	pay := func(merchant string) string {
		payments++
		reference := fmt.Sprint("P", payments)
		note(next().Pay(ctx, rails.Payment{Reference: reference, Merchant: merchant, Money: domain.Money{Minor: 100, Currency: "CNY"}}))
		note(next().Query(ctx, reference))
		return reference
	}
	order := func(s Standing) {
		_, err := next().Order(ctx, s)
		seen = append(seen, fmt.Sprint(err))
	}
	for _, kind := range []FaultKind{Fail, LosePaid, LoseFailed, LoseRequest, Hold, Ask} {
		fault := Fault{Kind: kind, Why: "why"}
		order(Standing{Merchant: "m1", Times: 3, Fault: fault, Silent: fault.losesAnswer()})
		pay("m2")
		for i := range 4 {
			reference := pay("m1")
			seen = append(seen, fmt.Sprint(next().Speak(ctx, reference)))
			if i == 0 {
				seen = append(seen, fmt.Sprint(next().Cancel(ctx, reference)))
			}
			seen = append(seen, fmt.Sprint(next().Settle(ctx, reference, i == 1)))
			note(next().Query(ctx, reference))
		}
	}
	for range maxStanding + 1 {
		order(Standing{Times: 1, Fault: Fault{Kind: LosePaid}, Silent: true})
	}
	silent := pay("m1")
	seen = append(seen, fmt.Sprint(next().Clear(ctx)))
	note(next().Query(ctx, silent))
	pay("m1")
	return seen
}

func TestSharedMeetsFaultsLikeBank(t *testing.T) {
	db := roundrobin.Database(t)
	bank, err1 := OpenMemory()
	a, err2 := OpenShared(t.Context(), db, "")
	b, err3 := OpenShared(t.Context(), db, "")
	if err := errors.Join(err1, err2, err3); err != nil {
		t.Fatal(err)
	}
	defer bank.Close()
	want := meetFaults(t, func() faultyRail { return bank })
	got := meetFaults(t, func() faultyRail { a, b = b, a; return a })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-bank +two nodes):\n%s", diff)
	}
}

func TestConcurrentPaymentsAreBookedOnce(t *testing.T) {
	s, err := OpenShared(t.Context(), roundrobin.Database(t), "")
	if err != nil {
		t.Fatal(err)
	}
	const references, amounts = 20, 2
	var booked [references]atomic.Int64 // the amount that was accepted
	var paying sync.WaitGroup
	for n := range references * amounts * 2 {
		paying.Go(func() {
			i, minor := n%references, int64(1+n/references%amounts)
			r, err := s.Pay(t.Context(), rails.Payment{Reference: fmt.Sprint("P", i), Merchant: "m1", Money: domain.Money{Minor: minor, Currency: "CNY"}})
			if errors.Is(err, ErrOtherContent) {
				return
			}
			other := booked[i].Swap(minor)
			if err != nil || r.State != rails.Paid || other != 0 && other != minor {
				t.Errorf("P%d with %d after %d: %+v, %v", i, minor, other, r, err)
			}
		})
	}
	paying.Wait()
	want := Total{Payments: references}
	for i := range booked {
		want.Minor += booked[i].Load()
	}
	if totals, err := s.Totals(t.Context()); err != nil || totals["CNY"] != want {
		t.Errorf("the book has %+v, %v; want %+v", totals, err, want)
	}
}

func TestEntriesOfOneMerchant(t *testing.T) {
	type book interface {
		rails.Rail
		EntriesOf(context.Context, string) iter.Seq2[Entry, error]
	}
	check := func(b book, err error) {
		for i := 0; err == nil && i < 6; i++ {
			_, err = b.Pay(t.Context(), rails.Payment{Reference: fmt.Sprint("P", 9-i), Merchant: fmt.Sprint("m", i%2), Money: domain.Money{Minor: 1, Currency: "CNY"}})
		}
		if bank, ok := b.(*Bank); ok && err == nil { // over several blocks of the index
			_, err = bank.write.Exec(`UPDATE payments SET no = no * 512`)
		}
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for e, readErr := range b.EntriesOf(t.Context(), "m0") {
			got, err = got+e.Reference, readErr
		}
		if got != "P9P7P5" || err != nil {
			t.Errorf("%T: %s, %v", b, got, err)
		}
	}
	bank, err := OpenMemory()
	check(bank, err)
	defer bank.Close()
	if !testing.Short() {
		check(OpenShared(t.Context(), roundrobin.Database(t), ""))
	}
}
