package claims

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/records"
)

// Complaint is what a customer says about a payout that has ended.
type Complaint struct {
	Kind    string
	Claimed *domain.Money // optional
	Text    string
}

// Case is the customer's copy of a dispute. It has nothing internal, and names no member of staff.
type Case struct {
	Kind      string // as the customer's side stated it; "" if it did not
	AnswerBy  time.Time
	Messages  []Message
	CanReply  bool
	Files     []File // that the customer has attached
	CanAttach bool

	// Only once the case is resolved.
	Outcome, Reason  string
	FollowUp         *domain.Money
	FollowUpReturned bool
}

// Message is a statement in a case.
type Message struct {
	Side    string
	At      time.Time
	Text    string
	Claimed *domain.Money
}

// Dispute opens a case, or joins the one that is open. A customer can do so once: a repeat is no
// error and changes nothing. A complaint that is too long is a *domain.Invalid.
func (s *Service) Dispute(ctx context.Context, token string, c Complaint) (View, error) {
	f, err := s.find(ctx, token)
	switch {
	case err != nil:
		return View{}, err
	case f.payout.Claim.Disputed:
		return s.describe(ctx, f)
	case f.payout.IsOpen():
		return View{}, ErrTaken
	}
	return s.do(ctx, token, f, domain.OpenDispute{Payout: f.payout.No, Kind: c.Kind, Claimed: c.Claimed, Why: c.Text})
}

// Reply adds the customer's statement to their open case, or returns ErrTaken if they have none.
// A text that is empty, too long or one too many is a *domain.Invalid.
func (s *Service) Reply(ctx context.Context, token, text string) (View, error) {
	f, err := s.find(ctx, token)
	if err != nil {
		return View{}, err
	}
	c, err := s.caseOf(ctx, f)
	switch {
	case err != nil:
		return View{}, err
	case c == nil || c.Outcome != "": // so that a link cannot fill the log with refusals
		return View{}, ErrTaken
	}
	return s.do(ctx, token, f, domain.ReplyToDispute{Dispute: f.payout.Dispute, Payout: f.payout.No, Text: text})
}

// caseOf returns the latest case in which the customer has complained, or nil.
func (s *Service) caseOf(ctx context.Context, f *found) (*Case, error) {
	if f.payout.Disputes == 0 {
		return nil, nil
	}
	c, err := s.o.Case(ctx, f.merchant, f.payout.No)
	if errors.Is(err, records.ErrNoDispute) {
		return nil, nil
	}
	if err != nil {
		return nil, errors.Join(ErrUnavailable, err)
	}
	out := customerCopy(&c)
	if s.o.Files == nil {
		return out, nil
	}
	out.Files, err = s.filesOf(ctx, f, c.ID)
	out.CanAttach = out.Outcome == "" && len(out.Files) < domain.MaxAttachments
	return out, err
}

func customerCopy(c *records.Case) *Case {
	amount := func(minor int64, known bool) *domain.Money {
		if !known {
			return nil
		}
		return &domain.Money{Minor: minor, Currency: domain.Currency(c.Currency)}
	}
	out := &Case{AnswerBy: c.AnswerBy.Time(), Outcome: c.Outcome, Reason: c.Reason, FollowUp: amount(c.FollowUpAmount.V, c.FollowUpAmount.Valid)}
	statements := 0
	for _, e := range c.Entries {
		if e.Side == domain.SideCustomer && e.Type != "opened" {
			statements++
		}
		switch {
		case e.Internal != 0, e.Type == "resolved":
		case e.Type == "follow_up_returned":
			out.FollowUpReturned = true
		case e.Type == "follow_up_paid":
			out.FollowUpReturned = false
		case e.Text != "" || e.Amount.Valid:
			out.Messages = append(out.Messages, Message{Side: e.Side, At: e.At.Time(), Text: e.Text, Claimed: amount(e.Amount.V, e.Amount.Valid)})
		}
		if e.Internal == 0 && out.Kind == "" {
			out.Kind = e.Kind
		}
	}
	out.CanReply = c.Outcome == "" && statements < domain.MaxDisputeReplies
	return out
}
