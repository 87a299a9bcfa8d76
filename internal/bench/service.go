package bench

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// Goals for the whole service.
const (
	goalServiceHot  = 7_000 // payouts a second of one wallet
	goalServiceMany = 6_000 // of 1,000 wallets
	goalServiceCPU  = 200   // microseconds of the server's a payout
	goalServiceLag  = 250   // milliseconds that views are behind under load
	goalServiceP99  = 5     // milliseconds at half of the most
	goalServiceDisk = 1_100 // bytes a payout, views included
	goalGrowth      = 0.8   // of the rate of an empty ledger
)

const serviceWallets = 1_000

// serviceTime is how long payouts are asked for in a round: five of a usual run are a minute.
// A round ends when all is caught up, which must not be most of it.
func serviceTime(s Size) time.Duration {
	return time.Duration(s.Of(60, 400, 12_000, 20_000)) * time.Millisecond
}

// serviceRows measure amends serve as a user starts it: a process of its own, with the sandbox
// rail, all views, and an event feed that nobody reads.
var serviceRows = []string{
	"service_hot", "service_many", "service_cpu_us", "service_view_lag_ms", "service_half_p99_ms", "service_grown", "service_disk_bytes",
}

// serviceAtWork is a service that is measured.
type serviceAtWork struct {
	*Service
	e       *Env
	wallets int
	size    string
	payouts int64 // that it was asked for
}

func measureService(ctx context.Context, e *Env) (rows []Row, err error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	if !strings.HasPrefix(filepath.Base(program), "amends") {
		for _, name := range serviceRows {
			if e.Wants(name) {
				e.Skip(name, "this benchmark starts amends serve, and the running program is not amends")
			}
		}
		return nil, nil
	}
	// The service is there all the time and has its memory. A host that lends memory takes back
	// what a round gives back, and while it does so, two seconds later, the disk stands still for
	// a quarter of one.
	e.lend = func(int64) {}
	s := &serviceAtWork{
		Service: &Service{Home: filepath.Join(e.Dir, "home")}, e: e, wallets: e.Size.Of(2, serviceWallets, serviceWallets, serviceWallets),
		size: fmt.Sprintf("%d connections, rounds of %s plus the time to catch up", httpConnections, serviceTime(e.Size)),
	}
	if err := s.prepare(ctx, s.wallets); err != nil {
		return nil, err
	}
	if err := s.Start(ctx, program); err != nil {
		return nil, errors.Join(err, s.Stop())
	}
	defer func() { err = errors.Join(err, s.Stop()) }()
	before, err := weigh(s.Home)
	if err != nil {
		return nil, err
	}
	if _, err := s.ask(ctx, 1, 0); err != nil { // it warms up
		return nil, err
	}
	hot, err := s.hot(ctx)
	if err != nil {
		return nil, err
	}
	rows = wanted(e, hot)
	if e.Wants("service_many") {
		many, err := s.many(ctx)
		if err != nil {
			return nil, err
		}
		rows = append(rows, many)
	}
	if e.Wants("service_half_p99_ms") {
		half, err := s.half(ctx, hot[0].Ours/2)
		if err != nil {
			return nil, err
		}
		rows = append(rows, half)
	}
	if e.Wants("service_grown") {
		grown, err := s.grown(ctx, program)
		if err != nil {
			return nil, err
		}
		rows = append(rows, grown)
	}
	if e.Wants("service_disk_bytes") {
		if err := s.Stop(); err != nil {
			return nil, err
		}
		return s.disk(ctx, e, rows, before, s.payouts)
	}
	return rows, nil
}

// ask is run for a round's time.
func (s *serviceAtWork) ask(ctx context.Context, shops int, perSecond float64) (Served, error) {
	r, err := s.Run(ctx, Load{For: serviceTime(s.e.Size), Merchants: shops, PerSecond: perSecond})
	s.payouts += r.Acks
	return r, err
}

const serviceWhat = "end-to-end payouts (requested, paid and in all views) of amends serve with the sandbox rail and no NATS consumer, "

// hot measures one merchant's payouts.
func (s *serviceAtWork) hot(ctx context.Context) ([]Row, error) {
	row := Row{Name: "service_hot", Unit: "payouts/s", Goal: AtLeast(goalServiceHot), What: serviceWhat + "of one merchant", Size: s.size}
	worst := Served{}
	rows, err := s.e.Rows(ctx, []Row{
		row,
		{Name: "service_cpu_us", Unit: "µs", Goal: AtMost(goalServiceCPU), What: "server CPU time per payout", Size: s.size},
		{
			Name: "service_view_lag_ms", Unit: "ms", Goal: AtMost(goalServiceLag), Size: s.size,
			What: "maximum view lag in the last second of the service_hot load",
		},
	}, func(int) ([]Round, error) {
		r, err := s.ask(ctx, 1, 0)
		worst.Lag, worst.Open = max(worst.Lag, r.Lag), max(worst.Open, r.Open)
		cpu := microseconds(r.CPUPerAck())
		return []Round{{Ours: r.PerSecond(), OursCPU: cpu}, {Ours: cpu}, {Ours: milliseconds(r.Lag)}}, err
	})
	if err != nil {
		return nil, err
	}
	rows[2].Note = fmt.Sprintf("%.0f ms in the worst round, with %.0f payouts accepted but not yet paid", milliseconds(worst.Lag), worst.Open)
	return rows, nil
}

func (s *serviceAtWork) many(ctx context.Context) (Row, error) {
	lag := time.Duration(0)
	row, err := s.e.Row(ctx, Row{
		Name: "service_many", Unit: "payouts/s", Goal: AtLeast(goalServiceMany), What: serviceWhat + fmt.Sprintf("of %d merchants, round-robin", s.wallets), Size: s.size,
	}, func(int) (Round, error) {
		r, err := s.ask(ctx, s.wallets, 0)
		lag = max(lag, r.Lag)
		return Round{Ours: r.PerSecond(), OursCPU: microseconds(r.CPUPerAck())}, err
	})
	row.Note = fmt.Sprintf("maximum view lag was %.0f ms when the load ended", milliseconds(lag))
	return row, err
}

// disk weighs what the service has left: log, keys and snapshots as measureDisk does, and of
// everything else what came on.
func (s *Service) disk(ctx context.Context, e *Env, rows []Row, before, payouts int64) ([]Row, error) {
	const events = 4 // of a payout without SMS
	core, err := measureDisk(ctx, s.Home, int(payouts), events)
	if err != nil {
		e.Skip("service_disk_bytes", err.Error())
		return rows, nil
	}
	after, err := weigh(s.Home)
	if err != nil {
		return nil, err
	}
	rest := float64(after-before) / float64(max(1, payouts))
	row, err := e.Once(Row{
		Name: "service_disk_bytes", Unit: "bytes", Goal: AtMost(goalServiceDisk),
		What: "disk usage per payout in the data directory, including views and vault", Size: fmt.Sprint(payouts, " payouts"),
		Note: fmt.Sprintf("views, vault and the sandbox rail's book %.0f; %s", rest, core),
	}, Round{Ours: core.total() + rest})
	return append(rows, row), err
}

// weigh is how many bytes a ledger's files have, but for those that measureDisk looks at.
func weigh(home string) (total int64, err error) {
	err = filepath.WalkDir(home, func(name string, d fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist): // it was replaced just now
			return nil
		case err != nil:
			return err
		case d.IsDir() && filepath.Dir(name) == home && slices.Contains([]string{"log", "keys", "snapshots"}, d.Name()):
			return filepath.SkipDir
		case d.IsDir():
			return nil
		}
		info, err := d.Info()
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err == nil {
			total += info.Size()
		}
		return err
	})
	return total, err
}
