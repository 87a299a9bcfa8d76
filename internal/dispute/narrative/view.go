package narrative

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/internal/dispute/overview"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Options say for whom a story is told.
type Options struct {
	Lang     explain.Lang
	Zone     *time.Location    // of times; nil is UTC
	Customer string            // as it may be shown; "" is the pseudonym
	Phones   map[string]string // likewise, by pseudonym
	Logins   map[string]string // login names that the reader may know, by person ID
	// ForCustomer leaves out everything internal: staff, the internal note, the policy, the checks
	// and the steps.
	ForCustomer bool
	AllChecks   bool // HTML unfolds the passed checks, so that they are printed
	// Names shows the names of logins, and leaves out their IDs, the codes of rules and the digests of files.
	Names    bool
	Merchant string // as it is shown; "" is its ID
	// OwnerAlso is an actor, as "role/account", that is the owner in another role. With Names, it is called the owner.
	OwnerAlso string
	// Partial says that the story comes from evidence without the merchant's other events. Nothing was replayed then.
	Partial bool
	// Compensation comes with a replay or with verified evidence. Without it, a view has no totals.
	Compensation *types.Compensation
}

// View is a story in words.
type View struct {
	Lang    explain.Lang
	Title   string
	Facts   []Fact
	Checks  []Check
	Steps   []Step
	Decided string // whether the rules decide the same again

	Summary string // the order's totals and warnings, on one line
	// Conclusion says who asked, who approved, which account was paid, what proves it and which
	// rule decided.
	Conclusion []Fact
	// Disputes continues the conclusion with the complaints and the outcome of each case.
	Disputes []Fact
	// Warnings repeats the lines of Conclusion about weakened separation of duties, access from
	// somebody else, an account from staff and open breaks.
	Warnings []Fact
	// Alerts are what a short replay must not leave out: Warnings that the summary lacks, and the rules that stopped the payout.
	Alerts []Fact

	// Overview is the order's summary, for this module's pages. Programs read Options.Compensation.
	Overview *overview.View
	// Cases are those of Overview, as facts.
	Cases []types.CompensationCase
	// The sections have Conclusion and Facts by subject. They are empty for a customer.
	People, Proof, Rules, History Section
}

// Failed returns the checks that the request did not pass.
func (v *View) Failed() []Check {
	return slices.DeleteFunc(slices.Clone(v.Checks), func(c Check) bool { return c.Holds })
}

// Passed returns the checks that the request passed.
func (v *View) Passed() []Check {
	return slices.DeleteFunc(slices.Clone(v.Checks), func(c Check) bool { return !c.Holds })
}

// Lines returns the result and the conclusion as plain text.
func (v *View) Lines() []string {
	lines := []string{v.Summary}
	if v.Decided != "" {
		lines = append(lines, v.Decided)
	}
	if v.Overview != nil {
		lines = append(lines, v.Overview.Beside()...)
	}
	for _, f := range slices.Concat(v.Conclusion, v.Disputes) {
		lines = append(lines, texts.In(string(v.Lang)).Say("replay.line", "name", f.Name, "value", f.Value))
	}
	return lines
}

// Fact is a name and a value.
type Fact struct{ Name, Value string }

// Check is a row of the table of rules.
type Check struct {
	Rule   string // its code, for who looks it up
	Title  string // what the check requires
	Limit  string
	Used   string
	Asked  string
	Holds  bool
	Figure bool // it has figures

	Finding  string // why it does not hold, where no figures say that
	Result   string // passed, failed, or what became of the approval that it needed
	Approved bool   // it does not hold, and an approver has accepted that
}

// Step is something that happened, and what it did.
type Step struct {
	At, Recorded time.Time
	By           string
	What         string
	State        string
	Moved        []Move // what it changed in wallet, quota and order
	Revision     int64
	Type, Event  string

	payout, row, brief string // see View.Brief
}

// Move is a figure that changed.
type Move struct{ Name, Before, After string }

// Of puts a story into words.
func Of(s *replay.Story, o Options) *View {
	if o.Zone == nil {
		o.Zone = time.UTC
	}
	o.Customer = explain.Account(o.Lang, o.Customer)
	t := words{texts.In(string(o.Lang))}
	d := &s.Decision
	lead := &concluder{replay.Conclude(s), t, o, s, map[naming]bool{}}
	lead.Breaks = breaksOfPromise(s)
	people, proof, rules := lead.conclusion()
	v := &View{Lang: o.Lang, Title: t.of("title") + " " + s.Payout, Overview: lead.overview(), Conclusion: slices.Concat(people, proof, rules), Facts: lead.details()}
	v.Summary = v.Overview.Headline()
	if o.ForCustomer {
		return v
	}
	v.Disputes, v.Warnings, v.Cases = lead.disputes(), lead.warnings(), lead.summary().Cases
	v.Alerts = lead.alerts()
	switch {
	case o.Partial:
	case d.Again:
		v.Decided = t.of("again")
	default:
		v.Decided = t.of("otherwise")
	}
	v.Checks, v.Steps = lead.checks(), lead.history()
	lead.sections(v, people, proof, rules)
	return v
}

// words are the texts of a replay.
type words struct{ *texts.Language }

func (w words) of(name string) string { return w.Say("replay." + name) }

const clock = "2006-01-02 15:04:05 -07:00"
