package audit_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
)

func TestPaidElsewhereAndTypedOrdersAreChecked(t *testing.T) {
	record := func(amount, reason string) string {
		return `{"number":"E1","order_no":"o1","money":{"amount":"` + amount + `","currency":"CNY"},"reason":"` + reason + `"}`
	}
	const recorded, withdrawn = "PaidElsewhereRecorded", "PaidElsewhereWithdrawn"
	typed := strings.Replace(order, `"id":"o1"`, `"id":"o1","supplied":{"by":"agent/amy"}`, 1)
	for name, test := range map[string]struct {
		want, terms string // want is "" for no violation
		events      [][3]string
	}{
		"another reason":    {"", order, [][3]string{{boss, recorded, record("1.00", "quality")}}},
		"the same reason":   {"DUPLICATE_SUSPECTED", order, [][3]string{{boss, recorded, record("1.00", "shipping")}}},
		"the whole price":   {"order_percent_max", order, [][3]string{{boss, recorded, record("999.00", "quality")}}},
		"withdrawn":         {"", order, [][3]string{{boss, recorded, record("999.00", "shipping")}, {boss, withdrawn, record("999.00", "shipping")}}},
		"an agent lifts it": {"withdraws record", order, [][3]string{{boss, recorded, record("1.00", "")}, {"agent/amy", withdrawn, record("1.00", "")}}},
		"a typed order":     {"ORDER_TYPED", typed, nil},
	} {
		w := newTale()
		w.say("platform", "PolicyAdopted", `{"name":"p","version":2,"policy":{"order_percent_max":"100","duplicate_minutes":10,"sms_exempt_max":{"amount":"20.00","currency":"CNY"}}}`)
		for _, e := range test.events {
			w.say(e[0], e[1], e[2])
		}
		w.exempt(boss, "P1", "7.00", test.terms)
		found, err := audit.Check(t.Context(), atLevel(8, w.events), audit.CheckOptions{})
		if err != nil || found.Good() != (test.want == "") || !found.Good() && !strings.Contains(found.First[0].What, test.want) {
			t.Errorf("%s: found %v, %v", name, found.First, err)
		}
	}
}
