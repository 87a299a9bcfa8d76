package call

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// answer is what an accepted command came to, as scripts read it.
type answer struct {
	Command     string     `json:"command" col:"command"`
	Merchant    string     `json:"merchant,omitempty" col:"merchant"`
	Key         string     `json:"idempotency_key,omitempty" col:"key,after=position"`
	Repeated    bool       `json:"repeated,omitempty"`                         // the stored answer to an earlier use of the key or reference
	DryRun      bool       `json:"dry_run,omitempty"`                          // nothing was recorded
	Position    int64      `json:"position" col:"position,right,after=status"` // of its last event; 0: there was nothing to do
	EffectiveAt string     `json:"effective_at,omitempty"`
	Payout      string     `json:"payout_no,omitempty" col:"payout no."`
	Status      string     `json:"status,omitempty" col:"status"` // of the payout, when what can go on by itself has
	Livemode    *bool      `json:"livemode,omitempty"`            // of the payout
	Words       []string   `json:"words" col:"description,join=; "`
	Warnings    []string   `json:"warnings,omitempty"`
	Next        []string   `json:"next,omitempty"` // what to type next
	Open        []string   `json:"open,omitempty"` // still under way when the wait ended
	Released    []released `json:"released,omitempty"`
	Events      []told     `json:"events"`

	trouble *problem.Problem // the command was taken, and what it was for did not come about
}

// told is an event of the answer.
type told struct {
	Type string       `json:"type"`
	Data domain.Event `json:"data"`
}

// released is a payout that a command let go on.
type released struct {
	Payout string `json:"payout_no"`
	Status string `json:"status"`
}

// tell tells what an accepted command came to, when what it started has come to rest. held
// are payouts that it let go on.
func (d *Action) tell(ctx context.Context, s *Session, c Command, actor domain.Actor, out Result, held []string) error {
	ans := s.answer(c, actor, out)
	ans.Key, ans.Position, ans.Repeated = d.Key, out.position, out.repeated
	// The command was accepted, so no look that fails makes it a failure.
	if err := s.standing(ctx, &ans, out, held); err != nil && (!Interrupted(err) || len(ans.Open) == 0) {
		ans.Open = append(ans.Open, s.Call.Words.Say("waits.views", "why", err.Error()))
	}
	if out.Also != "" {
		ans.Words = append(ans.Words, out.Also)
	}
	if len(ans.Words) == 0 {
		ans.Words = s.steps(actor, out.events)
	}
	if err := ans.show(s.Call); err != nil {
		return err
	}
	return ans.failed()
}

// steps describes a command that has no other description, such as one that changes a payout but
// not its status. Only a command without events of its own has changed nothing.
func (s *Session) steps(actor domain.Actor, events []domain.Event) (words []string) {
	for _, e := range events {
		if _, incidental := e.(domain.PolicyAdopted); !incidental {
			words = append(words, explain.Step(s.Call.Lang(), explain.FactsOf(e, actor), s.Zone))
		}
	}
	if len(words) == 0 {
		return []string{s.Call.Words.Say("did.nothing")}
	}
	return words
}

// answer puts the events of a command into words.
func (s *Session) answer(c Command, actor domain.Actor, out Result) answer {
	ans := answer{Command: domain.CommandName(c.Type), Merchant: s.ThisMerchant.ID(), EffectiveAt: out.at, Payout: cmp.Or(c.Payout, out.payout), Events: []told{}, Livemode: out.livemode}
	for _, e := range out.events {
		name, _ := domain.EventName(e)
		ans.Events = append(ans.Events, told{name, e})
	}
	s.describe(&ans, actor, out.events)
	ans.Warnings = append(ans.Warnings, out.Warnings...)
	if out.refund {
		ans.Warnings = append(ans.Warnings, s.Call.Words.Say("order.refund_open"))
	}
	return ans
}

// checked is the answer to a dry run that would be accepted.
func (s *Session) checked(c Command, actor domain.Actor, out Result) answer {
	ans := s.answer(c, actor, out)
	ans.DryRun, ans.Payout = true, "" // there is none
	ans.Words = append([]string{s.Call.Words.Say("check.ok")}, ans.Words...)
	for _, e := range out.events {
		if p, ok := e.(domain.PayoutRequested); ok {
			ans.Words = append(ans.Words, s.Call.Words.Say("check."+p.Confirm, "money", p.Money.String()))
		}
	}
	return ans
}

// describe adds the words of events that are news by themselves. How a payout
// goes on is told by where it stands.
func (s *Session) describe(ans *answer, actor domain.Actor, events []domain.Event) {
	cancelled := 0
	for _, e := range events {
		switch e := e.(type) {
		case domain.PolicyAdopted:
			continue
		case domain.PayoutRequested:
			if e.Outstanding > 0 && e.AdditionalTo == nil {
				ans.Warnings = append(ans.Warnings, s.Call.Words.Say("warn.outstanding", "order", e.OrderNo))
			}
			continue
		case domain.PayoutCancelled:
			cancelled++
			continue
		case domain.DuplicateSuspected:
			ans.Warnings = append(ans.Warnings, s.Call.Words.Say("warn.exposure", "order", e.OrderNo, "paid", print.Money(e.Paid),
				"refunded", e.Refunded.String(), "compensated", e.Compensated.String(), "over", print.Money(e.Over), "payouts", strings.Join(e.Payouts, ", ")))
			continue
		case domain.DisputeOpened, domain.DisputeJoined, domain.DisputeReplied, domain.DisputeResolved, domain.DisputeSettled,
			domain.BreakOpened, domain.BreakClosed, domain.ReturnNoted:
		default:
			if payoutIn(e) != "" {
				continue
			}
		}
		ans.Words = append(ans.Words, explain.Step(s.Call.Lang(), explain.FactsOf(e, actor), s.Zone))
	}
	if ans.Payout == "" && cancelled > 0 {
		ans.Words = append(ans.Words, s.Call.Words.Say("did.cancelled", "n", print.Number(int64(cancelled))))
	}
}

// flows tells whether events move a payout: then where it stands is the news.
func flows(events []domain.Event) bool {
	return slices.ContainsFunc(events, func(e domain.Event) bool {
		switch e.(type) {
		case domain.ApprovalRequested, domain.PayoutRequested, domain.SMSChallengeIssued, domain.PayoutAuthorized, domain.PayoutApproved, domain.PayoutReturned:
			return true
		}
		return domain.EffectOf(e).Is(domain.EffectEnd)
	})
}

// standing says where a payout and its merchant stand after a command.
func (s *Session) standing(ctx context.Context, ans *answer, out Result, held []string) error {
	if s.ThisMerchant.ID() == "" { // about the platform
		return s.next(ctx, ans, nil, out.events, false)
	}
	patience, cancel := s.Patience(ctx)
	defer cancel()
	if err := s.lookAgain(patience, out.events); err != nil {
		return err
	}
	var p *Progress
	position := out.position
	if ans.Payout != "" {
		var last int64
		var err error
		if p, last, err = s.Follow(patience, ans.Payout, position, nil); p != nil {
			position, p.Phone = last, cmp.Or(out.phone, p.Phone)
			ans.Status = string(p.state)
			if flows(out.events) || len(out.events) == 0 {
				s.stands(ans, p)
			}
			if waits := s.waits(p); waits != "" {
				ans.Open = append(ans.Open, s.Call.Words.Say(waits, "payout", p.no))
			}
		}
		if err != nil && !Interrupted(err) && !client.IsNotFound(err) {
			return err
		}
	}
	if all := sharedBy(out.events); all != nil {
		if err := s.together(patience, ans, p, all, &position); err != nil {
			return err
		}
	}
	for _, no := range held {
		p, last, err := s.Follow(patience, no, position, nil)
		if p != nil {
			ans.Released = append(ans.Released, released{no, string(p.state)})
			position = max(position, last)
		}
		if err != nil && !Interrupted(err) {
			return err
		}
	}
	credited, err := s.Seen(patience, position)
	if err != nil {
		return err
	}
	return s.next(patience, ans, p, out.events, credited)
}

// lookAgain learns how the merchant stands now, where the command was about that.
func (s *Session) lookAgain(ctx context.Context, events []domain.Event) error {
	for _, e := range events {
		switch e.(type) {
		case domain.MerchantRegistered, domain.MerchantProfileChanged, domain.ServiceOpened, domain.ServiceResumed, domain.ArrearsCleared, domain.AgentAdded:
			m, err := s.ThisMerchant.Get(ctx)
			s.Profile = &m
			return err
		}
	}
	return nil
}

// Seen waits until lists hold what the verb did, and tells whether the wallet ever had money.
func (s *Session) Seen(ctx context.Context, position int64) (credited bool, err error) {
	switch {
	case s.Node != nil:
		tail, err := s.Node.Store.Tail(ctx)
		if err == nil {
			err = s.Node.Runner.WaitFor(ctx, tail)
		}
		if err != nil {
			return false, err
		}
	case !s.Own:
		_, err := s.ThisMerchant.QuotasPage(ctx, client.Page{Limit: 1}, client.MinPosition(position))
		if p, ok := errors.AsType[*client.Problem](err); ok && p.Code == access.CodeAbilityMissing {
			return true, nil // a key that reads no list has none to wait for, and needs no advice to top up
		}
		if err != nil {
			return false, err
		}
	}
	w, err := s.ThisMerchant.Wallet(ctx, client.MinPosition(position))
	for _, b := range w.Balances {
		credited = credited || strings.Trim(b.Credited.Amount, "0.") != ""
	}
	return credited, err
}

// stands says where a payout stands.
func (s *Session) stands(ans *answer, p *Progress) {
	key, why := "now."+string(p.state), ""
	switch {
	case p.state == domain.Authorized && p.unclaimed && p.revoked:
		key += ".revoked"
	case p.state == domain.Authorized && p.unclaimed:
		key += ".claim"
	case p.state == domain.Authorized && p.heldBack:
		key += ".held"
		why = p.holds()
	case p.state == domain.AwaitingSMS && p.unsent:
		key += ".unsent"
	case p.state == domain.AwaitingSMS && p.ReachesNoPhone():
		key += ".inbox"
	case p.state == domain.Submitted && p.asked != "":
		key += ".asked"
	case p.state == domain.AwaitingApproval:
		var over []string
		for _, f := range p.over {
			over = append(over, f.What)
		}
		if risk := promise.RiskToCheck(p.over); risk != nil {
			over = append(over, risk.Try)
		}
		why = strings.Join(over, "; ")
	}
	ans.Words = append(ans.Words, s.Call.Words.Say(key, "payout", p.no, "money", p.Money.String(), "order", p.Order,
		"phone", p.Phone, "expires", s.Local(p.Expires), "retry", s.Local(p.retry), "deadline", s.Local(p.deadline), "rail", railtext.Name(string(s.Call.Lang()), p.rail), "link", p.asked, "why", why))
	if p.payee != "" {
		ans.Words = append(ans.Words, s.Call.Words.Say("now.payee", "payee", explain.Payee(s.Call.Lang(), p.payee, p.origin)))
	}
	s.troubled(ans, p)
}

// holds names the rules that hold the payout back; "" for none.
func (p *Progress) holds() string {
	var all []string
	for _, f := range p.obstacles {
		all = append(all, strings.TrimSpace(f.Rule+" "+f.Unit+" "+f.Used))
	}
	return strings.Join(all, ", ")
}

// owes tells whether the merchant has arrears.
func (s *Session) owes() bool {
	return s.Profile != nil && strings.Trim(s.Profile.Arrears.Amount, "0.") != ""
}

// payoutIn is the payout that an event names; "" for none.
func payoutIn(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		panic("amends: cannot encode a domain event: " + err.Error())
	}
	no, _ := domain.PayoutOf(b) // many are about none
	return no
}

// held names payouts that a command may let go on: those that wait for the end of arrears
// or of a pause. It is asked before the command is given, since they are on their way at once.
func (s *Session) held(ctx context.Context, command domain.Command) (payouts []string, err error) {
	if !Is[domain.ClearArrears](command) && !Is[domain.ResumeService](command) && !Is[domain.ReinstateMerchant](command) {
		return nil, nil
	}
	page, err := s.ThisMerchant.PayoutsPage(ctx, client.PayoutFilter{Statuses: []string{string(domain.Authorized)}}, client.Page{Limit: maxHeld}, s.Fresh)
	for _, p := range page.Payouts {
		payouts = append(payouts, p.PayoutNo)
	}
	slices.Sort(payouts)
	return payouts, err
}

// maxHeld bounds how many payouts a verb waits for that it let go on: more than fit a
// screen, nobody reads.
const maxHeld = 50

// booking are the commands whose reference counts once, whatever the key.
var booking = []domain.Command{domain.CreditWallet{}, domain.DebitWallet{}, domain.ReverseTopUp{}, domain.RecordArrears{}, domain.ClearArrears{}, domain.ObserveRefund{}}

// answers reports whether the answer is to one of these commands.
func (ans answer) answers(commands ...domain.Command) bool {
	return slices.ContainsFunc(commands, func(c domain.Command) bool { return domain.CommandName(c) == ans.Command })
}

// show writes the answer.
func (ans answer) show(c *Call) error {
	switch c.Format {
	case print.AsJSON, print.AsJSONL:
		return c.Object(ans)
	case print.AsCSV:
		return print.Listing[answer]{Rows: print.Only(ans)}.Show(&c.Printer)
	}
	paint := c.Painter(c.Out)
	if ans.Repeated {
		said := "key.repeated"
		if ans.answers(booking...) {
			said = "booked.repeated"
		}
		fmt.Fprintln(c.Out, paint.Quiet(c.Words.Say(said, "time", c.Time(ans.Merchant, ans.EffectiveAt))))
	}
	for i, w := range ans.Words {
		mark := paint.Good("✓")
		if ans.trouble != nil {
			mark = paint.Bad("✗")
		}
		if i > 0 {
			mark = " "
		}
		fmt.Fprintf(c.Out, "%s %s\n", mark, problem.OneLine(w))
	}
	for _, r := range ans.Released {
		fmt.Fprintf(c.Out, "  %s  %s\n", r.Payout, r.Status)
	}
	for _, w := range ans.Warnings {
		fmt.Fprintf(c.Out, "%s %s\n", paint.Bad("!"), problem.OneLine(w))
	}
	for _, w := range ans.Open {
		c.Note("… %s", problem.OneLine(w))
	}
	for i, n := range ans.Next {
		lead := c.Words.Say("next")
		if i > 0 {
			lead = strings.Repeat(" ", print.Width(lead))
		}
		fmt.Fprintf(c.Out, "  %s %s\n", lead, n)
	}
	return nil
}
