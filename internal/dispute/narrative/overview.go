package narrative

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/compensation"
	"github.com/amends-ledger/amends/internal/dispute/overview"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Section is a part of a replay that a page can fold.
type Section struct {
	Title, Gist string
	Facts       []Fact
	Warns       bool // it should not be folded
}

func (c *concluder) summary() *types.Compensation {
	if c.Compensation == nil {
		return c.rowsOfStory()
	}
	return c.Compensation
}

func (c *concluder) overview() *overview.View {
	summary := c.summary()
	if c.ForCustomer {
		summary = compensation.ForCustomer(summary, c.story.Payout)
	}
	return overview.Of(summary, overview.Options{
		Lang: c.Lang, Zone: c.Zone, Payout: c.story.Payout, Order: c.Order, Customer: c.Options.Customer,
		Who: func(a *types.CompensationAct) string { return c.name(a.By, a.Person) },
	})
}

// rowsOfStory is for a caller who has only the story, as from the evidence of an earlier release.
func (c *concluder) rowsOfStory() *types.Compensation {
	var rows []types.CompensationRow
	if c.Promise == nil {
		rows = append(rows, types.CompensationRow{Number: c.story.Payout, Money: types.Money{Amount: c.Amount, Currency: string(c.Currency)}, Result: string(c.State)})
	}
	for _, promise := range append([]domain.PromiseSummary{*cmp.Or(c.Promise, &domain.PromiseSummary{})}, c.FollowUps...) {
		for _, p := range promise.Payouts {
			rows = append(rows, types.CompensationRow{Number: p.No, Money: compensation.Wire(p.Money), Result: string(p.Result)})
		}
	}
	for _, rest := range c.Rests {
		missing := cmp.Or(rest.Missing, &domain.Money{Currency: c.Currency})
		rows = append(rows, types.CompensationRow{Money: compensation.Wire(*missing), Result: compensation.ResultRest})
	}
	return &types.Compensation{Rows: rows}
}

// name is a person in short: "olga (owner)".
func (c *concluder) name(by, person string) string {
	if by == "" {
		return ""
	}
	actor := c.actorOf(by)
	name := cmp.Or(c.shortLogin(by, person), actor.ID)
	if name == "" || name == string(actor.Role) || actor.OnSeenLink() {
		return explain.Actor(c.Lang, actor)
	}
	return c.Say("overview.person", "name", name, "role", c.label("role", string(actor.Role)))
}

// shortLogin is the login that stands for a person, or "". Staff know an agent by the account, which every
// step and list names, so a login in its place would look like a second person.
func (c *concluder) shortLogin(by, person string) string {
	if c.Names && domain.ParseActor(by).Role == domain.RoleAgent {
		return ""
	}
	return c.Logins[person]
}

// sections sorts the rest of a view under its four headings.
func (c *concluder) sections(v *View, people, proof, rules facts) {
	warns := func(all facts) bool {
		return slices.ContainsFunc(v.Warnings, func(w Fact) bool {
			return slices.ContainsFunc(all, func(f Fact) bool { return f.Name == w.Name })
		})
	}
	for _, f := range v.Facts {
		switch f.Name {
		case c.of("amount"), c.of("order_no"): // the overview has them
		case c.of("customer"): // and this, unless it was corrected
			if c.Compensation != nil && compensation.IsFormerCustomers(c.Compensation, c.story.Payout) {
				people = append(people, f)
			}
		case c.of("policy"):
			rules = append(rules, f)
		default:
			people = append(people, f)
		}
	}
	v.People = Section{c.of("people"), c.peopleGist(), people, warns(people)}
	v.Proof = Section{c.of("proof"), c.proofGist(), proof, warns(proof) || c.isUnconfirmed() || c.bankDiffers()}
	differs := !c.Partial && !c.story.Decision.Again
	v.Rules = Section{c.of("checks"), c.checksGist(), rules, differs || len(c.Refusals)+len(c.StoppedBy) > 0}
	v.History.Title = c.of("steps")
	if n := len(v.Steps); n > 0 {
		v.History.Gist = c.Say("replay.gist.history", "n", n, "from", v.Steps[0].At.Format(time.DateOnly), "to", v.Steps[n-1].At.Format(time.DateOnly))
	}
}

func (c *concluder) peopleGist() string {
	var parts []string
	add := func(what string, a *replay.Act) {
		if a != nil {
			parts = append(parts, c.Say("replay.line", "name", c.of(what), "value", c.name(a.By, a.Person)))
		}
	}
	add("requested_by", &c.Requested)
	if !isImported(c.story) {
		add("confirmed_by", c.Confirmed)
		add("approved_by", c.Approved)
		add("rejected_by", c.Rejected)
	}
	return strings.Join(parts, " · ")
}

func (c *concluder) proofGist() string {
	if isImported(c.story) {
		return c.of("imported")
	}
	if c.mayPassForReal() {
		return c.of("simulated.value")
	}
	var parts []string
	for _, p := range c.Proofs {
		parts = append(parts, c.Say("replay.gist."+p.Kind, "outcome", c.label(explain.State, string(p.Outcome))))
	}
	return cmp.Or(strings.Join(parts, " · "), c.proofs()[0])
}

// bankDiffers reports whether the summary warns of the bank's records of this payout, as it does after a write-off too.
func (c *concluder) bankDiffers() bool {
	return c.Compensation != nil && slices.ContainsFunc(c.Compensation.Rows, func(r types.CompensationRow) bool {
		return r.Number == c.story.Payout && slices.Contains(r.Warnings, compensation.BankDiffers)
	})
}

// isUnconfirmed reports whether only a person vouches for the payment. The booking of a lost payout cites its own proof.
func (c *concluder) isUnconfirmed() bool {
	confirmed := slices.ContainsFunc(c.Proofs, func(p replay.Proof) bool { return p.Outcome == domain.Paid && p.Kind != replay.ProofRecorded })
	return c.State == domain.Paid && !confirmed && !c.wasLost()
}
