package report

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/statistics"
)

// shopLog is the log of merchant m.
type shopLog struct {
	*projtest.Log
	t testing.TB
}

func newShopLog(t testing.TB, at time.Time) shopLog {
	l := shopLog{projtest.NewLog(), t}
	l.add(at, "", uuid.Max, domain.MerchantRegistered{Profile: domain.Profile{Zone: "Europe/London", Currency: "CNY"}})
	return l
}

func (l shopLog) add(at time.Time, agent string, id uuid.UUID, e domain.Event) {
	stored, err := domain.Encode(e, domain.Meta{Actor: domain.Actor{Role: domain.RoleAgent, ID: agent}, EffectiveAt: at, RecordedAt: at}, 0, 1)
	check(l.t, err)
	_, err = l.Append(l.t.Context(), eventstore.Write{
		Stream: domain.MerchantStream("m"), Expect: eventstore.At(int64(l.Len() - 1)),
		Events: []eventstore.Event{{ID: id, Type: stored.Type, Version: stored.Version, RecordedAt: at, Data: stored.Data, Meta: stored.Meta}},
	})
	check(l.t, err)
}

// teaShop has sold 10 teapots with a tray, and 200 tins. It has compensated six of the former, one
// for its teapot alone, and two tins.
func (r *rig) teaShop(t *testing.T) {
	log := newShopLog(t, testStart)
	var stored []orders.Patch
	for i := range 210 {
		item := "Tea tin"
		if i < 10 {
			item = "Teapot; Tray"
		}
		stored = append(stored, order(fmt.Sprint(i), item, 100_00, testStart))
	}
	for _, state := range []string{"binned", "等待买家付款", "未发货，退款成功"} {
		o := order(state, "Teapot", 100_00, testStart)
		o.Facts.State = state
		stored = append(stored, o)
	}
	r.put(t, "m", stored...)
	for i, no := range []string{"0", "1", "2", "3", "4", "5", "10", "11", "unknown"} {
		terms := domain.PayoutTerms{Money: domain.Money{Minor: 10_01, Currency: "CNY"}, Reason: "quality", OrderNo: no, Customer: &domain.Subject{Pseudonym: "cu-" + no}}
		if i == 0 {
			terms.Article, terms.Reason = article.Tag(no, "Teapot"), "other"
		}
		id := uuid.NewSHA1(uuid.Nil, []byte(no))
		log.add(testStart, "amy", id, domain.PayoutRequested{Payout: domain.PayoutNo(id), PayoutTerms: terms})
		log.add(testStart, "amy", id, domain.PayoutPaid{Payout: domain.PayoutNo(id), Money: terms.Money, Rail: "bank"})
	}
	projtest.Run(t, log.Log, r.Views, views()[:2], projections.RunnerOptions{})
}

var march = statistics.Filter{Merchant: "m", From: "2026-03-01", To: "2026-03-31"}

// lines has each row's name, net amount, and payouts per orders.
func (r Report) lines() (all []string) {
	for _, g := range r.Groups {
		all = append(all, fmt.Sprintf("%s %d %d/%d", g.Name, g.BookedNet(), g.Article.Payouts, g.Article.Orders))
	}
	return all
}

func TestArticles(t *testing.T) {
	onBothEngines(t, func(t *testing.T, r *rig) {
		r.teaShop(t)
		expect := func(sort string, limit int, want ...string) Report {
			t.Helper()
			got, err := r.Articles(t.Context(), march, sort, limit)
			check(t, errors.Join(err, got.SalesError))
			if diff := cmp.Diff(want, got.lines()); diff != "" {
				t.Errorf("by %s:\n%s", sort, diff)
			}
			return got
		}
		got := expect(SortNet, 9, "Teapot 3506 6/10", "Tray 2500 5/10", "Tea tin 2002 2/200", " 1001 1/0")
		if paid := byCurrency(got.Groups)["CNY"].BookedPaid; paid != (statistics.Tally{Count: 9, Amount: 90_09}) {
			t.Errorf("the rows add up to %+v", paid)
		}
		expect(SortOrders, 1, "Tea tin 2002 2/200", " 1001 1/0", " 6006 6/0")
		expect(SortRate, 9, "Teapot 3506 6/10", "Tray 2500 5/10", "Tea tin 2002 2/200", " 1001 1/0")
		want := []Shop{{Currency: "CNY", Article: Article{Payouts: 8, Orders: 210}, Unusual: []Unusual{
			{Name: "Teapot", Article: Article{Payouts: 6, Orders: 10}, Net: 35_06, Excess: 32_83, Reason: "quality", ReasonPayouts: 5},
			{Name: "Tray", Article: Article{Payouts: 5, Orders: 10}, Net: 25_00, Excess: 23_10, Reason: "quality", ReasonPayouts: 5},
		}}}
		if diff := cmp.Diff(want, got.Shops); diff != "" {
			t.Error(diff)
		}

		for filter, want := range map[ItemFilter]statistics.Tally{
			{Name: "Tray"}: {Count: 5, Amount: 25_00}, {Name: "Teapot; Tray"}: {Count: 6, Amount: 60_06},
			{Part: "TEA"}: {Count: 8, Amount: 55_08}, {}: {Count: 1, Amount: 10_01},
		} {
			selected, err := r.Select(t.Context(), march, true, &filter)
			check(t, err)
			listed := map[int64]bool{}
			for _, position := range selected.Positions() {
				listed[position] = true
			}
			if got := selected.Sum(listed)["CNY"].BookedPaid; got != want {
				t.Errorf("%+v selects %+v, want %+v", filter, got, want)
			}
		}

		check(t, r.Vault.At("m").Erase(t.Context(), time.Unix(1, 0), "cu-0"))
		fetched := order("f", "Tea tin", 100, testStart)
		fetched.Facts.FetchedAt = testStart
		r.put(t, "m", fetched)
		if got := expect(SortNet, 9, "Teapot 2505 5/0", "Tray 2500 5/0", " 2002 2/0", "Tea tin 2002 2/0"); got.Shops != nil {
			t.Errorf("fetched orders give the rates %+v", got.Shops)
		}
	})
}

func TestReplacementCountsOnce(t *testing.T) {
	onBothEngines(t, func(t *testing.T, r *rig) {
		log := newShopLog(t, testStart)
		r.put(t, "m", order("1", "Teapot", 100_00, testStart))
		terms := domain.PayoutTerms{Money: domain.Money{Minor: 9_00, Currency: "CNY"}, Reason: "quality", OrderNo: "1", Customer: &domain.Subject{Pseudonym: "cu-1"}}
		for day := range 2 { // the first is paid a day after its request, and comes back
			id, at := uuid.NewSHA1(uuid.Nil, fmt.Append(nil, day)), testStart.AddDate(0, 0, 1)
			log.add(testStart.AddDate(0, 0, day), "amy", id, domain.PayoutRequested{Payout: domain.PayoutNo(id), PayoutTerms: terms})
			log.add(at, "amy", id, domain.PayoutPaid{Payout: domain.PayoutNo(id), Money: terms.Money, Rail: "bank"})
			if day == 0 {
				log.add(at, "amy", id, domain.PayoutReturned{Payout: domain.PayoutNo(id), Money: terms.Money})
			}
		}
		projtest.Run(t, log.Log, r.Views, views()[:2], projections.RunnerOptions{})
		for _, from := range []string{"2026-03-01", "2026-03-02"} {
			f := statistics.Filter{Merchant: "m", From: from, To: "2026-03-31"}
			item, customer := r.groups(t, f, ByItem, 9)[0], r.groups(t, f, ByCustomer, 9)[0]
			if item.Article.Payouts != 1 || item.Compensations != 1 || customer.Compensations != 1 || customer.BookedPaid.Count != 2 {
				t.Errorf("from %s: %+v, %+v", from, item.Article, customer)
			}
		}
	})
}

func TestPayoutForAMissingArticleBlamesNoOther(t *testing.T) {
	t.Parallel()
	r := newRig(t, false)
	r.teaShop(t)
	r.put(t, "m", order("0", "Tray", 40_00, testStart))
	for filter, want := range map[ItemFilter]int{{Name: "Tray"}: 5, {}: 2} {
		selected, err := r.Select(t.Context(), march, true, &filter)
		check(t, err)
		if got := len(selected.Positions()); got != want {
			t.Errorf("%+v selects %d payouts, want %d", filter, got, want)
		}
	}
}

func TestComplaintsAboutLastMonthsOrders(t *testing.T) {
	t.Parallel()
	r, february := newRig(t, false), testStart.AddDate(0, 0, -9)
	r.teaShop(t)
	for i := range 6 {
		r.put(t, "m", order(fmt.Sprint(i), "Teapot", 100_00, february))
	}
	got, err := r.Articles(t.Context(), march, SortNet, 9)
	check(t, errors.Join(err, got.SalesError))
	if named := got.Shops[0].Unusual; len(named) != 1 || named[0].Article != (Article{Payouts: 6, Orders: 4}) {
		t.Errorf("it names %+v", named)
	}
}

func TestLocalTime(t *testing.T) {
	t.Parallel()
	r := newRig(t, false)
	log := newShopLog(t, testStart)
	stored, err := domain.Encode(domain.MerchantRegistered{Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY"}}, domain.Meta{EffectiveAt: testStart, RecordedAt: testStart}, 0, 1)
	check(t, err)
	_, err = log.Append(t.Context(), eventstore.Write{
		Stream: domain.MerchantStream("east"), Expect: eventstore.At(-1),
		Events: []eventstore.Event{{ID: uuid.New(), Type: stored.Type, Version: stored.Version, RecordedAt: testStart, Data: stored.Data, Meta: stored.Meta}},
	})
	check(t, err)
	projtest.Run(t, log.Log, r.Views, views()[:2], projections.RunnerOptions{})
	for merchant, want := range map[string]string{"m": "2026-03-01", "east": "2026-03-02", "": "2026-03-02"} {
		now, err := r.LocalTime(t.Context(), merchant, testStart.Add(18*time.Hour))
		if got := LastDays(now, 7).To(); err != nil || got != want {
			t.Errorf("the last days of %q end on %s, want %s: %v", merchant, got, want, err)
		}
	}
}

// tooSlow is a store that cannot add up its orders in time.
type tooSlow struct{ Orders }

func (tooSlow) SalesByDay(context.Context, []string, time.Time, time.Time, func(orders.Sale)) error {
	return context.DeadlineExceeded
}

func (tooSlow) SalesByItem(context.Context, []string, time.Time, time.Time, func(orders.Sale)) error {
	return context.DeadlineExceeded
}

func TestReportWithoutSales(t *testing.T) {
	t.Parallel()
	r := newRig(t, false)
	r.teaShop(t)
	months, err := r.AddSales(t.Context(), march, statistics.ByMonth, r.groups(t, march, statistics.ByMonth, 0))
	if err != nil || months[0].Sales.Count != 210 {
		t.Errorf("the sales are %+v: %v", months[0].Sales, err)
	}
	r.Orders = tooSlow{r.Orders}
	got, err := r.Articles(t.Context(), march, SortNet, 9)
	if err != nil || got.SalesError == nil || got.lines()[0] != "Teapot 3506 6/0" {
		t.Errorf("by item: %q, %v, %v", got.lines(), got.SalesError, err)
	}
	months, err = r.AddSales(t.Context(), march, statistics.ByMonth, r.groups(t, march, statistics.ByMonth, 0))
	if err == nil || len(months) != 1 || months[0].Sales != nil {
		t.Errorf("by month: %+v, %v", months, err)
	}
}
