package orders

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestConcealedHasWhatTheFactsDoNotShow(t *testing.T) {
	refund, lower, lowest := update("paid", 90, ""), update("paid", 60, ""), update("paid", 30, "")
	cancelled, locked, unpaid := update("cancelled", -1, ""), update("locked", -1, ""), update("unpaid", -1, "")
	omitsRefund := func(m *message) { m.patch.Keep = []string{"refunded"} }
	omitsState := func(m *message) { m.patch.Keep = []string{"state"} }
	awaited, outdated := func(m *message) { m.from.Awaited = true }, func(m *message) { m.from.Outdated = true }
	overrules := request("paid", 0, "3")
	type sequence = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent sequence
			want Concealed
		}{
			"an unknown order":                      {},
			"a repeated update":                     {sequence{refund, refund}, Concealed{}},
			"a request's refund":                    {sequence{refund, request("", 60, "")}, Concealed{60, "", 1, 0}},
			"a request's stop, twice":               {sequence{cancelled, request("locked", -1, ""), request("locked", -1, "")}, Concealed{0, "locked", 2, 0}},
			"a request without either":              {sequence{refund, request("paid", 0, "")}, Concealed{}},
			"the count outlasts the report":         {sequence{refund, request("", 60, ""), update("paid", 0, "2")}, Concealed{0, "", 1, 1}},
			"a lower refund, repeated":              {sequence{refund, lower, refund, lower}, Concealed{60, "", 1, 0}},
			"two lower refunds":                     {sequence{refund, lower, lowest}, Concealed{60, "", 2, 0}},
			"two weaker stops":                      {sequence{cancelled, locked, unpaid}, Concealed{0, "locked", 2, 0}},
			"an outdated request":                   {sequence{refund, request("", 60, "1").and(outdated)}, Concealed{60, "", 0, 0}},
			"an outdated request ends no report":    {sequence{refund, request("", 60, ""), request("", 0, "1").and(outdated)}, Concealed{60, "", 1, 0}},
			"the first copy that overrules":         {sequence{refund, lower, overrules, lower}, Concealed{0, "", 1, 0}},
			"a copy beside a waiting one":           {sequence{refund, lower, overrules.and(awaited)}, Concealed{60, "", 1, 0}},
			"a lock that has ended":                 {sequence{cancelled, locked, update("paid", -1, "")}, Concealed{0, "", 1, 0}},
			"a lock that begins again":              {sequence{cancelled, locked, update("paid", -1, ""), locked}, Concealed{0, "locked", 2, 0}},
			"a tie ends no lock":                    {sequence{update("cancelled", -1, "1"), locked, update("paid", -1, "1")}, Concealed{0, "locked", 1, 0}},
			"no state ends no lock":                 {sequence{cancelled, locked, update("", -1, ""), cancelled}, Concealed{0, "locked", 1, 0}},
			"only a date ends a refunded state":     {sequence{cancelled, update("refunded", -1, ""), update("paid", -1, "")}, Concealed{0, "refunded", 1, 0}},
			"a payable state":                       {sequence{cancelled, update("paid", -1, "")}, Concealed{}},
			"a refund that is kept out":             {sequence{refund, lower.and(omitsRefund)}, Concealed{}},
			"a stop that is kept out":               {sequence{cancelled, locked.and(omitsState)}, Concealed{}},
			"a newer update ends the refund":        {sequence{refund, lower, update("paid", 10, "2")}, Concealed{0, "", 1, 1}},
			"a newer update ends the stop":          {sequence{cancelled, locked, update("paid", -1, "2")}, Concealed{0, "", 1, 1}},
			"the owner changes the order":           {sequence{refund, lower, update("locked", 30, "").and(byOwner)}, Concealed{60, "", 1, 0}},
			"the owner's refund is confirmed":       {sequence{refund.and(byOwner), refund, refund}, Concealed{Changes: 1}},
			"the owner's stop is confirmed":         {sequence{locked.and(byOwner), locked, locked}, Concealed{Changes: 1}},
			"a lock ends and returns":               {sequence{locked, update("paid", -1, ""), locked}, Concealed{Changes: 1}},
			"the owner lowers her refund":           {sequence{refund.and(byOwner), update("paid", 60, "2").and(byOwner)}, Concealed{Changes: 1}},
			"an order is paid, refunded and locked": {sequence{unpaid, update("paid", 0, ""), refund, locked}, Concealed{}},
			"a payable state is confirmed":          {sequence{update("paid", 0, "").and(byOwner), update("paid", 0, "")}, Concealed{}},
			"the owner's refund is replaced":        {sequence{refund.and(byOwner), lower}, Concealed{Changes: 1}},
			"the owner's stop is replaced":          {sequence{cancelled.and(byOwner), locked}, Concealed{Changes: 1}},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			if got, err := f.Concealed(t.Context(), "m", name, nil); err != nil || got != c.want {
				t.Errorf("%s: got %+v, %v; want %+v", name, got, err, c.want)
			}
		}
	})
}

func TestPolicyDecidesWhichConcealedStopIsFirmer(t *testing.T) {
	policy := &domain.Policy{OrderStates: map[string]string{"frozen": domain.OrderLocked}}
	files(t, func(t *testing.T, f *File) {
		for _, m := range []message{update("cancelled", -1, ""), update("unpaid", -1, ""), request("frozen", -1, "")} {
			m.from.Policy = policy
			m.send(t, f, "A")
		}
		if got, err := f.Concealed(t.Context(), "m", "A", policy); err != nil || got.State != "frozen" {
			t.Errorf("got %+v, %v", got, err)
		}
	})
}
