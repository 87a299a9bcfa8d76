package upgrade

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// history is a log's events. Those of merchants belong to the one that was registered last.
type history []domain.Event

func (h history) plan(t *testing.T) *Plan {
	t.Helper()
	var s survey
	stream := ""
	for _, e := range h {
		if registered, ok := e.(domain.MerchantRegistered); ok {
			stream = domain.MerchantStream(registered.Merchant)
		}
		if p, ok := e.(byUpgrade); ok {
			s.note(stream, p.PolicyPublished, upgrader)
		} else {
			s.note(stream, e, domain.Actor{Role: domain.RolePlatform})
		}
	}
	return s.plan()
}

// byUpgrade is a version that the upgrade has published.
type byUpgrade struct{ domain.PolicyPublished }

func published(version int, p domain.Policy) domain.PolicyPublished {
	return domain.PolicyPublished{Name: "p", Version: version, Policy: p}
}

func registered(id string, c domain.Currency, policy string) domain.MerchantRegistered {
	return domain.MerchantRegistered{Merchant: id, Profile: domain.Profile{Currency: c, Policy: policy}}
}

func choice(id string) domain.AccessChanged {
	return domain.AccessChanged{Action: domain.AccessConnectionSaved, ID: id}
}

func TestPolicyRepairs(t *testing.T) {
	t.Parallel()
	const (
		approvals = "order_percent_max approval_rules duplicate_minutes"
		all       = "closed_wallet_stops order_states_denied amount_max order_percent_max approval_rules supervisor_approval_max duplicate_minutes name_unsettled payee_not_on_order"
		free      = "closed_wallet_stops order_states_denied " + approvals + " name_unsettled payee_not_on_order" // they need no currency
	)
	empty, shop := published(1, domain.Policy{}), registered("m1", "CNY", "p")
	maximum := domain.Policy{AmountMax: &domain.Money{Minor: 100, Currency: "CNY"}}
	level := domain.NewerReleaseRequired{Level: safeLevel}
	orderLimit := domain.Policy{OrderPercentMax: policy.Default("CNY").OrderPercentMax}
	imported := domain.PolicyPublished{Name: "backfill-0123456789ab", Version: 1}
	for name, c := range map[string]struct {
		history
		want string
	}{
		"no limits":                 {history{empty, shop}, all},
		"the default":               {history{published(1, domain.DefaultPolicy("CNY")), shop}, ""},
		"unused":                    {history{empty}, free},
		"two currencies":            {history{empty, shop, registered("m2", "USD", "p")}, free},
		"an open wallet":            {history{published(1, domain.Policy{WalletRequired: true})}, strings.TrimPrefix(free, "closed_wallet_stops ")},
		"a higher minimum":          {history{published(1, domain.Policy{AmountMin: &domain.Money{Minor: 300_00, Currency: "CNY"}})}, free},
		"a declined setting":        {history{empty, choice(declinedID + "name_unsettled")}, "closed_wallet_stops order_states_denied " + approvals + " payee_not_on_order"},
		"accepted after all":        {history{empty, choice(declinedID + "name_unsettled"), choice(acceptedID + "name_unsettled")}, free},
		"declined limits":           {history{empty, shop, choice(declinedID + "limits_missing:p@1"), published(2, domain.Policy{OrderCountMax: 1})}, "closed_wallet_stops " + approvals + " name_unsettled payee_not_on_order"},
		"a later gap":               {history{published(1, maximum), shop, choice(declinedID + "limits_missing:p@1"), published(2, domain.Policy{})}, all},
		"lifted since":              {history{empty, shop, domain.NewerReleaseRequired{Level: safeLevel}, published(2, domain.Policy{})}, ""},
		"upgraded by 0.12.0":        {history{empty, shop, level, byUpgrade{published(2, maximum)}, choice(defaultsID)}, approvals},
		"left by 0.12.0":            {history{empty, shop, level, choice(defaultsID)}, approvals},
		"chosen after 0.12.0":       {history{empty, shop, level, byUpgrade{published(2, maximum)}, choice(defaultsID), published(3, maximum)}, ""},
		"a cleared order limit":     {history{published(1, orderLimit), shop, published(2, maximum), level, byUpgrade{published(3, maximum)}, choice(defaultsID)}, "duplicate_minutes"},
		"a cleared duplicate check": {history{published(1, domain.Policy{DuplicateMinutes: 5}), shop, published(2, maximum), level, choice(defaultsID)}, "order_percent_max approval_rules"},
		"only the level":            {history{empty, shop, domain.NewerReleaseRequired{Level: safeLevel}}, all},
		"an unfinished import":      {history{domain.NewerReleaseRequired{Level: 8}, imported}, ""},
		"no import":                 {history{domain.NewerReleaseRequired{Level: 9}, empty}, free},
		"an earlier import":         {history{domain.NewerReleaseRequired{Level: 7}, imported}, free},
	} {
		var keys []string
		for _, r := range c.plan(t).Policies {
			for _, change := range policy.Diff("en", r.Was.Policy, r.Next) {
				keys = append(keys, change.Key)
			}
		}
		if got := strings.Join(keys, " "); got != c.want {
			t.Errorf("%s: adds %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyAnEarlierReleasesLedgerHasAPlan(t *testing.T) {
	t.Parallel()
	level, empty := domain.NewerReleaseRequired{Level: safeLevel}, published(1, domain.Policy{})
	for name, h := range map[string]history{"empty": nil, "new": {level, empty}, "upgraded": {empty, level, choice(defaultsID), choice(approvalsID), choice("rail")}} {
		if plan := h.plan(t); plan != nil {
			t.Errorf("%s: %+v", name, plan)
		}
	}
}

func TestProfileRepairs(t *testing.T) {
	t.Parallel()
	p := published(1, domain.DefaultPolicy("CNY"))
	one := history{p, registered("typo", "CNY", "p"), domain.PolicyAdopted(p), domain.MerchantProfileChanged{Profile: domain.Profile{Currency: "CNY", Policy: "q"}}}
	want := &Plan{Profiles: []ProfileRepair{{Merchant: "typo", Named: "q", Deciding: "p"}}, OnlyMerchant: "typo", parts: []string{defaultsID, approvalsID}}
	if diff := cmp.Diff(want, one.plan(t), cmp.AllowUnexported(Plan{})); diff != "" {
		t.Errorf("one merchant (-want +got):\n%s", diff)
	}
	want.OnlyMerchant = ""
	several := append(one, registered("right", "CNY", "p"), domain.PolicyAdopted(p), registered("unopened", "CNY", "standard"))
	if diff := cmp.Diff(want, several.plan(t), cmp.AllowUnexported(Plan{})); diff != "" {
		t.Errorf("several (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(&Plan{parts: []string{approvalsID}}, append(one, choice(defaultsID)).plan(t), cmp.AllowUnexported(Plan{})); diff != "" {
		t.Errorf("after 0.12.0 (-want +got):\n%s", diff)
	}
}

// An omission may have been meant.
func TestAddedLimitsAskForAnApproval(t *testing.T) {
	t.Parallel()
	firm := domain.Policy{DuplicateMinutes: 5, AmountMax: &domain.Money{Minor: 100, Currency: "CNY"}}
	for want, p := range map[string]domain.Policy{
		"[AMOUNT_ABOVE_MAX ORDER_AMOUNT_EXCEEDED]": {},
		"[ORDER_AMOUNT_EXCEEDED]":                  firm,
	} {
		plan := history{published(1, p), registered("m1", "CNY", "p")}.plan(t)
		if got := fmt.Sprint(plan.Policies[0].Next.ApprovalRules); got != want {
			t.Errorf("approval_rules is %s, want %s", got, want)
		}
	}
}
