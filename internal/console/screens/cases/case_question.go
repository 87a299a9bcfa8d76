package cases

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

// The actions of the buttons that answer a case's question.
const (
	answerUphold   = "uphold"
	answerDismiss  = "dismiss"
	answerStranger = "stranger" // it did not arrive, because the account is somebody else's
)

// caseQuestion is what a kind of complaint asks of whoever decides it.
type caseQuestion struct {
	Text     string
	Evidence []narrative.Fact // from the replay
	Answers  []caseAnswer
}

// caseAnswer is a button, and what happens next.
type caseAnswer struct {
	Action, Label, Next string
	Pays                bool
}

// questionKey names the texts of the question.
func (c *caseView) questionKey() string {
	key := "case.ask." + c.Kind
	if c.PayoutStatus != string(domain.Paid) || !display.HasText(key) { // no money is with anybody
		return "case.ask." + domain.DisputeOther
	}
	return key
}

// answerKey names the texts of an answer.
func (c *caseView) answerKey(action string) string {
	if action == answerStranger {
		return "case.ask." + domain.DisputeWrongPayee + "." + answerUphold
	}
	return c.questionKey() + "." + action
}

// mayBeStranger reports whether the question has the answer that the account is somebody else's, as a third one.
func (c *caseView) mayBeStranger() bool {
	return c.questionKey() == "case.ask."+domain.DisputeNotReceived && c.Instead == ""
}

func (c *caseView) answer(v *shell.Visit, action string) caseAnswer {
	key := c.answerKey(action)
	a := caseAnswer{Action: action, Label: v.Say(key), Next: v.Say("case.ask.dismiss.next"), Pays: c.approves(action)}
	if action != answerDismiss {
		a.Next = v.Say(key + ".next")
	}
	if action == answerUphold && c.Kind == domain.DisputeUnderpaid {
		a.Next = cmp.Or(c.paidInFull(v), c.underpaidWarning(v), a.Next)
	}
	resend := c.Resend
	if c.Waiting != nil {
		resend = &parts.EarlierPayout{RecordRow: parts.RecordRow{Payout: c.Waiting.Payout}}
	}
	if resend == nil {
		return a
	}
	money, _ := display.ShowMoney(resend.Money) // the API wrote both
	disputed, _ := display.ShowMoney(c.Money)
	switch waits := resend.AwaitsSending(); {
	case a.Pays:
		a.Label = v.Say("case.resend.approve", "answer", a.Label, "money", money, "account", display.AccountText(v.Lang, cmp.Or(resend.Payee, resend.Customer)))
		a.Next = v.Say("case.resend.approved")
		if !c.Waiting.Waiting.ApprovalPays {
			a.Next = v.Say("case.resend.code")
		}
	case action == answerDismiss && waits:
		a.Label, a.Next = v.Say("case.resend.reject", "answer", a.Label, "money", money), v.Say("case.ask.dismiss.next")
	case action == answerDismiss:
		a.Next = v.Say("case.resend.sent", "money", money)
	case waits && c.findsStranger(action) && resend.Payee == c.Payout.Payee:
		a.Next = v.Say("case.resend.stranger", "money", money)
	case waits:
		a.Next = v.Say("case.resend.waits", "money", money)
	default:
		a.Next = v.Say("case.resend.done", "money", money)
	}
	if action != answerDismiss && parts.LessThan(resend.Money, c.Money, domain.Currency(c.Money.Currency)) {
		a.Next += " " + v.Say("case.resend.less", "money", money, "disputed", disputed)
	}
	return a
}

// Summary is the case as the replay has it. It is empty until the replay is read.
func (c *caseView) Summary() types.CompensationCase {
	for _, k := range cmp.Or(c.Replay, &narrative.View{}).Cases {
		if k.Dispute == c.ShownNumber() {
			return k
		}
	}
	return types.CompensationCase{}
}

// paidInFull is "" unless follow-ups have paid all that the complaint claims.
func (c *caseView) paidInFull(v *shell.Visit) string {
	k := c.Summary()
	if !k.PaidInFull {
		return ""
	}
	money, _ := display.ShowMoney(k.PaidSince) // the API wrote it
	return v.Say("case.underpaid.ends", "money", money)
}

// question needs the replay and the follow-ups.
func (c *caseView) question(v *shell.Visit) caseQuestion {
	money, _ := display.ShowMoney(c.Money) // the API wrote it
	q := caseQuestion{Text: v.Say(c.questionKey(), "money", money), Answers: []caseAnswer{c.answer(v, answerUphold), c.answer(v, answerDismiss)}}
	if c.mayBeStranger() {
		q.Answers = append(q.Answers, c.answer(v, answerStranger))
	}
	facts := c.Replay.Conclusion
	indexOf := func(name string) int {
		return slices.IndexFunc(facts, func(f narrative.Fact) bool { return f.Name == v.Say("replay."+name) })
	}
	source, proof := indexOf("source"), indexOf("proof")
	switch {
	case proof < 0: // imported history
	case c.Kind == domain.DisputeNotReceived:
		noReceipt := v.Say("replay.proof.no_receipt", "why", "") // the page has a row of its own for that
		q.Evidence = slices.DeleteFunc(slices.Clone(facts), func(f narrative.Fact) bool {
			return f.Name != facts[proof].Name || strings.HasPrefix(f.Value, noReceipt)
		})
	case c.Kind == domain.DisputeWrongPayee && source >= 0:
		q.Evidence = facts[source:proof] // who entered the account, and who saw or used a claim link
	}
	return q
}
