package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/restore/rollback"
)

// progress is what earlier runs of the same recovery have established. Without it a run shows
// everything again, and revokes.
type progress struct {
	StartedAt time.Time       `json:"started_at"`
	Shown     map[string]bool `json:"shown"` // references of the payments that only a rail knows of
	Whole     bool            `json:"whole"` // the old log was appended
	Lacks     bool            `json:"lacks"` // a rail knows of a payment that the log lacked
}

// Appended is the result of AppendTails.
type Appended struct {
	rollback.Tail
	Skipped []string // why logs were not appended
}

// AppendTails appends the surviving logs among the request's events. The ledger must be closed.
// What cannot be appended whole is left to Run, which applies its most important events again.
func AppendTails(ctx context.Context, h datadir.Home, request Request) (all Appended, err error) {
	for _, name := range request.Events {
		if _, err := os.Stat(datadir.Home(name).Log()); err != nil {
			continue
		}
		tail, err := rollback.AppendTail(ctx, h, datadir.Home(name), request.DryRun)
		if errors.Is(err, rollback.ErrNoTail) {
			all.Skipped = append(all.Skipped, fmt.Sprintf("--events %s: %v", name, err))
			continue
		}
		if err != nil {
			return all, err
		}
		all.Events, all.Whole = all.Events+tail.Events, all.Whole || tail.Whole
	}
	return all, nil
}

func (r *run) loadProgress(context.Context) error {
	if !r.state.Active {
		return nil
	}
	stored, err := r.o.Home.RecoveryProgress().Load()
	if startedAt := timeOf(r.state.StartedAt); err != nil || json.Unmarshal(stored, &r.progress) != nil || !r.progress.StartedAt.Equal(startedAt) {
		r.progress = progress{StartedAt: startedAt, Shown: map[string]bool{}}
	}
	tails := r.request.Appended
	if tails.Events > 0 && !r.request.DryRun { // they may have that payment
		r.progress.Lacks = false
	}
	r.progress.Whole = r.progress.Whole || tails.Whole && !r.request.DryRun
	r.report.Appended, r.report.Check = tails.Events, append(r.report.Check, tails.Skipped...)
	return nil
}

func (r *run) saveProgress(context.Context) error {
	if !r.state.Active {
		return nil
	}
	stored, err := json.Marshal(r.progress)
	if err != nil {
		return err
	}
	return r.o.Home.RecoveryProgress().Save(stored)
}

// showFirst reports whether a lost payment has to wait for the next run, because no input of the
// operator names it and no run has shown it. A booking is final.
func (r *run) showFirst(paid domain.StatementLine, merchant string) bool {
	r.progress.Lacks = true
	if !r.state.Active || r.ownerOf(paid.Reference).merchant != "" || r.progress.Shown[paid.Reference] {
		return false
	}
	r.progress.Shown[paid.Reference] = true
	if r.request.DryRun || r.request.Force {
		return false
	}
	if r.request.Brief {
		r.unresolved(r.say("recover.found", "payout", paid.Reference, "money", paid.Money))
		return true
	}
	r.unresolved(r.say("recover.shown", "payout", paid.Reference, "money", paid.Money, "merchant", merchant))
	return true
}
