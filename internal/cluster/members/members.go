// Package members knows which nodes of a ledger are at work, and which of them should do what.
//
// Each node renews its entry on a board that all of them see. Whose entry has not changed for a
// while, by the clock of who looks, is gone: no two clocks are ever compared. What a node should
// do follows from the names of those who are there (rendezvous hashing), so all come to the same
// answer, and when one goes only its own things change hands.
//
// For some seconds two may think that something is theirs. So nothing may depend on it but speed:
// whatever is given out here must do no harm when it is done twice.
package members

import (
	"context"
	"hash/fnv"
	"io"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

// Member is a node.
type Member struct {
	ID      string
	Address string // where the others reach it, "" if they can't
	Level   int    // of its release: see domain.Level
	// Standby says that the node can do only part of the work: it gets some only while no other
	// node can do all of it.
	Standby bool
	// Observer says that the node can do no work at all: it reads the board, and is not on it.
	Observer bool
}

// Entry is a member as the board has it. Beat changes each time that it is renewed.
type Entry struct {
	Member
	Beat int64
}

// Board is what all nodes see. Its methods may be called concurrently.
type Board interface {
	// Renew changes the beat of a member's entry, unless it is an observer, and returns all entries.
	Renew(ctx context.Context, me Member) ([]Entry, error)
	// Remove takes entries away, if they still have that beat.
	Remove(ctx context.Context, all ...Entry) error
}

const (
	// DefaultEvery is the time between two renewals.
	DefaultEvery = time.Second
	// beatsLost is how many may fail to come before a member counts as gone: a database that takes
	// over, or a process that the machine holds up, needs some seconds.
	beatsLost = 4
	// beatsKept is when others take the entry of one that is gone off the board.
	beatsKept = 600
	// beatsSettle is how long one waits with what another node gives up: that one may be late to
	// learn of it.
	beatsSettle = 2
)

// Options are the parts of a Group. Board and Me are required.
type Options struct {
	Board Board
	Me    Member
	// Fit is why this node can do nothing now, such as that the log is out of its reach: it does not
	// renew its entry then, and others do its work. Default: it always can.
	Fit func(context.Context) error
	// Standby is asked before each renewal; see Member. Default: never.
	Standby func() bool
	Every   time.Duration // default DefaultEvery
	Log     *slog.Logger  // default: none
}

// Group are the nodes of a ledger, as one of them sees them. Its methods may be called
// concurrently, also on a nil *Group, which is a node that is alone.
type Group struct {
	o Options

	mu      sync.Mutex
	seen    map[string]sight
	live    []Member  // in order of their ids; this one is among them
	renewed time.Time // when this node's entry was, last

	allStalled bool // the last renewal failed, and the board shows no node that does better

	joined time.Time
	left   map[Member]time.Time // when each was first missing from the board; see Recent

	preferred map[string]string // see Prefer
}

type sight struct {
	Entry
	at time.Time // when it had changed
}

// Join puts the node on the board. It fails if the board can't be reached.
func Join(ctx context.Context, o Options) (*Group, error) {
	if o.Every <= 0 {
		o.Every = DefaultEvery
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	g := &Group{o: o, seen: map[string]sight{}, live: []Member{o.Me}, preferred: map[string]string{}, joined: time.Now(), left: map[Member]time.Time{}}
	return g, g.renewWithin(ctx, joinTimeout)
}

// joinTimeout is far longer than a renewal's, because a failure ends the start, and a starting machine is busy.
const joinTimeout = 30 * time.Second

// Run renews the entry until ctx ends, and takes it away then.
func (g *Group) Run(ctx context.Context) error {
	for range clock.Ticks(ctx, g.o.Every) {
		if err := g.renew(ctx); err != nil && ctx.Err() == nil {
			g.o.Log.Debug("cluster: cannot renew this node's membership", "error", err)
			g.compareWithPeers(ctx)
		}
	}
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), g.o.Every)
	defer cancel()
	g.mu.Lock()
	mine := g.seen[g.o.Me.ID].Entry
	g.mu.Unlock()
	_ = g.o.Board.Remove(limited, mine) // else the others find out
	return ctx.Err()
}

func (g *Group) renew(ctx context.Context) error { return g.renewWithin(ctx, beatsLost*g.o.Every/2) }

func (g *Group) renewWithin(ctx context.Context, timeout time.Duration) error {
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if g.o.Fit != nil {
		if err := g.o.Fit(limited); err != nil {
			return err
		}
	}
	me := g.o.Me
	me.Standby = g.o.Standby != nil && g.o.Standby()
	began := time.Now()
	all, err := g.o.Board.Renew(limited, me)
	if err != nil {
		return err
	}
	if old := g.look(all, began); len(old) > 0 {
		return g.o.Board.Remove(limited, old...)
	}
	return nil
}

// look notes what the board has, and returns entries that nobody needs.
func (g *Group) look(all []Entry, now time.Time) (old []Entry) {
	g.mu.Lock()
	defer g.mu.Unlock()
	missed := now.Sub(g.renewed) // nobody could be seen meanwhile
	if g.renewed.IsZero() || missed < beatsLost*g.o.Every {
		missed = 0
	}
	seen := map[string]sight{}
	var live []Member
	for _, e := range all {
		if g.o.Me.Observer && e.ID == g.o.Me.ID { // left by an earlier run
			continue
		}
		s, known := g.seen[e.ID]
		if !known || s.Beat != e.Beat {
			s = sight{e, now}
		} else {
			s.at = s.at.Add(missed)
		}
		seen[e.ID] = s
		switch silent := now.Sub(s.at); {
		case silent < beatsLost*g.o.Every || e.ID == g.o.Me.ID:
			live = append(live, e.Member)
		case silent > beatsKept*g.o.Every:
			old = append(old, e)
		}
	}
	slices.SortFunc(live, func(a, b Member) int { return strings.Compare(a.ID, b.ID) })
	if !slices.Equal(live, g.live) {
		names := make([]string, len(live))
		for i, m := range live {
			names[i] = m.ID
		}
		g.o.Log.Info("cluster: active nodes", "nodes", names)
	}
	g.noteLeft(seen, now)
	g.seen, g.live, g.renewed = seen, live, now
	g.allStalled = false
	return old
}

// noteLeft remembers the nodes that have removed their entry, or come back with another release.
// It needs the lock.
func (g *Group) noteLeft(seen map[string]sight, now time.Time) {
	maps.DeleteFunc(g.left, func(_ Member, at time.Time) bool { return now.Sub(at) >= beatsLost*g.o.Every })
	for _, m := range g.live {
		s, there := seen[m.ID]
		if !there || s.Level != m.Level {
			g.left[m] = now
		}
	}
}

// lost tells whether others may take this node for gone. It needs the lock.
func (g *Group) lost() bool { return time.Since(g.renewed) > beatsLost*g.o.Every }

// Lost tells whether this node could not renew its entry for so long that others take it for gone.
func (g *Group) Lost() bool {
	if g == nil {
		return false
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.lost()
}

// Me is this node.
func (g *Group) Me() Member {
	if g == nil {
		return Member{}
	}
	return g.o.Me
}

// Live returns the running nodes, including this one unless it is an observer.
func (g *Group) Live() []Member {
	if g == nil {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.live)
}

// Recent is Live, and the nodes that have stopped cleanly but would still be live had they been
// killed: they may be restarting.
func (g *Group) Recent() []Member {
	if g == nil {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.AppendSeq(slices.Clone(g.live), maps.Keys(g.left))
}

// JustJoined reports whether Recent may lack a node that stopped before this one joined.
func (g *Group) JustJoined() bool {
	if g == nil {
		return false
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.renewed.Sub(g.joined) < beatsLost*g.o.Every
}

// Of is the node that should do something. One that others may take for gone, because it could
// not renew its entry, gets nothing.
func (g *Group) Of(what string) Member {
	if g == nil {
		return Member{}
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	lost := len(g.live) > 1 && g.lost()
	var first Member
	var most uint64
	for _, m := range g.live {
		if lost && m.ID == g.o.Me.ID {
			continue
		}
		if m.ID == g.preferred[what] {
			return m
		}
		w := weigh(m.ID, what)
		if first.ID == "" || first.Standby && !m.Standby || first.Standby == m.Standby && w >= most {
			first, most = m, w
		}
	}
	return first
}

// Prefer gives something to a node for as long as that runs. Every node must be told the same.
func (g *Group) Prefer(what, id string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.preferred[what] = id
}

// Relieved tells whether this node is on standby and others do its work.
func (g *Group) Relieved() bool {
	live := g.Live()
	return slices.ContainsFunc(live, func(m Member) bool { return m.Standby && m.ID == g.o.Me.ID }) &&
		slices.ContainsFunc(live, func(m Member) bool { return !m.Standby })
}

// weigh is how much a node is for something: the same on all nodes.
func weigh(id, what string) uint64 {
	h := fnv.New64a()
	_, _ = io.WriteString(h, id+"\x00"+what) // it never fails
	x := h.Sum64()
	x ^= x >> 33 // FNV's last bytes change little above
	x *= 0xff51afd7ed558ccd
	x ^= x >> 33
	x *= 0xc4ceb9fe1a85ec53
	return x ^ x>>33
}

// Mine tells whether this node should do something.
func (g *Group) Mine(what string) bool { return g == nil || g.Of(what).ID == g.o.Me.ID }

// Only is run for as long as it is this node's turn, and standBy, which may be nil, for as long as
// it is another's. What either returns before that ends it all.
func (g *Group) Only(what string, run, standBy func(context.Context) error) func(context.Context) error {
	if g == nil {
		return run
	}
	if standBy == nil {
		standBy = func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
	}
	return func(ctx context.Context) error {
		for first := true; ctx.Err() == nil; first = false {
			do, mine := standBy, g.Mine(what) && !(first && len(g.Live()) > 1) // another may have it still
			if mine {
				do = run
			}
			turn, end := context.WithCancel(ctx)
			go func() {
				defer end()
				g.until(turn, what, !mine)
			}()
			err := do(turn)
			over := turn.Err() != nil
			end()
			if !over {
				return err
			}
		}
		return ctx.Err()
	}
}

// until waits until something is this node's, or no longer. It takes its time with what a node
// gives up that is still at work.
func (g *Group) until(ctx context.Context, what string, mine bool) {
	before := g.Of(what)
	var since time.Time
	for range clock.Ticks(ctx, g.o.Every/4) {
		now := g.Of(what)
		if (now.ID == g.o.Me.ID) != mine {
			before, since = now, time.Time{}
			continue
		}
		if since.IsZero() {
			since = time.Now()
		}
		if !mine || !slices.Contains(g.Live(), before) || time.Since(since) >= beatsSettle*g.o.Every {
			return
		}
	}
}
