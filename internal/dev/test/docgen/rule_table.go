package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/dev/domaindoc"
)

// stepColumns and overriders put the constants of the domain's table of rules into words.
var (
	stepColumns = []struct{ step, title string }{
		{"atOpening", "opening the service"},
		{"atRequest", "request"},
		{"atResend", "new code"},
		{"atCode", "code"},
		{"atApproval", "approval"},
		{"atClaim", "claim"},
		{"atClaimApproval", "approval of a claim"},
		{"atSubmission", "every submission"},
		{"atLateSubmission", "late submission"},
	}
	overriders = map[string]string{
		"byNobody":       "nobody",
		"ifListed":       "an approver, if in `approval_rules`",
		"ifPayeeMode":    "an approver, under `require_approval`",
		"byApprover":     "an approver",
		"byPlatformOnly": "the platform",
	}
)

func (p *page) ruleTable(table []domaindoc.Row) error {
	p.heading(2, "Rules by step")
	p.paragraph("[Ledger rules](rules.md) says what a failure leads to at each step. The approver of a claim decides on every rule that the claim failed.")
	head := []string{"rule"}
	for _, c := range stepColumns {
		head = append(head, c.title)
	}
	var rows [][]string
	for _, r := range table {
		row, marked := []string{"[" + r.Code + "](#" + strings.ToLower(r.Code) + ")"}, 0
		for _, f := range r.Failures {
			if f.Name != "" && !slices.ContainsFunc(r.Failures, func(f domaindoc.Failure) bool { return f.Name == "" }) {
				row[0] += " " + code(f.Name)
			}
		}
		for _, c := range stepColumns {
			cell := "–"
			if slices.Contains(r.Steps, c.step) {
				cell, marked = "✓", marked+1
			}
			row = append(row, cell)
		}
		if marked < len(r.Steps) || overriders[r.Override] == "" {
			return fmt.Errorf("rule %s has a step or an override without a title: %v, %s", r.Code, r.Steps, r.Override)
		}
		rows = append(rows, append(row, overriders[r.Override]))
	}
	p.table(append(head, "who can override"), rows)
	return nil
}
