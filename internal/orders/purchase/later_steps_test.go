package purchase

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/ledger"
)

func TestOnlyAnUnmarkedAccountReplacesThatOfTheLongOrder(t *testing.T) {
	t.Parallel()
	f := finderWithTyped(t, "", "")
	for no, want := range map[string]string{"unmarked": "stated", "marked": "stored"} {
		stated := domain.OrderFacts{ID: no, Customer: "c" + no, Payee: "stated", Total: ledgertest.CNY(300_00), Refunded: ledgertest.CNY(0)}
		if no == "marked" {
			stated.Supersede(nil)
		}
		terms := domain.PayoutTerms{Entry: "api", OrderNo: no, Order: &stated, Customer: &domain.Subject{Pseudonym: stated.Customer}, Money: ledgertest.CNY(5_00), Reason: "quality"}
		receipt, err := f.Ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: no, Actor: ledgertest.Owner, Command: domain.RequestPayout{PayoutTerms: terms}})
		if err != nil || receipt.Refusal() != nil {
			t.Fatal(err, receipt)
		}
		long := domain.OrderFacts{ID: "#" + no, Payee: "stored"}
		if err := f.keepUnmarkedAccount(t.Context(), "m1", no, &long); err != nil || long.Payee != want {
			t.Errorf("%s: the account is %q, %v; want %q", no, long.Payee, err, want)
		}
	}
}
