package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/audit/report"
	"github.com/amends-ledger/amends/domain"
)

// caseQuestion is what a kind of complaint asks of whoever decides it.
type caseQuestion struct {
	Text            string
	Evidence        []report.Fact // from the replay
	Uphold, Dismiss caseOutcome
}

// caseOutcome is an answer to the question, and what happens next.
type caseOutcome struct{ Answer, Next string }

// question needs the replay and the follow-ups.
func (c *caseView) question(v *visit) caseQuestion {
	key := "case.ask." + c.Kind
	if c.PayoutStatus != string(domain.Paid) || !hasText(key) { // no money is with anybody
		key = "case.ask." + domain.DisputeOther
	}
	money, _ := showMoney(c.Money) // the API wrote it
	q := caseQuestion{
		Text:    v.say(key, "money", money),
		Uphold:  caseOutcome{v.say(key + ".uphold"), v.say(key + ".uphold.next")},
		Dismiss: caseOutcome{v.say(key + ".dismiss"), v.say("case.ask.dismiss.next")},
	}
	if c.Resend != nil {
		resent, _ := showMoney(c.Resend.Money)
		upheld, dismissed := "case.resend.done", "case.resend.sent"
		if c.Resend.AwaitsSending() {
			upheld, dismissed = "case.resend.waits", "case.resend.rejected"
		}
		q.Uphold.Next, q.Dismiss.Next = v.say(upheld, "money", resent), v.say(dismissed, "money", resent)
	}
	facts := c.Replay.Conclusion
	indexOf := func(name string) int {
		return slices.IndexFunc(facts, func(f report.Fact) bool { return f.Name == v.say("replay."+name) })
	}
	source, proof := indexOf("source"), indexOf("proof")
	switch {
	case proof < 0: // imported history
	case c.Kind == domain.DisputeNotReceived:
		noReceipt := v.say("replay.proof.no_receipt", "why", "") // the page has a row of its own for that
		q.Evidence = slices.DeleteFunc(slices.Clone(facts), func(f report.Fact) bool {
			return f.Name != facts[proof].Name || strings.HasPrefix(f.Value, noReceipt)
		})
	case c.Kind == domain.DisputeWrongPayee && source >= 0:
		q.Evidence = facts[source:proof] // who entered the account, and who saw or used a claim link
	}
	return q
}
