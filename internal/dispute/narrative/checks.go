package narrative

import (
	"slices"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// checks is the table of the rules at the request.
func (c *concluder) checks() (all []Check) {
	for _, k := range c.story.Decision.Checks {
		row := Check{Rule: string(k.Rule), Title: explain.CheckName(c.Lang, k), Limit: k.Limit, Used: k.Used, Asked: k.Asked, Holds: k.Holds}
		row.Figure, row.Result = row.Limit != "", c.of("holds")
		if k.Name != "" && row.Figure {
			row.Rule += " " + k.Name
		}
		if !k.Holds {
			row.Result = c.of("fails")
		}
		if !k.Holds && !row.Figure {
			row.Finding = c.explained([]domain.Failure{k.Failure})[0].What
		}
		if c.neededApproval(k) {
			row.Result, row.Approved = c.Say("replay.needed", "answer", c.answerToRequest()), c.firstApproval() != nil
		}
		all = append(all, row)
	}
	return all
}

// neededApproval is false for a check that only this release fails, and for imported history, whose approvals are made up.
func (c *concluder) neededApproval(k domain.Check) bool {
	same := func(f domain.Failure) bool { return f.Rule == k.Rule && f.Name == k.Name }
	return !k.Holds && !isImported(c.story) && slices.ContainsFunc(c.Excess, same)
}

// firstApproval answers the request, or is nil. A later one may answer a claim.
func (c *concluder) firstApproval() *replay.Ruling {
	if i := slices.IndexFunc(c.Decisions, func(d replay.Ruling) bool { return d.Outcome == "approved" }); i >= 0 {
		return &c.Decisions[i]
	}
	return nil
}

// answerToRequest says what became of the approval that the request needed.
func (c *concluder) answerToRequest() string {
	isRejection := func(d replay.Ruling) bool { return d.Step == "approval" && d.Outcome == "rejected" }
	switch {
	case c.SelfApproved:
		return c.of("needed.self")
	case c.firstApproval() != nil:
		return c.of("needed.given")
	case slices.ContainsFunc(c.Decisions, isRejection):
		return c.of("needed.refused")
	}
	return c.of("needed.missing")
}

// checksGist sums up the table.
func (c *concluder) checksGist() string {
	all, passed, needed := c.story.Decision.Checks, 0, 0
	for _, k := range all {
		if k.Holds {
			passed++
		} else if c.neededApproval(k) {
			needed++
		}
	}
	if needed == 0 || passed+needed < len(all) {
		return c.Say("replay.gist.checks", "n", passed, "all", len(all))
	}
	return c.Say("replay.gist.approval", "passed", passed, "needed", needed, "answer", c.answerToRequest())
}

// withQuotaChange adds to a dated finding what its limit was by the approval, if that was another.
func (c *concluder) withQuotaChange(finding string, f domain.Failure) (_ string, changed bool) {
	for _, step := range c.story.Steps {
		for _, change := range step.Quota {
			if f.Rule != domain.RuleQuotaExceeded || f.Name != change.Name {
				continue
			}
			when := c.Say("replay.quota.before", "at", c.time(step.EffectiveAt))
			if !change.At.IsZero() {
				when = c.Say("replay.quota.at", "at", c.time(change.At))
			}
			if change.Limit == "" {
				return c.Say("replay.quota.lifted", "finding", finding, "when", when), true
			}
			return c.Say("replay.quota.changed", "finding", finding, "limit", explain.Figure(c.Lang, change.Limit, f.Unit), "when", when), true
		}
	}
	return finding, false
}
