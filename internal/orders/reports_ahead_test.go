package orders

import "testing"

func TestNewerCopyLimitsALateOrder(t *testing.T) {
	to := func(payee string) func(*message) { return func(m *message) { m.patch.Facts.Payee = payee } }
	keeping := func(fact string) func(*message) { return func(m *message) { m.patch.Keep = []string{fact} } }
	v := func(version string) message { return update("paid", 0, version) }
	moved := func(version string) message { return request("paid", 0, version) }
	cheaper := func(total int64, version string) message { return moved(version).and(to("a")).and(costing(total)) }
	const own, outdated, lowered = "x/a 100-0 paid", "x/a 100-0 awaiting_update reported", "x/a 5-0 paid reported"
	type sequence = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent sequence
			want string
		}{
			"a lower total":                   {sequence{cheaper(5, "2"), v("1")}, lowered},
			"another account":                 {sequence{moved("2"), v("1")}, outdated},
			"they agree":                      {sequence{cheaper(100, "2"), v("1")}, own},
			"as new":                          {sequence{moved("2"), v("2")}, own},
			"an undated order":                {sequence{moved("2"), v("")}, own},
			"the owner's older upload":        {sequence{cheaper(5, "2"), v("1").and(byOwner)}, lowered},
			"the owner's undated upload":      {sequence{cheaper(5, "2"), v("").and(byOwner)}, own},
			"a shared order":                  {sequence{cheaper(5, "2"), v("1").and(forAll)}, lowered},
			"a shared order catches up":       {sequence{cheaper(5, "2"), v("1").and(forAll), v("2").and(forAll)}, own},
			"the lowest total":                {sequence{cheaper(5, "2"), cheaper(9, "3"), v("1"), v("2")}, lowered},
			"the lowest total comes last":     {sequence{v("1"), cheaper(9, "2"), cheaper(5, "3")}, lowered},
			"the newest account":              {sequence{moved("3"), cheaper(100, "2"), v("1")}, outdated},
			"a copy lifts nothing":            {sequence{v("1"), moved("2"), cheaper(100, "3")}, outdated},
			"an account after a total":        {sequence{v("1"), cheaper(5, "2"), moved("3"), v("2").and(to("b"))}, "x/b 5-0 paid reported"},
			"an update without the account":   {sequence{v("1"), moved("2"), v("2").and(keeping("payee"))}, outdated},
			"an update without the total":     {sequence{v("1"), cheaper(5, "2"), v("2").and(keeping("total"))}, lowered},
			"an undated update":               {sequence{v("1"), moved("999"), v("")}, own},
			"a late update adds an account":   {sequence{v("1").and(to("")), moved("3"), v("2")}, outdated},
			"the order has no account":        {sequence{v("1").and(to("")), moved("3")}, "x/ 100-0 paid"},
			"a correction sends back a total": {sequence{v("1"), cheaper(5, "2"), v("1").and(costing(5)).and(asCorrection), v("2")}, own},
			"a block stays":                   {sequence{v("1"), moved("2"), v("1").and(withUnreadable)}, "x/a 100-0 import_unreadable"},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			wantPurchase(t, f, "m", name, c.want)
		}
		moved("2").send(t, f, "unstored")
		if all, _, err := f.Purchases(t.Context(), "m", "unstored"); all != nil || err != nil {
			t.Errorf("before its order arrives: %v, %v", all, err)
		}

		cheaper(100, "1").send(t, f, "#8")
		request("", 60, "3").and(to("a")).send(t, f, "8")
		v("2").send(t, f, "#8")
		wantPurchase(t, f, "m", "#8", "x/a 100-60 paid reported")
	})
}

func TestNewerAccount(t *testing.T) {
	stored, newer := update("paid", 0, "1").and(withoutAccount), request("paid", 0, "3")
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent          []message
			version, want string
		}{
			"no copy":      {[]message{stored}, "2", ""},
			"no order":     {[]message{newer}, "2", ""},
			"a newer copy": {[]message{stored, newer}, "2", "b"},
			"as new":       {[]message{stored, newer}, "3", ""},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			stated := request("paid", 0, c.version).patch.Facts
			stated.ID = name
			if got, err := f.NewerAccount(t.Context(), "m", &stated, reportTime); got != c.want || err != nil {
				t.Errorf("%s: got %q, want %q; %v", name, got, c.want, err)
			}
		}
	})
}
