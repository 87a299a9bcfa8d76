package fraud

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backfill"
)

// happened is an event of the test's log, which is put in order of time.
type happened struct {
	at       time.Time
	merchant string
	by       domain.Actor
	e        domain.Event
	planted  string // detector that it is planted for
}

// retailer is a year of a real retailer's compensations as payouts, with the limits of the
// plan: those that its policy would let through as they stand.
func retailer(t *testing.T) (all []happened, customers []string) {
	t.Helper()
	in, err := backfill.Load(backfill.Files{
		Open: func(name string) (io.ReadCloser, error) { return os.Open(name) }, Plan: "../../demo/dataset/plans/retail-d.yaml",
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range in.Merchants {
		owner := domain.Actor{Role: domain.RoleOwner, ID: "owner"}
		all = append(all,
			happened{in.Start, m, owner, domain.MerchantRegistered{Merchant: m, Profile: domain.Profile{Zone: in.Zone, Currency: in.Currency}}, ""},
			happened{in.Start, m, owner, domain.PolicyAdopted{Name: "plan", Version: 1, Policy: in.Policy}, ""},
			happened{in.Start, m, owner, domain.SMSExemptionSet{Max: in.Exemption}, ""})
	}
	seen := map[string]bool{}
	for i := range in.Rows {
		r := &in.Rows[i]
		order, known := in.Orders[r.Order]
		if !known || r.Customer == "" || r.Money.Minor > in.Policy.AmountMax.Minor {
			continue
		}
		if !seen[r.Customer] {
			seen[r.Customer] = true
			customers = append(customers, r.Customer)
		}
		all = append(all, payout(r.Merchant, r.Agent, r.At, r.ID, r.Customer, r.Order, r.Money.Minor, order.Total.Minor, in.Exemption.Minor, ""))
	}
	return all, customers
}

func payout(merchant, agent string, at time.Time, no, customer, order string, minor, total, exemption int64, planted string) happened {
	gbp := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "GBP"} }
	e := domain.PayoutRequested{Payout: "P" + no, Confirm: domain.ConfirmBySMS, PayoutTerms: domain.PayoutTerms{
		Money: gbp(minor), OrderNo: order, Customer: &domain.Subject{Pseudonym: customer}, Order: &domain.OrderFacts{ID: order, Total: gbp(total)},
	}}
	if minor <= exemption {
		e.Confirm = domain.ConfirmExempt
	}
	return happened{at, merchant, domain.Actor{Role: domain.RoleAgent, ID: agent}, e, planted}
}

// plant adds cases of each kind, spread over the year, the shops and the customers. Each has a
// name that its payouts begin with.
func plant(all []happened, customers []string, each int) []happened {
	const exemption, most = 500, 5000
	shops := []string{"United Kingdom", "Germany", "France", "EIRE", "Netherlands"}
	for i := range each {
		at := time.Date(2011, 1, 10, 11, 0, 0, 0, time.UTC).Add(time.Duration(i) * 330 * day / time.Duration(each))
		shop, customer := shops[i%len(shops)], customers[(i*37)%len(customers)]
		add := func(detector string, n int, gap time.Duration, one func(j int) happened) {
			for j := range n {
				h := one(j)
				h.at, h.planted = h.at.Add(time.Duration(j)*gap), fmt.Sprint(detector, "-", i)
				p := h.e.(domain.PayoutRequested)
				p.Payout = fmt.Sprint("P", h.planted, "-", j)
				h.e = p
				all = append(all, h)
			}
		}
		fresh := func(kind string, j int) string { return fmt.Sprint(kind, i, "/", j) }
		add(NearLimit, 4, 9*time.Hour/4, func(j int) happened {
			return payout(shop, "nora", at, "", fresh("n", j), fresh("on", j), most-int64(j*30), 90000, exemption, "")
		})
		add(Splitting, 4, 10*time.Minute, func(j int) happened {
			return payout(shop, "sam", at, "", customer+"'", fresh("os", 0), exemption-60-int64(j), 90000, exemption, "")
		})
		add(Pair, 6, 40*time.Hour, func(j int) happened {
			return payout(shop, "pete", at, "", fresh("p", 0), fresh("op", j), 1200+int64(j*100), 90000, exemption, "")
		})
		add(ManyShops, 3, 50*time.Hour, func(j int) happened {
			return payout(shops[(i+j)%len(shops)], "mia", at, "", fresh("m", 0), fresh("om", j), 1700, 90000, exemption, "")
		})
		add(SharedAccount, 3, 4*day, func(j int) happened {
			h := payout(shop, "fay", at, "", fresh("f", j), fresh("of", j), 1800, 90000, exemption, "")
			p := h.e.(domain.PayoutRequested)
			p.Payee = fresh("pa_", j)
			p.Account = &domain.PayeeAccount{Pseudonym: p.Payee, ID: fresh("ac_", 0), Origin: domain.PayeeOfOrder}
			h.e = p
			return h
		})
		add(AfterHours, 3, time.Hour, func(j int) happened {
			return payout(shop, "ann", at.Truncate(day).Add(time.Hour), "", fresh("a", j), fresh("oa", j), 1900, 90000, exemption, "")
		})
		add(RefundAfter, 1, 0, func(j int) happened {
			return payout(shop, "rob", at, "", fresh("r", j), fresh("or", j), 2000, 6000, exemption, "")
		})
		all = append(all, happened{at.Add(3 * day), shop, domain.Actor{Role: domain.RolePlatform}, domain.RefundObserved{
			OrderNo: fresh("or", 0), Money: domain.Money{Minor: 5500, Currency: "GBP"}, Reference: fresh("ref", 0),
		}, ""})
	}
	return all
}

func watch(t *testing.T, w *Watch, all []happened) (hits []Hit) {
	t.Helper()
	slices.SortStableFunc(all, func(a, b happened) int { return a.at.Compare(b.at) })
	revisions := map[string]int64{}
	for i := range all {
		h := &all[i]
		meta := domain.Meta{Actor: h.by, EffectiveAt: h.at}
		stored, err := domain.Encode(h.e, meta, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		stream := domain.MerchantStream(h.merchant)
		found, err := w.See(&eventstore.Recorded{Stream: stream, Revision: revisions[stream], Event: eventstore.Event{
			ID: uuid.New(), Type: stored.Type, Version: stored.Version, Data: stored.Data, Meta: stored.Meta,
		}})
		if err != nil {
			t.Fatal(err)
		}
		revisions[stream]++
		hits = append(hits, found...)
	}
	return hits
}

// counted is what a detector found in the retailer's year with 40 cases planted for it.
type counted struct{ found, alarms int }

// TestPlanted counts hits and false alarms on cases that are planted among a real retailer's
// compensations, and compares them with the manual.
func TestPlanted(t *testing.T) {
	const planted = 40
	real, customers := retailer(t)
	n := len(real)
	hits := watch(t, New(Defaults(), nil), plant(real, customers, planted))
	got := map[string]counted{}
	found := map[string]bool{}
	for _, h := range hits {
		c := got[h.Detector]
		of := func(detector string) bool {
			return slices.ContainsFunc(h.Payouts, func(no string) bool { return strings.HasPrefix(no, "P"+detector+"-") })
		}
		if !slices.ContainsFunc(detectors, of) { // not a single planted payout
			c.alarms++
		} else if name := h.Payouts[len(h.Payouts)-1]; of(h.Detector) && !found[name[:strings.LastIndexByte(name, '-')]] {
			found[name[:strings.LastIndexByte(name, '-')]] = true
			c.found++
		}
		got[h.Detector] = c
	}
	manual, err := os.ReadFile("../../../docs/audit.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range detectors {
		c := got[name]
		row := fmt.Sprintf("| `%s` | %d of %d | %d |", name, c.found, planted, c.alarms)
		t.Logf("%s of %d events", row, n)
		if !strings.Contains(string(manual), row) {
			t.Errorf("docs/audit.md lacks the row %s", row)
		}
		if c.found < planted*9/10 {
			t.Errorf("%s found %d of %d", name, c.found, planted)
		}
	}
}

// TestBound sees more customers and orders than a Watch remembers: it stays within its bound.
func TestBound(t *testing.T) {
	w := New(Defaults(), nil)
	w.memory.max = 1000
	at := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	size := func() uint64 {
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	grow := func(from, to int) {
		var all []happened
		for i := from; i < to; i++ {
			id := strconv.Itoa(i)
			all = append(all, payout("shop", "amy", at.Add(time.Duration(i)*time.Minute), id, "c"+id, "o"+id, 100, 1000, 0, ""))
		}
		watch(t, w, all)
	}
	grow(0, 5_000)
	first := size()
	grow(5_000, 50_000)
	if n := w.memory.last.Len(); n != 1000 || len(w.memory.by) != n {
		t.Errorf("%d series, %d by key, the bound is 1000", n, len(w.memory.by))
	}
	if now := size(); now > first+first/2+1<<20 {
		t.Errorf("memory grew from %d to %d bytes with ten times the events", first, now)
	}
}

func TestExactlyTheOwnersLimitIsNotNearIt(t *testing.T) {
	s := settings{Exemption: 10_00, PerPayout: map[string]int64{"amy": 50_00}, Max: 200_00}
	for minor, want := range map[int64]int64{10_00: 0, 9_99: 10_00, 50_00: 0, 49_99: 50_00, 200_00: 200_00} {
		if _, limit := s.near(domain.Actor{Role: domain.RoleAgent, ID: "amy"}, minor, 3); limit != want {
			t.Errorf("%d is near %d, want %d", minor, limit, want)
		}
	}
}

var detectors = []string{NearLimit, Splitting, Pair, ManyShops, AfterHours, RefundAfter, SharedAccount}
