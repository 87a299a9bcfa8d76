package recovery

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// A closing keeps the ledger from sending a payout again, or listing it. What it means depends on
// whether the payout's outcome came before or after it, so a recovery keeps that order.

// noteEnd remembers a surviving event by which a payout ended with its customer unpaid.
func (r *run) noteEnd(no string, money domain.Money, revision int64) {
	r.failed[no] = money
	r.noteListed(no, revision)
}

// noteListed remembers a surviving event that made a payout's customer unpaid.
func (r *run) noteListed(no string, revision int64) {
	r.endedAt[no] = max(r.endedAt[no], revision)
}

// closeBeforeOutcomes repeats the closings of payouts that had not ended in the gap by then, or ended again.
func (r *run) closeBeforeOutcomes(ctx context.Context) error { return r.repeatClosings(ctx, false) }

// closeAfterOutcomes repeats the others.
func (r *run) closeAfterOutcomes(ctx context.Context) error { return r.repeatClosings(ctx, true) }

func (r *run) repeatClosings(ctx context.Context, afterOutcomes bool) error {
	for _, e := range r.lost {
		closed, ok := e.event.(domain.UnpaidClosed)
		if !ok || closed.Arrived {
			continue
		}
		endedAt, ended := r.endedAt[closed.Payout]
		followsEnd := ended && endedAt < e.revision
		if followsEnd != afterOutcomes {
			continue
		}
		no, err := r.payoutToClose(ctx, closed.Payout)
		if err != nil {
			return err
		}
		err = r.repeat(Action{Action: actionClosed, Merchant: e.merchant, Subject: no}, func() (client.Answer[types.Changed], error) {
			m := r.o.Ledger.Merchant(e.merchant)
			answer, err := m.CloseUnpaid(ctx, []string{no}, closed.Why, asOwner, client.WithKey("recover:"+e.id+":"+no))
			if p, ok := errors.AsType[*types.Problem](err); ok && p.Replayed { // this run may have booked or cancelled the payout
				return m.CloseUnpaid(ctx, []string{no}, closed.Why, asOwner)
			}
			return answer, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// payoutToClose leads from a replacement that the log has lost to the payout that it replaced.
func (r *run) payoutToClose(ctx context.Context, no string) (string, error) {
	for range domain.MaxChain {
		if r.replaces[no] == "" || r.booked[no] {
			break
		}
		known, err := r.session.FindPayout(ctx, no)
		if err != nil || known != nil {
			return no, err
		}
		no = r.replaces[no]
	}
	return no, nil
}
