package explain

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// allChecks are the rules of a payout request, and the rows that a policy with every limit adds.
func allChecks(t *testing.T) (all []domain.Check) {
	t.Helper()
	rules := domain.Rules()
	for _, rule := range rules[:slices.Index(rules, domain.RuleRoleForbidden)] { // the first rule of other commands
		all = append(all, domain.Check{Failure: domain.Failure{Rule: rule}})
	}
	for _, name := range []string{"order_and_reason", "customer_and_amount"} {
		all = append(all, domain.Check{Failure: domain.Failure{Rule: domain.RuleDuplicateSuspected, Name: name}})
	}
	all = append(all, domain.Check{Failure: domain.Failure{Rule: domain.RuleOrderAmountExceeded, Name: "allowance_amount"}}) // it takes the place of two others
	return append(all, fullTable(t)...)
}

func fullTable(t *testing.T) []domain.Check {
	t.Helper()
	limit, share := &domain.Money{Minor: 100_00, Currency: "CNY"}, new(domain.Percent(500_000))
	m := domain.NewMerchant("m1")
	m.Registered, m.Service, m.Profile.Currency, m.Wallet.Available = true, domain.ServiceIsOpen, "CNY", 100_00
	m.Agents = map[string]*domain.Account{"amy": {
		ID: "amy", Permissions: []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport},
		Quota: &domain.Quota{Enabled: true, PerPayout: limit, DailyAmount: limit, DailyCount: 5, MonthlyAmount: limit},
	}}
	m.Adopted.Policy = domain.Policy{
		AmountMin: &domain.Money{Minor: 1, Currency: "CNY"}, AmountMax: limit, OrderCountMax: 3, OrderPercentMax: share, ApprovalPercent: share,
		MerchantDailyAmount: limit, CustomerDailyAmount: limit, CustomerCountMax: 3, CustomerCountDays: 7,
		PayeeNotOnOrder: domain.PayeeAllow, PayeeCustomersMax: 3, PlatformApprovalAbove: limit,
	}
	terms := &domain.PayoutTerms{
		Money: domain.Money{Minor: 1, Currency: "CNY"}, OrderNo: "o1", Order: &domain.OrderFacts{ID: "o1", Total: *limit}, Customer: &domain.Subject{Pseudonym: "cu_1"},
	}
	table := domain.PayoutChecks(m, terms, domain.Meta{Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, EffectiveAt: time.Unix(1_800_000_000, 0)}, nil)
	if len(table) < 34 {
		t.Fatalf("the table has only %d checks: %+v", len(table), table)
	}
	return table
}

var negation = regexp.MustCompile(`\b(no|not|never|missing|unknown|exceeded|insufficient)\b|[不未无無非没沒]`)

func TestEveryCheckHasAPositiveName(t *testing.T) {
	for _, l := range Langs() {
		for _, c := range allChecks(t) {
			if name := CheckName(l, c); name == string(c.Rule) || name == Title(l, c.Rule) || negation.MatchString(name) {
				t.Errorf("%s: %s %s is named %q", l, c.Rule, c.Name, name)
			}
		}
	}
	for _, name := range named("requires.") {
		rule, limit, _ := strings.Cut(name, "/")
		if !slices.ContainsFunc(allChecks(t), func(c domain.Check) bool { return string(c.Rule) == rule && c.Name == limit }) {
			t.Errorf("requires.%s names no check", name)
		}
	}
}

func TestCheckNamesAreDistinct(t *testing.T) {
	for _, l := range Langs() {
		var inTable, defined []string
		for _, c := range fullTable(t) {
			inTable = append(inTable, CheckName(l, c))
		}
		for _, key := range named("requires.") {
			defined = append(defined, in(l).Say("requires."+key))
		}
		for _, names := range [][]string{inTable, defined} {
			for i, name := range names {
				if slices.Contains(names[:i], name) {
					t.Errorf("%s: two checks are named %q", l, name)
				}
			}
		}
	}
}

func TestAccountInWords(t *testing.T) {
	t.Parallel()
	for masked, want := range map[string]string{"bank:****0226, F**": "Bank ****0226, F**", "bank": "bank", "tb:x**y": "tb:x**y", "": ""} {
		if got := Account(English, masked); got != want {
			t.Errorf("%q: got %q, want %q", masked, got, want)
		}
	}
}
