package orders

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func wantGiven(t *testing.T, f *File, given, left int) {
	t.Helper()
	n, err := f.GiveShared(t.Context(), "m", nil)
	succeed(t, err)
	shared, err := f.CountShared(t.Context())
	if n != given || shared != left || err != nil {
		t.Errorf("gave %d and left %d, want %d and %d: %v", n, shared, given, left, err)
	}
}

func TestGiveShared(t *testing.T) {
	t.Parallel()
	plain := update("paid", 0, "")
	// An update for all does not find the merchant's order of the same sale while another has one too.
	twin := plain.and(func(m *message) { m.merchant = "unregistered" })
	shared := func(state string, refunded int64, version string) message {
		return update(state, refunded, version).and(forAll)
	}
	type sequence = []message
	cases := map[string]struct {
		sent sequence
		want string
	}{
		"only shared":          {sequence{shared("locked", 30, "")}, "x/a 100-30 locked"},
		"reported":             {sequence{shared("paid", 0, ""), request("", 60, "")}, "x/a 100-60 paid reported"},
		"reported before":      {sequence{request("", 60, "").and(withHigherTotal), shared("locked", 0, "")}, "x/a 100-60 locked reported"},
		"edited by staff":      {sequence{shared("paid", 10, ""), update("paid", 40, "").and(byOwner)}, "x/a 100-40 paid"},
		"shared refund":        {sequence{plain, twin, shared("locked", 30, "")}, "x/a 100-30 locked"},
		"shared account":       {sequence{plain.and(withoutAccount), twin, shared("paid", 0, "")}, "x/a 100-0 paid"},
		"own refund":           {sequence{update("locked", 50, ""), twin, shared("paid", 30, "")}, "x/a 100-50 locked"},
		"outdated shared stop": {sequence{update("paid", 0, "2"), twin, shared("locked", 0, "1")}, "x/a 100-0 paid"},
		"shared block":         {sequence{plain, twin, shared("paid", 0, ""), shared("paid", 0, "").and(withUnreadable)}, "x/a 100-0 " + domain.OrderUnreadable},
	}
	files(t, func(t *testing.T, f *File) {
		for no, c := range cases {
			for i, m := range c.sent {
				m.patch.TrackingNumbers = &[]string{fmt.Sprint(no, " parcel of ", m.merchant)}
				if i > 0 && m.from.InRequest || m.from.Staff != "" {
					m.patch.TrackingNumbers = nil
				}
				m.send(t, f, no)
			}
		}
		plain.send(t, f, "two sales")
		shared("locked", 30, "").and(ofCustomerY).send(t, f, "two sales")
		if n, err := f.CountShared(t.Context()); n != len(cases)+1 || err != nil {
			t.Fatalf("%d shared orders: %v", n, err)
		}

		for _, given := range []int{len(cases), 0} {
			wantGiven(t, f, given, 1)
			for no, c := range cases {
				wantPurchase(t, f, "m", no, c.want)
				wantPurchase(t, f, "m", no+" parcel of ", c.want)
				for _, number := range []string{no, no + " parcel of "} {
					if with, err := f.MerchantsWith(t.Context(), number); slices.Contains(with, "") || err != nil {
						t.Errorf("%s is still shared: %v", number, err)
					}
				}
			}
			wantPurchase(t, f, "m", "shared refund parcel of m", cases["shared refund"].want)
			wantPurchase(t, f, "unregistered", "shared refund", "x/a 100-0 paid")
			wantPurchase(t, f, "m", "two sales", "x/a 100-0 paid")
			wantPurchase(t, f, "later", "two sales", "y/a 100-30 locked")
		}
		plain.send(t, f, "shared block")
		wantPurchase(t, f, "m", "shared block", "x/a 100-0 paid")
	})
}

func TestGiveSharedKeepsTheBlockOfAnOrderThatWasNeverRead(t *testing.T) {
	t.Parallel()
	files(t, func(t *testing.T, f *File) {
		plain := update("paid", 0, "")
		plain.send(t, f, "1")
		plain.and(func(m *message) { m.merchant = "unregistered" }).send(t, f, "1")
		plain.and(forAll).and(withUnreadable).send(t, f, "1")
		wantGiven(t, f, 1, 0)
		wantPurchase(t, f, "m", "1", "x/a 100-0 "+domain.OrderUnreadable)
	})
}

func TestGiveSharedCountsEachListedRefundOnce(t *testing.T) {
	t.Parallel()
	files(t, func(t *testing.T, f *File) {
		listing := func(merchant string, refunds map[string]int64) {
			m := update("paid", -1, "")
			m.merchant, m.patch.Refunds = merchant, refunds
			m.send(t, f, "1")
		}
		listing("m", map[string]int64{"r1": 10, "r2": 20})
		listing("unregistered", nil)
		listing("", map[string]int64{"r2": 20, "r3": 5})
		wantGiven(t, f, 1, 0)
		wantPurchase(t, f, "m", "1", "x/a 100-35 paid")
		listing("m", map[string]int64{"r3": 5, "r4": 1})
		wantPurchase(t, f, "m", "1", "x/a 100-36 paid")
	})
}

func TestGiveSharedMovesEveryBatchAndTheSchedule(t *testing.T) {
	t.Parallel()
	files(t, func(t *testing.T, f *File) {
		wantGiven(t, f, 0, 0)
		all := make([]domain.OrderFacts, takenAtOnce+1)
		for i := range all {
			all[i] = facts(fmt.Sprint(i), 100)
		}
		_, err := f.Put(t.Context(), "", all...)
		succeed(t, err)
		succeed(t, f.ExpectImport(t.Context(), "", reportTime, time.Hour))
		wantGiven(t, f, len(all), 0)
		late, err := f.LateImports(t.Context(), reportTime.Add(2*time.Hour))
		if !slices.Equal(late, []LateImport{{"m", reportTime}}) || err != nil {
			t.Errorf("late imports: %v, %v", late, err)
		}
	})
}
