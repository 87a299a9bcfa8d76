package privacy

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func (w *world) expectErased(before time.Time, want int) {
	w.T.Helper()
	erased, err := w.EraseInactive(w.ctx, before)
	w.check(err)
	w.expect("customers erased", erased, want)
}

func TestRetentionErasesOnlyInactiveCustomers(t *testing.T) {
	w := newWorld(t)
	var customers []string
	add := func(account string, placed ...time.Time) string {
		customer := w.customer(account)
		customers = append(customers, customer)
		for _, at := range placed {
			w.order("m1", account+at.Format(time.DateOnly), customer, "", at)
		}
		return customer
	}
	add("ordered", day(0))
	w.closedPayout("m1", add("requested"), domain.PayoutTerms{OrderNo: "O1"})
	add("recent", day(0), day(9))
	add("payable", day(10))
	add("undated", day(0), time.Time{})
	w.openPayout("m1", add("waiting"), domain.PayoutTerms{})
	elsewhere := add("elsewhere", day(0))
	w.order("m2", "O2", elsewhere, "", day(39))

	w.expectErased(day(9), 3)
	w.expect("at m1", w.values("m1", customers...), []string{"", "", "recent", "payable", "undated", "waiting", ""})
	w.expect("at m2", w.values("m2", elsewhere), []string{"elsewhere"})
	revision := w.State("m1").Rev
	w.expectErased(day(20), 1)
	w.expect("later", w.values("m1", customers...), []string{"", "", "", "payable", "undated", "waiting", ""})
	w.expect("new events", w.State("m1").Rev-revision, int64(1))
}

func TestRetentionFollowsTheLatestOrderWindow(t *testing.T) {
	w := newWorld(t)
	stored, stated := w.customer("stored"), w.customer("stated")
	w.order("m1", "O1", stored, "", day(-20))
	w.closedPayout("m1", stored, domain.PayoutTerms{OrderNo: "O1"})
	w.closedPayout("m1", stated, domain.PayoutTerms{OrderNo: "O2"})
	w.closedPayout("m1", w.customer("orderless"), domain.PayoutTerms{})

	w.give("", ledgertest.Platform, domain.PublishPolicy{Name: "test"})
	w.expectErased(day(20), 1)
	w.expect("without a window", w.values("m1", stored, stated), []string{"stored", "stated"})
	w.expect("warned", strings.Contains(w.Log.String(), "order_window_days"), true)

	w.give("", ledgertest.Platform, domain.PublishPolicy{Name: "test", Policy: domain.Policy{OrderWindowDays: 50}})
	w.expectErased(day(20), 1)
	w.expect("with 50 days", w.values("m1", stored, stated), []string{"", "stated"})
}

func TestRetentionKeepsUnpaidCustomer(t *testing.T) {
	w := newWorld(t)
	no := w.openPayout("m1", w.customer("owed"), domain.PayoutTerms{})
	w.Give("m1", "expire", domain.Actor{Role: domain.RoleClock}, day(10), domain.ExpirePayout{Payout: no})
	w.expectErased(day(20), 0)
	w.expect("unpaid", w.find("m1", "", "owed").Unpaid, []string{no})

	w.Give("m1", "close", ledgertest.Owner, day(11), domain.CloseUnpaid{Payouts: &[]string{no}, Why: "paid in cash"})
	w.expectErased(day(20), 1)
}

func TestRetentionKeepsACustomerWhoWasStoredAgain(t *testing.T) {
	w := newWorld(t)
	no := w.openPayout("m1", "erased", domain.PayoutTerms{OrderNo: "o1"})
	w.Give("m1", "expire", domain.Actor{Role: domain.RoleClock}, day(10), domain.ExpirePayout{Payout: no})
	w.order("m1", "o1", w.customer("owed"), "", day(1))
	w.expectErased(day(20), 0)

	w.Give("m1", "close", ledgertest.Owner, day(11), domain.CloseUnpaid{Payouts: &[]string{no}, Why: "paid in cash"})
	w.expectErased(day(20), 1)
}

func TestRetentionKeepsACustomerWithABreak(t *testing.T) {
	w := newWorld(t)
	platform := domain.Actor{Role: domain.RolePlatform}
	no := w.closedPayout("m1", w.customer("paid anyway"), domain.PayoutTerms{})
	w.give("m1", domain.Actor{Role: domain.RoleProcessor}, domain.RecordPaid{Payout: no, RailID: "r1"})
	w.expectErased(day(20), 0)

	w.give("m1", platform, domain.CloseBreak{Break: domain.BreakID(no, 1), Resolution: domain.ResolvedOurError})
	w.expectErased(day(20), 1)
}

func TestRetentionKeepsACustomerWhoIsOwedARest(t *testing.T) {
	w := newWorld(t)
	no := w.closedPayout("m1", w.customer("owed"), domain.PayoutTerms{})
	w.give("m1", ledgertest.Owner, domain.OpenDispute{Payout: no, Kind: domain.DisputeUnderpaid})
	w.give("m1", ledgertest.Platform, domain.ResolveDispute{Payout: no, Dispute: no + "-D1", Outcome: domain.DisputeUpheld})
	w.expectErased(day(20), 0)

	w.give("m1", ledgertest.Owner, domain.CloseUnpaid{Payouts: &[]string{no + "-D1"}, Why: "sent a voucher"})
	w.expectErased(day(20), 1)
}
