package imported

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
	"github.com/amends-ledger/amends/internal/workflow/madeup"
	"github.com/amends-ledger/amends/ledger/ledgertest"
)

const importPolicy = PolicyPrefix + "0123456789ab"

func yuan(n int64) domain.Money { return domain.Money{Minor: n * 100, Currency: "CNY"} }

func operator(id, phone string) domain.Operator {
	return domain.Operator{ID: id, Phone: domain.Subject{Pseudonym: phone}}
}

func profile(policy string) domain.Profile { return domain.Profile{Currency: "CNY", Policy: policy} }

// removalAfter returns the commands for an imported shop in which people have done the given things since.
func removalAfter(published map[string]domain.Policy, since ...domain.Event) (commands []domain.Command) {
	m, s := domain.NewMerchant("shop"), &SetUp{phones: map[string]bool{}, quotas: map[string]bool{}}
	madeUp := []domain.Event{
		domain.MerchantRegistered{Profile: profile(importPolicy), Owner: operator("owner", "p1")},
		domain.PolicyAdopted{Name: importPolicy, Version: 1},
		domain.AgreementAccepted{Version: Agreement},
		domain.SMSExemptionSet{Max: yuan(20)},
		domain.AgentAdded{Agent: operator("lan", "p2")},
		domain.QuotaSet{Agent: "lan", DailyCount: 9},
		domain.WalletCredited{Money: yuan(500), Reference: "initial"},
	}
	for i, e := range append(madeUp, since...) {
		domain.Apply(m, e, domain.Meta{}, int64(i))
		key := ""
		if i < len(madeUp) {
			key = KeyPrefix
		}
		s.note(e, key != "")
		s.noteMoney(e, key)
	}
	if _, edited := published[importPolicy]; edited {
		s.progress = map[string]Progress{importPolicy: Edited}
	}
	latest := func(name string) (domain.PolicyPublished, bool) {
		p, found := published[name]
		return domain.PolicyPublished{Name: name, Version: 2, Policy: p}, found || name == importPolicy
	}
	for _, r := range s.removal(m, latest) {
		commands = append(commands, r.Command)
	}
	return commands
}

func TestRemoval(t *testing.T) {
	var (
		publish     = domain.PublishPolicy{Name: "builtin-CNY", Policy: defaults.BuiltinPolicy("CNY"), IfAbsent: true}
		toBuiltin   = domain.UpdateMerchantProfile{Profile: profile("builtin-CNY")}
		debit       = domain.DebitWallet{Money: yuan(500), Reference: madeup.BalanceReference}
		noExemption = domain.SetSMSExemption{Max: yuan(0)}
		noAgent     = domain.RemoveAgent{Agent: "lan"}
		closing     = domain.CloseService{Why: whyClosed}
		realPhone   = domain.PhoneChanged{Account: "lan", Phone: domain.Subject{Pseudonym: "p3"}}
		standard    = map[string]domain.Policy{"standard": defaults.Policy("CNY")}
	)
	for name, c := range map[string]struct {
		published map[string]domain.Policy
		since     []domain.Event
		want      []domain.Command
	}{
		"untouched": {want: []domain.Command{publish, toBuiltin, debit, noExemption, noAgent, closing}},
		"a real top-up stays": {
			since: []domain.Event{domain.WalletCredited{Money: yuan(3000), Reference: "bank-1"}},
			want:  []domain.Command{publish, toBuiltin, debit, noExemption, noAgent, closing},
		},
		"the ledger's own default": {
			published: standard,
			want:      []domain.Command{domain.UpdateMerchantProfile{Profile: profile("standard")}, debit, noExemption, noAgent, closing},
		},
		"a default in another currency": {
			published: map[string]domain.Policy{"standard": defaults.Policy("USD"), "builtin-CNY": {}},
			want:      []domain.Command{toBuiltin, debit, noExemption, noAgent, closing},
		},
		"limits that a person has set": {
			published: map[string]domain.Policy{importPolicy: {AgreementVersion: Agreement, OrderCountMax: 1}, "standard": defaults.Policy("CNY")},
			want: []domain.Command{
				domain.PublishPolicy{Name: "limits-0123456789ab", Policy: domain.Policy{AgreementVersion: publish.Policy.AgreementVersion, OrderCountMax: 1}, IfAbsent: true},
				domain.UpdateMerchantProfile{Profile: profile("limits-0123456789ab")},
				debit, noExemption, noAgent, closing,
			},
		},
		"an unpublished policy, and a real phone with a made-up quota": {
			since: []domain.Event{domain.MerchantProfileChanged{Profile: profile("strcit")}, realPhone},
			want:  []domain.Command{publish, toBuiltin, debit, noExemption, domain.RemoveQuota{Agent: "lan"}, closing},
		},
		"everything replaced": {published: standard, since: []domain.Event{
			domain.MerchantProfileChanged{Profile: profile("standard")},
			domain.AgreementAccepted{Version: "1.1"},
			domain.SMSExemptionSet{Max: yuan(5)},
			realPhone,
			domain.QuotaSet{Agent: "lan", DailyCount: 5},
			domain.WalletDebited{Money: yuan(500), Reference: "by hand"},
			domain.WalletCredited{Money: yuan(30), Reference: "bank-1"},
		}},
	} {
		if diff := cmp.Diff(c.want, removalAfter(c.published, c.since...)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestWithdrawal(t *testing.T) {
	var (
		paid      = domain.PayoutPaid{Money: yuan(80), Rail: "sandbox"}
		topUp     = domain.WalletCredited{Money: yuan(100), Reference: "bank-1"}
		withdrawn = domain.WalletDebited{Money: yuan(420), Reference: madeup.BalanceReference}
		voided    = domain.PayoutVoided{Booking: &domain.VoidedBooking{Category: "paid", Money: yuan(80), Rail: "sandbox"}}
	)
	for name, c := range map[string]struct {
		since           []domain.Event
		available, held int64
		want            int64
		suffix          string
	}{
		"after a payout":               {since: []domain.Event{paid, topUp}, available: 510, held: 10, want: 420},
		"some of it is held":           {since: []domain.Event{paid}, available: 410, held: 10, want: 410},
		"after a return":               {since: []domain.Event{paid, topUp, domain.PayoutReturned{Money: yuan(80), Rail: "sandbox"}}, available: 600, want: 500},
		"a test is voided later":       {since: []domain.Event{paid, withdrawn, topUp, voided}, available: 150, want: 80, suffix: " (2)"},
		"it is withdrawn":              {since: []domain.Event{paid, withdrawn, topUp}, available: 100},
		"a real payout spends no part": {since: []domain.Event{topUp, domain.PayoutPaid{Money: yuan(80), Rail: "http"}, withdrawn}, available: 100, want: 80, suffix: " (2)"},
	} {
		s, m := &SetUp{}, domain.NewMerchant("shop")
		m.Profile, m.Wallet = profile(importPolicy), domain.Wallet{Available: c.available * 100, Held: c.held * 100}
		s.noteMoney(domain.WalletCredited{Money: yuan(500)}, KeyPrefix)
		for _, e := range c.since {
			s.noteMoney(e, "")
		}
		var got, want domain.Command
		if c.want > 0 {
			want = domain.DebitWallet{Money: yuan(c.want), Reference: madeup.BalanceReference + c.suffix}
		}
		for _, r := range s.withdrawal(m) {
			got = r.Command
		}
		if got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestIsPolicy(t *testing.T) {
	if !IsPolicy(importPolicy) || IsPolicy("backfill-strict") || IsPolicy("standard") {
		t.Error("only the names that an import gives are an import's")
	}
}

func TestOnlyAMerchantThatAnImportRegisteredHasASetUpToRemove(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		registrationKey string
		found           bool
		left            domain.Money
	}{
		"by an import": {KeyPrefix + "register", true, yuan(30)},
		"by a person":  {"register", false, yuan(530)},
	} {
		w := ledgertest.New(t, nil)
		give := func(key string, command domain.Command) { w.Give("shop", key, platform, ledgertest.Day(0), command) }
		w.Give("", "policy", platform, ledgertest.Day(0), domain.PublishPolicy{Name: "standard", Policy: defaults.Policy("CNY")})
		give(c.registrationKey, domain.RegisterMerchant{
			Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: operator("owner", "p1"),
		})
		give(KeyPrefix+"credit", domain.CreditWallet{Money: yuan(500), Reference: "initial"})
		give("top-up", domain.CreditWallet{Money: yuan(30), Reference: "bank-1"})

		setUp, err := FindSetUp(t.Context(), w.Store, "shop")
		if err == nil && setUp != nil {
			err = setUp.Remove(t.Context(), w.Ledger)
		}
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		found, left := setUp != nil, w.State("shop").Wallet.Available
		if found != c.found || left != c.left.Minor {
			t.Errorf("%s: found %t and left %d, want %t and %d", name, found, left, c.found, c.left.Minor)
		}
	}
}
