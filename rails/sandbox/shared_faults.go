package sandbox

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/rails"
)

// Standing orders and silences of a Shared; see Bank for what the methods mean.
const sharedFaultTables = `CREATE TABLE IF NOT EXISTS ~demo_rail_faults (
	no        bigserial PRIMARY KEY,
	reference text NOT NULL,
	merchant  text NOT NULL,
	amount    bigint NOT NULL, -- minor units
	currency  text NOT NULL,
	times     integer NOT NULL CHECK (times > 0),
	kind      smallint NOT NULL,
	code      text NOT NULL,
	why       text NOT NULL,
	silent    boolean NOT NULL
);
CREATE TABLE IF NOT EXISTS ~demo_rail_silent (reference text COLLATE "C" PRIMARY KEY)`

// faultsLock is held by whoever changes the standing orders.
const faultsLock = "demo rail faults"

var _ rails.Canceller = (*Shared)(nil)

func standingIn(ctx context.Context, l pgsql.Look) (all []Standing, err error) {
	var s Standing
	err = l.Each(ctx, []any{&s.No, &s.Reference, &s.Merchant, &s.Money.Minor, &s.Money.Currency, &s.Times, &s.Fault.Kind, &s.Fault.Code, &s.Fault.Why, &s.Silent},
		func() error { all = append(all, s); return nil },
		`SELECT no, reference, merchant, amount, currency, times, kind, code, why, silent FROM ~demo_rail_faults ORDER BY no`)
	return all, err
}

// takeFault uses the first standing order that fits a payment, once. Without one it takes no lock.
func takeFault(ctx context.Context, l pgsql.Look, p *rails.Payment) (Fault, error) {
	fits := func(s Standing) bool { return s.fits(p) }
	all, err := standingIn(ctx, l)
	if err != nil || !slices.ContainsFunc(all, fits) {
		return Fault{}, err
	}
	if err := l.Lock(ctx, faultsLock); err != nil {
		return Fault{}, err
	}
	all, err = standingIn(ctx, l)
	i := slices.IndexFunc(all, fits)
	if err != nil || i < 0 {
		return Fault{}, err
	}
	s, use := all[i], `UPDATE ~demo_rail_faults SET times = times - 1 WHERE no = $1`
	if s.Times == 1 {
		use = `DELETE FROM ~demo_rail_faults WHERE no = $1`
	}
	if _, err = l.Exec(ctx, use, s.No); err == nil && s.Silent {
		_, err = l.Exec(ctx, `INSERT INTO ~demo_rail_silent (reference) VALUES ($1) ON CONFLICT DO NOTHING`, p.Reference)
	}
	return s.Fault, err
}

// Order stores a standing order for all nodes, behind those that are there.
func (s *Shared) Order(ctx context.Context, order Standing) (Standing, error) {
	if err := order.check(); err != nil {
		return order, err
	}
	err := s.db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, faultsLock); err != nil {
			return err
		}
		stored, err := l.One(ctx, []any{&order.No}, `INSERT INTO ~demo_rail_faults (reference, merchant, amount, currency, times, kind, code, why, silent)
			SELECT $1, $2, $3, $4, $5, $6, $7, $8, $9 WHERE (SELECT count(*) FROM ~demo_rail_faults) < $10 RETURNING no`,
			order.Reference, order.Merchant, order.Money.Minor, string(order.Money.Currency), order.Times,
			int(order.Fault.Kind), order.Fault.Code, order.Fault.Why, order.Silent, maxStanding)
		if err == nil && !stored {
			err = fmt.Errorf("the limit of %d is reached", maxStanding)
		}
		return err
	})
	if err != nil {
		return order, fmt.Errorf("inject a fault: %w", err)
	}
	return order, nil
}

// Orders lists the standing orders, and the references that the rail is silent about.
func (s *Shared) Orders(ctx context.Context) (standing []Standing, silent []string, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
		if standing, err = standingIn(ctx, l); err != nil {
			return err
		}
		var reference string
		silent = nil
		return l.Each(ctx, []any{&reference}, func() error { silent = append(silent, reference); return nil },
			`SELECT reference FROM ~demo_rail_silent ORDER BY reference`)
	})
	if err != nil {
		return nil, nil, fmt.Errorf("list injected faults: %w", err)
	}
	return standing, silent, nil
}

// Clear deletes all standing orders and ends every silence.
func (s *Shared) Clear(ctx context.Context) error {
	_, err := s.exec(ctx, "clear injected faults", `DELETE FROM ~demo_rail_faults; DELETE FROM ~demo_rail_silent`)
	return err
}

// Speak ends the silence about a payment, and reports whether there was one.
func (s *Shared) Speak(ctx context.Context, reference string) (bool, error) {
	return s.exec(ctx, "unsilence "+reference, `DELETE FROM ~demo_rail_silent WHERE reference = $1`, reference)
}

// Settle decides a pending payment, and reports whether there was one.
func (s *Shared) Settle(ctx context.Context, reference string, paid bool) (bool, error) {
	state, code := settled(paid)
	return s.exec(ctx, "settle "+reference, `UPDATE ~demo_rail SET state = $2, why = CASE code WHEN $4 THEN '' ELSE why END, code = $3
		WHERE reference = $1 AND state = 'pending'`, reference, state, code, asked)
}

// Cancel implements rails.Canceller.
func (s *Shared) Cancel(ctx context.Context, reference string) error {
	was, err := s.exec(ctx, "cancel "+reference, `UPDATE ~demo_rail SET `+setCancelled+` WHERE reference = $1 AND state = 'pending' AND code = $2`, reference, asked)
	if err == nil && !was {
		return errNoneAsked
	}
	return err
}

// exec runs a statement, and reports whether it changed a row.
func (s *Shared) exec(ctx context.Context, action, statement string, args ...any) (bool, error) {
	var rows int64
	if err := s.db.Tx(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
		rows, err = l.Exec(ctx, statement, args...)
		return err
	}); err != nil {
		return false, fmt.Errorf("%s: %w", action, err)
	}
	return rows > 0, nil
}
