package server

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/node/live"
)

func (s *connector) goingLive(ctx context.Context, short live.Shortcuts) (status types.GoingLive, err error) {
	if failure := s.host.liveFailure.Load(); failure != nil {
		status.Failure = *failure
	}
	status.Obstacle, err = s.Live.Obstacle(ctx, s.Home, s.Shared() != nil, short)
	if status.Obstacle == "" && len(s.IncompleteRails(s.Home)) > 0 {
		status.Obstacle = types.LiveRailIncomplete
	}
	return status, err
}

// GoLive leaves the sandbox once the requests in flight have finished. Later requests wait for it.
func (s *connector) GoLive(ctx context.Context, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	status, err := s.goingLive(ctx, live.Shortcuts{}) // the switch cannot be undone, so it relies on the log alone
	switch {
	case err != nil || s.leavesSandbox || status.Obstacle == types.LiveAlready:
		return out, err
	case status.Obstacle == types.LiveRailIncomplete:
		return types.ConnectionResult{Findings: s.IncompleteRails(s.Home)}, nil
	case status.Obstacle == types.LiveBackfilled:
		return refusal("", live.Backfilled{}), nil
	case status.Obstacle != "":
		return refusal("", errors.New("the ledger cannot go live ("+status.Obstacle+"): see docs/operating/live.md")), nil
	}
	if err := record(live.RequestID); err != nil {
		return out, err
	}
	s.leavesSandbox = true
	s.Reopen(func(ctx context.Context) error {
		err := live.Switch(ctx, s.Home, s.Time.Now())
		if err != nil {
			s.host.liveFailure.Store(new(err.Error()))
		}
		return err
	})
	return types.ConnectionResult{Changed: true}, nil
}
