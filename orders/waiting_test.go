package orders

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// waiter plays the workflow's part for the payouts that wait on one order.
type waiter struct {
	t       *testing.T
	f       *File
	no      string
	payouts map[string]ordercopy.Limits
	others  ordercopy.Limits
}

func newWaiter(t *testing.T, f *File, no string) *waiter {
	return &waiter{t: t, f: f, no: no}
}

func (w *waiter) purchase() *ordercopy.Purchase {
	all, _, err := w.f.Purchases(w.t.Context(), "m", w.no)
	succeed(w.t, err)
	return &ordercopy.Purchase{Merchant: "m", Facts: &all[0].OrderFacts, Others: w.others, Payouts: w.payouts, Now: reportTime}
}

func (w *waiter) wait(payout string, m message) {
	succeed(w.t, ordercopy.StoreOf(w.f).Add(w.t.Context(), w.purchase(), payout, &m.patch.Facts, &m.patch.Facts))
	if w.payouts == nil {
		w.payouts = map[string]ordercopy.Limits{}
	}
	w.payouts[payout] = ordercopy.LimitsOf(&m.patch.Facts)
}

// send stores a message, except one about a part.
func (w *waiter) send(all ...message) {
	for _, m := range all {
		stated := m.patch.Facts
		if stated.ID == "" {
			stated.ID = w.no
		}
		if m.patch.OmitsRefund {
			stated.Refunded = domain.Money{}
		}
		if m.from.InRequest && w.payouts != nil {
			succeed(w.t, ordercopy.StoreOf(w.f).Report(w.t.Context(), w.purchase(), &stated))
		}
		if stated.ID == w.no {
			m.send(w.t, w.f, w.no)
		}
	}
}

// want compares a payout's total less its refund, and its state.
func (w *waiter) want(payout, want string) {
	w.t.Helper()
	all, err := ordercopy.StoreOf(w.f).Limits(w.t.Context(), w.purchase())
	succeed(w.t, err)
	got := "no copy"
	if l, kept := all[payout]; kept {
		got = strings.TrimSpace(fmt.Sprintf("%d-%d %s", l.Total, l.Refunded, l.State))
	}
	if got != want {
		w.t.Errorf("%s, payout %s: got %q, want %q", w.no, payout, got, want)
	}
}

func underPart(m *message) { m.patch.Facts.ID = "part" }

func costing(total int64) func(*message) {
	return func(m *message) { m.patch.Facts.Total.Minor = total }
}

func TestLaterStatementsApplyToAWaitingCopy(t *testing.T) {
	refund, lower, lowest := update("paid", 90, ""), update("paid", 60, ""), update("paid", 30, "")
	cancelled, locked, payable := update("cancelled", -1, ""), update("locked", -1, ""), update("paid", -1, "")
	reported, lock := request("", 60, ""), request("locked", -1, "")
	overrules, undated := request("paid", 0, "3"), request("paid", 0, "")
	higher, stamped := undated.and(withHigherTotal), undated.and(changedAgo(0))
	corrected := refund.and(byOwner).and(asCorrection).and(func(m *message) { m.patch.Facts.Payee = "c" })
	refundRow := payable.and(func(m *message) { m.patch.Refunds = map[string]int64{"r": 60} })
	blocked := payable.and(withUnreadable)
	const asRequested = "100-0 paid"
	type all = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			before all
			copy   message
			after  all
			want   string
		}{
			"a request's refund":                 {all{refund}, overrules, all{reported}, "100-60 paid"},
			"a request's stop":                   {all{cancelled}, overrules, all{lock}, "100-0 locked"},
			"a request changes the order":        {all{cancelled}, overrules, all{request("", 10, "")}, "100-10 paid"},
			"a request's total":                  {all{refund}, overrules, all{undated.and(costing(50))}, asRequested},
			"an older request":                   {all{refund}, overrules, all{request("", 60, "1")}, asRequested},
			"an older request, then another":     {all{refund}, overrules, all{request("", 60, "1"), request("", 10, "")}, "100-10 paid"},
			"an older request raises the refund": {all{lower}, overrules, all{request("", 70, "1")}, "100-70 paid"},
			"an older request has a firmer stop": {all{locked}, overrules, all{request("cancelled", -1, "1")}, "100-0 cancelled"},
			"a tie ends no report":               {all{refund}, overrules, all{reported, overrules}, "100-60 paid"},
			"an older update ends no report":     {all{refund}, overrules, all{reported, update("paid", 0, "1")}, "100-60 paid"},
			"a newer request ends a report":      {all{refund}, overrules, all{reported, request("", 0, "4")}, asRequested},
			"a newer update ends a report":       {all{refund}, overrules, all{reported, update("paid", 0, "4")}, asRequested},
			"an omitted refund stays":            {all{refund}, overrules, all{reported, request("paid", -1, "4")}, "100-60 paid"},
			"another customer ends no report":    {all{refund}, overrules, all{reported, request("", 0, "4").and(ofCustomerY)}, "100-60 paid"},
			"a request repeats what is corrected": {
				all{update("locked", 90, "1"), update("locked", 0, "2").and(asCorrection)}, undated, all{request("paid", 90, "")}, asRequested,
			},
			"a copy has the order's date":  {all{update("locked", -1, "2")}, undated, all{request("locked", -1, "1")}, asRequested},
			"but not the owner's":          {all{update("locked", -1, "2").and(byOwner)}, undated, all{request("locked", -1, "1")}, "100-0 locked"},
			"a stamped copy has no date":   {all{refund}, stamped, all{reported.and(changedAgo(time.Hour))}, "100-60 paid"},
			"a copy that has only reports": {all{reported}, overrules, all{request("", 10, "")}, "100-10 paid"},

			"a repeated update":                {all{refund}, overrules, all{refund}, asRequested},
			"a repeated lower refund":          {all{refund, lower, refund}, overrules, all{lower, refund, lower}, asRequested},
			"a lower refund":                   {all{refund}, overrules, all{lower}, "100-60 paid"},
			"another lower refund":             {all{refund, lower}, overrules, all{lowest}, "100-30 paid"},
			"a lower refund from an old order": {all{lower, lowest, refund}, overrules, all{lowest}, "100-30 paid"},
			"a new refund row":                 {all{refund}, overrules, all{refundRow}, "100-60 paid"},
			"the owner's refund row":           {all{refund}, overrules, all{refundRow.and(byOwner)}, "100-60 paid"},
			"a repeat with another customer":   {all{refund, lower}, overrules, all{lower.and(ofCustomerY), update("paid", 0, "1")}, "100-60 paid"},
			"a repeated refund row":            {all{refund, refundRow}, overrules, all{refundRow}, asRequested},
			"an unreadable cell again":         {all{payable, blocked}, overrules, all{blocked}, "100-0 import_unreadable"},
			"a repeat after news":              {all{refund}, overrules, all{lowest, refund}, "100-90 paid"},
			"a weaker stop":                    {all{cancelled}, overrules, all{locked}, "100-0 locked"},
			"a weaker stop that ends":          {all{cancelled}, overrules, all{locked, payable}, asRequested},
			"a lock ends and returns":          {all{locked}, undated, all{payable, locked}, "100-0 locked"},
			"a request ends no update":         {all{refund}, overrules, all{lower, request("", 0, "4")}, "100-60 paid"},
			"an older update ends no update":   {all{refund}, overrules, all{lower, update("paid", 0, "1")}, "100-60 paid"},
			"an update changes the refund":     {all{cancelled}, overrules, all{update("", 10, "")}, "100-10 cancelled"},
			"an update changes the account":    {all{refund}, overrules, all{payable.and(func(m *message) { m.patch.Facts.Payee = "c" })}, "100-90 paid"},
			"an update changes the customer":   {all{refund}, overrules, all{payable.and(ofCustomerY)}, "100-90 paid"},
			"an update changes the version":    {all{refund}, overrules, all{update("paid", -1, "1")}, "100-90 paid"},
			"an update changes the time":       {all{refund}, overrules, all{payable.and(changedAgo(time.Hour))}, "100-90 paid"},
			"an update confirms a report":      {all{locked, request("", 10, "")}, request("paid", 10, ""), all{update("", 10, "")}, "100-10 paid"},
			"a repeat ends a reported lock":    {all{refund}, overrules, all{lock, refund}, asRequested},
			"the order arrives":                {all{reported}, overrules, all{payable}, "100-60 paid"},

			"the platform confirms the owner's refund": {all{refund.and(byOwner)}, undated, all{refund}, "100-90 paid"},
			"the platform confirms the owner's total":  {all{payable.and(byOwner)}, higher, all{payable}, asRequested},
			"the platform confirms only the state":     {all{refund.and(byOwner)}, undated, all{payable}, asRequested},
			"a shared order confirms the owner":        {all{payable.and(forAll), refund.and(byOwner)}, undated, all{reported, refund.and(forAll)}, "100-90 paid"},
			"a shared order behind a correction":       {all{refund.and(forAll), corrected}, overrules, all{lower.and(forAll)}, "100-60 paid"},
			"its repeat behind a correction":           {all{refund.and(forAll), lower.and(forAll), corrected}, overrules, all{lower.and(forAll)}, asRequested},
			"the platform repeats its total":           {all{payable}, higher, all{payable}, "300-0 paid"},
			"the owner repeats her refund":             {all{refund.and(byOwner), lower.and(byOwner)}, undated, all{lower.and(byOwner), refund.and(byOwner)}, asRequested},
			"the owner's export has a new time":        {all{refund.and(byOwner)}, undated, all{refund.and(byOwner).and(changedAgo(0))}, asRequested},
			"the owner's lower refund":                 {all{refund}, overrules, all{update("paid", 60, "").and(byOwner)}, "100-60 paid"},
			"the owner's repeat after news":            {all{refund}, overrules, all{lowest.and(byOwner), refund.and(byOwner)}, "100-90 paid"},
			"the owner's refund on a shared order":     {all{refund.and(forAll)}, overrules, all{lower.and(byOwner)}, "100-60 paid"},
			"the owner's lower total":                  {all{payable}, higher, all{payable.and(byOwner).and(costing(200))}, "200-0 paid"},
			"the platform ends the owner's refund":     {all{refund}, overrules, all{lower.and(byOwner), update("paid", 0, "4")}, asRequested},
			"the owner ends no update":                 {all{cancelled}, overrules, all{locked, payable.and(byOwner)}, "100-0 locked"},
			"the owner ends no report":                 {all{refund.and(byOwner)}, overrules, all{reported, update("paid", 0, "4").and(byOwner)}, "100-60 paid"},

			"a part confirms the stop":           {all{cancelled}, overrules, all{lock.and(underPart)}, "100-0 cancelled"},
			"a part's stop is not the whole's":   {all{refund}, overrules, all{lock.and(underPart)}, asRequested},
			"a part without a stop":              {all{cancelled}, overrules, all{undated.and(underPart)}, asRequested},
			"a part has the whole's refund":      {all{refund}, overrules, all{reported.and(underPart)}, "100-60 paid"},
			"a part has an older refund":         {all{refund}, overrules, all{request("", 60, "1").and(underPart)}, asRequested},
			"a part has an older stop":           {all{cancelled}, overrules, all{request("locked", -1, "1").and(underPart)}, asRequested},
			"a part ends no report of the whole": {all{refund}, overrules, all{reported, request("", 10, "4").and(underPart)}, "100-60 paid"},
		} {
			w := newWaiter(t, f, name)
			w.send(c.before...)
			w.wait("P", c.copy)
			w.send(c.after...)
			w.want("P", c.want)
		}
	})
}

func TestOtherNumbersLimitAWaitingCopyOnceTheyChange(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		w := newWaiter(t, f, "A")
		w.send(update("cancelled", 90, ""))
		w.others = ordercopy.Limits{Refunded: 20, State: "unpaid"}
		w.wait("P", request("paid", 0, "3"))
		w.want("P", "100-0 paid")
		w.others = ordercopy.Limits{Refunded: 30, State: "locked"}
		w.want("P", "100-30 locked")
	})
}

func TestEachPayoutHasItsOwnCopy(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		w, overrules := newWaiter(t, f, "A"), request("paid", 0, "3")
		w.send(update("paid", 90, ""))
		w.wait("first", overrules)
		w.send(request("", 60, ""))
		w.wait("second", overrules)
		w.want("first", "100-60 paid")
		w.want("second", "100-0 paid")

		w.payouts["second"] = ordercopy.Limits{Total: 100, Refunded: 20, State: "paid"}
		w.want("second", "no copy")
		w.wait("first", request("paid", 10, "3"))
		w.want("first", "100-10 paid")
		wantPurchase(t, f, "m", "A", "x/a 100-90 paid")
	})
}

func TestPayoutWhoseCopyIsDroppedGetsTheStoredLimits(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		w, overrules := newWaiter(t, f, "A"), request("paid", 0, "3")
		facts := &overrules.patch.Facts
		w.send(update("paid", 90, "").and(forAll))
		w.wait("waits", overrules)
		undecided := func(merchant string, from, to int) {
			for i := from; i < to; i++ {
				p := w.purchase()
				if p.Merchant = merchant; merchant != "m" {
					p.Payouts = nil
				}
				succeed(t, ordercopy.StoreOf(f).Add(t.Context(), p, fmt.Sprint(merchant, i), facts, facts))
			}
		}
		undecided("other", 0, spareCopies+1)
		undecided("m", 0, spareCopies-2)
		w.payouts["another"] = ordercopy.Limits{}
		w.want("another", "no copy")
		undecided("m", spareCopies-2, spareCopies+1)
		w.payouts["m0"], w.payouts["m1"] = w.payouts["waits"], w.payouts["waits"]
		w.want("waits", "100-0 paid")
		w.want("m0", "100-90 paid")
		w.want("m1", "100-0 paid")

		for range 3 { // the owner's entry takes the copies over, and hands them back
			w.send(update("locked", 90, "").and(byOwner), update("paid", 90, "").and(forAll))
		}
		h, err := copyStore{f}.holder(t.Context(), w.purchase())
		if err != nil || len(h.facts.Waiting) != 2*spareCopies+1 {
			t.Errorf("%d copies, %v", len(h.facts.Waiting), err)
		}
	})
}

func TestPolicyDecidesWhatStopsAWaitingCopy(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		w, store := newWaiter(t, f, "A"), ordercopy.StoreOf(struct{ *File }{f})
		w.send(update("cancelled", -1, ""))
		w.wait("P", request("paid", 0, "3"))
		p := w.purchase()
		p.Policy = &domain.Policy{OrderStates: map[string]string{"frozen": domain.OrderLocked, "packed": domain.OrderShipped}}
		for _, c := range [...]struct{ stated, want string }{{"packed", "paid"}, {"frozen", "frozen"}} {
			succeed(t, store.Report(t.Context(), p, &domain.OrderFacts{ID: "A", State: c.stated, Total: p.Facts.Total}))
			if all, err := store.Limits(t.Context(), p); err != nil || all["P"].State != c.want {
				t.Errorf("after %s: %v, %v", c.stated, all, err)
			}
		}
	})
}

func TestUnknownOrderHasNoCopies(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		unknown := facts("A", 100)
		limits, err := ordercopy.StoreOf(f).Limits(t.Context(), &ordercopy.Purchase{Merchant: "m", Facts: &unknown})
		if len(limits) > 0 || err != nil {
			t.Errorf("got %v, %v", limits, err)
		}
	})
}

func TestAnotherMerchantsOwnSaleDoesNotLimitAWaitingCopy(t *testing.T) {
	refund := request("", 60, "")
	otherSale := refund.and(ofCustomerY)
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			merchant string
			stated   message
			want     string
		}{
			"the same sale":         {"other", refund, "100-60 paid"},
			"its part":              {"other", refund.and(underPart).and(costing(70)).and(func(m *message) { m.patch.Facts.PlacedAt = time.Time{} }), "100-60 paid"},
			"another sale":          {"other", otherSale, "100-0 paid"},
			"another sale's part":   {"other", otherSale.and(underPart), "100-0 paid"},
			"the payout's merchant": {"m", otherSale, "100-60 paid"},
		} {
			w := newWaiter(t, f, name)
			w.send(update("locked", 0, "").and(forAll))
			w.wait("P", request("paid", 0, ""))
			p, stated := w.purchase(), c.stated.patch.Facts
			p.Merchant, stated.ID = c.merchant, cmp.Or(stated.ID, name)
			succeed(t, ordercopy.StoreOf(f).Report(t.Context(), p, &stated))
			w.want("P", c.want)
		}
	})
}
