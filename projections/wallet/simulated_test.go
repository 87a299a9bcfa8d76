package wallet_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// An import made up 500.00 and paid 10.00 of it. A test paid 20.00, and a real payout 30.00.
func TestLiveBooksOmitSimulatedMoney(t *testing.T) {
	ctx, log, at := t.Context(), projtest.NewLog(), time.Date(2026, 3, 2, 4, 0, 0, 0, time.UTC)
	shop := domain.MerchantStream("shop")
	yuan := func(n int64) domain.Money { return domain.Money{Minor: n * 100, Currency: "CNY"} }
	add := func(stream, key string, e domain.Event) {
		meta := domain.Meta{ID: uuid.New(), Key: key, Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: at, RecordedAt: at}
		s := must(domain.Encode(e, meta, 0, 1))
		stored := eventstore.Event{ID: meta.EventID(0), Type: s.Type, Version: s.Version, RecordedAt: at, Data: s.Data, Meta: s.Meta}
		must(log.Append(ctx, eventstore.Write{Stream: stream, Expect: eventstore.At(must(log.Head(ctx, stream))), Events: []eventstore.Event{stored}}))
	}
	pay := func(amount int64, rail string) (no string) {
		no = domain.PayoutNo(uuid.New())
		add(shop, "k", domain.PayoutRequested{Payout: no, PayoutTerms: domain.PayoutTerms{Money: yuan(amount)}})
		add(shop, "k", domain.PayoutPaid{Payout: no, Money: yuan(amount), Rail: rail})
		return no
	}
	views := []*projections.View{wallet.View()}
	db := projtest.SQLite(t)(t, projections.Options{})
	add(shop, "k", domain.MerchantRegistered{Merchant: "shop", Profile: domain.Profile{Zone: "UTC", Currency: "CNY"}})
	add(shop, "backfill/credit", domain.WalletCredited{Money: yuan(500), Reference: "initial"})
	pay(10, "sandbox")
	test := pay(20, "sandbox")
	projtest.Run(t, log, db, views, projections.RunnerOptions{})
	inSandbox := must(wallet.ReadSimulated(ctx, db, ""))

	loaded := must(log.Tail(ctx))
	at = at.AddDate(0, 1, 0)
	booking := &domain.VoidedBooking{Category: wallet.CategoryPaid, Money: yuan(20), Day: "2026-03-02", Rail: "sandbox"}
	add(shop, "k", domain.PayoutVoided{Payout: test, Money: yuan(20), Rail: "sandbox", State: domain.Paid, Booking: booking})
	add(shop, "k", domain.WalletDebited{Money: yuan(490), Reference: "made-up balance of the import"})
	add(domain.LiveStream, "k", domain.RailWentLive{Rail: "bank", EndsSandbox: true})
	add(shop, "k", domain.WalletCredited{Money: yuan(100), Reference: "real"})
	pay(30, "bank")
	projtest.Run(t, log, db, views, projections.RunnerOptions{})
	projtest.Same(t, log, db, views)

	period, _, err := wallet.During(ctx, db, "shop", projections.Span{})
	if err != nil || period.ToppedUp != 100_00 || period.Paid != 30_00 || period.Withdrawn != 0 || period.Closing.Total() != 70_00 {
		t.Errorf("the period is %+v, %v", period, err)
	}
	simulated := must(wallet.ReadSimulated(ctx, db, ""))
	if simulated.Equal(inSandbox) || (wallet.Simulated{Live: true}).Equal(inSandbox) {
		t.Error("going live changes nothing")
	}
	amounts := func(f wallet.EntryFilter, omitted wallet.Simulated) (all []int64) {
		f.Kinds = []string{wallet.Pay, wallet.Retake, wallet.Credit}
		must(wallet.EachEntry(ctx, db, f, func(e wallet.Entry) error {
			if !omitted.Has(e) {
				all = append(all, e.Amount/100)
			}
			return nil
		}))
		return all
	}
	copied := func(f wallet.EntryFilter) (all []int64) {
		must(wallet.EachForCopy(ctx, db, f, func(e wallet.Entry) error {
			if e.Net() != 0 {
				all = append(all, e.Net()/100)
			}
			return nil
		}))
		return all
	}
	for name, c := range map[string]struct{ got, want []int64 }{
		"a copy":                {copied(wallet.EntryFilter{}), []int64{10, 20, -20, 30}},
		"a copy of payments":    {copied(wallet.EntryFilter{Kinds: []string{wallet.Pay}}), []int64{10, 20, -20, 30}},
		"a copy of March":       {copied(wallet.EntryFilter{To: at}), []int64{10, 20, -20}},
		"an increment of March": {copied(wallet.EntryFilter{To: at, After: loaded}), []int64{-20}},
		"a copy of April":       {copied(wallet.EntryFilter{From: at}), []int64{30}},
		"the books":             {amounts(wallet.EntryFilter{Voided: true}, simulated), []int64{100, 30}},
		"a list":                {amounts(wallet.EntryFilter{}, inSandbox), []int64{500, 10, 100, 30}},
		"the test's own list":   {amounts(wallet.EntryFilter{Payout: test}, inSandbox), []int64{20, -20}},
		"an incremental export": {amounts(wallet.EntryFilter{After: 1}, inSandbox), []int64{500, 10, 20, -20, 100, 30}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("%s has %v, want %v", name, c.got, c.want)
		}
	}
}
