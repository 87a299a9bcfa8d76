package narrative

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// history has the steps of the promise and of its follow-ups.
func (c *concluder) history() (all []Step) {
	for _, e := range stepsOf(c.story, append([]replay.Promise{*cmp.Or(c.story.Promise, &replay.Promise{})}, c.story.FollowUps...)) {
		imported := isImported(c.story) && e.isOwn()
		if imported && isSimulatedStep(e.Type) {
			continue
		}
		event, _ := domain.Decode(e.Type, e.Version, e.Said) // nil for an event of a later release
		told := c.step(&e, event)
		usual := told.What
		switch event := event.(type) {
		case domain.DisputeOpened:
			if c.isRepayment(event.Dispute) {
				continue
			}
		case domain.DisputeResolved:
			if c.isRepayment(event.Dispute) {
				told.What = c.Say("replay.step.repaid", "money", event.Recovered.String(), "why", event.Why)
			}
			if event.Recovered != nil && e.After.Wallet.Available != "" { // another payout's step has no figures
				told.Moved = append(c.repayment(e.After.Wallet, *event.Recovered), told.Moved...)
			}
		case domain.CommandRefused:
			told.What = c.refusal(told.What, event.Failures)
		case domain.FileAttached:
			if c.Simulated && event.Kind == domain.AttachmentReceipt {
				told.What = c.proof(&replay.Proof{Kind: replay.ProofReceipt, SHA256: event.SHA256})
			}
		case domain.PayoutExpired:
			if e.isOwn() && c.StoppedBy != nil {
				told.What = c.Say("replay.step.stopped", "what", c.obstacles())
			}
		}
		if imported && isSimulatedOutcome(e.Type) {
			told.What = c.Say("replay.imported.outcome", "state", told.State)
		}
		told.payout = cmp.Or(e.payout.No, c.story.Payout)
		told.row, told.brief = c.rowName(told.payout), c.brief(&e, event)
		if told.brief != "" && told.What != usual {
			told.brief = told.What
		}
		if !e.isOwn() {
			told.What = c.Say("replay.line", "name", c.Say("replay.payout.other", "no", e.payout.No), "value", told.What)
		}
		told.By = c.staff(&replay.Act{By: e.By, Via: e.Via, Person: e.Person})
		all = append(all, told)
	}
	return all
}

// isRepayment reports whether a case only records that money was paid back.
func (c *concluder) isRepayment(id string) bool {
	return slices.ContainsFunc(c.Disputes, func(d replay.Dispute) bool { return d.ID == id && d.Recovered != nil && len(d.Complaints) == 0 })
}

func (c *concluder) obstacles() string {
	var all []string
	for _, f := range c.explained(c.StoppedBy) {
		all = append(all, f.What)
	}
	return strings.Join(all, " · ")
}

// repayment is what a credit that follows a step does to the wallet. It is in the same command, but names no payout.
func (c *concluder) repayment(before replay.Wallet, credit domain.Money) (moved []Move) {
	available, _ := domain.ParseMoney(before.Available, credit.Currency) // the ledger wrote both
	owed, _ := domain.ParseMoney(before.Owed, credit.Currency)
	settled := min(owed.Minor, credit.Minor)
	if settled < credit.Minor {
		available.Minor += credit.Minor - settled
		moved = append(moved, Move{c.of("available"), before.Available, available.Amount()})
	}
	if settled > 0 {
		owed.Minor -= settled
		moved = append(moved, Move{c.of("owed"), before.Owed, owed.Amount()})
	}
	return moved
}

// refusal says why a command was refused.
func (c *concluder) refusal(sentence string, failures []domain.Failure) string {
	if len(failures) == 0 {
		return sentence
	}
	if failures[0].Rule == domain.RuleSMSWrong {
		return c.of("step.wrong_code")
	}
	return sentence + " · " + explain.Title(c.Lang, failures[0].Rule)
}

// stepFacts are what the sentence of a step says. A later release's event is nil, and has its name alone.
func (c *concluder) stepFacts(e *promiseStep, event domain.Event) explain.Facts {
	if event == nil {
		return explain.Facts{Type: e.Type, Actor: c.actorOf(e.By)}
	}
	facts := explain.FactsOf(event, c.actorOf(e.By))
	if code := e.After.Code; code != nil {
		facts.Phone = cmp.Or(c.Phones[code.Phone], code.Phone)
	}
	facts.Money = cmp.Or(facts.Money, e.payout.Money)
	if facts.Money.Currency == "" {
		facts.Money, _ = domain.ParseMoney(c.story.Amount, c.story.Currency) // the ledger wrote it
	}
	facts.Provider = railtext.SMSProvider(string(c.Lang), facts.Provider)
	facts.Code = c.outcomeCode(facts.Code)
	if _, attached := event.(domain.FileAttached); attached && c.Names {
		facts.Reference = ""
	}
	return facts
}

// outcomeCode is a provider's code, in words for staff. The sentence of an outcome that staff entered says so without one.
func (c *concluder) outcomeCode(code string) string {
	switch {
	case code == railtext.ByHand:
		return ""
	case c.Names:
		return railtext.Code(string(c.Lang), code)
	}
	return code
}

func (c *concluder) step(e *promiseStep, event domain.Event) Step {
	s, t, o := c.story, c.words, c.Options
	out := Step{
		At: e.EffectiveAt.In(o.Zone), Recorded: e.RecordedAt.In(o.Zone), What: explain.Step(o.Lang, c.stepFacts(e, event), o.Zone),
		State: explain.Label(o.Lang, explain.State, string(e.After.State)), Revision: e.Revision, Type: e.Type, Event: e.Event,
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
