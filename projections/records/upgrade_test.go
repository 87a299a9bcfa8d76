package records_test

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// diary appends events of the merchant m, a second apart.
type diary struct {
	t   *testing.T
	log *projtest.Log
	now time.Time
}

func newDiary(t *testing.T) *diary {
	return &diary{t, projtest.NewLog(), time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC)}
}

func (d *diary) add(e domain.Event) {
	d.t.Helper()
	d.now = d.now.Add(time.Second)
	stream := domain.MerchantStream("m")
	if _, ok := e.(domain.NewerReleaseRequired); ok {
		stream = domain.PlatformStream
	}
	meta := domain.Meta{ID: uuid.New(), Key: "k", Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: d.now}
	stored, err := domain.Encode(e, meta, 0, 1)
	if err != nil {
		d.t.Fatal(err)
	}
	head, _ := d.log.Head(d.t.Context(), stream)
	event := eventstore.Event{ID: meta.ID, Type: stored.Type, Version: stored.Version, RecordedAt: d.now, Data: stored.Data, Meta: stored.Meta}
	if _, err := d.log.Append(d.t.Context(), eventstore.Write{Stream: stream, Expect: eventstore.At(head), Events: []eventstore.Event{event}}); err != nil {
		d.t.Fatal(err)
	}
}

var yuan = domain.Money{Minor: 1_00, Currency: "CNY"}

func terms(order, reason string, minor int64) domain.PayoutTerms {
	return domain.PayoutTerms{OrderNo: order, Reason: reason, Money: domain.Money{Minor: minor, Currency: "CNY"}}
}

func (d *diary) request(no string, t domain.PayoutTerms) {
	d.add(domain.PayoutRequested{Payout: no, PayoutTerms: t})
}

func (d *diary) failed(no string, t domain.PayoutTerms) {
	d.request(no, t)
	d.add(domain.PayoutFailed{Payout: no, Money: t.Money})
}

// check builds the view in steps and at once, and compares what it says of each payout that is
// unpaid or in a chain.
func (d *diary) check(open func(testing.TB) projtest.Opener, want map[string]string) {
	d.t.Helper()
	views := []*projections.View{records.View()}
	projtest.Incremental(d.t, d.log, views, open, 1)
	db := open(d.t)(d.t, projections.Options{})
	projtest.Run(d.t, d.log, db, views, projections.RunnerOptions{})
	got := map[string]string{}
	_, err := records.Each(d.t.Context(), db, records.Filter{}, func(r records.Record) error {
		var facts []string
		if r.UnpaidSince(d.now) != 0 {
			facts = append(facts, "unpaid")
		}
		if r.Replaces != "" {
			facts = append(facts, "replaces "+r.Replaces)
		}
		if r.ReplacedBy != "" {
			facts = append(facts, "replaced by "+r.ReplacedBy)
		}
		if facts != nil {
			got[r.Payout] = strings.Join(facts, ", ")
		}
		return nil
	})
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		d.t.Errorf("error %v, payouts (-want +got):\n%s", err, diff)
	}
}

func TestUpgrade(t *testing.T) {
	d := newDiary(t)
	d.failed("old", terms("o1", "shipping", 5))
	d.failed("old and repeated", terms("o2", "shipping", 5))
	d.request("old repetition", terms("o2", "shipping", 5))
	d.request("stuck", terms("o3", "shipping", 5))
	d.add(domain.PayoutSubmitted{Payout: "stuck", Money: yuan})
	d.request("beside stuck", terms("o3", "shipping", 5))
	d.request("requested long ago", terms("o4", "shipping", 5))
	d.now = d.now.AddDate(0, 0, 2)
	d.add(domain.PayoutExpired{Payout: "requested long ago", Money: yuan})
	d.add(domain.NewerReleaseRequired{Level: domain.UnpaidLevel - 1})
	d.failed("first", terms("o5", "shipping", 5))
	d.failed("same reason", terms("o5", "shipping", 6))
	d.failed("same amount", terms("o5", "quality", 6))
	d.request("unlike", terms("o5", "other", 7))
	d.add(domain.PayoutRefused{Payout: "refused", PayoutTerms: terms("o5", "quality", 6), Failures: []domain.Failure{{Rule: domain.RuleQuotaExceeded}}})
	d.request("ended later", terms("o6", "shipping", 5))
	d.request("before the end", terms("o6", "shipping", 5))
	d.add(domain.PayoutFailed{Payout: "ended later", Money: yuan})
	d.failed("larger", terms("o7", "shipping", 20))
	d.failed("smaller", terms("o7", "shipping", 7))
	d.request("smaller again", terms("o7", "shipping", 7))
	d.failed("retried", terms("o9", "shipping", 5))
	d.request("withdrawn", terms("o9", "shipping", 5))
	d.add(domain.PayoutCancelled{Payout: "withdrawn", Money: yuan})
	d.request("one of two", terms("o8", "shipping", 5))
	d.failed("other of two", terms("o8", "quality", 5))
	d.add(domain.PayoutFailed{Payout: "one of two", Money: yuan})
	d.request("for either", terms("o8", "shipping", 5))
	d.failed("no order", terms("", "shipping", 5))
	d.request("no order either", terms("", "shipping", 5))
	d.failed("history", domain.PayoutTerms{Money: yuan, Entry: domain.EntryBackfill})
	d.now = d.now.AddDate(0, 0, 29)
	d.add(domain.NewerReleaseRequired{Level: domain.UnpaidLevel})
	d.request("after the upgrade", terms("o6", "shipping", 5))
	d.now = d.now.AddDate(1, 0, 0)
	d.add(domain.NewerReleaseRequired{Level: domain.UnpaidLevel + 1})
	want := map[string]string{
		"old and repeated": "replaced by old repetition", "stuck": "unpaid", "requested long ago": "unpaid",
		"first": "unpaid", "same reason": "replaced by same amount", "same amount": "unpaid",
		"ended later": "unpaid", "no order": "unpaid",
		"larger": "unpaid", "smaller": "replaced by smaller again", "retried": "unpaid", "one of two": "unpaid", "other of two": "unpaid",
	}
	d.check(projtest.SQLite, want)
	t.Run("postgres", func(t *testing.T) {
		d.t = t
		d.check(projtest.Postgres, want)
	})
}

// The upgrade reads and writes in chunks of 2,000 rows.
func TestUpgradeOfManyPayouts(t *testing.T) {
	d := newDiary(t)
	for i := range 2_100 {
		d.failed("P"+strconv.Itoa(i), terms("o"+strconv.Itoa(i), "shipping", 5))
	}
	d.now = d.now.AddDate(0, 0, 31)
	d.failed("last", terms("o0", "shipping", 5))
	d.add(domain.NewerReleaseRequired{Level: domain.UnpaidLevel})
	d.check(projtest.SQLite, map[string]string{"P0": "replaced by last", "last": "unpaid"})
}

func TestLostReplacementAndCorrectedTime(t *testing.T) {
	d := newDiary(t)
	d.failed("original", terms("o1", "shipping", 5))
	d.request("lost", terms("o1", "shipping", 5))
	d.add(domain.PayoutReplaced{Payout: "original", By: "lost", State: domain.Failed})
	today := d.now
	d.now = today.AddDate(1, 0, 0)
	d.request("from the future", terms("o2", "shipping", 5))
	d.add(domain.PayoutSubmitted{Payout: "from the future", Money: yuan})
	d.now = today
	d.add(domain.TimeCorrected{Payouts: []string{"from the future"}})
	d.now = d.now.Add(24 * time.Hour)
	d.check(projtest.SQLite, map[string]string{"original": "replaced by lost", "lost": "replaces original", "from the future": "unpaid"})
}
