package kurrent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"time"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/gossip"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/serverfeatures"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/shared"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// greetTimeout limits the first request to a server.
	greetTimeout = 3 * time.Second
	// lateVotes is how long the other servers are waited for once one has named a leader.
	lateVotes = 500 * time.Millisecond
	// watchInterval is how often a server with open calls is probed, and how long it has to respond.
	watchInterval = time.Second

	// Stream reads report positions from version 22.6 on.
	minMajor, minMinor = 22, 6
)

// discover connects to the leader: the one that a server named, the only host of the address, or
// the one that most servers of the cluster name.
func (r *remote) discover(ctx context.Context, hint string) (*link, error) {
	if hint != "" {
		// A wrong setting for the leader stays wrong, however often a follower names it.
		if l, err := r.greet(ctx, hint); !passing(err) {
			return l, err
		}
	}
	if len(r.seeds) == 0 {
		return r.greet(ctx, r.single)
	}
	leader, err := r.findLeader(ctx, "")
	if err != nil {
		return nil, err
	}
	return r.greet(ctx, leader)
}

// greet connects to a server and checks its version.
func (r *remote) greet(ctx context.Context, address string) (*link, error) {
	conn, err := grpc.NewClient(address, r.dial...)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errNotSent, err)
	}
	ctx, cancel := context.WithTimeout(r.with(ctx), greetTimeout)
	defer cancel()
	features, err := serverfeatures.NewServerFeaturesClient(conn).GetSupportedMethods(ctx, &shared.Empty{})
	version := features.GetEventStoreServerVersion()
	if status.Code(err) == codes.Unimplemented || tooOld(version) {
		err = fmt.Errorf("the server %s has version %s; upgrade it to KurrentDB or EventStoreDB %d.%d or later: %w",
			address, cmp.Or(version, "21.6 or older, or is not KurrentDB"), minMajor, minMinor, eventstore.ErrInvalid)
	} else if err != nil {
		err = r.diagnose(ctx, address, err)
	}
	if err != nil {
		conn.Close()
		return nil, err
	}
	l := &link{address: address, version: version}
	l.pools[readLane] = []*pooled{{conn: conn}}
	return l, nil
}

// tooOld accepts a version that it cannot parse, and the 0.0.0 of a development build.
func tooOld(version string) bool {
	var major, minor int
	if _, err := fmt.Sscanf(version, "%d.%d", &major, &minor); err != nil || major == 0 {
		return false
	}
	return major < minMajor || major == minMajor && minor < minMinor
}

// findLeader asks all known servers at once, so that a frozen one delays nothing, and counts their
// votes, because a leader that is cut off goes on naming itself. current wins a tie.
func (r *remote) findLeader(ctx context.Context, current string) (string, error) {
	r.mu.Lock()
	servers := slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.seeds, r.members))))
	r.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, greetTimeout)
	defer cancel()
	type vote struct {
		leader string
		err    error
	}
	cast := make(chan vote, len(servers))
	for _, server := range servers {
		go func() {
			leader, err := r.askForLeader(ctx, server)
			cast <- vote{leader, err}
		}()
	}
	votes, best := map[string]int{}, current
	var permanent, transient error
	for range servers {
		switch v := <-cast; {
		case v.err == nil:
			if len(votes) == 0 {
				defer time.AfterFunc(lateVotes, cancel).Stop()
			}
			if votes[v.leader]++; votes[v.leader] > votes[best] || v.leader == current && votes[current] == votes[best] {
				best = v.leader
			}
		case passing(v.err):
			transient = errors.Join(transient, v.err)
		default:
			permanent = v.err
		}
		if 2*votes[best] > len(servers) {
			break
		}
	}
	if len(votes) == 0 {
		return "", cmp.Or(permanent, transient)
	}
	return best, nil
}

func (r *remote) askForLeader(ctx context.Context, server string) (leader string, err error) {
	conn, err := grpc.NewClient(server, r.dial...)
	if err != nil {
		return "", fmt.Errorf("%w: %w", errNotSent, err)
	}
	defer conn.Close()
	info, err := gossip.NewGossipClient(conn).Read(r.with(ctx), &shared.Empty{})
	if err != nil {
		return "", r.diagnose(ctx, server, err)
	}
	var members []string
	for _, m := range info.GetMembers() {
		address := net.JoinHostPort(m.GetHttpEndPoint().GetAddress(), strconv.Itoa(int(m.GetHttpEndPoint().GetPort())))
		members = append(members, address)
		if m.GetIsAlive() && m.GetState() == gossip.MemberInfo_Leader {
			leader = address
		}
	}
	if leader == "" {
		return "", fmt.Errorf("%w: %s reports no leader", errNotSent, server)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.members = members
	return leader, nil
}

// Servers counts the members of the cluster. The address may name only one of them.
func (s *Store) Servers(ctx context.Context) (n int, err error) {
	err = s.patiently(ctx, func(ctx context.Context) error {
		c, err := s.remote.begin(ctx, readLane, "$gossip")
		if err != nil {
			return err
		}
		defer c.end()
		info, err := gossip.NewGossipClient(c.conn).Read(s.remote.with(ctx), &shared.Empty{})
		if err != nil {
			return c.explain(nil, err)
		}
		n = len(info.GetMembers())
		return nil
	})
	return max(n, len(s.remote.seeds)), err
}

// watch drops a link whose server is no longer the leader. Open calls do not notice: a
// subscription stays open on a follower, and a frozen server holds a call until the keepalive fails.
func (r *remote) watch(ctx context.Context, l *link) {
	for range clock.Ticks(ctx, watchInterval) {
		r.mu.Lock()
		idle := l.calls == 0
		r.mu.Unlock()
		if idle {
			continue
		}
		probe, cancel := context.WithTimeout(ctx, watchInterval)
		_, err := r.readStream(probe, r.probe, 0, false, 1) // a follower's response drops the link
		cancel()
		if err == nil || ctx.Err() != nil || len(r.seeds) == 0 {
			continue
		}
		if leader, err := r.findLeader(ctx, l.address); err == nil && leader != l.address {
			r.drop(l, leader)
		}
	}
}
