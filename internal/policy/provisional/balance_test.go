package provisional

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func yuan(n int64) domain.Money { return domain.Money{Minor: n * 100, Currency: "CNY"} }

func TestWithdrawal(t *testing.T) {
	var (
		paid      = domain.PayoutPaid{Money: yuan(80), Rail: "sandbox"}
		topUp     = domain.WalletCredited{Money: yuan(100), Reference: "bank-1"}
		withdrawn = domain.WalletDebited{Money: yuan(420), Reference: madeup.BalanceReference}
		voided    = domain.PayoutVoided{Booking: &domain.VoidedBooking{Category: "paid", Money: yuan(80), Rail: "sandbox"}}
	)
	for name, c := range map[string]struct {
		since           []domain.Event
		available, want int64
	}{
		"a test is voided later":       {[]domain.Event{paid, withdrawn, topUp, voided}, 150, 80},
		"some of it is spent":          {[]domain.Event{paid, withdrawn, topUp, voided}, 70, 70},
		"after a return":               {[]domain.Event{paid, withdrawn, topUp, domain.PayoutReturned{Money: yuan(80), Rail: "sandbox"}}, 180, 80},
		"it is withdrawn":              {[]domain.Event{paid, withdrawn, topUp}, 100, 0},
		"a real payout spends no part": {[]domain.Event{topUp, domain.PayoutPaid{Money: yuan(80), Rail: "http"}, withdrawn}, 100, 80},
	} {
		b, m := &balance{}, domain.NewMerchant("shop")
		m.Profile.Currency, m.Wallet.Available = "CNY", c.available*100
		b.note(domain.WalletCredited{Money: yuan(500)}, KeyPrefix)
		for _, e := range c.since {
			b.note(e, "")
		}
		want := domain.DebitWallet{Money: yuan(c.want), Reference: madeup.BalanceReference + " (2)"}
		if got := b.withdrawal(m); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestIsPolicy(t *testing.T) {
	if !IsPolicy(PolicyPrefix+"0123456789ab") || IsPolicy("backfill-strict") || IsPolicy("standard") {
		t.Error("only the names that an import gives are an import's")
	}
}

func TestOnlyMadeUpMoneyOfALiveImportIsWithdrawn(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		registrationKey, withdrawnAs string
		left                         domain.Money
	}{
		"by an import":           {KeyPrefix + "register", madeup.BalanceReference, yuan(30)},
		"withdrawn by a person":  {KeyPrefix + "register", "by hand", yuan(130)},
		"registered by a person": {"register", madeup.BalanceReference, yuan(130)},
	} {
		w := ledgertest.New(t, nil)
		give := func(key string, command domain.Command) { w.Give("shop", key, platform, ledgertest.Day(0), command) }
		w.Give("", "policy", platform, ledgertest.Day(0), domain.PublishPolicy{Name: "standard", Policy: testpolicy.Plain("CNY")})
		give(c.registrationKey, domain.RegisterMerchant{
			Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard"},
			Owner:   domain.Operator{ID: "owner", Phone: domain.Subject{Pseudonym: "p1"}},
		})
		give(KeyPrefix+"credit", domain.CreditWallet{Money: yuan(500), Reference: "initial"})
		give("withdrawal", domain.DebitWallet{Money: yuan(400), Reference: c.withdrawnAs})
		give("top-up", domain.CreditWallet{Money: yuan(30), Reference: "bank-1"})

		if err := WithdrawRest(t.Context(), w.Store, w.Ledger, "shop"); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if left := w.State("shop").Wallet.Available; left != c.left.Minor {
			t.Errorf("%s: left %d, want %d", name, left, c.left.Minor)
		}
	}
}
