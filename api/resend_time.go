package api

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// resendAt is when the rules next allow a new code for a payout; nil if no wait applies. It comes
// from a dry run, so that it is the time which the decision uses.
func (s *Server) resendAt(ctx context.Context, merchant, payout, requester string) *time.Time {
	receipt, err := s.o.Ledger.Check(ctx, ledger.Request{Merchant: merchant, Key: workflow.DryKey, Actor: domain.ParseActor(requester), Command: domain.ResendSMS{Payout: payout}})
	if err != nil || receipt.Refusal() == nil { // a payout stays readable while commands are unavailable
		return nil
	}
	var at time.Time
	for _, f := range receipt.Refusal().Failures {
		if f.ResetsAt.After(at) {
			at = f.ResetsAt
		}
	}
	return moment(at)
}
