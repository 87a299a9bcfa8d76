package narrative

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/compensation"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// concluder puts a conclusion into words.
type concluder struct {
	replay.Conclusion
	words
	Options
	story *replay.Story
	named map[naming]bool // actors and persons that have appeared in full; nil to name all in full
}

func (c *concluder) label(k explain.Kind, code string) string { return explain.Label(c.Lang, k, code) }

// wasLost reports whether the payout was booked after a restore had lost its request.
func (c *concluder) wasLost() bool { return c.story.Decision.Outcome == domain.ConfirmRecovered }

// conclusion answers who asked, who approved, which account and from where, what proves or
// contradicts the payment, and which rule decided.
func (c *concluder) conclusion() (people, proof, rules facts) {
	if isImported(c.story) && c.Voided == nil {
		return c.importedConclusion()
	}
	var all facts
	if c.Voided != nil {
		all.add(c.of("voided"), c.Say("replay.voided.value", "at", c.time(c.Voided.At)))
	}
	if c.Simulated && c.Voided == nil {
		all.add(c.of("simulated"), c.of("simulated.value"))
	}
	if !c.ForCustomer {
		all.add(c.of("requested_by"), c.act(&c.Requested)+" · "+c.label(explain.Entry, c.story.Decision.Entry))
		all.add(c.of("ticket"), c.Ticket)
		all = append(all, c.earlierApprovals()...)
		all.add(c.approval())
		all.add(c.of("confirmed_by"), c.confirmation())
		all = append(all, c.people()...)
	}
	people, all = all, nil
	all.add(c.of("payee"), c.account())
	all.add(c.of("source"), c.source())
	if s := c.Supplied; s.By != "" && !c.ForCustomer {
		all.add(c.of("order_source"), c.Say("replay.order_source.value", "who", c.staff(&replay.Act{By: s.By}), "upload", s.Upload))
	}
	all = append(all, c.links()...)
	for _, line := range c.proofs() {
		all.add(c.of("proof"), line)
	}
	all.add(c.of("proof"), c.arrival())
	all = append(all, c.breaks()...)
	if !c.ForCustomer {
		all = append(all, c.recoveries()...)
		for _, rule := range c.rules() {
			rules.add(c.of("deciding_rule"), rule)
		}
		rules = append(rules, c.decisions()...)
	}
	return people, all, rules
}

// warnings are the lines of the conclusion that put the payout in doubt.
func (c *concluder) warnings() facts {
	c = new(*c)
	c.Names, c.named = true, nil
	all := c.people()
	if c.Source == replay.SourceTyped || c.Source == replay.SourceUpload || c.Source == replay.SourceClaimSeen {
		all.add(c.of("source"), c.source())
	}
	return append(all, c.openBreaks()...)
}

func (c *concluder) openBreaks() facts {
	open := *c
	open.Breaks = slices.DeleteFunc(slices.Clone(c.Breaks), func(b replay.Break) bool { return b.Closed != nil })
	return open.breaks()
}

// alerts is View.Alerts. The summary says whose account came from staff.
func (c *concluder) alerts() facts {
	c = new(*c)
	c.Names, c.named = true, nil
	all := append(c.people(), c.openBreaks()...)
	awaitsApproval := c.State == domain.AwaitingApproval
	if awaitsApproval || len(c.Refusals)+len(c.StoppedBy) > 0 {
		for _, rule := range c.rules() {
			all.add(c.of("deciding_rule"), rule)
		}
	}
	return all
}

// disputes states the complaints and the outcome of each case.
func (c *concluder) disputes() (all facts) {
	c = new(*c)
	c.named = maps.Clone(c.named) // pages show the overview in place of these lines
	amount := func(m *domain.Money) string {
		if m == nil {
			return ""
		}
		return m.String()
	}
	for _, d := range c.Disputes {
		if c.isRepayment(d.ID) { // see recoveries
			continue
		}
		for _, k := range d.Complaints {
			kind := ""
			if k.Kind != "" {
				kind = c.label(explain.DisputeKind, k.Kind)
			}
			all.add(c.of("complaint"), c.Say("replay.complaint.value",
				"dispute", d.ID, "side", c.label(explain.DisputeSide, k.Side), "kind", kind, "money", amount(k.Claimed), "why", k.Why))
		}
		who := ""
		if d.Resolved != nil {
			who = c.staff(d.Resolved)
		}
		state := ""
		if d.State == "unsettled" {
			state = c.of("dispute_outcome.unsettled")
		}
		all.add(c.of("dispute_outcome"), c.Say("replay.dispute_outcome.value", "dispute", d.ID, "outcome", c.label(explain.Outcome, cmp.Or(d.Outcome, "open")),
			"who", who, "follow_up", d.FollowUp, "money", amount(d.Recovered), "corrected", amount(d.Corrected), "reason", d.Reason, "state", state))
	}
	return all
}

// details are the facts of the request.
func (c *concluder) details() (all facts) {
	all.add(c.of("amount"), string(c.Currency)+" "+c.Amount)
	if !c.ForCustomer || c.Promise == nil { // "paid" would contradict a summary that says that they received nothing
		all.add(c.of("state"), c.label(explain.State, string(c.State)))
	}
	all.add(c.of("merchant"), cmp.Or(c.Options.Merchant, c.story.Merchant))
	all.add(c.of("customer"), c.Options.Customer)
	all.add(c.of("order_no"), c.Order)
	if reason, ok := c.Text("label.reason." + c.Reason); ok {
		all.add(c.of("reason"), reason)
	} else { // a platform's own reason has only the label that was recorded with it
		all.add(c.of("reason"), cmp.Or(c.ReasonLabel, c.Reason))
	}
	all.add(c.of("buyer_note"), c.BuyerNote)
	if c.ForCustomer {
		all.add(c.of("asked"), c.Requested.At.In(c.Zone).Format(clock))
		return all
	}
	all.add(c.of("internal_note"), c.InternalNote)
	if p := &c.story.Decision.Policy; p.Version > 0 {
		all.add(c.of("policy"), c.Say("replay.policy_version", "name", p.Name, "version", p.Version))
	}
	return all
}

func (c *concluder) act(a *replay.Act) string {
	parts := []string{c.staff(a), a.At.In(c.Zone).Format(clock)}
	if a.Why != "" {
		parts = append(parts, a.Why)
	}
	return strings.Join(parts, " · ")
}

func (c *concluder) approval() (name, value string) {
	name = c.of("approved_by")
	switch {
	case c.Rejected != nil:
		return c.of("rejected_by"), c.act(c.Rejected)
	case c.Approved != nil && c.SelfApproved:
		return name, c.Say("replay.approval.self", "who", c.act(c.Approved))
	case c.Approved != nil:
		return name, c.act(c.Approved)
	case len(c.Refusals) > 0:
		return name, c.of("approval.refused")
	case len(c.Excess) > 0:
		return name, c.of("approval.missing")
	case c.Reviewed != nil:
		return name, c.Say("replay.approval.reviewed", "who", c.act(c.Reviewed))
	case c.NeedsReview:
		return name, c.of("approval.review")
	case c.wasLost():
		return name, c.of("lost")
	}
	return name, c.of("approval.not_needed")
}

func (c *concluder) confirmation() string {
	switch {
	case c.Confirmed != nil:
		return c.act(c.Confirmed)
	case c.CoveredBy != "":
		return c.Say("replay.confirmation.cover", "code", c.CoveredBy)
	case c.Exempt:
		return c.of("confirmation.exempt")
	}
	return ""
}

func (c *concluder) account() string {
	p := c.Payee
	if p != nil {
		p = &replay.Payee{Pseudonym: p.Pseudonym, Origin: p.Origin, Masked: explain.Account(c.Lang, p.Masked)}
	}
	switch {
	case c.wasLost():
		return c.of("lost")
	case p == nil && (c.Source == replay.SourceClaim || c.Source == replay.SourceClaimSeen): // the log does not prove who that was
		return c.Say("replay.account.claimed", "customer", cmp.Or(c.Options.Customer, c.Conclusion.Customer))
	case c.AwaitsAccount:
		return c.of("account.awaited")
	case c.isStrangers() && c.ForCustomer:
		return c.Say("replay.account.stranger", "account", "")
	case c.isStrangers() && p == nil:
		return c.Say("replay.account.stranger", "account", cmp.Or(c.Options.Customer, c.Conclusion.Customer))
	case c.isStrangers():
		return c.Say("replay.account.stranger", "account", p.Masked)
	case p != nil && p.Masked != "" && c.Source == replay.SourceClaimSeen: // the origin would credit the customer
		return p.Masked
	case p != nil && c.ForCustomer: // a pseudonym means nothing to a customer
		return explain.Payee(c.Lang, p.Masked, p.Origin)
	case p != nil:
		return explain.Payee(c.Lang, cmp.Or(p.Masked, p.Pseudonym), p.Origin)
	case c.Conclusion.Customer != "":
		return c.Say("replay.account.customer", "account", cmp.Or(c.Options.Customer, c.Conclusion.Customer))
	}
	return c.of("account.none")
}

// isStrangers reports whether an upheld case found that the payout's account is somebody else's.
func (c *concluder) isStrangers() bool {
	return slices.ContainsFunc(upheldCases(c.story), func(k upheldCase) bool { return k.payout == c.story.Payout && k.kind == domain.DisputeWrongPayee })
}

// mayPassForReal reports whether the sandbox has simulated the payout on a live ledger.
func (c *concluder) mayPassForReal() bool {
	return c.Compensation != nil && slices.ContainsFunc(c.Compensation.Rows, func(r types.CompensationRow) bool {
		return r.Number == c.story.Payout && r.Result == compensation.ResultSimulated
	})
}

func (c *concluder) proofs() (all []string) {
	if c.mayPassForReal() {
		return []string{c.of("proof.simulated")}
	}
	for i := range c.Proofs {
		all = append(all, c.proof(&c.Proofs[i]))
	}
	switch {
	case c.isUnconfirmed():
		all = append(all, c.of("proof.unconfirmed"))
	case len(all) > 0:
	case c.State == domain.Submitted || c.State == domain.Unknown:
		all = append(all, c.of("proof.pending"))
	default:
		return []string{c.of("proof.not_sent")}
	}
	if c.NoReceipt != "" {
		all = append(all, c.Say("replay.proof.no_receipt", "why", c.label("no_receipt", c.NoReceipt)))
	}
	return all
}

func (c *concluder) proof(p *replay.Proof) string {
	outcome, at := c.label(explain.State, string(p.Outcome)), p.At.In(c.Zone).Format(clock)
	p = new(*p)
	if c.Names && railtext.Meaning(string(c.Lang), p.Code) != "" { // the history has it in words
		p.Code = ""
	}
	p.Rail, p.Code = railtext.Name(string(c.Lang), p.Rail), c.outcomeCode(p.Code)
	if c.Names && !c.ForCustomer { // they may have to show that their receipt is the original
		p.SHA256 = ""
	}
	switch p.Kind {
	case replay.ProofStatement:
		return c.Say("replay.proof.statement", "statement", p.Statement)
	case replay.ProofReceipt:
		if c.Simulated {
			return c.Say("replay.proof.simulated_receipt", "hash", p.SHA256)
		}
		return c.Say("replay.proof.receipt", "hash", p.SHA256)
	case replay.ProofRecorded:
		who, evidence := "", p.Evidence
		if p.By != "" {
			who = c.staff(&replay.Act{By: p.By, Person: p.Person})
		}
		if c.ForCustomer {
			who, evidence = "", ""
		}
		return c.Say("replay.proof.recorded", "outcome", outcome, "at", at, "who", who, "evidence", evidence, "id", p.RailID, "code", p.Code)
	}
	return c.Say("replay.proof.provider", "rail", p.Rail, "outcome", outcome, "at", at, "id", p.RailID, "reference", p.Reference, "code", p.Code)
}

func (c *concluder) explained(failures []domain.Failure) []explain.Text {
	command := domain.CommandName(domain.RequestPayout{})
	about := explain.Context{Merchant: cmp.Or(c.Options.Merchant, c.story.Merchant), Payout: c.story.Payout, Order: c.Order, Command: command, Zone: c.Zone}
	if by := domain.ParseActor(c.Requested.By); by.Role == domain.RoleAgent {
		about.Agent = by.ID
	}
	all := explain.Failures(c.Lang, failures, about)
	if c.Names {
		for i := range all {
			all[i].Code = ""
		}
	}
	return all
}

func (c *concluder) rules() (all []string) {
	for _, f := range c.explained(c.Refusals) {
		all = append(all, c.Say("replay.rule.refused", "what", f.What, "code", f.Code))
	}
	for _, f := range c.explained(c.StoppedBy) {
		all = append(all, c.Say("replay.rule.stopped", "what", f.What, "code", f.Code))
	}
	for i, f := range c.explained(c.Excess) {
		if both, changed := c.withQuotaChange(c.Say("replay.ruling.found", "at", c.time(c.foundAt(c.Excess[i])), "what", f.What), c.Excess[i]); changed {
			f.What = both
		}
		all = append(all, c.Say("replay.rule.approval", "what", f.What, "code", f.Code))
	}
	switch {
	case len(all) > 0:
		return all
	case c.wasLost():
		return []string{c.of("rule.recovered")}
	case c.story.Decision.Outcome == replay.OutcomeCover:
		return []string{c.of("rule.cover")}
	case c.story.Decision.Outcome == replay.OutcomeExempt:
		return []string{c.of("rule.exempt")}
	}
	return []string{c.of("rule.sms")}
}

// facts are lines in the order in which they are read.
type facts []Fact

// add leaves out a fact without a value.
func (all *facts) add(name, value string) {
	if value != "" {
		*all = append(*all, Fact{name, value})
	}
}
