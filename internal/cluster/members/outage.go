package members

import (
	"context"
	"slices"
	"time"
)

// ElectionGrace is how long an event store may be silent before that counts as an outage.
// JetStream needs up to 11 seconds to replace its leader, and KurrentDB up to 13.
const ElectionGrace = 15 * time.Second

// CutOff reports whether requests are better sent to another node. It is Lost, except during the
// first ElectionGrace of an outage that stops every node: no other could do better.
func (g *Group) CutOff() bool {
	if g == nil {
		return false
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	mayBeElection := g.allStalled && time.Since(g.renewed) < ElectionGrace
	return g.lost() && !mayBeElection
}

// compareWithPeers finds out, after a failed renewal, whether the other nodes fail too. Nodes
// notice the start and the end of an election at different times, so a few beats prove nothing.
func (g *Group) compareWithPeers(ctx context.Context) {
	peers, err := g.readPeers(ctx)
	g.mu.Lock()
	defer g.mu.Unlock()
	overtaken := slices.ContainsFunc(peers, func(e Entry) bool { return g.unseenBeats(e) >= beatsLost })
	g.allStalled = err == nil && !overtaken
}

// HasPeers reports whether another node is running. Unlike Live, it includes one that has joined
// since this node's last renewal.
func (g *Group) HasPeers(ctx context.Context) bool {
	if g == nil {
		return false
	}
	peers, err := g.readPeers(ctx)
	g.mu.Lock()
	defer g.mu.Unlock()
	if err != nil {
		return len(g.live) > 1
	}
	return slices.ContainsFunc(peers, func(e Entry) bool { return g.unseenBeats(e) > 0 || slices.Contains(g.live, e.Member) })
}

// readPeers returns the entries of the other nodes, without renewing this node's.
func (g *Group) readPeers(ctx context.Context) ([]Entry, error) {
	ctx, cancel := context.WithTimeout(ctx, g.o.Every)
	defer cancel()
	all, err := g.o.Board.Renew(ctx, Member{ID: g.o.Me.ID, Observer: true})
	return slices.DeleteFunc(all, func(e Entry) bool { return e.ID == g.o.Me.ID }), err
}

// unseenBeats counts a peer's renewals since this node's last one. It needs the lock.
func (g *Group) unseenBeats(e Entry) int64 {
	seen := g.seen[e.ID].Beat
	if e.Beat < seen { // the peer has restarted
		return e.Beat
	}
	return e.Beat - seen
}
