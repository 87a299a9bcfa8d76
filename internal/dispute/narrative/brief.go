package narrative

import (
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// brief words a step for a reader who has the summary above it, or returns "" if it tells them nothing new.
// The summary quotes the cases, and has each payout's status and what it replaces. event may be nil.
func (c *concluder) brief(e *promiseStep, event domain.Event) string {
	facts := c.stepFacts(e, event)
	switch event := event.(type) {
	case domain.SMSChallengeIssued, domain.SMSSent, domain.SMSDelivered, domain.SMSAttempted, domain.SMSConfirmed, domain.SMSCoverOpened,
		domain.ApprovalRequested, domain.PayoutReplaced, domain.ReceiptUnavailable:
		return ""
	case domain.FileAttached:
		if event.Kind != domain.AttachmentUpload {
			return ""
		}
		facts.Reference = ""
	case domain.PayoutAuthorized, domain.PayoutSubmitted:
		if len(c.summary().Rows) > 1 { // only the replayed payout has all such steps, which would look like a difference
			return ""
		}
		facts.Reference = ""
	case domain.PayoutPaid:
		if !e.isOwn() {
			facts.RailID = ""
		}
	case domain.PayoutRequested:
		if event.Confirm != domain.ConfirmRecovered {
			return c.Say("replay.step.requested", "who", explain.Actor(c.Lang, facts.Actor), "money", event.Money.String())
		}
	case domain.DisputeOpened:
		facts.Why = ""
	case domain.DisputeJoined:
		facts.Why = ""
	case domain.DisputeResolved:
		facts.Why, facts.Reference = "", c.rowName(facts.Reference)
	}
	return explain.Step(c.Lang, facts, c.Zone)
}

// rowName is "#2" for the payout in the summary's second row.
func (c *concluder) rowName(payout string) string {
	for i, r := range c.summary().Rows {
		if payout != "" && r.Number == payout {
			return "#" + strconv.Itoa(i+1)
		}
	}
	return payout
}

// Brief is the summary without its title, and then the history. The lines may contain any text that users typed.
func (v *View) Brief() []string {
	inHistory := func(payout string) bool {
		return slices.ContainsFunc(v.Steps, func(s Step) bool { return s.payout == payout })
	}
	return append(v.Overview.Brief(inHistory), v.briefHistory()...)
}

// briefHistory has one line for each step that the summary does not imply.
func (v *View) briefHistory() (lines []string) {
	for _, step := range v.Steps {
		line := step.At.Format("2006-01-02T15:04:05") + "  " // the title has the offset
		if len(v.Overview.Rows) > 1 {
			line += step.row + "  "
		}
		if step.brief != "" {
			lines = append(lines, line+step.brief)
		}
	}
	return lines
}
