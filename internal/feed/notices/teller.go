package notices

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/text/explain"
)

const (
	// together is how long notices of a kind are collected for one message.
	together = time.Minute
	// quiet is the least time between two messages about an outage, which produces new
	// notices for as long as it lasts.
	quiet = 30 * time.Minute
	// look is how often a teller looks whether something is to be done.
	look = time.Second
	// placeEvery is after how many looks a place without news is saved: the log behind it is
	// read again after a crash.
	placeEvery = 60
	// maxLines bounds what a message names; it counts the others. Of maxKept it is known whether
	// they are still so when the message goes out.
	maxLines, maxKept = 10, 200
	// retryFirst and retryMax bound the pause before a message is sent again. What happens
	// meanwhile becomes part of it.
	retryFirst, retryMax = 10 * time.Second, 30 * time.Minute
	// maxAsked bounds the merchants whose balance is to be looked at. The log waits when there
	// are more.
	maxAsked = 10_000
)

// Options say who is told what. Those without a remark are required.
type Options struct {
	Name    string
	Channel Channel
	Store   eventstore.Store
	Keeper  follow.Keeper
	Moves   *moves.Table // optional
	// View shows a merchant as it stands, with a payout if one is named; see ledger.Ledger.
	View func(ctx context.Context, merchant string, payouts []string, look func(*domain.Merchant)) error

	Merchants []string                  // none: all
	About     []string                  // kinds; none: all
	Low       map[domain.Currency]int64 // in minor units, below which a balance is low; none: nobody is told
	Language  explain.Lang
	Console   string       // the address of the web pages, such as https://ledger.example/console; "": no links
	Log       *slog.Logger // default none
	Clock     clock.Clock  // default the machine's
}

// Teller follows the log, and tells one channel. What it has not told yet is in its checkpoint,
// so that a crash loses no notice; it may repeat the last one.
type Teller struct {
	o      Options
	cursor consumer.Cursor

	mu    sync.Mutex
	room  sync.Cond
	state state
	dirty bool                // there is news that the checkpoint does not have
	saved eventstore.Position // as the checkpoint has it
}

// state is what the checkpoint has.
type state struct {
	Position eventstore.Position `json:"position"`
	Last     moves.Bookmark      `json:"last,omitzero"`    // to resume after: no event of interest is between it and Position
	Groups   map[string]*group   `json:"groups,omitempty"` // by kind
	Ask      map[string]bool     `json:"ask,omitempty"`    // merchants whose balance may have become low
	Low      map[string]bool     `json:"low,omitempty"`    // merchants that were told of

	Unknown []watched            `json:"unknown,omitempty"`
	Quiet   map[string]time.Time `json:"quiet,omitempty"` // by kind, until when no message is sent
}

// newState has all maps, because a checkpoint omits the empty ones.
func newState() state {
	return state{
		Groups: map[string]*group{}, Ask: map[string]bool{}, Low: map[string]bool{},
		Quiet: map[string]time.Time{},
	}
}

// Bookmark returns the event to resume after. Earlier releases stored only Position.
func (s *state) Bookmark() moves.Bookmark {
	return cmp.Or(s.Last, moves.Bookmark{Position: s.Position})
}

// group are notices of a kind that become one message.
type group struct {
	Count    int       `json:"count"`
	Lines    []string  `json:"lines"`
	Of       []about   `json:"of,omitempty"`       // what each line is about
	Merchant string    `json:"merchant,omitempty"` // of all of them; "" if there are several
	Payout   string    `json:"payout,omitempty"`   // of the only one
	Due      time.Time `json:"due"`
	Tries    int       `json:"tries,omitempty"`
}

// New is a teller that is ready to Run.
func New(o Options) *Teller {
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if len(o.About) == 0 {
		o.About = Kinds()
	}
	t := &Teller{o: o, cursor: consumer.Cursor{Store: o.Store, Keeper: o.Keeper, Moves: o.Moves}}
	t.room.L = &t.mu
	return t
}

// Run tells until ctx ends or the log closes. A channel that takes nothing is tried again.
func (t *Teller) Run(ctx context.Context) error {
	return consumer.Runner{Name: t.o.Name, First: retryFirst, Max: retryMax, Failed: func(err error) {
		t.o.Log.Warn("notifications: interrupted; resuming from the log", "channel", t.o.Name, "error", err)
	}}.Run(ctx, t.run)
}

func (t *Teller) run(ctx context.Context) error {
	if err := t.restore(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	var telling sync.WaitGroup
	telling.Go(func() { t.tellLoop(ctx) })
	defer telling.Wait()
	defer cancel()
	defer context.AfterFunc(ctx, t.room.Broadcast)()
	if !slices.ContainsFunc(t.o.About, isEventKind) { // nothing in the log is of interest
		<-ctx.Done()
		return ctx.Err()
	}
	types := slices.Concat(domain.EffectUnpaid.Types(), eventtypes.Of(
		domain.ApprovalRequested{}, domain.BreakOpened{}, domain.PayoutReturned{}, domain.PayoutReminded{},
		domain.DisputeOpened{}, domain.DisputeJoined{}, domain.DisputeReminded{}, domain.DisputeResolved{}, domain.DeliveryChanged{}, domain.PayoutVoided{},
	))
	if slices.Contains(t.o.About, Unknown) {
		types = append(types, domain.TypeName(domain.PayoutOutcomeUnknown{}))
	}
	if slices.Contains(t.o.About, Retrying) {
		types = append(types, eventtypes.Of(domain.TransferRefused{}, domain.PayeeAsked{})...)
	}
	if t.watchesLow() {
		types = append(types, eventtypes.Of(
			domain.PayoutRequested{}, domain.WalletDebited{}, domain.TopUpReversed{}, domain.WalletAdjusted{}, domain.WalletCredited{},
			domain.ArrearsRecorded{}, domain.PayoutPaid{},
		)...)
	}
	return t.o.Store.Subscribe(ctx, t.state.Position, eventstore.Filter{Types: types}, t.notice)
}

func isEventKind(kind string) bool { return slices.Contains(eventKinds, kind) }

func (t *Teller) watchesLow() bool {
	return len(t.o.Low) > 0 && slices.Contains(t.o.About, Balance)
}

// restore goes on where the last process was. The first one tells of no history.
func (t *Teller) restore(ctx context.Context) error {
	s := newState()
	at, resumed, err := t.cursor.Resume(ctx, &s)
	if err != nil {
		return err
	}
	if !resumed {
		s = newState()
	}
	maps.DeleteFunc(s.Groups, func(kind string, _ *group) bool { return !isEventKind(kind) }) // earlier releases queued conditions here
	s.Last, s.Position = at, at.Position
	t.mu.Lock()
	defer t.mu.Unlock()
	t.state, t.dirty = s, true
	return nil
}

// notice takes what the log says.
func (t *Teller) notice(ctx context.Context, n eventstore.Notice) error {
	kind, line, merchant, of := "", "", "", about{}
	if n.Kind == eventstore.EventNotice {
		merchant, _ = domain.MerchantOfStream(n.Event.Stream) // "" for a break that belongs to no merchant
		if len(t.o.Merchants) == 0 || slices.Contains(t.o.Merchants, merchant) {
			var err error
			if kind, of, line, err = t.read(ctx, merchant, &n.Event); err != nil {
				return err
			}
			line = t.withShopAndOrder(ctx, merchant, of.Payout, line)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	movesMoney := kind == Balance || kind == Failed || kind == Declined
	if movesMoney && t.watchesLow() {
		for len(t.state.Ask) >= maxAsked && !t.state.Ask[merchant] {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			t.room.Wait()
		}
		t.state.Ask[merchant] = true
	}
	if kind == Unknown {
		t.watch(of, line)
	} else if kind != Balance && slices.Contains(t.o.About, topicOf(kind)) {
		t.add(kind, of, line)
	}
	t.dirty = t.dirty || kind != ""
	t.state.Position = max(t.state.Position, n.Position)
	if n.Kind == eventstore.EventNotice {
		t.state.Last = moves.Mark(&n.Event)
	}
	return nil
}

// add makes a notice part of the next message of its kind. It needs the lock.
func (t *Teller) add(kind string, of about, line string) {
	g := t.state.Groups[kind]
	if g != nil && slices.Contains([]string{Failed, Approval, Balance, resumed}, kind) {
		if i := slices.Index(g.Of, of); i >= 0 { // a payout or a shop is listed once, with its latest news
			g.Lines[i] = line
			return
		}
	}
	if g == nil {
		g = &group{Merchant: of.Merchant, Payout: of.Payout, Due: t.o.Clock.Now().Add(together)}
		t.state.Groups[kind] = g
	} else {
		g.Payout = ""
		if g.Merchant != of.Merchant {
			g.Merchant = ""
		}
	}
	if g.Count++; len(g.Lines) < maxKept {
		g.Of = append(g.known(), of)
		g.Lines = append(g.Lines, line)
	}
}

// tellLoop sends what is due, and saves the checkpoint.
func (t *Teller) tellLoop(ctx context.Context) {
	for n := range clock.Ticks(ctx, clock.Recheck(t.o.Clock, look)) {
		if err := t.askBalances(ctx); err != nil && ctx.Err() == nil {
			t.o.Log.Warn("notifications: balance check failed; retrying", "channel", t.o.Name, "error", err)
		}
		t.checkUnknown(ctx)
		for _, kind := range eventKinds {
			t.tell(ctx, kind)
		}
		t.save((n+1)%placeEvery == 0)
	}
	t.save(true)
}

// askBalances looks at merchants whose balance has changed.
func (t *Teller) askBalances(ctx context.Context) error {
	t.mu.Lock()
	asked := slices.Sorted(maps.Keys(t.state.Ask))
	t.state.Ask = map[string]bool{}
	t.room.Broadcast()
	t.mu.Unlock()
	for i, merchant := range asked {
		line, low, err := t.balance(ctx, merchant)
		if err != nil {
			t.mu.Lock()
			for _, m := range asked[i:] {
				t.state.Ask[m] = true
			}
			t.mu.Unlock()
			return err
		}
		t.mu.Lock()
		if low && !t.state.Low[merchant] {
			t.add(Balance, about{Merchant: merchant}, line)
		}
		if low != t.state.Low[merchant] {
			t.dirty = true
			delete(t.state.Low, merchant)
			if low {
				t.state.Low[merchant] = true
			}
		}
		t.mu.Unlock()
	}
	return nil
}

// tell sends the message of a kind, if it is time.
func (t *Teller) tell(ctx context.Context, kind string) {
	t.mu.Lock()
	g := t.state.Groups[kind]
	if g == nil || t.o.Clock.Now().Before(g.Due) || t.o.Clock.Now().Before(t.state.Quiet[kind]) {
		t.mu.Unlock()
		return
	}
	delete(t.state.Groups, kind) // what happens meanwhile is of the next message
	t.mu.Unlock()

	if t.still(ctx, kind, g); g.Count == 0 {
		t.mu.Lock()
		t.dirty = true
		t.mu.Unlock()
		return
	}
	m := t.message(kind, g)
	limited, cancel := context.WithTimeout(ctx, sendTimeout)
	err := t.o.Channel.Send(limited, m)
	cancel()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.dirty = true
	if some, ok := errors.AsType[*Refused](err); ok {
		t.o.Log.Warn("notifications: some recipients were rejected", "channel", t.o.Name, "about", kind, "error", some)
		err = nil
	}
	if err == nil {
		if kind == Unknown || kind == Retrying {
			t.state.Quiet[kind] = t.o.Clock.Now().Add(quiet)
		}
		return
	}
	t.putBack(kind, g)
	if ctx.Err() != nil {
		return
	}
	g.Due = t.o.Clock.Now().Add(backoff.Keyed(kind, g.Tries, retryFirst, retryMax))
	g.Tries++
	t.o.Log.Warn("notifications: delivery failed; retrying", "channel", t.o.Name, "about", kind, "error", err)
}

// putBack makes a message that was not taken one with what has happened since. It needs the lock.
func (t *Teller) putBack(kind string, g *group) {
	if later := t.state.Groups[kind]; later != nil {
		g.Count += later.Count
		more := min(len(later.Lines), maxKept-len(g.Lines))
		g.Of = append(g.known(), later.known()[:more]...)
		g.Lines = append(g.Lines, later.Lines[:more]...)
		if g.Payout = ""; g.Merchant != later.Merchant {
			g.Merchant = ""
		}
	}
	t.state.Groups[kind] = g
}

// save keeps the state, if there is news in it; with place, also where nothing but that has
// changed.
func (t *Teller) save(place bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.dirty && (!place || t.state.Position == t.saved) {
		return
	}
	if t.state.Last.Position != t.state.Position {
		if last, err := moves.MarkAt(context.Background(), t.o.Store, t.state.Position); err == nil { // the older one is as right
			t.state.Last = last
		}
	}
	if err := t.cursor.Save(t.state); err != nil {
		t.o.Log.Warn("notifications: cannot save the delivery position", "channel", t.o.Name, "error", err)
		return
	}
	t.dirty, t.saved = false, t.state.Position
}
