package imported

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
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
		s.note(e, i < len(madeUp))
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
		debit       = domain.DebitWallet{Money: yuan(500), Reference: balanceReference}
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

func TestBalanceCountsHeldMoney(t *testing.T) {
	s := &SetUp{credited: 500}
	for want, w := range map[int64]domain.Wallet{
		420: {Credited: 600, Paid: 80, Available: 510, Held: 10},
		410: {Credited: 500, Paid: 80, Available: 410, Held: 10},
	} {
		if got := s.balance(w); got != want {
			t.Errorf("%+v: %d is made up, want %d", w, got, want)
		}
	}
}

func TestIsPolicy(t *testing.T) {
	if !IsPolicy(importPolicy) || IsPolicy("backfill-strict") || IsPolicy("standard") {
		t.Error("only the names that an import gives are an import's")
	}
}
