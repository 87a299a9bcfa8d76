package bench

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// Phase is a part of a start.
type Phase struct {
	Name string
	Took time.Duration
	CPU  time.Duration
}

// Start is how long it took until a ledger that was there before answered.
type Start struct {
	Events int64 // in the log
	Phases []Phase
}

// Ready is how long it was until commands were taken.
func (s Start) Ready() (d time.Duration) {
	for _, p := range s.Phases {
		if p.Name != firstCommand {
			d += p.Took
		}
	}
	return d
}

// FirstCommand is how long the first command of the merchant took then: its state
// comes from its snapshot and the events behind it.
func (s Start) FirstCommand() (d time.Duration) {
	for _, p := range s.Phases {
		if p.Name == firstCommand {
			d += p.Took
		}
	}
	return d
}

const firstCommand = "first command"

// MeasureStart opens the ledger that a rig has left in dir, part by part, lets its
// first merchant answer a command, and returns the rig. Whether the files are in the
// cache of the operating system is up to the caller.
func MeasureStart(ctx context.Context, dir string) (*Rig, Start, error) {
	r, s := &Rig{agents: []domain.Actor{{Role: domain.RoleAgent, ID: AgentName(0)}}}, Start{} // who every merchant has
	var err error
	phase := func(name string, f func() error) {
		if err != nil {
			return
		}
		began, cpu := time.Now(), CPUTime()
		if err = f(); err != nil {
			err = fmt.Errorf("measure start: %s: %w", name, err)
		}
		s.Phases = append(s.Phases, Phase{name, time.Since(began), CPUTime() - cpu})
	}
	phase("log", func() (err error) {
		r.Store, err = segment.Open(ctx, segment.Options{Dir: filepath.Join(dir, "log"), MustExist: true})
		return err
	})
	phase("key index", func() (err error) {
		r.keys, err = keyindex.Open(keyindex.Options{FS: vfs.OS, Dir: filepath.Join(dir, "keys")})
		return err
	})
	phase("snapshots", func() (err error) {
		r.snapshots, err = snapshot.Open(snapshot.Options{FS: vfs.OS, Dir: filepath.Join(dir, "snapshots"), Shape: domain.Shape()})
		return err
	})
	phase("ledger", func() (err error) {
		r.Ledger, err = ledger.Open(ctx, ledger.Options{
			Store: r.Store, Keys: r.keys, Snapshots: r.snapshots, Codes: oneCode{}, Clock: clock.Real{},
			FingerprintKey: []byte("a key of thirty-two bytes, or so"),
		})
		return err
	})
	phase(firstCommand, func() error {
		return r.View(ctx, MerchantName(0), func(*domain.Merchant) {})
	})
	if err == nil {
		var tail uint64
		if p, e := r.Store.Tail(ctx); e == nil {
			tail = uint64(p)
		}
		s.Events = int64(tail)
		return r, s, nil
	}
	r.Close()
	return nil, s, err
}
