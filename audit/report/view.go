// Package report puts what package replay tells into words and pages for people: lawyers,
// merchants and regulators, who have no ledger at hand.
package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/railtext"
	"github.com/amends-ledger/amends/internal/format/texts"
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
	// Names shows the names of rails, providers and logins, and leaves out their IDs and the digests of files.
	Names    bool
	Merchant string // as it is shown; "" is its ID
}

// View is a story in words.
type View struct {
	Lang    explain.Lang
	Title   string
	Facts   []Fact
	Checks  []Check
	Steps   []Step
	Decided string // whether the rules decide the same again

	Summary string // what the customer was promised and has received, in one sentence
	// Conclusion says who asked, who approved, which account was paid, what proves it and which
	// rule decided.
	Conclusion []Fact
	// Disputes continues the conclusion with the complaints and the outcome of each case.
	Disputes []Fact
	// Warnings repeats the lines of Conclusion about weakened separation of duties, access from
	// somebody else, an account from staff and open breaks.
	Warnings []Fact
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
}

// Move is a figure that changed.
type Move struct{ Name, Before, After string }

// Of puts a story into words.
func Of(s *replay.Story, o Options) *View {
	if o.Zone == nil {
		o.Zone = time.UTC
	}
	t := words{texts.In(string(o.Lang))}
	d := &s.Decision
	lead := &concluder{replay.Conclude(s), t, o, s}
	lead.Breaks = breaksOfPromise(s)
	v := &View{Lang: o.Lang, Title: t.of("title") + " " + s.Payout, Summary: lead.summary(), Conclusion: lead.conclusion(), Facts: lead.details()}
	if o.ForCustomer {
		return v
	}
	v.Disputes, v.Warnings = lead.disputes(), lead.warnings()
	if v.Decided = t.of("again"); !d.Again {
		v.Decided = t.of("otherwise")
	}
	for _, c := range d.Checks {
		row := Check{Rule: string(c.Rule), Title: explain.CheckName(o.Lang, c), Limit: c.Limit, Used: c.Used, Asked: c.Asked, Holds: c.Holds}
		row.Figure = row.Limit != ""
		if c.Name != "" && row.Figure {
			row.Rule += " " + c.Name
		} else if c.Name != "" {
			row.Limit = c.Name
		}
		v.Checks = append(v.Checks, row)
	}
	for _, e := range stepsOfPromise(s) {
		imported := isImported(s) && e.payout.No == ""
		if imported && isSimulatedStep(e.Type) {
			continue
		}
		told := step(&e, s, t, o)
		if imported && isSimulatedOutcome(e.Type) {
			told.What = t.Say("replay.imported.outcome", "state", told.State)
		}
		v.Steps = append(v.Steps, told)
	}
	return v
}

// words are the texts of a replay.
type words struct{ *texts.Language }

func (w words) of(name string) string { return w.Say("replay." + name) }

const clock = "2006-01-02 15:04:05 -07:00"

func step(e *promiseStep, s *replay.Story, t words, o Options) Step {
	by := domain.ParseActor(e.By)
	facts := explain.Facts{Type: e.Type, Actor: by}
	if event, err := domain.Decode(e.Type, e.Version, e.Said); err == nil { // a later release's event has its name alone
		facts = explain.FactsOf(event, by)
		if c := e.After.Code; c != nil {
			facts.Phone = c.Phone
			if o.Phones[c.Phone] != "" {
				facts.Phone = o.Phones[c.Phone]
			}
		}
		facts.Money = cmp.Or(facts.Money, e.payout.Money)
		if facts.Money.Currency == "" {
			facts.Money, _ = domain.ParseMoney(s.Amount, s.Currency) // the ledger wrote it
		}
	}
	if o.Names {
		facts.Rail = railtext.Name(string(o.Lang), facts.Rail)
		facts.Provider = railtext.SMSProvider(string(o.Lang), facts.Provider)
		facts.Code = railtext.Code(string(o.Lang), facts.Code)
		if attached, _ := domain.EventName(domain.FileAttached{}); e.Type == attached {
			facts.Reference = ""
		}
	}
	out := Step{
		At: e.EffectiveAt.In(o.Zone), Recorded: e.RecordedAt.In(o.Zone), By: t.actor(&o, &replay.Act{By: e.By, Via: e.Via, Person: e.Person}), What: explain.Step(o.Lang, facts, o.Zone),
		State: explain.Label(o.Lang, explain.State, string(e.After.State)), Revision: e.Revision, Type: e.Type, Event: e.Event,
	}
	if e.payout.No != "" {
		out.What = t.Say("replay.line", "name", t.Say("replay.payout.other", "no", e.payout.No), "value", out.What)
	}
	move := func(name, before, after string) {
		if before != after {
			out.Moved = append(out.Moved, Move{name, before, after})
		}
	}
	a, b := &e.Before, &e.After
	move(t.of("available"), a.Wallet.Available, b.Wallet.Available)
	move(t.of("held"), a.Wallet.Held, b.Wallet.Held)
	move(t.of("paid"), a.Wallet.Paid, b.Wallet.Paid)
	move(t.of("returned"), a.Wallet.Returned, b.Wallet.Returned)
	move(t.of("owed"), a.Wallet.Owed, b.Wallet.Owed)
	move(t.of("day"), usedBefore(a.Account.Day, b.Account.Day, s.Currency), b.Account.Day.Amount)
	move(t.of("month"), usedBefore(a.Account.Month, b.Account.Month, s.Currency), b.Account.Month.Amount)
	if a.Order != nil && b.Order != nil {
		move(t.of("order"), a.Order.Amount, b.Order.Amount)
	}
	return out
}

// usedBefore is what a step found used of a quota. The first payout of a period finds the last period's total.
func usedBefore(before, after replay.Used, currency domain.Currency) string {
	if before.Period != after.Period {
		return domain.Money{Currency: currency}.Amount()
	}
	return before.Amount
}
