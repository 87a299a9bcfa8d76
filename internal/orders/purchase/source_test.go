package purchase_test

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func TestOrderThatItsSourceLacks(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.seller("m1")
	s.store(linkedOrders()...)
	check := func(what, no, current, recheck string) {
		t.Helper()
		expect(t, what+", at the request", outcome(s.Current(w.ctx, s.merchant, no)), current)
		expect(t, what+", at a later step", outcome(s.Recheck(w.ctx, s.merchant, no)), recheck)
	}
	s.connect(nil)
	check("the rules require an order", "LONE", "", "missing")

	w.publish(domain.Policy{})
	check("the rules require none", "LONE", "missing", "missing")
	s.connect(responses{"LONE": order("LONE")})
	check("the source has it", "LONE", "LONE", "LONE")

	s = w.seller("m1")
	check("no source", "UNKNOWN", "", "")

	s = w.newSeller()
	s.connect(nil)
	check("no policy", "UNKNOWN", "", "missing")
}

func TestOnlyARecentFetchBridgesAnOutage(t *testing.T) {
	t.Parallel()
	w := open(t)
	has := responses{"A": order("A")}
	for name, c := range map[string]struct {
		earlier []responses
		age     time.Duration
		failure error
		want    string
	}{
		"recent":                       {[]responses{has}, maxAge - time.Second, errOutage, "A"},
		"too old":                      {[]responses{has}, maxAge, errOutage, "unavailable"},
		"never fetched":                {nil, 0, errOutage, "unavailable"},
		"dropped since":                {[]responses{has, nil}, 0, errOutage, "unavailable"},
		"an invalid response":          {[]responses{has}, 0, errGarbled, "invalid"},
		"an embedding program's error": {[]responses{has}, 0, errors.New("no database"), "unavailable"},
	} {
		s := w.newSeller()
		for _, source := range c.earlier {
			s.connect(source)
			w.must(s.LookUp(w.ctx, s.merchant, "A"))
		}
		s.Clock = clock.NewManual(today.Add(c.age))
		s.connect(responses{"A": c.failure})
		expect(t, name, s.lookUp("A"), c.want)
	}
}

func TestUploadStaysTheOwnersIfTheSourceLacksIt(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	s := w.seller("m1")
	w.must(s.Put(w.ctx, purchase.Caller{Merchant: "m1", Actor: boss}, "A", new(sale("a"))))
	s.connect(nil)
	expect(t, "the lookup", s.lookUp("A"), "")
	expect(t, "supplied by", s.stored("A").Supplied.By, "owner/boss")
}
