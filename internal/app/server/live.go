package server

import (
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/live"
	"github.com/amends-ledger/amends/internal/app/settings"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// goingLive disregards an import unless it is to be kept.
func (s *connector) goingLive(ctx context.Context, keepsImport bool) (status types.GoingLive, err error) {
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
	if keepsImport {
		status.ImportedPayouts, err = s.countImported(ctx)
	}
	if status.ImportedPayouts > 0 && err == nil {
		err = s.noteTakeover(ctx, &status)
	}
	if err != nil {
		return status, err
	}
	status.MissingLimits, err = s.missingLimits(ctx)
	return status, err
}

// noteTakeover adds what stands in the way of going live in place.
func (s *connector) noteTakeover(ctx context.Context, status *types.GoingLive) error {
	rails, err := settings.WithStaged(string(s.Home), connection.GroupNamed(connection.Rails))
	if err != nil {
		return err
	}
	var merchants []string
	for _, c := range rails {
		if len(c.Merchants) == 0 { // it is for all
			merchants = nil
			break
		}
		merchants = append(merchants, c.Merchants...)
	}
	err = live.CheckTakeover(ctx, s.Store, merchants)
	if left, is := errors.AsType[live.TopUpsLeft](err); is {
		status.TopUps = domain.Several(left)
		return nil
	}
	if _, is := errors.AsType[live.UnfinishedImport](err); is {
		status.Obstacle = types.LiveImportUnfinished
		return nil
	}
	return err
}

// countImported reads the log, because a view that is behind would let payouts be dropped unannounced.
func (s *connector) countImported(ctx context.Context) (n int, err error) {
	err = datadir.EachEvent(ctx, s.Store, live.Everybody, func(_ string, e domain.Event, _ domain.Meta) error {
		if domain.ImportedAfter(e, false) {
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

// GoLive is GoLiveWith without any consent.
func (s *connector) GoLive(ctx context.Context, record func(string) error) (types.ConnectionResult, error) {
	return s.GoLiveWith(ctx, types.GoLiveChoice{}, record)
}

// GoLiveWith leaves the sandbox once the requests in flight have finished. Later requests wait for it.
func (s *connector) GoLiveWith(ctx context.Context, choice types.GoLiveChoice, record func(string) error) (out types.ConnectionResult, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	status, err := s.goingLive(ctx, !choice.DropImported)
	inPlace := status.ImportedPayouts > 0
	switch {
	case err != nil || s.leavesSandbox || status.Obstacle == types.LiveAlready:
		return out, err
	case status.Obstacle == types.LiveRailIncomplete:
		return types.ConnectionResult{Findings: s.IncompleteRails(s.Home)}, nil
	case status.Obstacle != "":
		return refusal("", errors.New("the ledger cannot go live ("+status.Obstacle+"): see docs/operating/live.md")), nil
	case status.TopUps != nil && !choice.KeepTopUps:
		return refusal("", live.TopUpsLeft(*status.TopUps)), nil
	}
	change := func(ctx context.Context) error { return live.Switch(ctx, s.Home, s.Time.Now()) }
	if inPlace { // reopening does the rest, as after amends rails add
		change = s.Home.UseStaged
		err = errors.Join(record(live.InPlaceRequestID), record(recommended.AcceptedID+recommended.StrictBackup))
	} else {
		err = record(live.RequestID)
	}
	if err != nil {
		return out, err
	}
	s.leavesSandbox = true
	s.Reopen(func(ctx context.Context) error {
		err := change(ctx)
		if err != nil {
			s.host.liveFailure.Store(new(err.Error()))
		}
		return err
	})
	return types.ConnectionResult{Changed: true}, nil
}
