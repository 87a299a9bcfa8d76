package conditions

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/clockwatch"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections"
)

const (
	// leastFree is how much room the next segments of the log, the views and a day's growth need.
	leastFree = 1 << 30
	// noneFree is too little for a database to grow.
	noneFree = 1 << 20
	// backupOldAfter allows for a nightly backup that runs late.
	backupOldAfter = 26 * time.Hour
	// noticeable is how long something momentary stays a finding, so that a round sees it.
	noticeable = 3 * checkEvery
)

func (s *Source) clock(context.Context) ([]Finding, error) {
	if err := s.Node.Clock(); err != nil {
		return []Finding{{Detail: err.Error(), Try: texts.In("en").Say("doctor.clock.fix")}}, nil
	}
	return nil, nil
}

func (s *Source) clockUnverified(context.Context) ([]Finding, error) {
	watch := s.Node.ClockWatch
	if watch == nil || !s.Node.HasRealRail() || watch.Check() != nil {
		return nil, nil
	}
	if watch.CheckVerified() == nil && !watch.Doubtful(clockwatch.Probation) {
		return nil, nil
	}
	return []Finding{{Detail: "no other clock has confirmed the time since the server's pause"}}, nil
}

// free is leastFree on a system that cannot tell.
func (s *Source) free() (int64, error) {
	measure := s.FreeBytes
	if measure == nil {
		measure = node.FreeBytes
	}
	free, err := measure(string(s.Home))
	if errors.Is(err, errors.ErrUnsupported) {
		return leastFree, nil
	}
	return free, err
}

func (s *Source) diskLow(context.Context) ([]Finding, error) {
	free, err := s.free()
	if err != nil || free >= leastFree {
		return nil, err
	}
	return []Finding{{Value: fmt.Sprintf("%d MB", free>>20), Detail: fmt.Sprintf("only %d MB are free", free>>20)}}, nil
}

// diskFull believes a refused write until the next one succeeds, or until there is plenty of space. Free
// space alone proves nothing, because the log allocates its files ahead. For the same reason, a
// write to the log does not show that the other files have space again.
func (s *Source) diskFull(context.Context) ([]Finding, error) {
	free, err := s.free()
	if err != nil {
		return nil, err
	}
	refusedAt, writtenSince := s.Calls.LogFull()
	if refusedAt.IsZero() {
		return nil, nil
	}
	justRefused := time.Since(refusedAt) < noticeable
	mayBeFull := free < leastFree || s.Store.Caps().Shared
	stillRefuses := mayBeFull && !writtenSince
	if !justRefused && !stillRefuses && free >= noneFree {
		return nil, nil
	}
	return []Finding{{Detail: "requests are refused for lack of disk space"}}, nil
}

func (s *Source) logUnavailable(ctx context.Context) ([]Finding, error) {
	_, err := s.Store.Tail(ctx)
	if err = cmp.Or(s.Node.Store.Err(), err); err != nil {
		return []Finding{{Detail: err.Error()}}, nil
	}
	return nil, nil
}

// databaseUnavailable ignores the state of the view that it reads.
func (s *Source) databaseUnavailable(ctx context.Context) ([]Finding, error) {
	err := s.Views.Read(ctx, node.Views()[0].Name, func(*projections.Reader) error { return nil })
	hangs := err != nil && ctx.Err() != nil && s.Node.Shared() != nil
	if hangs || errors.Is(err, projections.ErrUnreachable) {
		return []Finding{{Detail: err.Error()}}, nil
	}
	return nil, nil
}

func (s *Source) historyLost(context.Context) ([]Finding, error) {
	err := s.Node.HistoryErr()
	if err == nil || errors.Is(err, s.Node.BackupGate.ReplacedErr()) {
		return nil, nil
	}
	p := problem.Of(err)
	return []Finding{{Value: p.Code, Detail: err.Error(), Try: p.Try}}, nil
}

func (s *Source) streamDamaged(context.Context) (all []Finding, _ error) {
	if s.Damaged == nil {
		return nil, nil
	}
	damaged := s.Damaged()
	for _, stream := range slices.Sorted(maps.Keys(damaged)) {
		all = append(all, Finding{Subject: stream, Detail: "stream " + stream + " was deleted or truncated", Try: node.RescueStreams})
	}
	return all, nil
}

func (s *Source) recovery(ctx context.Context) ([]Finding, error) {
	active, err := s.recovering(ctx)
	if err != nil || !active {
		return nil, err
	}
	return []Finding{{Detail: node.RecoveryNotice}}, nil
}

func (s *Source) recovering(ctx context.Context) (active bool, _ error) {
	if s.Node != nil {
		state, err := s.Node.Ledger.Recovery(ctx)
		return state.Active, err
	}
	if s.Store == nil {
		return false, nil
	}
	for e, err := range s.Store.ReadStream(ctx, domain.RecoveryStream, 0, eventstore.ReadOptions{}) {
		switch {
		case err != nil:
			return false, err
		case e.Type == domain.TypeName(domain.RecoveryStarted{}):
			active = true
		case e.Type == domain.TypeName(domain.RecoveryEnded{}):
			active = false
		}
	}
	return active, nil
}

func (s *Source) viewStopped(ctx context.Context) (all []Finding, _ error) {
	for _, c := range s.Node.Ready(ctx) {
		if c.Name == "views" {
			return nil, errors.New(c.Detail)
		}
		if view, ok := strings.CutPrefix(c.Name, "view "); ok && !c.OK {
			all = append(all, Finding{Subject: view, Doctor: c.Name, Detail: c.Detail, Try: "amends projections ls"})
		}
	}
	return all, nil
}

// backup prefers the node's state, which a full disk keeps from the file.
func (s *Source) backup() backup.State {
	if s.Node != nil {
		return s.Node.BackupGate.State()
	}
	state, _ := backup.ReadState(s.Home) // doctor reports a damaged file with the last backup
	return state
}

func (s *Source) replaced(context.Context) ([]Finding, error) {
	if state := s.backup(); state.Alert() == "replaced" {
		return []Finding{{Detail: state.Problem()}}, nil
	}
	return nil, nil
}

func (s *Source) backupLost(context.Context) ([]Finding, error) {
	if state := s.backup(); state.Unconfirmed {
		return []Finding{{Detail: "the backup is missing from its destination: " + state.Folder}}, nil
	}
	return nil, nil
}

func (s *Source) backupWaiting(context.Context) ([]Finding, error) {
	if state := s.backup(); state.Alert() == "waiting" {
		return []Finding{{Detail: state.Problem()}}, nil
	}
	return nil, nil
}

func (s *Source) backupFailing(context.Context) ([]Finding, error) {
	switch state := s.backup(); {
	case state.Alert() == "overdue":
		return []Finding{{Detail: state.Problem()}}, nil
	case state.Alert() != "":
		return nil, nil
	case time.Since(state.UnprotectedAt) < noticeable:
		return []Finding{{Detail: "a payment was sent without its upload at " + state.UnprotectedAt.UTC().Format(time.RFC3339)}}, nil
	case state.Problem() == "" || state.Unconfirmed:
		return nil, nil
	case s.Node == nil || state.MadeAt.IsZero(): // nobody knows for how long, or it has never worked
		return []Finding{{Detail: state.Problem(), Early: true}}, nil
	}
	return nil, nil
}

func (s *Source) backupOld(ctx context.Context) ([]Finding, error) {
	if !s.Node.HasRealRail() || s.backup().Folder != "" {
		return nil, nil
	}
	last, _, err := backup.Last(s.Home)
	if err != nil {
		return nil, err
	}
	at, err := s.Node.ClusterBackupAt(ctx)
	if err != nil {
		return nil, err
	}
	if last.MadeAt.After(at) {
		at = last.MadeAt
	}
	switch {
	case at.IsZero():
		return []Finding{{Detail: "no backup yet: run amends backup DEST"}}, nil
	case s.Now().Sub(at) > backupOldAfter:
		return []Finding{{Detail: "the last backup is from " + at.UTC().Format(time.RFC3339)}}, nil
	}
	return nil, nil
}
