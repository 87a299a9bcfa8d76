package call

import (
	"context"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/smscause"
)

// A command can be taken, and what it was for not come about: the rail refuses the
// payment, or no code can go out. Then the answer says so first, and the exit code is
// not that of success. The payout is there all the same, and the answer names it.

// pays are the commands that are given so that a payout goes out.
var pays = []domain.Command{domain.RequestPayout{}, domain.ConfirmSMS{}, domain.ResendSMS{}, domain.ApprovePayout{}}

// troubled notes what kept a payout from going on.
func (s *Session) troubled(ans *answer, p *Progress) {
	if ans.trouble != nil || !ans.answers(pays...) {
		return
	}
	switch {
	case p.state == domain.Failed:
		ans.trouble = &problem.Problem{
			Exit: problem.ExitRefused, Code: "PAYOUT_FAILED", Message: s.Call.Words.Say("trouble.failed", "payout", p.no),
			Try: s.Call.Hint("payouts show", p.no),
		}
	case p.state == domain.AwaitingSMS && p.unsent && p.retry.IsZero():
		ans.trouble = &problem.Problem{
			Exit: problem.ExitUnavailable, Code: "SMS_NOT_SENT", Message: s.Call.Words.Say("trouble.unsent", "payout", p.no),
			Why: smscause.Explain(s.Call.Words, p.whyUnsent), Try: smscause.Advice(s.Call.Words, p.whyUnsent, s.Call.Hint("resend", p.no)),
		}
	case p.state == domain.AwaitingSMS && p.unsent:
		f := s.tooMany(p)
		ans.trouble = &problem.Problem{
			Exit: problem.ExitRefused, Code: f.Rule, Message: s.Call.Words.Say("trouble.waits", "payout", p.no, "deadline", s.Local(p.deadline)),
			Failures: []problem.Failure{f},
		}
	default:
		return
	}
	ans.trouble.Taken = true
	ans.trouble.Key, ans.trouble.Refused = ans.Key, problem.Refused{Command: ans.Command, Merchant: ans.Merchant, Payout: p.no}
}

// tooMany says that a phone has had its messages for now.
func (s *Session) tooMany(p *Progress) problem.Failure {
	said := explain.Failure(s.Call.Lang(), domain.Failure{
		Rule: domain.RuleSMSLimitExceeded, Name: "phone", Unit: domain.UnitSends, Asked: "1", ResetsAt: p.retry,
	}, explain.Context{Merchant: s.ThisMerchant.ID(), Payout: p.no, Zone: s.Zone})
	f := problem.Failure{
		Rule: string(domain.RuleSMSLimitExceeded), Name: "phone", Unit: domain.UnitSends, Asked: "1", ResetsAt: s.Local(p.retry),
		What: said.What, Why: said.Why, Try: said.Try,
	}
	return f.Line(s.Call.Words.Say("why", "text", f.Why)).Line(s.Call.Words.Say("try", "text", f.Try))
}

// wasTaken tells whether a command whose answer ended like this was taken.
func wasTaken(err error) bool { return err == nil || problem.Of(err).Taken }

// failed is the trouble of an answer as an error; nil if there is none.
func (ans *answer) failed() error {
	if ans.trouble == nil {
		return nil
	}
	return ans.trouble
}

// together says what became of payouts that share a code, of which the first one is known
// already, if it is.
func (s *Session) together(ctx context.Context, ans *answer, first *Progress, all []string, position *int64) error {
	total, states := domain.Money{}, map[domain.PayoutState]int{}
	var waiting *Progress
	for _, no := range all {
		record, err := s.ThisMerchant.Payout(ctx, no, client.MinPosition(*position))
		if err != nil {
			return err
		}
		p, err := progressOf(&record, nil)
		if err != nil {
			return err
		}
		if p.state == domain.AwaitingSMS && first != nil { // one message is what all of them wait for
			p.sent, p.unsent, p.locked, p.Expires, p.retry, p.Phone = first.sent, first.unsent, first.locked, first.Expires, first.retry, first.Phone
			p.whyUnsent, p.shown = first.whyUnsent, first.shown
		} else if s.waits(p) != "" {
			if p, *position, err = s.Follow(ctx, no, *position, nil); p == nil || err != nil && !Interrupted(err) {
				return err
			}
		}
		total = domain.Money{Minor: total.Minor + p.Money.Minor, Currency: p.Money.Currency}
		states[p.state]++
		if p.state == domain.AwaitingSMS {
			waiting = p
		}
		s.troubled(ans, p)
		ans.Released = append(ans.Released, released{no, string(p.state)})
	}
	n := fmt.Sprint(len(all))
	if waiting != nil {
		key := "now.together"
		if waiting.unsent {
			key += ".unsent"
		} else if waiting.ReachesNoPhone() {
			key += ".inbox"
		}
		ans.Words = []string{s.Call.Words.Say(key, "n", n, "money", total.String(), "phone", waiting.Phone,
			"expires", s.Local(waiting.Expires), "retry", s.Local(waiting.retry))}
		return nil
	}
	var what []string
	for _, state := range []domain.PayoutState{domain.Paid, domain.Authorized, domain.Submitted, domain.Unknown, domain.Failed} {
		if states[state] > 0 {
			what = append(what, fmt.Sprintf("%d %s", states[state], explain.Label(s.Call.Lang(), explain.State, string(state))))
		}
	}
	ans.Words = []string{s.Call.Words.Say("now.confirmed", "n", n, "money", total.String(), "what", strings.Join(what, ", "))}
	return nil
}
