package recovery

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// Ledger is the part of the API that a recovery calls. *client.Client implements it.
type Ledger interface {
	Recovery(context.Context, ...client.Option) (types.Recovery, error)
	ResumeLedger(context.Context, types.Resumption, ...client.Option) (types.Recovery, error)
	Sandbox(context.Context, ...client.Option) (types.Sandbox, error)
	Caller(context.Context, ...client.Option) (types.Caller, error)
	Events(context.Context, client.EventFilter, ...client.Option) iter.Seq2[types.Event, error]
	Merchants(context.Context, ...client.Option) iter.Seq2[types.Balance, error]
	Merchant(id string) client.Merchant
	AllMerchants() client.Merchant
	OpenUnassignedBreak(context.Context, types.UnassignedBreak, ...client.Option) (client.Answer[types.Changed], error)
	CloseUnassignedBreak(context.Context, string, types.BreakClose, ...client.Option) (client.Answer[types.Changed], error)
}

// unsubmitted are the states in which a rail can have paid a payout only in the lost part of the log.
var unsubmitted = []string{string(domain.Requested), string(domain.AwaitingSMS), string(domain.AwaitingApproval), string(domain.Authorized)}

// unsubmitted lists those payouts as of now, including this run's changes.
func (r *run) unsubmitted(ctx context.Context) (all []types.Payout, err error) {
	if err := r.catchUp(ctx); err != nil {
		return nil, err
	}
	for p, err := range r.o.Ledger.AllMerchants().Payouts(ctx, client.PayoutFilter{Statuses: unsubmitted}, r.session.Fresh) {
		if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
}

// catchUp makes the following queries wait for this run's changes.
func (r *run) catchUp(ctx context.Context) error {
	who, err := r.o.Ledger.Caller(ctx)
	r.session.Fresh = client.MinPosition(who.Position)
	return err
}

// eachEvent visits the events of some types in all streams, whatever --merchant says.
func (r *run) eachEvent(ctx context.Context, fn func(merchant string, e domain.Event, of *types.Event), names ...string) error {
	for e, err := range r.o.Ledger.Events(ctx, client.EventFilter{Types: names}) {
		if err != nil {
			return err
		}
		merchant, _ := domain.MerchantOfStream(e.Stream)
		for _, decoded := range decodeKnown([]types.Event{e}) {
			fn(merchant, decoded, &e)
		}
	}
	return nil
}

// decodeKnown decodes events, and skips those of a type that only a later release knows.
func decodeKnown(all []types.Event) (events []domain.Event) {
	for _, e := range all {
		if decoded, err := domain.Decode(e.Type, e.Version, e.Data); err == nil {
			events = append(events, decoded)
		}
	}
	return events
}

func timeOf(t *time.Time) time.Time { return *cmp.Or(t, new(time.Time)) }

// rejection is the ledger's reason for rejecting a request; "" if err is nil or a failure, which ends the run.
func rejection(err error) string {
	if p, ok := errors.AsType[*types.Problem](err); ok && p.Status >= 400 && p.Status < 500 {
		return strings.TrimSpace(p.Code + ": " + p.Detail)
	}
	return ""
}
