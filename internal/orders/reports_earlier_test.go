package orders

import (
	"encoding/json"
	"testing"
)

// storeAsReleased merges members into a merchant's row, as release 0.11.0 wrote them.
func storeAsReleased(t *testing.T, f *File, no, members string) {
	t.Helper()
	succeed(t, f.kept.rewrite(t.Context(), []Found{{OrderFacts: facts(no, 0), Merchant: "m"}}, func(r *record) bool {
		succeed(t, json.Unmarshal([]byte(members), r))
		return true
	}))
}

func TestNestedReportLastsUntilItsLaterDate(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		for no, c := range map[string]struct{ inner, lasts, ends string }{"later": {"5", "5", "6"}, "earlier": {"1", "2", "3"}, "undated": {"", "2", "3"}} {
			update("paid", 0, "1").send(t, f, no)
			request("", 60, "2").and(func(m *message) { m.patch.Facts.Payee = "a" }).send(t, f, no)
			storeAsReleased(t, f, no, `{"waiting":[{"merchant":"m","payout":"P1"}],"ignored":{"refunded":5},
				"reports":{"stated":{"reporters":["m"],"reports":{"stated":{"version":"`+c.inner+`","total":{"amount":"1.00","currency":"CNY"},"through_part":true}}}}}`)
			update("paid", 0, c.lasts).send(t, f, no)
			wantPurchase(t, f, "m", no, "x/a 100-60 paid reported")
			update("paid", 0, c.ends).send(t, f, no)
			wantPurchase(t, f, "m", no, "x/a 100-0 paid")
		}
	})
}

func TestTakenOrderLimitsItsSaleAtOtherShops(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		update("paid", 0, "1").send(t, f, "#7")
		storeAsReleased(t, f, "#7", `{"taken":true}`)
		update("locked", 60, "2").send(t, f, "#7")
		for _, no := range []string{"#7", "7"} {
			wantPurchase(t, f, "other", no, "/ 100-60 locked reported")
		}
		update("paid", 0, "3").send(t, f, "#7")
		if all, _, err := f.Purchases(t.Context(), "other", "#7"); all != nil || err != nil {
			t.Errorf("once its refund and stop have ended: %v, %v", all, err)
		}
	})
}
