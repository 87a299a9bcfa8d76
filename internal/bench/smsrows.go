package bench

import (
	"context"
	"errors"
	"fmt"
)

// measureSMSDisk weighs payouts that are confirmed by SMS. Each merchant has one
// phone, so the phones' streams are as many as the merchants'.
func measureSMSDisk(ctx context.Context, e *Env) ([]Row, error) {
	payouts, merchants := e.Size.Of(1_000, 6_000, 30_000, 200_000), e.Size.Of(5, 100, 100, 1_000)
	dir, err := e.Sub("ledger")
	if err != nil {
		return nil, err
	}
	r, err := OpenRig(ctx, RigOptions{Dir: dir, Merchants: merchants, SMS: true, SegmentBytes: segmentBytes(e.Size)})
	if err != nil {
		return nil, err
	}
	err = NewPayouts(r, Many, merchants, fillers).Fill(ctx, payouts, func(done int) {
		e.Say("filling a ledger: %d of %d payouts with SMS", done, payouts)
	})
	if err = errors.Join(err, r.Close()); err != nil {
		return nil, err
	}
	cost, err := measureDisk(ctx, dir, payouts, EventsOfSMSPayout)
	if err != nil {
		return nil, err
	}
	row, err := e.Once(Row{
		Name: "disk_bytes_per_sms_payout", Unit: "bytes", Goal: AtMost(goalDiskSMS),
		What: fmt.Sprintf("a payout with SMS from request to paid, %d events, one of them in the phone's stream", EventsOfSMSPayout),
		Size: fmt.Sprintf("%d payouts of %d merchants", payouts, merchants), Note: cost.String(),
	}, Round{Ours: cost.total()})
	return []Row{row}, err
}
