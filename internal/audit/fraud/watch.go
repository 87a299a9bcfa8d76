package fraud

import (
	"cmp"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// Hit is something to look at.
type Hit struct {
	Detector string    `json:"detector"`
	Merchant string    `json:"merchant"`
	About    string    `json:"about"` // the last payout of it
	Payouts  []string  `json:"payouts"`
	Why      string    `json:"why"` // with the figures
	At       time.Time `json:"at"`
}

// Finding is the number that a hit is written down under: the same hit has the same one.
func (h *Hit) Finding() string { return h.Detector + "/" + h.About }

// Types are the events that a Watch reads; others can be left out.
func Types() []string {
	return eventtypes.Of(
		domain.MerchantRegistered{}, domain.MerchantProfileChanged{}, domain.PolicyAdopted{},
		domain.SMSExemptionSet{}, domain.QuotaSet{}, domain.QuotaRemoved{},
		domain.PayoutRequested{}, domain.RefundObserved{}, domain.RefundCorrected{},
		domain.PayoutCancelled{}, domain.PayoutRejected{}, domain.PayoutExpired{}, domain.PayoutFailed{}, domain.PayoutVoided{},
	)
}

// Watch runs all detectors. It is not safe for concurrent use.
type Watch struct {
	t         Thresholds
	memory    *memory
	merchants map[string]*settings
	zones     func(string) (*time.Location, error)
	decoder   domain.Decoder
	hits      []Hit
}

// settings are what of a merchant the detectors compare with.
type settings struct {
	zone      *time.Location
	ZoneName  string
	Exemption int64
	Max       int64            // of a payout
	PerPayout map[string]int64 // by agent
}

// New begins before the first event. zones is time.LoadLocation, if nil.
func New(t Thresholds, zones func(string) (*time.Location, error)) *Watch {
	if zones == nil {
		zones = time.LoadLocation
	}
	return &Watch{t: t, memory: newMemory(MaxSeries), merchants: map[string]*settings{}, zones: zones}
}

// See takes the next event and tells what it completes. The result is good until the next call.
func (w *Watch) See(rec *eventstore.Recorded) ([]Hit, error) {
	w.hits = w.hits[:0]
	merchant, ok := domain.MerchantOfStream(rec.Stream)
	if !ok {
		return nil, nil
	}
	e, err := w.decoder.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return nil, fmt.Errorf("detect in %s revision %d: %w", rec.Stream, rec.Revision, err)
	}
	meta, err := w.decoder.FoldMeta(rec.Meta)
	if err != nil {
		return nil, fmt.Errorf("detect in %s revision %d: %w", rec.Stream, rec.Revision, err)
	}
	s := w.merchants[merchant]
	if s == nil {
		s = &settings{zone: time.UTC, PerPayout: map[string]int64{}}
		w.merchants[merchant] = s
	}
	switch e := e.(type) {
	case domain.MerchantRegistered:
		err = w.locate(s, e.Zone)
	case domain.MerchantProfileChanged:
		err = w.locate(s, e.Zone)
	case domain.PolicyAdopted:
		s.Max = 0
		if e.Policy.AmountMax != nil {
			s.Max = e.Policy.AmountMax.Minor
		}
	case domain.SMSExemptionSet:
		s.Exemption = e.Max.Minor
	case domain.QuotaSet:
		delete(s.PerPayout, e.Agent)
		if e.PerPayout != nil {
			s.PerPayout[e.Agent] = e.PerPayout.Minor
		}
	case domain.QuotaRemoved:
		delete(s.PerPayout, e.Agent)
	case domain.PayoutRequested:
		w.payout(merchant, s, &e, meta)
	case domain.PayoutCancelled:
		w.memory.markUnpaid(e.Payout)
	case domain.PayoutRejected:
		w.memory.markUnpaid(e.Payout)
	case domain.PayoutExpired:
		w.memory.markUnpaid(e.Payout)
	case domain.PayoutFailed:
		w.memory.markUnpaid(e.Payout)
	case domain.PayoutVoided:
		w.memory.markVoided(e.Payout)
	case domain.RefundObserved:
		w.refund(merchant, &e, meta.EffectiveAt)
	case domain.RefundCorrected:
		if e.Money.Minor > e.Previous.Minor {
			w.refund(merchant, &domain.RefundObserved{OrderNo: e.OrderNo, Money: e.Money, Reference: e.Reference}, meta.EffectiveAt)
		}
	}
	return w.hits, err
}

func (w *Watch) locate(s *settings, name string) (err error) {
	if name != "" {
		s.ZoneName = name
		s.zone, err = w.zones(name)
	}
	return err
}

func (w *Watch) hit(detector, merchant string, s *series, at time.Time, format string, args ...any) {
	payouts := s.payouts()
	w.hits = append(w.hits, Hit{detector, merchant, payouts[len(payouts)-1], payouts, fmt.Sprintf(format, args...), at.UTC()})
}

// payout runs the detectors that look at requests which were accepted.
func (w *Watch) payout(merchant string, s *settings, e *domain.PayoutRequested, meta domain.Meta) {
	t, at, by := &w.t, meta.EffectiveAt, meta.Actor.String()
	m := mark{At: at, Payout: e.Payout, Who: by, Amount: e.Money.Minor}
	money := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: e.Money.Currency} }
	customer := ""
	if e.Customer != nil {
		customer = e.Customer.Pseudonym
	}
	order := e.OrderNo
	if order == "" && e.Order != nil {
		order = e.Order.ID
	}

	if name, limit := s.near(meta.Actor, e.Money.Minor, t.NearLimitPercent); name != "" {
		of := w.memory.add(key(NearLimit, merchant, by, name), m, t.NearLimitWithin)
		w.memory.dropVoided(of)
		if len(of.Marks) >= t.NearLimitCount && of.tell(at, t.NearLimitWithin) {
			w.hit(NearLimit, merchant, of, at, "%s requested %d payouts just below %s of %s within %s", by, len(of.Marks), name, money(limit), days(t.NearLimitWithin))
		}
	}
	if e.Confirm == domain.ConfirmExempt {
		for _, to := range [...]struct{ what, id string }{{"customer", customer}, {"order", order}} {
			if to.id == "" {
				continue
			}
			of := w.memory.add(key(Splitting, merchant, to.what, to.id), m, t.SplittingWithin)
			w.memory.dropUnpaid(of)
			if len(of.Marks) >= t.SplittingCount && of.sum() > s.Exemption && of.tell(at, t.SplittingWithin) {
				w.hit(Splitting, merchant, of, at, "%d payouts without SMS to one %s total %s within %s; the SMS exemption limit is %s", len(of.Marks), to.what, money(of.sum()), days(t.SplittingWithin), money(s.Exemption))
				break
			}
		}
	}
	if customer != "" {
		of := w.memory.add(key(Pair, merchant, customer), m, t.PairWithin)
		w.memory.dropUnpaid(of)
		if meta.Actor.Role == domain.RoleAgent && len(of.Marks) >= t.PairCount && of.whos() == 1 && of.tell(at, t.PairWithin) {
			w.hit(Pair, merchant, of, at, "only %s paid this customer: %d payouts within %s, totaling %s", by, len(of.Marks), days(t.PairWithin), money(of.sum()))
		}
		shop := m
		shop.Who = merchant
		of = w.memory.add(key(ManyShops, customer), shop, t.ManyShopsWithin)
		w.memory.dropUnpaid(of)
		if n := of.whos(); n >= t.ManyShopsCount && of.tell(at, t.ManyShopsWithin) {
			w.hit(ManyShops, merchant, of, at, "%d merchants paid one customer within %s", n, days(t.ManyShopsWithin))
		}
	}
	if e.Account != nil && t.SharedAccountCount > 0 {
		collected := m
		collected.Who = cmp.Or(customer, order, e.Payout)
		of := w.memory.add(key(SharedAccount, merchant, e.Account.ID), collected, t.SharedAccountWithin)
		w.memory.dropVoided(of)
		if n := of.whos(); n >= t.SharedAccountCount && of.tell(at, t.SharedAccountWithin) {
			w.hit(SharedAccount, merchant, of, at, "payouts for %d customers were requested to account %s within %s, totaling %s", n, e.Account.ID, days(t.SharedAccountWithin), money(of.sum()))
		}
	}
	if hour := at.In(s.zone).Hour(); hour >= t.AfterHoursFrom || hour < t.AfterHoursTo {
		of := w.memory.add(key(AfterHours, merchant, by), m, t.AfterHoursWithin)
		w.memory.dropVoided(of)
		if len(of.Marks) >= t.AfterHoursCount && of.tell(at, t.AfterHoursWithin) {
			w.hit(AfterHours, merchant, of, at, "%s requested %d payouts between %02d:00 and %02d:00 within %s", by, len(of.Marks), t.AfterHoursFrom, t.AfterHoursTo, days(t.AfterHoursWithin))
		}
	}
	if order != "" && e.Order != nil && e.Allowance == nil { // an allowance is meant to come with a refund
		m.Total = e.Order.Total.Minor // what a refund is compared with
		w.memory.add(key(RefundAfter, merchant, order), m, t.RefundAfterWithin)
	}
}

// near names the limit that an amount is just below.
func (s *settings) near(by domain.Actor, minor int64, percent int) (name string, limit int64) {
	of := func(limit int64) bool { return limit > 0 && minor <= limit && minor*100 >= limit*int64(100-percent) }
	switch {
	case minor == s.Exemption, by.Role == domain.RoleAgent && minor == s.PerPayout[by.ID]:
		// Owners set these to the round amounts that their staff usually pay.
	case of(s.Exemption):
		return "the SMS exemption", s.Exemption
	case by.Role == domain.RoleAgent && of(s.PerPayout[by.ID]):
		return "the quota for a payout", s.PerPayout[by.ID]
	case of(s.Max):
		return "the policy's largest amount", s.Max
	}
	return "", 0
}

// refund looks at the payouts that the order had before.
func (w *Watch) refund(merchant string, e *domain.RefundObserved, at time.Time) {
	of := w.memory.get(key(RefundAfter, merchant, e.OrderNo))
	if of == nil {
		return
	}
	of.drop(at.Add(-w.t.RefundAfterWithin))
	w.memory.dropUnpaid(of)
	if len(of.Marks) == 0 {
		return
	}
	total, back := of.Marks[len(of.Marks)-1].Total, of.sum()+e.Money.Minor
	if total > 0 && back*100 > total*int64(w.t.RefundAfterPercent) && of.tell(at, w.t.RefundAfterWithin) {
		money := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: e.Money.Currency} }
		w.hit(RefundAfter, merchant, of, at, "%s was refunded on an order that had %s in payouts: more than the %s that the customer paid", e.Money, money(of.sum()), money(total))
	}
}

func key(parts ...string) (all string) {
	for _, p := range parts {
		all += p + "\x00"
	}
	return all
}

// days is a time for people.
func days(d time.Duration) string {
	if d < 2*day {
		return fmt.Sprintf("%g hours", d.Hours())
	}
	return fmt.Sprintf("%g days", d.Hours()/24)
}
