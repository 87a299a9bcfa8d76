package report

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/projections/wallet"
)

// testShop is a period's orders and payouts, without a database.
type testShop struct {
	sold   *catalogs
	longer *catalogs // with the month before
	facts  []fact
	sales  []orders.Sale
}

var (
	testStart = time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	payment   = &kind{merchant: "m", currency: "CNY", outcome: outcome{status: string(domain.Paid)}, category: wallet.CategoryPaid}
)

func newTestShop() *testShop {
	since := func(from time.Time) *catalogs {
		return &catalogs{
			byCurrency: map[string]*catalog{"CNY": {articles: map[string]*baskets{}}},
			periods:    map[string]salesPeriod{"m": {from: from, to: testStart.AddDate(0, 1, 0)}},
		}
	}
	return &testShop{sold: since(testStart), longer: since(testStart.AddDate(0, -1, 0))}
}

func (s *testShop) sell(n int64, basket ...string) {
	s.sold.byCurrency["CNY"].add(basket, n)
	s.sellEarlier(n, basket...)
}

func (s *testShop) sellEarlier(n int64, basket ...string) { s.longer.byCurrency["CNY"].add(basket, n) }

func (s *testShop) pay(order string, minor int64, tag int, placed time.Time, basket ...string) {
	s.facts = append(s.facts, fact{kind: payment, order: order, minor: minor, article: int64(tag)})
	s.sales = append(s.sales, orders.Sale{Item: article.Join(basket), PlacedAt: placed})
}

func (s *testShop) unusual() (named []string, excess []int64) {
	shares, names := share(s.facts, s.sales)
	_, found, _ := payouts{shares, names, s.sales}.unusual(s.sold, "CNY", func(time.Time) (*catalogs, error) { return s.longer, nil })
	for _, one := range found {
		named, excess = append(named, one.Name), append(excess, one.Excess)
	}
	return named, excess
}

// faulty is the 20th of 300 articles by sales, and in about one order of 60.
const faulty = "article 19"

// seededShop has 20,000 orders of one to six articles, whose popularity follows Zipf's law. Each
// article fails in 2% of its orders, and the faulty one so many times as often. Agents name the
// article for a third of the payouts.
func seededShop(seed uint64, times float64) *testShop {
	random, s := rand.New(rand.NewPCG(seed, 82)), newTestShop()
	names, upTo, sum := make([]string, 300), make([]float64, 300), 0.0
	for i := range names {
		sum += 1 / float64(i+1)
		names[i], upTo[i] = fmt.Sprint("article ", i), sum
	}
	for n := range 20_000 {
		var basket []string
		for len(basket) == 0 || len(basket) < 6 && random.IntN(2) == 0 {
			if i, _ := slices.BinarySearch(upTo, sum*random.Float64()); !slices.Contains(basket, names[i]) {
				basket = append(basket, names[i])
			}
		}
		s.sell(1, basket...)
		for _, name := range basket {
			risk := 0.02
			if name == faulty {
				risk *= times
			}
			if random.Float64() >= risk {
				continue
			}
			no, tag := fmt.Sprint(n), 0
			if random.IntN(3) == 0 {
				tag = article.Tag(no, name)
			}
			s.pay(no, 2_00+random.Int64N(30_00), tag, testStart, basket...)
		}
	}
	return s
}

func TestFaultyArticleIsNamedFirst(t *testing.T) {
	t.Parallel()
	first, falseAlarms := 0, 0
	for seed := range uint64(100) {
		if named, _ := seededShop(seed, 5).unusual(); len(named) > 0 && named[0] == faulty {
			first++
		}
		if named, _ := seededShop(seed, 1).unusual(); len(named) > 0 {
			falseAlarms++
		}
	}
	t.Logf("of 100 seeds, %d name the faulty article first; without one, %d name any", first, falseAlarms)
	if first < 95 || falseAlarms > 10 {
		t.Error("want at least 95, and at most 10")
	}
}

func TestWhatIsNoEvidence(t *testing.T) {
	t.Parallel()
	s := newTestShop()
	s.sell(10_000, "Tea")
	for i := range 10 {
		s.pay(fmt.Sprint("tea", i), 10_00, 0, testStart, "Tea")
	}
	s.sell(3, "Vase")
	for i := range 6 {
		s.pay(fmt.Sprint("vase", i%2), 10_00, 0, testStart, "Vase")
	}
	s.sell(5, "Christmas tree")
	s.sellEarlier(3_000, "Christmas tree")
	for i := range 5 {
		s.pay(fmt.Sprint("tree", i), 10_00, 0, testStart.Add(-time.Second), "Christmas tree")
	}
	if named, _ := s.unusual(); named != nil {
		t.Errorf("two orders, or a few of an earlier season's many, name %q", named)
	}
	s.pay("vase2", 10_00, 0, testStart, "Vase")
	// At the shop's 22 payouts in 10,008 orders, three vases would have cost 0.07.
	if named, excess := s.unusual(); !slices.Equal(named, []string{"Vase"}) || excess[0] != 69_93 {
		t.Errorf("three orders name %q, with the excess %d", named, excess)
	}
}

func TestLateComplaintsAreEvidence(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		now, earlier int64 // orders of pots
		earlierKnown bool
		want         []string
	}{
		{21, 21, true, []string{"Pot"}},
		{2, 21, true, []string{"Pot"}},
		{0, 21, true, []string{"Pot"}},
		{21, 900, true, nil},
		{0, 900, true, nil},
		{21, 21, false, []string{"Pot"}},
		{0, 21, false, nil},
	} {
		s, lastWeek := newTestShop(), testStart.AddDate(0, 0, -7)
		s.sell(500, "Tea")
		s.sellEarlier(500, "Tea")
		if test.now > 0 {
			s.sell(test.now, "Pot")
		}
		s.sellEarlier(test.earlier, "Pot")
		for i := range 9 {
			s.pay(fmt.Sprint("pot", i), 5_00, 0, lastWeek, "Pot")
			s.pay(fmt.Sprint("tea", i), 5_00, 0, lastWeek, "Tea")
		}
		if !test.earlierKnown {
			clear(s.longer.byCurrency)
		}
		if named, _ := s.unusual(); !slices.Equal(named, test.want) {
			t.Errorf("%+v names %q", test, named)
		}
	}
}

func TestLargeBasketsAreNoEvidence(t *testing.T) {
	t.Parallel()
	s, kit := newTestShop(), []string{"Pot", "Cup", "Tray", "Towel", "Spoon"}
	s.sell(10_000, "Tea")
	s.sell(1_000, kit...)
	for i := range 100 {
		s.pay(fmt.Sprint("tea", i), 10_00, 0, testStart, "Tea")
	}
	for i := range 50 {
		s.pay(fmt.Sprint("kit", i), 10_00, 0, testStart, kit...)
	}
	if named, _ := s.unusual(); named != nil {
		t.Errorf("every article fails once in 100 orders, but it names %q", named)
	}
}

func TestAtLeast(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		k, n    int64
		p, want float64
	}{{3, 3, 0.1, 0.001}, {8, 10, 0.5, 56.0 / 1024}, {5, 10, 0.5, 1}, {3, 3, 1, 1}, {90_000, 100_000, 0.1, 0}} {
		if got := atLeast(test.k, test.n, test.p); math.Abs(got-test.want) > 1e-12 {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestSharesAddUp(t *testing.T) {
	t.Parallel()
	s := newTestShop()
	s.pay("1", 10_00, 0, testStart, "A", "B", "C")
	s.pay("1", -10_00, 0, testStart, "A", "B", "C")
	s.pay("2", 1, 0, testStart, "A", "B")
	s.pay("3", 5_00, article.Tag("3", "B"), testStart, "A", "B")
	s.pay("4", 7_00, 9, testStart)
	s.pay("5", 8_00, article.Tag("5", "B"), testStart, "A")
	shares, names := share(s.facts, s.sales)
	var got []string
	for i, part := range shares {
		got = append(got, fmt.Sprint(names[i], ":", part.minor))
	}
	if want := []string{"A:334", "B:333", "C:333", "A:-334", "B:-333", "C:-333", "A:1", "B:0", "B:500", ":700", ":800"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
