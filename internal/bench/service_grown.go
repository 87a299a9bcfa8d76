package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
)

// grownWallets share the payouts of a ledger that grows.
const grownWallets = 10

// grownPayouts is how many there are before it is measured: of four events each, so ten
// million in a full run.
func grownPayouts(s Size) int64 { return int64(s.Of(100, 10_000, 500_000, 2_500_000)) }

// grown asks the service for payouts until its ledger is large, and then compares it with one of
// a ledger that has none.
func (s *serviceAtWork) grown(ctx context.Context, program string) (row Row, err error) {
	wallets := min(s.wallets, grownWallets)
	for s.payouts < grownPayouts(s.e.Size) {
		s.e.Say("service_grown: %d of %d payouts", s.payouts, grownPayouts(s.e.Size))
		if _, err := s.ask(ctx, wallets, 0); err != nil {
			return row, err
		}
	}
	small := &Service{Home: filepath.Join(s.e.Dir, "small")}
	if err := small.prepare(ctx, wallets); err != nil {
		return row, err
	}
	if err := small.Start(ctx, program); err != nil {
		return row, errors.Join(err, small.Stop())
	}
	defer func() { err = errors.Join(err, small.Stop()) }()
	if _, err := small.Run(ctx, Load{For: serviceTime(s.e.Size), Merchants: wallets}); err != nil { // it warms up
		return row, err
	}
	return s.e.Row(ctx, Row{
		Name: "service_grown", Unit: "payouts/s", Goal: RatioAtLeast(goalGrowth),
		What:    serviceWhat + fmt.Sprintf("of %d merchants, round-robin, on a large ledger", wallets),
		Against: "the same on an empty ledger", Size: fmt.Sprintf("%s; %d existing payouts", s.size, s.payouts),
	}, func(i int) (Round, error) {
		return compare(i,
			func() (Result, error) {
				r, err := s.ask(ctx, wallets, 0)
				return r.Result, err
			},
			func() (Result, error) {
				r, err := small.Run(ctx, Load{For: serviceTime(s.e.Size), Merchants: wallets})
				return r.Result, err
			})
	})
}
