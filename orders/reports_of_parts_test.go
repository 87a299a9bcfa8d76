package orders

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

func TestUndatedRefundOfAPartIsAsNewAsTheWhole(t *testing.T) {
	copyOfPart := func(refunded int64, version string) message {
		return request("", refunded, version).and(costing(80)).and(underPart)
	}
	updateOfPart := func(refunded int64, version string) message {
		return update("", refunded, version).and(costing(80)).and(underPart)
	}
	whole, refund, stale := update("paid", 0, "5"), copyOfPart(60, ""), copyOfPart(0, "3")
	type all = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent     all
			refunded int64
		}{
			"an older copy":               {all{whole, refund, stale}, 60},
			"a tie":                       {all{whole, refund, copyOfPart(0, "5")}, 60},
			"a newer copy":                {all{whole, refund, stale, copyOfPart(10, "6")}, 10},
			"a newer copy that omits it":  {all{whole, refund, stale, copyOfPart(-1, "6")}, 60},
			"newer than the whole was":    {all{whole, refund, update("paid", 0, "7"), copyOfPart(0, "6")}, 0},
			"after a dated copy":          {all{whole, copyOfPart(10, "1"), refund, stale}, 60},
			"a lower undated one":         {all{whole, refund, copyOfPart(10, ""), stale}, 60},
			"a higher undated one":        {all{whole, refund, copyOfPart(70, ""), stale}, 70},
			"no refund without a date":    {all{whole, refund, update("paid", 0, "7"), copyOfPart(0, ""), copyOfPart(0, "6")}, 0},
			"a higher dated one":          {all{whole, refund, copyOfPart(70, "2"), stale}, 60},
			"only dated copies":           {all{whole, copyOfPart(60, "2"), stale}, 0},
			"an undated whole":            {all{update("paid", 0, ""), refund, stale}, 0},
			"the owner's date":            {all{whole.and(byOwner), refund, stale}, 0},
			"the owner's later upload":    {all{whole, update("paid", 10, "").and(byOwner), refund, stale}, 60},
			"a part with its own date":    {all{whole, updateOfPart(0, "2"), refund, stale.and(func(m *message) { m.patch.Facts.Customer = "" })}, 0},
			"an undated part":             {all{whole, updateOfPart(0, ""), refund, stale}, 60},
			"another customer":            {all{whole, updateOfPart(0, ""), refund, stale, copyOfPart(0, "6").and(ofCustomerY)}, 60},
			"any dated update":            {all{whole, refund, stale, updateOfPart(10, "1")}, 10},
			"an update before its copy":   {all{whole, refund, copyOfPart(30, "3"), updateOfPart(0, "1")}, 30},
			"an update after its copy":    {all{whole, refund, copyOfPart(70, "2"), updateOfPart(0, "3")}, 0},
			"an undated update":           {all{whole, refund, stale, updateOfPart(0, "")}, 60},
			"a copy after an undated one": {all{whole, refund, updateOfPart(0, ""), stale}, 60},
			"an update that omits it":     {all{whole, refund, stale, updateOfPart(-1, "6")}, 60},
			"the owner's update":          {all{whole, refund, stale, updateOfPart(0, "6").and(byOwner)}, 60},
		} {
			part := name + "-1"
			for _, m := range c.sent {
				if m.patch.Facts.ID != "" {
					m.send(t, f, part)
					continue
				}
				m.patch.OtherNumbers = &[]string{part}
				m.send(t, f, name)
			}
			got, _, err := f.Purchases(t.Context(), "m", name)
			succeed(t, err)
			if got[0].Refunded.Minor != c.refunded {
				t.Errorf("%s: refunded %d, want %d", name, got[0].Refunded.Minor, c.refunded)
			}
		}
	})
}

func withParts(numbers ...string) func(*message) {
	return func(m *message) { m.patch.OtherNumbers = &numbers }
}

func TestCopyThatWouldSeparateAPartIsNoUpdate(t *testing.T) {
	whole, part, newer := update("paid", 90, ""), update("", 0, "1"), request("", 0, "2")
	blocked := part.and(withUnreadable)
	nameless := func(m *message) { m.patch.Facts.Customer, m.patch.Keep = "", []string{"customer"} }
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			whole, part, stated message
			updated             bool
		}{
			"the platform's list":          {whole, part.and(byOwner), newer, true},
			"the owner's list":             {whole.and(byOwner), part.and(byOwner), newer, false},
			"another customer":             {whole, part.and(nameless), newer.and(ofCustomerY), false},
			"another stored customer":      {whole, part.and(byOwner).and(ofCustomerY), newer.and(nameless).and(func(m *message) { m.patch.Facts.Payee = "" }), false},
			"separate already":             {whole.and(byOwner), part, newer, true},
			"never read":                   {whole, blocked, newer, true},
			"never read, and as new":       {whole, blocked, request("", 0, "1"), false},
			"never read, another customer": {whole, blocked, newer.and(ofCustomerY), false},
			"never read, and no part":      {whole.and(byOwner), blocked, newer, false},
		} {
			no := name + "-1"
			c.whole.and(withParts(no)).send(t, f, name)
			c.part.send(t, f, no)
			c.stated.send(t, f, no)
			got, err := f.Order(t.Context(), "m", no)
			succeed(t, err)
			if updated := got.Version == "2"; updated != c.updated {
				t.Errorf("%s: %+v", name, got)
			}
		}
	})
}

func TestNewerCopyOfAPartOfAPartIsAnUpdate(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		update("paid", 0, "").and(withParts("part")).send(t, f, "whole")
		update("", 0, "").and(withParts("article")).send(t, f, "part")
		update("", 60, "1").send(t, f, "article")
		request("", 0, "2").send(t, f, "article")
		if got, err := f.Order(t.Context(), "m", "article"); err != nil || got.Refunded.Minor != 0 {
			t.Errorf("got %+v, %v", got, err)
		}
	})
}

func TestNumbersThatJoinLeaveTheOwnersList(t *testing.T) {
	joining := func(m *message) { m.patch.Keep = []string{"other_numbers"} }
	files(t, func(t *testing.T, f *File) {
		update("paid", 90, "").and(byOwner).and(withParts("first", "second")).send(t, f, "whole")
		request("", 0, "").and(withParts("second", "third")).and(joining).send(t, f, "whole")
		got, _, err := f.Purchases(t.Context(), "m", "first")
		succeed(t, err)
		if len(got) != 1 || !slices.Equal(got[0].Listed, []string{"first", "second", "third"}) {
			t.Errorf("got %+v", got)
		}
		shown, err := f.shown(t.Context(), "m", "whole")
		if err != nil || !slices.Equal(shown.Numbers.Staff, []string{"first"}) {
			t.Errorf("got %+v, %v", shown, err)
		}
	})
}

func TestNeitherASiblingNorAnotherCurrencyLimitsTheWhole(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		update("paid", 0, "").and(withParts("yen", "sibling")).send(t, f, "whole")
		update("", 60, "").and(inYen).send(t, f, "yen")
		sibling := update("", 30, "").and(withParts("whole"))
		sibling.send(t, f, "sibling")
		sibling.and(withUnreadable).send(t, f, "sibling")
		wantPurchase(t, f, "m", "whole", "x/a 100-0 paid")
	})
}

func TestPartsRefundStaysItsOwnWhenACopyRaisesItsTotal(t *testing.T) {
	own, stop := request("", 20, "").and(costing(40)), request("locked", -1, "")
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent []message
			want int64
		}{
			"raised":             {[]message{own, stop}, 45},
			"and stated again":   {[]message{own, request("", 45, ""), stop}, 45},
			"and ended":          {[]message{own, stop, request("locked", 0, "2")}, 25},
			"the whole's always": {[]message{request("", 20, ""), stop}, 25},
		} {
			update("paid", 0, "").and(func(m *message) { m.patch.OtherNumbers = &[]string{name + "-1", name + "-2"} }).send(t, f, name)
			request("", 25, "").and(costing(40)).send(t, f, name+"-2")
			for _, m := range c.sent {
				m.send(t, f, name+"-1")
			}
			wantPurchase(t, f, "m", name, fmt.Sprintf("x/a 100-%d paid reported", c.want))
		}
	})
}

func TestWholesRefundThroughAPartOnlyNarrows(t *testing.T) {
	throughPart := func(refunded int64, version string) message { return throughPart("P", refunded, version) }
	v2 := update("paid", 0, "2")
	const own, narrowed = "x/a 100-0 paid", "x/a 100-60 paid reported"
	type sequence = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent sequence
			want string
		}{
			"newer":                       {sequence{v2, throughPart(60, "5")}, narrowed},
			"older":                       {sequence{v2, throughPart(60, "1")}, narrowed},
			"lower than a report":         {sequence{v2, request("", 60, ""), throughPart(10, "5")}, narrowed},
			"an update from before it":    {sequence{v2, throughPart(60, "5"), update("paid", 0, "4")}, narrowed},
			"a newer update":              {sequence{v2, throughPart(60, "5"), update("paid", 0, "6")}, own},
			"an older one after it":       {sequence{v2, throughPart(60, "5"), throughPart(10, "3"), update("paid", 0, "4")}, narrowed},
			"a time in the future":        {sequence{v2, throughPart(60, "").and(changedAgo(-time.Hour)), update("paid", 0, "3")}, own},
			"a lock ends before it":       {sequence{v2, throughPart(60, "5"), request("locked", -1, ""), update("paid", 0, "3")}, narrowed},
			"so does a higher refund":     {sequence{v2, request("", 90, ""), throughPart(60, "5"), update("paid", 0, "3")}, narrowed},
			"of an order that is unknown": {sequence{request("", 10, "1"), throughPart(10, "5"), request("", 60, "2")}, "/ 100-60 reported"},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			wantPurchase(t, f, "m", name, c.want)
		}
	})
}
