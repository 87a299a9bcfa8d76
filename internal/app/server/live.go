package server

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

func (s *connector) goingLive(ctx context.Context) (status types.GoingLive, err error) {
	if failure := s.host.liveFailure.Load(); failure != nil {
		status.Failure = *failure
	}
	status.Obstacle, err = s.Live.Obstacle(ctx, s.Home, s.Shared() != nil)
	if status.Obstacle == "" && len(s.IncompleteRails(s.Home)) > 0 {
		status.Obstacle = types.LiveRailIncomplete
	}
	if err != nil || slices.Contains([]string{types.LiveAlready, types.LiveCluster, types.LiveDemo}, status.Obstacle) {
		return status, err
	}
	status.ImportedPayouts, err = s.countImported(ctx)
	if err != nil {
		return status, err
	}
	status.MissingLimits, err = s.missingLimits(ctx)
	return status, err
}

// countImported reads the log, because a view that is behind would let payouts be dropped unannounced.
func (s *connector) countImported(ctx context.Context) (n int, err error) {
	err = datadir.EachEvent(ctx, s.Store, live.Everybody, func(_ string, e domain.Event, _ domain.Meta) error {
		if e.(domain.PayoutRequested).Entry == domain.EntryBackfill {
			n++
		}
		return nil
	}, domain.PayoutRequested{})
	return n, err
}

// missingLimits leaves out the policies of imports, which going live replaces.
func (s *connector) missingLimits(ctx context.Context) (*[]string, error) {
	users, err := policyuse.All(ctx, s.DB)
	if err != nil { // the view is being rebuilt; the condition follows once the ledger is live
		return nil, nil
	}
	gaps, err := new(recommended.Choices).MissingLimits(ctx, s.Store, users)
	var policies []string
	for _, gap := range gaps {
		if !gap.Imported {
			policies = append(policies, gap.Policy)
		}
	}
	return domain.Several(policies), err
}

// GoLive replaces the sandbox once the requests in flight have finished. Later requests wait for it.
func (s *connector) GoLive(ctx context.Context, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	status, err := s.goingLive(ctx)
	switch {
	case err != nil || s.leavesSandbox || status.Obstacle == types.LiveAlready:
		return out, err
	case status.Obstacle == types.LiveRailIncomplete:
		return types.ConnectionResult{Findings: s.IncompleteRails(s.Home)}, nil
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
