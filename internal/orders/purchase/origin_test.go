package purchase_test

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/orders/purchase"
)

func (w *world) orderChanges(stream string) (n int) {
	w.t.Helper()
	for rec, err := range w.options.Store.ReadStream(w.ctx, stream, 0, eventstore.ReadOptions{}) {
		w.check(err)
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		w.check(err)
		if _, ok := e.(domain.OrdersChanged); ok {
			n++
		}
	}
	return n
}

func TestWhoseChangesAreRecorded(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.must(w.platform.SetOrderUploads(w.ctx, true))
	s := w.seller("m1")
	market, own := s.feed().Actor, domain.MerchantStream("m1")
	for name, c := range map[string]struct {
		by         purchase.Caller
		no, stream string
		events     int
		staff      string
	}{
		"the platform's feed":         {s.feed(), "A", own, 0, ""},
		"a feed's change of customer": {s.feed(), "o1", own, 1, ""},
		"a person of the platform":    {purchase.Caller{Merchant: "m1", Actor: market}, "B", own, 1, ""},
		"the owner's program":         {purchase.Caller{Merchant: "m1", Actor: boss, IsProgram: true}, "C", own, 1, "owner/boss"},
		"before registration":         {purchase.Caller{Merchant: "m2", Actor: market}, "D", domain.SharedOrdersStream, 1, ""},
		"for all merchants":           {purchase.Caller{Actor: market}, "E", domain.SharedOrdersStream, 1, ""},
	} {
		before := w.orderChanges(c.stream)
		w.must(s.Put(w.ctx, c.by, c.no, new(sale("a"))))
		expect(t, name, w.orderChanges(c.stream)-before, c.events)
		expect(t, name+", supplied by", w.seller(c.by.Merchant).stored(c.no).Supplied.By, c.staff)
	}
}
