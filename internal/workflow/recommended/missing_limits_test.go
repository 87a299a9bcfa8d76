package recommended

import (
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/vfs"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
)

func TestMissingLimits(t *testing.T) {
	log, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	c := &Choices{}
	t.Cleanup(func() { _ = log.Close() })
	users := []policyuse.User{
		{Merchant: "imported", Policy: "backfill-0123456789ab", Service: "open"},
		{Merchant: "new", Policy: "later", Service: "none"},
		{Merchant: "a", Policy: "standard", Service: "open"},
		{Merchant: "b", Policy: "standard", Service: "suspended"},
		{Merchant: "gone", Policy: "standard", Service: "closed"},
		{Merchant: "typo", Policy: "strcit", Service: "open"},
	}
	expect := func(step string, want ...Gap) {
		t.Helper()
		got, err := c.MissingLimits(t.Context(), log, users)
		if diff := cmp.Diff(want, got, cmp.AllowUnexported(Gap{})); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", step, err, diff)
		}
	}
	version := 0
	publish := func(name string, change func(*domain.Policy)) {
		p := defaults.Policy("CNY")
		change(&p)
		version++
		c.apply(domain.PolicyPublished{Name: name, Version: version, Policy: p})
	}
	decline := func(policy string) {
		commands, err := c.Decide(t.Context(), log, nil, []string{MissingLimitsPrefix + policy}, "cli")
		if err != nil || len(commands) != 1 {
			t.Fatalf("declining %s: %v, %v", policy, commands, err)
		}
		c.apply(domain.AccessChanged{Action: domain.AccessConnectionSaved, ID: commands[0].(domain.RecordAccess).ID})
	}
	if err := c.catchUp(t.Context(), log); err != nil {
		t.Fatal(err)
	}
	publish("backfill-0123456789ab", func(*domain.Policy) {})
	publish("standard", func(*domain.Policy) {})
	expect("at first", Gap{"backfill-0123456789ab", []string{"imported"}, lacking{Imported: true}}, Gap{"strcit", []string{"typo"}, lacking{Unpublished: true}})
	decline("backfill-0123456789ab")
	decline("strcit")
	expect("declined")

	noMaximum := func(p *domain.Policy) { p.AmountMax, p.Label = nil, strconv.Itoa(version) }
	publish("standard", noMaximum)
	expect("no maximum", Gap{"standard", []string{"a", "b"}, lacking{NoMaximum: true}})
	decline("standard")
	publish("standard", noMaximum)
	expect("another version with the declined gap")
	publish("standard", func(p *domain.Policy) { p.OrderStatesDenied = nil })
	expect("another gap", Gap{"standard", []string{"a", "b"}, lacking{NoStateCheck: true}})
	publish("standard", noMaximum)
	expect("the first gap again", Gap{"standard", []string{"a", "b"}, lacking{NoMaximum: true}})
}
