package vault

import (
	"errors"
	"testing"
)

// Accounts that somebody is paid to are that person's: two who share one have two pseudonyms,
// and who is forgotten takes theirs along.
func TestPayeesBelongToTheirCustomer(t *testing.T) {
	eachPlace(t, func(t *testing.T, p place) {
		v := p.open(t)
		people := issue(t, v, Customer, "bea", "carl")
		give := func(customer, account string) string {
			t.Helper()
			name, err := v.IssuePayee(t.Context(), customer, account)
			if err != nil {
				t.Fatal(err)
			}
			return name
		}
		bea, carl := people[0].Pseudonym, people[1].Pseudonym
		const shared, own, nobodys = "bank:6222021234567890123, Bea Li", "wechat:o-MYE42l80oelYMDE34nYD456Xoy", "bank:DE89370400440532013000"
		hers, his, chat, open1 := give(bea, shared), give(carl, shared), give(bea, own), give("", nobodys)
		if hers == his || hers != give(bea, shared) || chat == give(bea, "wechat:O-MYE42l80oelYMDE34nYD456Xoy") {
			t.Errorf("accounts are %s, %s and %s", hers, his, chat)
		}
		if all, err := v.IssuePayees(t.Context(), Paid{bea, shared}, Paid{carl, shared}, Paid{carl, "bank:7"}); err != nil || all[0] != hers || all[1] != his || all[2] == his {
			t.Errorf("together they are %v, %v", all, err)
		}
		if got, _, err := v.Reveal(t.Context(), hers); err != nil || got != shared {
			t.Errorf("%s reveals %q, %v", hers, got, err)
		}
		if err := v.Close(); err != nil { // also what another process stored
			t.Fatal(err)
		}
		if err := p.inspect(t, func(Known) error { return nil }); err != nil {
			t.Error(err)
		}
		v = p.open(t)
		if err := v.Erase(t.Context(), bea); err != nil {
			t.Fatal(err)
		}
		for name, gone := range map[string]bool{hers: true, chat: true, his: false, open1: false} {
			if _, _, err := v.Reveal(t.Context(), name); errors.Is(err, ErrErased) != gone {
				t.Errorf("after bea was erased, %s gives %v", name, err)
			}
		}
		if p.stores(t, own) {
			t.Error("an account of somebody who was erased is still stored")
		}
		if err := v.Close(); err != nil {
			t.Fatal(err)
		}
		if err := p.inspect(t, func(Known) error { return nil }); err != nil {
			t.Error(err)
		}
		if _, err := p.open(t).IssuePayee(t.Context(), "", " "); !errors.Is(err, ErrInvalid) {
			t.Errorf("a blank account: %v", err)
		}
		if got := Mask(Payee, shared) + " " + Mask(Payee, own); got != "bank:****0123, B** wechat:****6Xoy" {
			t.Error(got)
		}
		if got := Mask(Customer, shared) + " " + Mask(Customer, "alipay:bea@example.com，Bea Li"); got != "bank:****0123 alipay:****com" {
			t.Error(got)
		}
	})
}
