package domain

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestWhichPayoutCanBeReplaced(t *testing.T) {
	for _, c := range []struct{ original, named, repeated string }{
		// The last column is a request that names nothing, two days later.
		{"code", "no REPLACEMENT_FORBIDDEN/waiting:A", "no DUPLICATE_SUSPECTED/order_and_reason:A"},
		{"authorized", "no REPLACEMENT_FORBIDDEN/waiting:A", "no DUPLICATE_SUSPECTED/order_and_reason:A"},
		{"paid", "no REPLACEMENT_FORBIDDEN/paid:A", "no DUPLICATE_SUSPECTED/order_and_reason:A"},
		{"sent", "ask REPLACEMENT_AT_RISK/provider:A", "ask REPLACEMENT_AT_RISK/provider:A linked"},
		{"unknown", "ask REPLACEMENT_AT_RISK/provider:A", "ask REPLACEMENT_AT_RISK/provider:A linked"},
		{"doubted", "ask REPLACEMENT_AT_RISK/provider:A", "ask REPLACEMENT_AT_RISK/provider:A linked"},
		{"unanswered", "ask REPLACEMENT_AT_RISK/provider:A", "ask REPLACEMENT_AT_RISK/provider:A linked"},
		{"notfound", "yes", "yes linked"},
		{"failed", "yes", "yes linked"},
		{"returned", "yes", "yes linked"},
		{"expired", "yes", "yes linked"},
		{"cancelled", "yes", "yes"},
		{"closed", "ask REPLACEMENT_AT_RISK/closed:A", "ask REPLACEMENT_AT_RISK/closed:A linked"},
	} {
		t.Run(c.original, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.payoutIn(c.original)
			replaceable, atRisk := w.m.Replaceable(w.m.Payouts[a])
			if replaceable == strings.HasPrefix(c.named, "no") || atRisk != strings.HasPrefix(c.named, "ask") {
				t.Errorf("Replaceable returns %t, %t", replaceable, atRisk)
			}
			_, events := w.ask(replacing(a), ofAmount(12), forReason(ReasonQuality))
			if got := answer(events, map[string]string{a: "A"}); got != c.named {
				t.Errorf("a replacement: got %q, want %q", got, c.named)
			}

			w = newChainWorld(t, Policy{})
			a = w.payoutIn(c.original)
			w.now = w.now.Add(2 * day24)
			b, events := w.ask()
			got := answer(events, map[string]string{a: "A"})
			if w.m.Payouts[a].Chain.has(b) {
				got += " linked"
			}
			if got != c.repeated {
				t.Errorf("a repeated request: got %q, want %q", got, c.repeated)
			}
		})
	}
}

func TestChainHasOneStandingPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("code", replacing(a), ofAmount(12), forReason(ReasonQuality))
	names := map[string]string{a: "A", b: "B"}
	for _, c := range []struct {
		state, want string
		terms       []func(*PayoutTerms)
	}{
		{"code", "no REPLACEMENT_FORBIDDEN/waiting:B", []func(*PayoutTerms){replacing(a)}},
		{"paid", "no REPLACEMENT_FORBIDDEN/paid:B", []func(*PayoutTerms){replacing(a)}},
		// A program that retries its own request does not know that staff have paid.
		{"", "no DUPLICATE_SUSPECTED/order_and_reason:B", nil},
		{"", "no DUPLICATE_SUSPECTED/order_and_reason:B", []func(*PayoutTerms){naming(a)}},
	} {
		if c.state != "" {
			w.advance(b, c.state)
		}
		if _, events := w.ask(c.terms...); answer(events, names) != c.want {
			t.Errorf("got %q, want %q", answer(events, names), c.want)
		}
	}
}

func TestReplacementFollowsTheNewestPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("code", replacing(a))
	w.report(a, "paid")
	w.report(a, "returned")
	c, events := w.ask()
	if got := events[0].(PayoutRequested).Replaces; got != b {
		t.Errorf("the request replaces %s, want %s", got, b)
	}
	want := []Event{PayoutReplaced{Payout: b, By: c, State: Rejected}, UnpaidClosed{Payout: a, Instead: c}}
	if diff := cmp.Diff(want, events[2:]); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(&Chain{Payouts: []string{a, b, c}, Reasons: []string{ReasonShipping}}, w.m.Payouts[a].Chain); diff != "" {
		t.Error(diff)
	}
	w.recallAll()
}

func TestReplacementKeepsItsTicket(t *testing.T) {
	w := newChainWorld(t, Policy{})
	forTicket := func(ticket string) func(*PayoutTerms) { return func(t *PayoutTerms) { t.External = ticket } }
	a := w.payoutIn("failed", forTicket("T-9"))
	named := w.payoutIn("failed", replacing(a))
	repeated := w.payoutIn("failed")
	other := w.payoutIn("failed", replacing(a), forTicket("T-10"))
	newest := w.payoutIn("paid", replacing(a))
	unrelated := w.payoutIn("code", ofAmount(3), forReason(ReasonQuality))
	for no, want := range map[string]string{named: "T-9", repeated: "T-9", other: "T-10", newest: "T-10", unrelated: ""} {
		if got := w.m.Payouts[no].External; got != want {
			t.Errorf("%s has the ticket %q, want %q", no, got, want)
		}
	}
}

func TestReplacementIsForTheSameOrderAndCustomer(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	otherCustomer := func(t *PayoutTerms) { t.Customer.Pseudonym, t.Order = "c2", nil }
	for name, change := range map[string]func(*PayoutTerms){
		"order":    func(t *PayoutTerms) { t.OrderNo, t.Order.ID = "O2", "O2" },
		"customer": otherCustomer,
		"number":   replacing("P0"),
	} {
		_, events := w.ask(replacing(a), change)
		if got := answer(events, nil); got != "no REPLACEMENT_FORBIDDEN/unrelated:" {
			t.Errorf("another %s: %s", name, got)
		}
	}
	for name, change := range map[string]func(*PayoutTerms){
		"customer": otherCustomer, "amount": ofAmount(11), "reason": forReason(ReasonQuality), "purpose": onTopOf(a),
	} {
		w.payoutIn("cancelled", change)
		if p := w.m.Payouts[a]; p.Chain != nil || !p.IsUnpaid(w.now) {
			t.Fatalf("a request with another %s replaced the payout", name)
		}
	}
}

func TestCorrectedCustomerKeepsTheChain(t *testing.T) {
	corrected := func(t *PayoutTerms) { t.Customer.Pseudonym, t.Order.Customer = "c2", "c2" }
	for _, named := range []bool{true, false} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("doubted")
		b, events := w.ask(corrected, func(t *PayoutTerms) {
			if named {
				t.Replaces, t.NewAccount = a, AccountConfirmed
			}
		})
		if got, want := answer(events, map[string]string{a: "A"}), "ask REPLACEMENT_AT_RISK/provider:A"; got != want {
			t.Errorf("named: %t: got %q, want %q", named, got, want)
		}
		if p := w.m.Payouts[a]; !p.Chain.has(b) || p.IsUnpaid(w.now) {
			t.Errorf("named: %t: the original has the chain %v, and is unpaid: %t", named, p.Chain, p.IsUnpaid(w.now))
		}
	}
}

func TestRespelledCustomerKeepsTheChain(t *testing.T) {
	typed := func(customer string) func(*PayoutTerms) {
		return func(t *PayoutTerms) { t.Customer.Pseudonym, t.Order.Customer = customer, "" }
	}
	for _, named := range []bool{true, false} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("doubted", typed("c1"))
		b, events := w.ask(typed("c2"), func(t *PayoutTerms) {
			if named {
				t.Replaces, t.NewAccount = a, AccountConfirmed
			}
		})
		if got, want := answer(events, map[string]string{a: "A"}), "ask REPLACEMENT_AT_RISK/provider:A"; got != want {
			t.Errorf("named: %t: got %q, want %q", named, got, want)
		}
		if p := w.m.Payouts[a]; !p.Chain.has(b) {
			t.Errorf("named: %t: the original has the chain %v", named, p.Chain)
		}
	}
}

func TestReplacementWithoutAnOrder(t *testing.T) {
	w := newChainWorld(t, Policy{})
	orderless := func(t *PayoutTerms) { t.OrderNo, t.Order = "", nil }
	a := w.payoutIn("returned", orderless)
	b := w.payoutIn("paid", orderless, replacing(a))
	if _, events := w.ask(orderless, replacing(a)); answer(events, map[string]string{b: "B"}) != "no REPLACEMENT_FORBIDDEN/paid:B" {
		t.Errorf("a second replacement: %+v", events)
	}
}

func TestReplacementTakesThePlaceOfItsOriginalInLimits(t *testing.T) {
	w := newChainWorld(t, Policy{OrderWindowDays: 7, OrderCountMax: 1, CustomerCountMax: 1, CustomerCountDays: 30})
	completed := w.now.Add(-6 * day24)
	old := func(t *PayoutTerms) { t.Order.CompletedAt = completed }
	a := w.payoutIn("returned", old)
	w.now = w.now.Add(5 * day24)
	_, events := w.ask(old, ofAmount(11), forReason(ReasonQuality))
	if got, want := answer(events, nil), "no ORDER_WINDOW_CLOSED: ORDER_COUNT_EXCEEDED/order_count_max: CUSTOMER_LIMIT_EXCEEDED/customer_count_max:"; got != want {
		t.Errorf("an additional payout: got %q, want %q", got, want)
	}
	b := w.payoutIn("failed", old, replacing(a))
	w.payoutIn("paid", old, replacing(b))
}

func TestLateOriginalMakesNoReplacementTimely(t *testing.T) {
	w := newChainWorld(t, Policy{OrderWindowDays: 7, ApprovalRules: []Rule{RuleOrderWindowClosed}})
	late := func(t *PayoutTerms) { t.Order.CompletedAt = w.now.Add(-8 * day24) }
	a := w.payoutIn("rejected", late)
	if _, events := w.ask(late, replacing(a)); answer(events, nil) != "ask ORDER_WINDOW_CLOSED:" {
		t.Errorf("got %q", answer(events, nil))
	}
}

func TestCodeDoesNotAcceptTheRisk(t *testing.T) {
	w := newChainWorld(t, Policy{CodeBeforeApproval: true, OwnerSelfApproval: SelfApprovalAlways})
	a := w.payoutIn("doubted")
	terms := w.terms("10.00")
	terms.Administrator = AdministratorSole
	b, _ := w.request("again", byOwner, terms)
	w.advance(b, "authorized")
	if got := w.m.Payouts[b].State; got != AwaitingApproval {
		t.Fatalf("after its code the replacement is %s", got)
	}
	events := w.do(ApprovePayout{Payout: b, Administrator: AdministratorSole}, byOwner)
	want := PayoutApproved{Payout: b, Self: true, Administrator: AdministratorSole, Excess: []Failure{{Rule: RuleReplacementAtRisk, Name: "provider", Earlier: a}}}
	if diff := cmp.Diff(want, events[0]); diff != "" {
		t.Error(diff)
	}
	w.pay(b)
}

func TestChainLimit(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("expired")
	for range MaxChain - 1 {
		w.payoutIn("expired")
	}
	terms := w.terms("10.00")
	terms.Replaces = a
	_, err := w.try(RequestPayout{PayoutTerms: terms}, byOwner, "too many")
	if invalid, ok := errors.AsType[*Invalid](err); !ok || invalid.Field != "replaces" {
		t.Errorf("got %v, want an invalid replaces", err)
	}
	if next := w.payoutIn("code"); w.m.Payouts[next].Chain != nil {
		t.Error("a repeated request joined a full chain")
	}
}

func TestRecordedRequestIsNotLinked(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.payoutIn("failed")
	w.now = w.now.Add(time.Minute)
	events := w.do(RequestPayout{PayoutTerms: w.terms("10.00"), Recorded: true}, byOwner)
	if got := events[0].(PayoutRequested).Replaces; got != "" {
		t.Errorf("a request of an earlier release now replaces %s", got)
	}
}

func TestReplacementAccount(t *testing.T) {
	onOrder := func(account string) func(*PayoutTerms) {
		return func(t *PayoutTerms) {
			t.Order.Payee, t.Account = account, &PayeeAccount{Pseudonym: account, ID: "id-" + account[:1], Origin: PayeeOfOrder}
		}
	}
	typed := func(ordered, account string) func(*PayoutTerms) {
		return func(t *PayoutTerms) {
			t.Order.Payee, t.Payee, t.Account = ordered, account, &PayeeAccount{Pseudonym: account, ID: "id-" + account[:1], Origin: PayeeReplaced}
			if ordered == "" {
				t.Account.Origin = PayeeAdded
			}
		}
	}
	none := func(*PayoutTerms) {}
	byClaim := func(t *PayoutTerms) { t.Claim = ClaimAccount }
	confirmed := func(t *PayoutTerms) {
		onOrder("x")(t)
		t.NewAccount = AccountConfirmed
	}
	const no = "no REPLACEMENT_ACCOUNT_CHANGED:"
	for name, c := range map[string]struct {
		original, replacement func(*PayoutTerms)
		named, repeated       string
	}{
		"the same account":                 {onOrder("x"), onOrder("x"), "yes", "yes"},
		"its holder's name corrected":      {onOrder("x"), onOrder("x2"), "yes", "yes"},
		"the order has another account":    {onOrder("x"), onOrder("y"), no, "yes"},
		"the order has got an account":     {typed("", "t"), onOrder("x"), no, "yes"},
		"back to the overruled account":    {typed("x", "t"), onOrder("x"), no, no},
		"confirmed":                        {typed("x", "t"), confirmed, "yes", "yes"},
		"another typed account":            {typed("x", "t"), typed("x", "u"), "yes", "yes"},
		"the customer chooses":             {typed("", "t"), byClaim, "yes", "yes"},
		"the customer never chose":         {byClaim, onOrder("x"), "yes", "yes"},
		"no account":                       {none, none, "yes", "yes"},
		"the customer in place of account": {typed("", "t"), none, no, "yes"},
	} {
		for how, want := range map[string]string{"named": c.named, "repeated": c.repeated} {
			t.Run(name+" "+how, func(t *testing.T) {
				w := newChainWorld(t, Policy{})
				a := w.payoutIn("expired", c.original)
				_, events := w.ask(c.replacement, replacing(map[string]string{"named": a}[how]))
				if got := answer(events, nil); got != want {
					t.Errorf("got %q, want %q", got, want)
				}
			})
		}
	}
}

func TestConfirmationCountsForItsPayout(t *testing.T) {
	// A has the request's order and reason, and B its customer and amount.
	for name, c := range map[string]struct {
		newer, earlier, additional, want string
	}{
		"one of two":                 {"B", "", "A", "no DUPLICATE_SUSPECTED/customer_and_amount:B"},
		"the other of two":           {"B", "", "B", "no DUPLICATE_SUSPECTED/order_and_reason:A"},
		"both":                       {"B", "", "AB", "yes"},
		"earlier, then B was paid":   {"B", "A", "", "no DUPLICATE_SUSPECTED/customer_and_amount:B"},
		"earlier, then A was paid":   {"A", "B", "", "no DUPLICATE_SUSPECTED/order_and_reason:A"},
		"earlier names the newer, B": {"B", "B", "", "yes"},
		"earlier names the newer, A": {"A", "A", "", "yes"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			numbers := map[string]string{}
			for _, next := range []string{strings.Trim("AB", c.newer), c.newer} {
				numbers[next] = w.payoutIn("paid", map[string]func(*PayoutTerms){"A": ofAmount(7), "B": forReason(ReasonQuality)}[next])
			}
			_, events := w.ask(naming(numbers[c.earlier]), func(t *PayoutTerms) {
				for _, name := range c.additional {
					t.AdditionalTo = Several(append(Each(t.AdditionalTo), numbers[string(name)]))
				}
			})
			if got := answer(events, map[string]string{numbers["A"]: "A", numbers["B"]: "B"}); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestProgramRepeatsAReturnedPayoutByNamingIt(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("returned")
	_, events := w.ask(naming(a))
	if e := events[0].(PayoutRequested); e.Replaces != a || e.AdditionalTo != nil {
		t.Errorf("the request replaces %q and is additional to %v", e.Replaces, Each(e.AdditionalTo))
	}
}
