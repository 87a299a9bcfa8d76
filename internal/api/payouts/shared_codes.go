package payouts

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout/batch"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/ledger"
)

// togetherRoutes are the commands about one code for several payouts.
func (s *Handlers) togetherRoutes() {
	s.payoutsVerb("resend", "Send one verification code for multiple payouts", "Counts as one message toward the phone's daily SMS limit. Invalidates the earlier codes of these payouts.",
		func(all []string, _ string) domain.Command {
			return domain.ResendSMS{Payout: all[0], Payouts: domain.Several(all)}
		})
	s.payoutsVerb("confirm", "Confirm multiple payouts with one verification code", "The code must have been issued for exactly these payouts. If any of them has changed since, the code is invalid; request a new one.",
		func(all []string, code string) domain.Command {
			return domain.ConfirmSMS{Payout: all[0], Payouts: domain.Several(all), Code: code}
		})
}

// payoutsVerb registers POST …/payouts:verb.
func (s *Handlers) payoutsVerb(verb, summary, description string, command func(all []string, code string) domain.Command) {
	route.Add(s.router, huma.Operation{
		OperationID: verb + "-payouts", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:" + verb,
		Summary: summary, Description: description, Tags: []string{"payouts"},
		Errors: []int{http.StatusConflict, http.StatusUnprocessableEntity, http.StatusInsufficientStorage},
	}, func(ctx context.Context, c *route.Call, in *route.ChangeInput[types.PayoutsCode]) (*route.Written[types.PayoutReceipt], error) {
		all := make([]string, len(in.Body.Payouts))
		for i, no := range in.Body.Payouts {
			all[i] = strings.ToUpper(strings.TrimSpace(no))
		}
		complete, err := s.withCaller(ctx, c, command(all, in.Body.Code))
		if err != nil {
			return nil, err
		}
		receipt, err := s.Do(ctx, c, in.Key, complete)
		if err != nil {
			return nil, err
		}
		return s.payoutAnswer(ctx, http.StatusOK, all[0], receipt)
	})
}

// unsent tells why the code of a challenge will not come; nil if nothing is known to hold
// it back. The command was accepted, so no look that fails makes it a failure.
func (s *Handlers) unsent(ctx context.Context, c *route.Call, merchant string, issued domain.SMSChallengeIssued) *types.Unsent {
	if s.NextSend == nil {
		return nil
	}
	at, err := s.NextSend(ctx, merchant, issued)
	return s.unsentUntil(ctx, c, merchant, at, err)
}

// unsentIn is unsent for the answer to a command, which a repeat has to get again.
func (s *Handlers) unsentIn(ctx context.Context, c *route.Call, receipt *ledger.Receipt, issued domain.SMSChallengeIssued) *types.Unsent {
	switch stored := receipt.Position > 0; { // a dry run has no position
	case stored && s.SendVerdict != nil:
		at, err := s.SendVerdict(ctx, receipt.Merchant, issued)
		return s.unsentUntil(ctx, c, receipt.Merchant, at, err)
	case receipt.Repeated:
		return nil
	}
	return s.unsent(ctx, c, receipt.Merchant, issued)
}

// unsentWarnings puts a code that will not come where programs look after a successful response.
func unsentWarnings(u *types.Unsent) []string {
	if u == nil {
		return nil
	}
	return []string{types.WarningCodeNotSent}
}

// unsentUntil describes a phone that gets no message before a time; nil if there is no such time.
func (s *Handlers) unsentUntil(ctx context.Context, c *route.Call, merchant string, at time.Time, err error) *types.Unsent {
	if err != nil || at.IsZero() {
		return nil
	}
	return s.heldBack(ctx, c, merchant, domain.Failure{Rule: domain.RuleSMSLimitExceeded, Name: "phone", Unit: domain.UnitSends, Asked: "1", ResetsAt: at})
}

// heldBack puts into words why no code is on its way.
func (s *Handlers) heldBack(ctx context.Context, c *route.Call, merchant string, f domain.Failure) *types.Unsent {
	words := explain.Failure(c.Lang, f, explain.Context{Merchant: merchant, Zone: s.Zone(ctx, merchant), HTTP: c.FromProgram()})
	return &types.Unsent{Code: string(f.Rule), Detail: words.What, Hint: words.Try, RetryAt: route.OptionalTime(f.ResetsAt)}
}

// codeOf is the code that a payout of a batch waited for when the batch was first answered.
type codeOf struct {
	challenge string
	unsent    *types.Unsent
	position  eventstore.Position // from which on the payout waits for it
}

// codesOf returns the code of each row that awaits one, by payout. It reads only the answers
// to the rows and to their codes, so a repeated batch gets the same.
func (s *Handlers) codesOf(ctx context.Context, c *route.Call, results, codes []ledger.Result) map[string]codeOf {
	out := map[string]codeOf{}
	add := func(receipt *ledger.Receipt) {
		var unsent *types.Unsent
		for _, e := range receipt.Events {
			e, ok := e.(domain.SMSChallengeIssued)
			if !ok {
				continue
			}
			if e.First == "" { // it comes before those that share its code
				unsent = s.unsentIn(ctx, c, receipt, e)
			}
			if _, known := out[e.Payout]; !known {
				out[e.Payout] = codeOf{e.Challenge, unsent, receipt.Position}
			}
		}
	}
	var none codeOf // of rows that got no code
	for i := range codes {
		switch receipt := &codes[i].Receipt; {
		case codes[i].Err != nil:
			none.unsent = &types.Unsent{Code: "BUSY", Detail: "the verification code could not be requested", Hint: "resend the batch with the same idempotency keys"}
		case receipt.Refusal() != nil:
			none = codeOf{unsent: s.heldBack(ctx, c, c.Merchant, receipt.Refusal().Failures[0]), position: receipt.Position}
		default:
			add(receipt)
		}
	}
	for i := range results {
		if !batch.AwaitsCode(results[i]) {
			continue
		}
		receipt := &results[i].Receipt
		add(receipt) // a row whose key a single request used first has its code among its own events
		if _, known := out[receipt.Payout()]; !known {
			out[receipt.Payout()] = none
		}
	}
	return out
}
