package orders

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

func atOtherShop(m *message) { m.merchant = "other" }

func TestOwnSaleHasOnlyItsMerchantsReports(t *testing.T) {
	shared, refund := update("paid", 0, "").and(forAll), request("", 60, "")
	foreign, ownSale := refund.and(atOtherShop), request("", 10, "").and(ofCustomerY)
	files(t, func(t *testing.T, f *File) {
		view := ordercopy.StoreOf(f).ForOwnSale("m").(*File)
		for name, c := range map[string]struct {
			sent   []message
			refund int64
			state  string
		}{
			"none":                     {[]message{shared}, 0, ""},
			"another shop's":           {[]message{shared, foreign}, 0, ""},
			"before the shared order":  {[]message{foreign, shared}, 0, ""},
			"the shop denies that":     {[]message{shared, foreign, request("paid", 0, "")}, 0, ""},
			"the shop's refund":        {[]message{shared, refund, shared}, 60, ""},
			"the shop's stop":          {[]message{shared, request("cancelled", -1, "")}, 0, "cancelled"},
			"both shops":               {[]message{shared, refund, request("", 70, "").and(atOtherShop)}, 70, ""},
			"the sale's and the other": {[]message{shared, foreign, ownSale}, 10, ""},
			"the sale's and its own":   {[]message{shared, refund, ownSale}, 60, ""},
			"taken over by the shared": {[]message{shared, foreign, update("locked", 0, "").and(byOwner), request("", 70, ""), shared}, 70, ""},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			stated := facts(name, 100)
			got, err := view.WithReports(t.Context(), "m", &stated, reportTime, nil)
			if err != nil || got.Refunded.Minor != c.refund || got.State != c.state {
				t.Errorf("%s: got %+v, %v", name, got, err)
			}
		}
	})
}

func TestOwnersUploadOfAnOwnSale(t *testing.T) {
	shared, foreign := update("paid", 0, "").and(forAll), request("", 60, "").and(atOtherShop)
	stated, uploaded := request("", 10, "").and(ofCustomerY), update("paid", 30, "").and(ofCustomerY).and(byOwner)
	unreadable, dear := uploaded.and(withUnreadable), shared.and(withHigherTotal)
	undated := func(m *message) { m.patch.Facts.PlacedAt = time.Time{} }
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent []message
			want string
		}{
			"after another shop's report":     {[]message{shared, foreign, uploaded}, "y/a 100-30 paid"},
			"a correction is no other sale":   {[]message{shared, foreign, uploaded.and(asCorrection)}, "y/a 100-60 paid reported"},
			"the shared sale":                 {[]message{shared, foreign, update("locked", 0, "").and(byOwner)}, "x/a 100-60 locked reported"},
			"the shared sale, after its own":  {[]message{shared, foreign, stated, update("locked", 0, "").and(byOwner), shared}, "x/a 100-60 paid reported"},
			"only the owner says so":          {[]message{shared, uploaded, shared}, "x/a 100-0 paid"},
			"a request has stated it":         {[]message{shared, stated, uploaded, shared}, "y/a 100-30 paid"},
			"and it is uploaded twice":        {[]message{shared, stated, uploaded, update("shipped", 40, "").and(ofCustomerY).and(byOwner), shared}, "y/a 100-40 shipped"},
			"stated before the shared order":  {[]message{stated, dear, uploaded, dear}, "y/a 100-30 paid"},
			"uploaded before it too":          {[]message{stated, uploaded, dear, dear}, "y/a 100-30 paid"},
			"with the shared order's total":   {[]message{stated, uploaded, shared}, "x/a 100-10 paid reported"},
			"with another total than stated":  {[]message{stated, uploaded.and(costing(90)), dear}, "x/a 300-10 paid reported"},
			"for the shared order's customer": {[]message{stated, update("paid", 30, "").and(byOwner).and(undated), dear}, "x/a 300-10 paid reported"},
			"its first row is unreadable":     {[]message{shared, stated, unreadable, shared, uploaded, shared}, "y/a 100-30 paid"},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			wantPurchase(t, f, "m", name, c.want)
		}
	})
}

func TestWaitingOwnSaleHearsOnlyItsMerchant(t *testing.T) {
	stop := request("cancelled", -1, "")
	files(t, func(t *testing.T, f *File) {
		store := ordercopy.StoreOf(f)
		for name, c := range map[string]struct {
			merchant, number string
			partsRefund      int64
			want             ordercopy.Limits
		}{
			"another shop's stop":      {"other", "whole", 0, ordercopy.Limits{Total: 100}},
			"its stop of the whole":    {"m", "whole", 0, ordercopy.Limits{Total: 100, State: "cancelled"}},
			"its stop of the sale":     {"m", "part", 0, ordercopy.Limits{Total: 100, State: "cancelled"}},
			"its stop of another part": {"m", "sibling", 0, ordercopy.Limits{Total: 100}},
			"a part's refund":          {"other", "whole", 20, ordercopy.Limits{Total: 70, Refunded: 20}},
		} {
			update("paid", 0, "").and(forAll).send(t, f, name)
			w := newWaiter(t, f, name)
			p, whole, stated := w.purchase(), facts(name, 100), facts("part", 70)
			p.OwnSale = w.purchase()
			succeed(t, store.Add(t.Context(), p, "P", &whole, &stated))

			reported, reporter := stop.patch.Facts, w.purchase()
			reported.ID, reporter.Merchant, reported.Refunded = c.number, c.merchant, domain.Money{}
			if c.number == "whole" {
				reported.ID = name
			}
			succeed(t, store.Report(t.Context(), reporter, &reported))
			stop.and(atOtherShop).send(t, f, name)

			now := w.purchase()
			now.Payouts, now.OwnSale = map[string]ordercopy.Limits{"P": {Total: 100}}, p.OwnSale
			now.OwnSale.Others.Refunded = c.partsRefund
			if got, err := store.Limits(t.Context(), now); err != nil || got["P"] != c.want {
				t.Errorf("%s: got %+v, %v", name, got, err)
			}
		}
	})
}

func TestSharedOrderStaysWithTheShopsThatHaveReportedIt(t *testing.T) {
	shared, refund, takesOver := update("paid", 0, "").and(forAll), request("", 60, ""), update("paid", -1, "").and(atOtherShop)
	uploaded := update("locked", -1, "").and(atOtherShop).and(byOwner)
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent []message
			kept bool
		}{
			"reported":              {[]message{shared, refund, takesOver}, true},
			"after an upload":       {[]message{shared, refund, uploaded, takesOver}, true},
			"by the new owner":      {[]message{shared, refund.and(atOtherShop), takesOver}, false},
			"by it, with an upload": {[]message{shared, refund.and(atOtherShop), uploaded, takesOver}, false},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			wantPurchase(t, f, "other", name, "x/a 100-60 paid reported")
			left, err := f.Order(t.Context(), "m", name)
			if err != nil || (left != nil) != c.kept || c.kept && left.Refunded.Minor != 60 {
				t.Errorf("%s: got %+v, %v", name, left, err)
			}
		}
	})
}

func TestOnlyThePlatformsOrderIsAMerchantsOwn(t *testing.T) {
	ofY := update("locked", 0, "").and(ofCustomerY)
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent message
			own  bool
		}{
			"an update":             {ofY, true},
			"another shop's update": {ofY.and(atOtherShop), false},
			"an upload":             {ofY.and(byOwner), false},
			"a report":              {request("", 10, "").and(ofCustomerY), false},
		} {
			update("paid", 0, "").and(forAll).send(t, f, name)
			c.sent.send(t, f, name)
			if own, err := ordercopy.StoreOf(f).IsOwn(t.Context(), "m", name); own != c.own || err != nil {
				t.Errorf("%s: got %t, %v", name, own, err)
			}
		}
	})
}
