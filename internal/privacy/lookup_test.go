package privacy

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

func TestCallersSeeOnlyTheirOwnRecords(t *testing.T) {
	w := newWorld(t)
	bea, nobodys := w.customer("bea"), w.payee("", "bank:2222")
	account := w.payee(bea, "bank:6222021234561111")
	w.order("m1", "O1", bea, account, day(3))
	w.order("", "O2", "", nobodys, day(0))
	w.closedPayout("m1", bea, paidTo(account, domain.PayeeOfOrder))
	w.closedPayout("m1", bea, domain.PayoutTerms{})
	w.customer("unused")

	w.expect("customer", w.find("m1", "", "bea"), types.Person{
		Found: true, LastActivity: new(day(3)), Holds: []types.ErasureHold{},
		PersonRecords: types.PersonRecords{Pseudonyms: []string{bea}, Orders: 1, Payouts: 2},
	})
	w.expect("account", w.find("m1", "payee", "6222 0212 3456 1111").PersonRecords, types.PersonRecords{Pseudonyms: []string{account}, Orders: 1, Payouts: 1})
	w.expect("nobody's account", w.find("", "payee", "2222").PersonRecords, types.PersonRecords{Pseudonyms: []string{nobodys}, Orders: 1, SharedOrders: 1})
	for _, account := range []string{"bea", "unused", "unknown"} {
		w.expect(account+" at m2", w.find("m2", "", account), types.Person{Holds: []types.ErasureHold{}, PersonRecords: types.PersonRecords{Pseudonyms: []string{}}})
	}
	w.expect("unused, for all merchants", w.find("", "", "unused").Found, true)
	_, err := w.Find(w.ctx, auditorOf("m3"), types.PersonQuery{Account: "bea"})
	w.expect("unknown merchant fails", err != nil, true)

	for _, c := range []struct {
		merchant        string
		by              domain.Actor
		restricted      bool
		pseudonym, want string
	}{
		{"m1", auditor, true, account, "bank:6222021234561111"},
		{"m1", auditor, true, w.phone, ownerPhone},
		{"m2", auditor, true, bea, ""},
		{"m2", auditor, false, bea, "bea"},
		{"m2", auditor, false, "cu_unknown", ""},
		{"m1", ledgertest.Owner, false, bea, "bea"},
		{"m1", ledgertest.Owner, false, account, ""},
		{"m2", ledgertest.Owner, false, bea, ""},
	} {
		caller := auditorOf(c.merchant)
		caller.Actor, caller.Restricted = c.by, c.restricted
		value, _, err := w.Reveal(w.ctx, caller, c.pseudonym)
		if value != c.want || isNotFound(err) != (c.want == "") {
			t.Errorf("%+v: got %q, %v", c, value, err)
		}
	}
}

func TestErasingAnAccountKeepsItsCustomer(t *testing.T) {
	w := newWorld(t)
	customer := w.customer("beatrice")
	account := w.payee(customer, "bank:6222021234561111")
	w.order("m1", "O1", customer, account, day(0))
	shown := func(customer, account string) []any {
		name, err := w.Masked(w.ctx, "m1", vault.Customer, customer)
		w.check(err)
		masked, id, err := w.MaskedPayee(w.ctx, "m1", account)
		w.check(err)
		return []any{name, masked, id != ""}
	}
	w.expect("nobody", shown("", ""), []any{"", "", false})
	w.expect("stored", shown(customer, account), []any{"be****ce", "bank:****1111", true})
	_, _, err := w.Erase(w.ctx, auditorOf("m1"), about("payee", "6222021234561111"))
	w.check(err)
	w.expect("account erased", shown(customer, account), []any{"be****ce", types.PayeeErased, false})
	w.expect("item", w.stored("m1", "O1").Item, "mug")
	w.eraseCustomer("m1", "beatrice")
	w.expect("customer erased", shown(customer, account), []any{customer, types.PayeeErased, false})
}

func TestSpellingsOfAPayeeAccount(t *testing.T) {
	for _, c := range []struct {
		typed, stored string
		want          bool
	}{
		{"6222-0212", "bank:62220212, Bea", true},
		{"BANK：6222 0212，Kim", "bank:62220212, Bea", true},
		{"alipay:62220212", "bank:62220212", false},
		{"62220213", "bank:62220212", false},
		{"Bea@Example.com", "email:bea@example.com, Bea", true},
		{"", "no account", false},
	} {
		if got := samePayeeAccount(c.typed)(c.stored); got != c.want {
			t.Errorf("%q matches %q: %t", c.typed, c.stored, got)
		}
	}
}

func TestPlaceholderIsNobodyToErase(t *testing.T) {
	w := newWorld(t)
	for name, identifies := range map[string]bool{"guest": false, "bea": true} {
		customer := w.customer(name)
		w.order("m1", name, customer, "", day(0))
		shared, err := w.IsShared(w.ctx, "m1", customer)
		w.check(err)
		w.expect(name+" is shared", shared, !identifies)
		_, _, err = w.Erase(w.ctx, auditorOf("m1"), about("customer", name))
		w.expect(name+" is erased", err == nil, identifies)
	}
}
