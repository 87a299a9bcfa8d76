// Package webhooks tells merchants' own programs what happens to them: each event of the
// merchant's stream, as the CloudEvent that package bus makes of it, in a POST that is signed
// as Standard Webhooks have it.
//
// The log is the queue. A webhook is a place in its merchant's stream, which moves on when
// the receiver has taken an event; so nothing is lost by a crash, nothing grows in memory
// while a receiver is away, and events can be sent again from any place. A crash may send an
// event twice, under the same webhook-id.
//
// The merchant "" stands for all merchants, including those that register later.
package webhooks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/projections"
)

const (
	// KeyPurpose names the key that secrets are sealed with, for Ring.Derive of package
	// identity: whoever opens the same file derives the same key.
	KeyPurpose = "webhooks"
	// MaxEach bounds a merchant's webhooks: one for each of its programs.
	MaxEach = 20
	// maxAll bounds those of a ledger, which are kept in memory with a kilobyte each.
	maxAll = 10_000
	// Overlap is how long the secret before the last one signs too.
	Overlap = 24 * time.Hour
	// Timeout of a delivery: Standard Webhooks recommend 15 to 30 seconds.
	Timeout = 20 * time.Second
	// atOnce bounds deliveries under way. A receiver that answers slowly has one.
	atOnce = 256
)

// Errors; wrapped with what was being done.
var (
	ErrUnknown = errors.New("webhook not found")
	ErrTaken   = errors.New("a webhook with this URL already exists")
	ErrFull    = fmt.Errorf("limit of %d webhooks per merchant reached", MaxEach)
	ErrInvalid = errors.New("invalid webhook")
	errAll     = fmt.Errorf("limit of %d webhooks per ledger reached", maxAll)
)

// State says whether a webhook is at work.
type State string

// States of a webhook. One that has ended goes on when somebody replays or changes it.
const (
	Active   State = "active"
	Retrying State = "retrying" // the receiver did not take an event, and gets it again
	Gone     State = "gone"     // the receiver answered 410: it wants no more
	Stopped  State = "stopped"  // it took nothing for days, or its creator has no access left
)

// Webhook is who is told what.
type Webhook struct {
	ID        string
	Merchant  string
	Address   string
	Types     []string // such as PayoutPaid; none: all
	CreatedAt time.Time

	State   State
	Why     string    // of the last event that was not taken
	Next    int64     // revision of the next event in the merchant's stream
	RetryAt time.Time // while State is Retrying
	Aside   int       // events that it refused, while it took later ones: they are tried again
}

// Delivery is one try to hand over an event.
type Delivery struct {
	Event    string // its id, which is the webhook-id
	Type     string
	Position eventstore.Position
	Revision int64
	At       time.Time
	Took     time.Duration
	Try      int    // from 1
	Status   int    // of HTTP; 0: there was no answer
	Error    string // "": it was taken
}

// Options are the parts of a Sender. Those without a remark are required.
type Options struct {
	Store eventstore.Store
	File  string // that keeps the webhooks, in SQLite; ":memory:" for tests
	// Shared keeps them instead of a file, for several nodes. One of them at a time should run a
	// Sender; the others manage the same webhooks.
	Shared *pgsql.Shared
	Key    []byte         // 32 bytes, that secrets are sealed with
	Guard  *callout.Guard // says who may be called; default the public internet alone
	Clock  clock.Clock    // default the machine's
	Log    *slog.Logger   // default none
	// Views speed up finding the request of a payout. Optional: the log is searched.
	Views *projections.DB
	// Client calls; default the guard's.
	Client *http.Client
	// ClaimURL derives the claim link with a number, and ClaimAddress is the only endpoint URL that
	// receives links. Default: none does.
	ClaimURL     func(merchant, payout string, number int) string
	ClaimAddress string
	// AccessEnded reports whether a Wanted.Creator has no access left to a merchant, which stops its webhook.
	// Default: none is stopped for that.
	AccessEnded func(ctx context.Context, creator, merchant string) (bool, error)
}

// Sender keeps webhooks, and sends while it runs. Its methods may be called concurrently.
type Sender struct {
	o         Options
	table     kept
	seal      sealer
	payouts   *published.Describer
	restores  epochs.List
	slots     chan struct{}
	laneSlots chan struct{}
	first     chan struct{} // has a value when there may be a first webhook
	work      sync.WaitGroup

	turn    sync.Mutex   // of who changes webhooks, or reads what other nodes have changed; before mu
	state   string       // of the table, when all were read last
	mu      sync.RWMutex // before a hook's own
	life    context.Context
	hooks   map[string]*hook
	streams map[string][]*hook
}

// hook is a webhook with its place in the stream.
type hook struct {
	id, merchant, stream string
	created              time.Time

	mu      sync.Mutex
	address string
	types   []string
	secrets secrets
	place   place
	saved   int64 // place.Next as the file has it
	version int64 // that another node can tell a change by
	epoch   int   // grows when somebody sets the place: what is under way then counts no more
	working bool  // a goroutine is at it
	news    bool  // something came since that goroutine looked
	removed bool
	alarm   *time.Timer
}

// Open opens the file of webhooks, or begins it. Nobody is called before Run.
func Open(ctx context.Context, o Options) (*Sender, error) {
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Guard == nil {
		o.Guard = &callout.Guard{}
	}
	if o.Client == nil {
		o.Client = o.Guard.Client(Timeout)
	}
	seal, err := newSealer(o.Key)
	if err != nil {
		return nil, fmt.Errorf("open webhooks: %w", err)
	}
	restores, err := epochs.ForConsumers(ctx, o.Store)
	if err != nil {
		return nil, fmt.Errorf("open webhooks: %w", err)
	}
	t, err := o.open(ctx)
	if err != nil {
		return nil, fmt.Errorf("open webhooks %s: %w", o.File, err)
	}
	s := &Sender{o: o, table: t, seal: seal, restores: restores, slots: make(chan struct{}, atOnce), first: make(chan struct{}, 1), hooks: map[string]*hook{}, streams: map[string][]*hook{}}
	s.payouts, s.laneSlots = published.New(o.Store, o.Views), make(chan struct{}, lanesAtOnce)
	all, err := t.all(ctx, "")
	if err != nil {
		return nil, fmt.Errorf("open webhooks %s: %w", o.File, errors.Join(err, t.close()))
	}
	for _, h := range all {
		s.add(h)
	}
	return s, nil
}

func (o *Options) open(ctx context.Context) (kept, error) {
	if o.Shared != nil {
		return openShared(ctx, o.Shared)
	}
	t, err := openTable(ctx, o.File)
	if err != nil {
		return nil, err
	}
	return t, nil
}

// Close closes the file. Run must have ended.
func (s *Sender) Close() error { return s.table.close() }

// add puts a webhook where it is found. It needs the lock, or nobody else.
func (s *Sender) add(h *hook) {
	h.stream = domain.MerchantStream(h.source())
	s.hooks[h.id] = h
	s.streams[h.stream] = append(s.streams[h.stream], h)
	select {
	case s.first <- struct{}{}:
	default:
	}
}

// find is a merchant's webhook.
func (s *Sender) find(merchant, id string) (*hook, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if h := s.hooks[id]; h != nil && h.merchant == merchant && !h.isLane() {
		return h, nil
	}
	return nil, ErrUnknown
}

// List are a merchant's webhooks, the oldest first.
func (s *Sender) List(merchant string) []Webhook {
	s.look(merchant)
	s.mu.RLock()
	endpoints := s.endpoints(merchant)
	s.mu.RUnlock()
	var all []Webhook
	for _, h := range endpoints {
		all = append(all, s.status(h))
	}
	slices.SortStableFunc(all, func(a, b Webhook) int { return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(a.ID, b.ID)) })
	return all
}

// CountByState returns how many webhooks of all merchants are in each state, as far as this
// Sender knows: that is current only where it runs.
func (s *Sender) CountByState() map[State]int {
	s.mu.RLock()
	endpoints := s.allEndpoints()
	s.mu.RUnlock()
	counts := map[State]int{Active: 0, Retrying: 0, Gone: 0, Stopped: 0}
	for _, h := range endpoints {
		counts[s.status(h).State]++
	}
	return counts
}

// allEndpoints needs s.mu.
func (s *Sender) allEndpoints() []*hook {
	return slices.DeleteFunc(slices.Collect(maps.Values(s.hooks)), (*hook).isLane)
}

// Get is one of them.
func (s *Sender) Get(merchant, id string) (Webhook, error) {
	s.look(merchant)
	h, err := s.find(merchant, id)
	if err != nil {
		return Webhook{}, err
	}
	return s.status(h), nil
}

func (h *hook) tell() Webhook {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.describe()
}

// describe is tell for a caller that holds h.mu.
func (h *hook) describe() Webhook {
	w := Webhook{
		ID: h.id, Merchant: h.merchant, Address: h.address, Types: h.types, CreatedAt: h.created,
		State: cmp.Or(h.place.Ended, Active), Why: h.place.Why, Next: h.place.Next, Aside: len(h.place.Aside),
	}
	if w.State == Active && h.place.Tries > 0 {
		w.State, w.RetryAt = Retrying, h.place.Due
	}
	return w
}
