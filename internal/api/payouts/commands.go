package payouts

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

type checkInput struct {
	route.OfMerchant
	Range bool `query:"range" doc:"Also return how large the request could be, if the caller may retrieve limits"`
	Body  types.PayoutRequest
}

// payoutRoutes are the commands about payouts.
func (s *Handlers) payoutRoutes() {
	route.AddDirect[types.PayoutRequest, types.PayoutReceipt](s.router, huma.Operation{
		OperationID: "request-payout", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts",
		Summary: "Request a payout", Tags: []string{"payouts"}, DefaultStatus: http.StatusCreated,
		Description: "Checks all rules at once. Returns either a payout with its amount on hold, or a refusal that lists every failed rule. Both results are recorded. " +
			"A request whose order field names another customer or account than the stored order gets 422 ORDER_CONFLICT. " +
			"One whose order_no lacks the # or the zeros of a stored order, and that names no customer, gets 422 ORDER_AMBIGUOUS. Those two are not recorded, and leave the key unused.",
		Errors: []int{http.StatusConflict, http.StatusUnprocessableEntity},
	}, s.requestPayout)
	route.Add(s.router, huma.Operation{
		OperationID: "check-payout", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:check",
		Summary: "Check a payout request (dry run)", Tags: []string{"payouts"},
		Description: "Makes the same decision as request-payout on the current state, without recording anything. It also lists the earlier payouts that the request may relate to.",
		Errors:      []int{http.StatusUnprocessableEntity},
	}, func(ctx context.Context, c *route.Call, in *checkInput) (*route.Written[types.PayoutReceipt], error) {
		r, err := s.Prepare(ctx, c, workflow.DryKey, &in.Body)
		if err != nil {
			return nil, err
		}
		receipt, err := s.Ledger.Check(ctx, r)
		if err != nil {
			return nil, err
		}
		if receipt.Refusal() != nil {
			p := s.Refusal(ctx, c, r, receipt)
			p.PayoutNo = "" // there is none
			return nil, p
		}
		out, err := s.payoutAnswer(ctx, http.StatusOK, "", receipt)
		if err != nil {
			return nil, err
		}
		out.Body.DryRun = true
		if !c.FromConsole() { // its form has asked
			out.Body.EarlierPayouts, err = s.Unanswered(ctx, c, r, nil)
		}
		if err != nil {
			return nil, err
		}
		out.Body.Payee, out.Body.PayeeOrigin, err = s.requestedPayee(ctx, c.Merchant, r.Command, receipt.Events)
		if err != nil || !in.Range || !c.May("get-payout-limits") {
			return out, err
		}
		out.Body.Range, err = s.rangeOf(ctx, c, &in.Body)
		if err != nil {
			return nil, err
		}
		out.Body.OtherCustomers, err = s.customersAtAccount(ctx, c, r.Command)
		return out, err
	})
	s.payoutVerb("confirm", "Confirm a payout with its verification code", "Each wrong code uses an attempt; the code is locked when none remain. An expired, locked or used code is reported without being compared.",
		confirmPayout)
	s.payoutVerb("resend", "Resend a payout's verification code", "Sends a new code and invalidates the previous one.", func(no string, _ types.Deed) domain.Command { return domain.ResendSMS{Payout: no} })
	s.togetherRoutes()
	s.limitRoutes()
	s.payoutVerb("approve", "Approve a payout that exceeds its limits", "The approver must not be the requester, unless the policy's owner_self_approval applies. If the code came first, approving pays.", func(no string, d types.Deed) domain.Command {
		return domain.ApprovePayout{Payout: no, Why: d.Why, Figures: d.Figures}
	})
	s.payoutVerb("reject", "Reject a payout that is awaiting approval", "", func(no string, d types.Deed) domain.Command { return domain.RejectPayout{Payout: no, Why: d.Why} })
	s.payoutVerb("cancel", "Cancel a payout that has not been submitted", "", func(no string, d types.Deed) domain.Command {
		return domain.CancelPayout{Payout: no, Why: d.Why, StillUnpaid: d.StillUnpaid, Others: payoutNumbers(domain.Each(d.Others))}
	})
}

func (s *Handlers) requestPayout(ctx context.Context, c *route.Call, in *route.ChangeInput[types.PayoutRequest], room []byte) (*route.Written[[]byte], error) {
	r, err := s.Prepare(ctx, c, in.Key, &in.Body)
	if err != nil {
		return nil, err
	}
	receipt, err := s.Issue(ctx, c, r)
	if err != nil {
		return nil, err
	}
	body, err := s.payoutReceipt(ctx, c, receipt.Payout(), &receipt)
	if err != nil {
		return nil, err
	}
	return route.Respond(http.StatusCreated, receipt, appendReceipt(room, &body, &receipt)), nil
}

func confirmPayout(no string, d types.Deed) domain.Command {
	return domain.ConfirmSMS{Payout: no, Code: d.Code}
}

// payoutVerb registers POST …/payouts/{payout}:verb.
func (s *Handlers) payoutVerb(verb, summary, description string, command func(no string, d types.Deed) domain.Command) {
	route.Add(s.router, huma.Operation{
		OperationID: verb + "-payout", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}:" + verb,
		Summary: summary, Description: description, Tags: []string{"payouts"},
		Errors: []int{http.StatusConflict, http.StatusUnprocessableEntity},
	}, func(ctx context.Context, c *route.Call, in *route.PayoutChange[*types.Deed]) (*route.Written[types.PayoutReceipt], error) {
		no := strings.ToUpper(in.Payout)
		var deed types.Deed
		if in.Body != nil {
			deed = *in.Body
		}
		if verb == "confirm" && deed.Code == "" && in.Key != "" { // the ledger says that the key is missing
			return nil, route.BadRequest("body.code", "the verification code is required")
		}
		complete, err := s.withCaller(ctx, c, command(no, deed))
		if err != nil {
			return nil, err
		}
		receipt, err := s.Do(ctx, c, in.Key, complete)
		if err != nil {
			return nil, err
		}
		return s.payoutAnswer(ctx, http.StatusOK, no, receipt)
	})
}

// payoutAnswer makes the answer to a command about a payout, from its events alone.
func (s *Handlers) payoutAnswer(ctx context.Context, status int, no string, receipt ledger.Receipt) (*route.Written[types.PayoutReceipt], error) {
	body, err := s.payoutReceipt(ctx, route.CallOf(ctx), no, &receipt)
	if err != nil {
		return nil, err
	}
	body.Events = route.Events(receipt)
	return route.Respond(status, receipt, body), nil
}

// livemode goes by the position of the response, so that a test's stored response stays that of a test.
func (s *Handlers) livemode(ctx context.Context, merchant string, receipt *ledger.Receipt) (bool, error) {
	if receipt.Position == 0 { // a dry run, or nothing has changed
		return s.PaysRealMoney(merchant), nil
	}
	return s.Modes.PayoutLive(ctx, merchant, "", receipt.Position)
}

// payoutReceipt is the body of that answer, but for the events themselves.
func (s *Handlers) payoutReceipt(ctx context.Context, c *route.Call, no string, receipt *ledger.Receipt) (types.PayoutReceipt, error) {
	body := types.PayoutReceipt{
		PayoutNo: no, EffectiveAt: receipt.EffectiveAt, Position: int64(receipt.Position), Revision: receipt.Last,
		Clearance: s.clearanceIn(ctx, c, receipt.Events), RefundOpen: s.refundOpen(ctx, c.Merchant, receipt.Events),
	}
	live, err := s.livemode(ctx, c.Merchant, receipt)
	if err != nil {
		return body, err
	}
	body.Livemode = &live
	var phone string
	var confirmed []string
	for _, e := range receipt.Events {
		switch e := e.(type) {
		case domain.PayoutRequested:
			body.Status, body.Money, body.OrderNo, body.Reason = string(domain.Requested), route.WireMoney(e.Money), e.OrderNo, e.Reason
		case domain.SMSChallengeIssued:
			body.Status, body.ExpiresAt, phone = string(domain.AwaitingSMS), route.OptionalTime(e.ExpiresAt), e.Phone
			if e.First == "" {
				body.Unsent = s.unsentIn(ctx, c, receipt, e)
				body.Warnings = unsentWarnings(body.Unsent)
			}
			if e.Total != nil {
				body.Money, body.Payouts = route.WireMoney(*e.Total), append([]string{e.Payout}, domain.Each(e.Others)...)
			}
		case domain.ApprovalRequested:
			if no == "" || e.Payout == no { // payouts that share a code may go different ways
				body.Status, body.ExpiresAt = string(domain.AwaitingApproval), route.OptionalTime(e.ExpiresAt)
			}
		case domain.PayoutAuthorized:
			if no == "" || e.Payout == no {
				body.Status = string(domain.Authorized)
			}
			confirmed = append(confirmed, e.Payout)
		case domain.ClaimOpened:
			body.ExpiresAt = route.OptionalTime(e.ExpiresAt)
		case domain.ClaimAccepted: // the approval of a claim
			body.Status = string(domain.Authorized)
		case domain.PayoutPaid: // the retry of a lost payout
			body.Status = string(domain.Paid)
		case domain.PayoutCancelled:
			body.Status = string(domain.Cancelled)
		case domain.PayoutRejected:
			if e.Payout == no { // a payment also stops a waiting replacement
				body.Status = string(domain.Rejected)
			}
		}
	}
	if len(confirmed) > 1 {
		body.Payouts = confirmed
	}
	body.Phone, err = s.Privacy.Masked(ctx, receipt.Merchant, vault.Phone, phone)
	return body, err
}
