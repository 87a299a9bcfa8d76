package kurrent

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// defaultPatience bounds what a call waits for a server, whatever its context allows: a
	// cluster needs some seconds to agree on another leader.
	defaultPatience = 15 * time.Second
	// DefaultName begins the names of the ledger's streams where the address has no other.
	DefaultName = "amends"
	// maxAppendBytes is the default MaxAppendSize of servers up to 25.0, less some room for what
	// they count besides the events.
	maxAppendBytes = 1<<20 - 16<<10
)

// Options say where the events are.
type Options struct {
	// Address is kurrentdb://USER:PASSWORD@HOST:2113 (or esdb://), or several hosts with commas
	// between them, with the official clients' settings: ?tls=false, ?tlsVerifyCert=false, and
	// others. A path names the ledger, where a server has several: kurrentdb://HOST:2113/NAME.
	Address string
	// CA is a PEM file with the authorities whose certificates count; "" for the system's.
	CA string
	// Patience bounds what a call waits for a server.
	Patience time.Duration
}

// Store is a ledger's log in KurrentDB.
type Store struct {
	o       Options
	prefix  string // of the names of its streams
	remote  *remote
	heads   *heads
	ids     *distant.IDs
	gaps    *gaps
	recent  *recent
	salvage *salvage
	// foreign has the names of streams under the prefix that belong to other applications.
	foreign   *nameSet
	retention *retention

	life *distant.Life
}

var _ eventstore.Store = (*Store)(nil)

// Open connects to the log. A server has no need to be told of a new one. It fails within
// seconds if no server can be reached, and at once if the settings, the permissions or the
// server's version are wrong.
func Open(ctx context.Context, o Options) (*Store, error) {
	if o.Patience <= 0 {
		o.Patience = defaultPatience
	}
	address, name, err := split(o.Address)
	if err != nil {
		return nil, err
	}
	r, err := newRemote(address, name, o.CA)
	if err != nil {
		return nil, err
	}
	s := &Store{
		o: o, prefix: name + "-", remote: r, heads: newHeads(), ids: distant.NewIDs(), life: distant.NewLife(),
		gaps: newGaps(name), recent: &recent{timeout: arrivalTimeout, maxLag: maxLag}, foreign: new(nameSet), salvage: newSalvage(),
		retention: &retention{changes: map[string]change{}, missed: endOfAll},
	}
	first, cancel := context.WithTimeout(ctx, openPatience)
	defer cancel()
	if _, _, err = s.recordAt(first, endOfAll); err == nil {
		err = s.loadGaps(first)
	}
	if err != nil {
		s.Close()
		return nil, fmt.Errorf("open %s: %w", Shown(o.Address), err)
	}
	return s, nil
}

// openPatience bounds the first connection.
const openPatience = 8 * time.Second

// passing tells whether an error may be over soon.
func passing(err error) bool {
	return errors.Is(err, errNotSent) || errors.Is(err, errNoAnswer)
}

// patiently asks a question that changes nothing until it is answered.
func (s *Store) patiently(ctx context.Context, ask func(context.Context) error) error {
	return s.life.Patiently(ctx, s.o.Patience, passing, ask)
}

// Caps implements eventstore.Store.
func (s *Store) Caps() eventstore.Caps {
	return eventstore.Caps{
		Engine: "kurrent", Durability: "a write is acknowledged when a majority of the servers has synced it to disk, unless a server sets UnsafeDisableFlushToDisk",
		MaxWriteBytes: maxAppendBytes, PositionStep: usualBytes, Shared: true,
	}
}

// usualBytes is about what a ledger's event takes in the server's log.
const usualBytes = 1000

// Head implements eventstore.Store.
func (s *Store) Head(ctx context.Context, stream string) (int64, error) {
	if eventstore.ValidateStream(stream) != nil {
		return -1, s.life.Open(ctx)
	}
	head := int64(-1)
	err := s.readStream(ctx, stream, -1, eventstore.ReadOptions{Backwards: true, Limit: 1}, func(r eventstore.Recorded) bool {
		head = r.Revision
		return false
	})
	if err != nil {
		return -1, fmt.Errorf("head of %s: %w", stream, err)
	}
	s.heads.learn(stream, head)
	return head, nil
}

// Close implements eventstore.Store.
func (s *Store) Close() error {
	s.life.End(func() {
		s.saveGaps(context.Background(), 0)
		s.remote.close()
	})
	return nil
}
