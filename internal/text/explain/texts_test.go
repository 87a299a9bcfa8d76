package explain

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/domaindoc"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// loaded takes a while, and nobody changes what it returns.
var loaded = sync.OnceValues(func() (*domaindoc.Domain, error) { return domaindoc.Load("../../../domain") })

// source is what the code of package domain says that there must be words for.
func source(t *testing.T) *domaindoc.Domain {
	t.Helper()
	d, err := loaded()
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// named are the names of texts behind a prefix, such as "step.".
func named(prefix string) []string {
	var all []string
	for _, name := range texts.In("en").Names() {
		if rest, ok := strings.CutPrefix(name, prefix); ok {
			all = append(all, rest)
		}
	}
	return all
}

// TestEveryRuleHasWords: each rule has a title and a refusal, and each limit of a
// rule that has several is told apart.
func TestEveryRuleHasWords(t *testing.T) {
	known := map[string]bool{unknownRule: true, string(KeyReused): true}
	for _, r := range domain.Rules() {
		known[string(r)] = true
	}
	c := in(English)
	for rule := range known {
		if !c.told(rule) {
			t.Errorf("no words for %s", rule)
		}
		if _, ok := c.Text("refusal." + rule); !ok && rule != unknownRule {
			t.Errorf("no title for %s", rule)
		}
	}
	for _, name := range named("refusal.") {
		variant, _, _ := strings.Cut(name, ".")
		if rule, _, _ := strings.Cut(variant, "/"); !known[rule] {
			t.Errorf("words for %s, which is no rule", variant)
		}
	}
	for _, r := range source(t).Rules {
		shared := map[string]bool{} // limits that are told in the same words
		for _, f := range r.Failures {
			if !c.told(r.Code+"/"+f.Name) && !f.Varying {
				shared[f.Name] = true
			}
		}
		if len(shared) > 1 {
			t.Errorf("%s has no words of their own for %v", r.Code, sortedKeys(shared))
		}
	}
}

func TestEveryEventHasWords(t *testing.T) {
	known := map[string]bool{}
	for _, e := range source(t).Events {
		known[e.Name] = true
		if _, ok := in(English).Text("step." + e.Name); !ok {
			t.Errorf("no words for %s", e.Name)
		}
	}
	if len(known) < 50 {
		t.Fatalf("only %d event types found: the test does not see them", len(known))
	}
	for _, key := range named("step.") {
		if event, _, _ := strings.Cut(key, "."); !known[event] {
			t.Errorf("words for %s, which is no event type", key)
		}
	}
}

// TestEveryCodeHasALabel, and no label is of something that is gone.
func TestEveryCodeHasALabel(t *testing.T) {
	d := source(t)
	var commandNames []string
	for _, c := range d.Commands {
		commandNames = append(commandNames, c.Name)
	}
	for kind, codes := range map[Kind][]string{
		Reason:       d.Constants("Reason"),
		State:        d.Values("PayoutState"),
		ServiceState: d.Values("ServiceState"),
		Entry:        append(slices.Clone(domain.Entries), "recovery", domain.EntryAutomated), // which no request may name
		Confirm:      d.Constants("Confirm"),
		Role:         append(d.Values("Role"), string(FormerOwner)),
		Permission:   d.Constants("Permission"),
		OrderState:   d.Constants("Order"),
		Mode:         d.Constants("Mode"),
		EntityType:   d.Constants("Entity"),
		Outcome:      {domain.DisputeUpheld, domain.DisputeDismissed, "open"},
		DisputeKind:  domain.DisputeKinds,
		DisputeSide:  {domain.SideCustomer, domain.SideMerchant, domain.SidePlatform},
		DisputeEntry: {"opened", "joined", "replied", "reminded", "resolved", "settled", "recovery_corrected", "follow_up_returned", "follow_up_paid"},
		CommandName:  commandNames,
		BreakKind:    domain.BreakKinds,
		Resolution:   append([]string{domain.ResolvedAdjusted, domain.ResolvedWithdrawn}, domain.Resolutions...),
		LineOutcome:  append(d.Constants("Line"), string(domain.ProviderPending)),
		QuotaState:   {"none", "enabled", "disabled"},
		WalletEntry:  {"credit", "debit", "hold", "release", "pay", "retake", "return"},
		WalletCategory: append([]string{
			"top_up", "reversal", "withdrawal", "paid", "returned", "recovered", "recovery_reversal", "hold", "release", "arrears", "arrears_cleared",
			"return_reversal", "fee_reversal", "fee_refund_reversal", "overpayment_reversal", "repayment_reversal", "write_off_reversal", "loss_reversal", "surplus_reversal",
		}, domain.AdjustmentCategories...),
	} {
		if len(codes) < 2 {
			t.Errorf("%s: only %v found: the test does not see them", kind, codes)
		}
		labels := named("label." + string(kind) + ".")
		for _, code := range codes {
			if !slices.Contains(labels, code) {
				t.Errorf("no label for %s %q", kind, code)
			}
		}
		for _, code := range labels {
			if !slices.Contains(codes, code) {
				t.Errorf("a label for %s %q, which is not there", kind, code)
			}
		}
	}
	for _, role := range d.Values("Role") {
		if _, ok := in(English).Text("actor." + role); !ok {
			t.Errorf("no words for somebody who acts as %s", role)
		}
	}
}

// TestNoPeriods: what is put into sentences, lists and tables ends without one.
func TestNoPeriods(t *testing.T) {
	for _, name := range slices.Concat(named("refusal."), named("step."), named("label."), named("column.")) {
		for _, l := range Langs() {
			for _, family := range []string{"refusal.", "step.", "label.", "column."} {
				text, _ := in(l).Text(family + name)
				if strings.HasSuffix(text, ".") && !strings.HasSuffix(text, "no.") || strings.HasSuffix(text, "。") {
					t.Errorf("%s: %s ends in a period: %s", l, family+name, text)
				}
			}
		}
	}
}

// exported are the columns of an export of payouts: a contract with who reads them.
var exported = []string{
	"payout_no", "order_no", "customer_account", "reason", "reason_label", "status", "failure_code", "amount", "currency",
	"requested_at", "confirmed_at", "paid_at", "requested_by", "entry", "confirm_method", "rail", "rail_ref", "order_total",
	"order_refunded", "revision", "event_id", "position",
}

func TestExportsHaveHeaders(t *testing.T) {
	for _, l := range Langs() {
		headers := map[string]string{}
		for _, key := range exported {
			header := Header(l, "payouts", key)
			if header == key || header == "" {
				t.Errorf("%s: no header for %s", l, key)
			}
			if other := headers[header]; other != "" {
				t.Errorf("%s: %s and %s are both called %s", l, other, key, header)
			}
			headers[header] = key
		}
	}
	en := in(English)
	for _, c := range []struct {
		l                  Lang
		listing, key, want string
	}{
		{English, "payouts", "payout_no", en.Say("column.payout_no")},
		{Traditional, "payouts", "customer_account", in(Traditional).Say("column.customer_account")},
		{English, "wallet", "effective_at", en.Say("column.wallet.effective_at")},
		{English, "entries", "effective_at", en.Say("column.effective_at")},
		{English, "payouts", "no_such_key", "no_such_key"},
		{"fr", "payouts", "reason", en.Say("column.reason")},
	} {
		capital := c.want
		if c.l != Traditional {
			capital = strings.ToUpper(c.want[:1]) + c.want[1:]
		}
		if column, head := Column(c.l, c.listing, c.key), Header(c.l, c.listing, c.key); column != c.want || head != capital {
			t.Errorf("%s %s.%s: %q, %q; want %q, %q", c.l, c.listing, c.key, column, head, c.want, capital)
		}
	}
}

// TestCommandsAreUsed: a command that no text names is one that nobody corrects.
func TestCommandsAreUsed(t *testing.T) {
	used := map[string]bool{}
	for _, name := range named("") {
		text, _ := in(English).Text(name)
		for _, place := range texts.Places(text) {
			if name, ok := strings.CutPrefix(place, "do:"); ok {
				used[name] = true
				if _, ok := commands[name]; !ok {
					t.Errorf("command %q is not listed", name)
				}
			}
		}
	}
	for name := range commands {
		if !used[name] {
			t.Errorf("no text names the command %q", name)
		}
	}
	lines := Commands()
	if len(lines) != len(commands) {
		t.Errorf("%d of %d commands", len(lines), len(commands))
	}
	for _, line := range lines {
		if !strings.HasPrefix(line, "amends ") || strings.ContainsAny(line, "{}|") {
			t.Errorf("command line %q", line)
		}
	}
}

// sortedKeys is for golden files.
func sortedKeys[K cmp.Ordered, V any](m map[K]V) []K { return slices.Sorted(maps.Keys(m)) }
