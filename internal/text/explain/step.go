package explain

import (
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Facts is what an event says, as far as its sentence needs it. Fill in what there
// is: a sentence does without the rest. FactsOf fills it from an event.
type Facts struct {
	Type  string       // of the event, e.g. "PayoutPaid"
	Actor domain.Actor // who gave the command

	Money   domain.Money // that moves, is held, owed or allowed
	Day     string       // of the quota that it counts in; of a return, the bank's date
	Order   string
	Command string // that was refused
	Why     string // in somebody's own words
	State   domain.PayoutState
	Confirm string // how the payout was authorised
	Expires time.Time
	Retry   time.Time // not before

	Phone    string // masked: never a pseudonym, which nobody knows
	Send     int    // which message
	Provider string // of SMS
	Attempt  int    // which try of a code
	Tries    int
	Minutes  int    // that a code covers
	Together int    // payouts that a code is for, where they are several
	First    string // payout that a code was asked for together with

	Rail, Reference, RailID string
	Link                    string // that a payee confirms with
	Code                    string // of the rail

	Dispute, Outcome string
	Recovered        domain.Money

	Name        string // of a merchant or policy
	Version     string // of a policy or agreement
	Account     string // that is changed
	Permissions []string
	Quota       domain.Quota
	Finding     string
	About       string // what the finding is about

	Refunded, Compensated, Over domain.Money // of an order

	Evidence   string // of an outcome that its rail did not tell itself
	Statement  string // of a rail
	Lines      int    // of the statement
	Resolved   int    // outcomes that it told
	Breaks     int    // that it opened
	Break      string
	Kind       string // of the break or the attachment
	Theirs     domain.Money
	Resolution string // of the break
	Revision   int64
	Available  domain.Money
}

// Step tells an event in one short sentence without a period at its end. Failures
// that the event lists are told by Failures. zone is the merchant's; nil is UTC.
// An event type that this release does not know is its own name.
func Step(l Lang, f Facts, zone *time.Location) string {
	t := in(l)
	template, ok := t.Text("step." + f.variant())
	if !ok {
		template, ok = t.Text("step." + f.Type)
	}
	if !ok {
		return f.Type
	}
	return t.Fill(template, func(place string) string { return t.fact(f, place, zone) })
}

// is reports whether f describes an event of e's type.
func (f Facts) is(e domain.Event) bool { return f.Type == domain.TypeName(e) }

// isRecordedOutcome reports whether somebody entered an outcome, instead of the provider reporting it.
func (f Facts) isRecordedOutcome() bool {
	isOutcome := f.is(domain.PayoutPaid{}) || f.is(domain.PayoutFailed{}) || f.is(domain.PayoutReturned{})
	return isOutcome && f.Evidence != ""
}

// variant is the text for an event: some say one of two things.
func (f Facts) variant() string {
	switch {
	case f.is(domain.PayoutAuthorized{}) && f.Confirm != "":
		return f.Type + "." + f.Confirm
	case f.is(domain.PayoutRequested{}) && f.Confirm == domain.ConfirmRecovered:
		return f.Type + "." + f.Confirm
	case f.is(domain.PayoutRequested{}) && f.Reference != "":
		return f.Type + ".replacement"
	case f.is(domain.UnpaidClosed{}) && f.Reference != "":
		return f.Type + ".instead"
	case (f.is(domain.PayoutReminded{}) || f.is(domain.UnpaidClosed{}) || f.is(domain.PayoutRejected{}) || f.is(domain.DeliveryChanged{})) && f.Outcome != "":
		return f.Type + "." + f.Outcome
	case f.is(domain.BreakOpened{}) && f.Kind == domain.BreakPaidTwice:
		return f.Type + "." + f.Kind
	case f.isRecordedOutcome():
		return f.Type + ".recorded"
	case f.is(domain.PayoutPaid{}) && f.State != "":
		return f.Type + ".after"
	case f.is(domain.SMSChallengeIssued{}) && f.Together > 0:
		return f.Type + ".together"
	case f.is(domain.SMSChallengeIssued{}) && f.First != "":
		return f.Type + ".shared"
	case f.is(domain.DisputeSettled{}) && f.Outcome != "":
		return f.Type + "." + f.Outcome
	case f.is(domain.DisputeResolved{}) && f.Kind == restOwed:
		return f.Type + "." + restOwed
	case (f.is(domain.DisputeResolved{}) || f.is(domain.PayoutVoided{}) || f.is(domain.OrderUploadsSet{}) || f.is(domain.PayoutApproved{})) && f.Outcome != "":
		return f.Type + "." + f.Outcome
	case f.is(domain.FileAttached{}) && f.Kind == domain.AttachmentReceipt, f.Kind == domain.AttachmentStatementLine:
		return f.Type + "." + f.Kind
	case (f.is(domain.SMSExemptionSet{}) || f.is(domain.SMSCoverSet{})) && f.Money.Minor == 0:
		return f.Type + ".off"
	case f.is(domain.SMSExemptionSet{}) && f.Outcome != "":
		return f.Type + ".typed"
	case f.is(domain.PermissionsGranted{}) && len(f.Permissions) == 0:
		return f.Type + ".none"
	}
	return f.Type
}

func (t speaker) fact(f Facts, place string, zone *time.Location) string {
	switch place {
	case "who":
		return t.actor(f.Actor)
	case "money":
		return money(f.Money)
	case "day":
		return f.Day
	case "order":
		return t.named("order", f.Order)
	case "command":
		return t.label(CommandName, f.Command)
	case "why":
		if f.is(domain.SMSSendFailed{}) || f.is(domain.SMSNotDelivered{}) {
			return smscause.Describe(t.Language, f.Why)
		}
		if key := texts.Cancellation(f.Why); key != "" && f.is(domain.PayoutCancelled{}) && t.Language != texts.In(string(English)) {
			return t.Say(key)
		}
		return f.Why
	case "state":
		return t.label(State, string(f.State))
	case "rule":
		title, _ := t.Text("refusal." + f.Why)
		return title
	case "expires":
		return moment(f.Expires, zone)
	case "retry":
		return moment(f.Retry, zone)
	case "phone":
		return f.Phone
	case "send":
		return number(f.Send)
	case "provider":
		return f.Provider
	case "attempt":
		return number(f.Attempt)
	case "tries":
		return number(f.Tries)
	case "minutes":
		return number(f.Minutes)
	case "together":
		return number(f.Together)
	case "first":
		return f.First
	}
	return t.rarerFact(f, place)
}

func (t speaker) rarerFact(f Facts, place string) string {
	switch place {
	case "rail":
		return railtext.Name(string(t.lang), f.Rail)
	case "reference":
		return f.Reference
	case "link":
		return f.Link
	case "railid":
		return f.RailID
	case "code":
		return f.Code
	case "dispute":
		return f.Dispute
	case "recovered":
		return money(f.Recovered)
	case "name":
		return f.Name
	case "version":
		return f.Version
	case "account":
		return f.Account
	case "permissions":
		return t.several(Permission, f.Permissions)
	case "quota":
		return t.quota(f.Quota)
	case "finding":
		return f.Finding
	case "about":
		return f.About
	case "refunded":
		return money(f.Refunded)
	case "compensated":
		return money(f.Compensated)
	case "over":
		return money(f.Over)
	}
	return t.statementFact(f, place)
}

func (t speaker) statementFact(f Facts, place string) string {
	switch place {
	case "evidence":
		return t.evidence(f.Evidence)
	case "note":
		return t.evidence(f.Why)
	case "statement":
		return f.Statement
	case "lines":
		return t.tally(f.Lines, place)
	case "resolved":
		return t.tally(f.Resolved, place)
	case "breaks":
		return t.tally(f.Breaks, place)
	case "break":
		return f.Break
	case "kind":
		return t.label(BreakKind, f.Kind)
	case "category":
		return t.label(WalletCategory, f.Kind)
	case "ours":
		return money(f.Money)
	case "theirs":
		return money(f.Theirs)
	case "outcome":
		return t.label(LineOutcome, f.Outcome)
	case "noreceipt":
		return t.label(NoReceipt, f.Outcome)
	case "resolution":
		return t.label(Resolution, f.Resolution)
	case "revision":
		return strconv.FormatInt(f.Revision, 10)
	}
	panic("explain: a sentence has a place that stands for nothing: " + place)
}

// evidence puts a statement that an event names into words; what somebody wrote
// stays as it is.
func (t speaker) evidence(text string) string {
	if id, ok := strings.CutPrefix(text, "statement "); ok {
		return t.named("statement", id)
	}
	return text
}

// quota lists the limits of a quota.
func (t speaker) quota(q domain.Quota) string {
	var all []string
	add := func(name, limit string) { all = append(all, t.Say(name, "limit", limit)) }
	if q.PerPayout != nil {
		add("each.payout", q.PerPayout.String())
	}
	if q.DailyAmount != nil {
		add("each.day", q.DailyAmount.String())
	}
	if q.DailyCount > 0 {
		add("each.day", t.Say("unit."+domain.UnitPayouts, "n", q.DailyCount))
	}
	if q.MonthlyAmount != nil {
		add("each.month", q.MonthlyAmount.String())
	}
	return t.Join("list", all)
}
