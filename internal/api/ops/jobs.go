package ops

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/storage/jobs"
)

const (
	// jobsAtOnce limits the work that goes on beside payouts: each takes a core.
	jobsAtOnce = 4
	// jobsKept is how many are remembered, and jobLife for how long: callers poll within seconds.
	jobsKept = 64
	jobLife  = 24 * time.Hour

	jobPrefix = "job_"
)

// Kinds of jobs.
const (
	jobRebuild  = "rebuild"
	jobVerify   = "verify"
	jobBackfill = "backfill"
)

// jobData is an operator's job in its queue.
type jobData struct {
	What      string          `json:"what"`
	View      string          `json:"view,omitempty"`
	Plan      *types.Backfill `json:"plan,omitempty"`
	Owned     bool            `json:"owned,omitempty"` // requested over the socket, and shown to nobody else
	RequestID string          `json:"request_id,omitempty"`

	Result types.Job `json:"result"` // its problem, or what the work returned
}

type job = jobs.Job[jobData]

func (s *Handlers) startJobs() {
	o := jobs.Options[jobData]{
		Store: jobs.Local("", jobPrefix), Prefix: jobPrefix, Work: s.runJob, Now: s.Clock.Now, Log: s.Log,
		Limits: jobs.Limits{Running: jobsAtOnce, Unfinished: jobsAtOnce, Kept: jobsKept, KeptPerScope: jobsKept, Retention: jobLife},
		Abandon: func(j jobData) jobData {
			j.Result.Problem = &route.NewProblem(http.StatusServiceUnavailable, "CLOSING", "the nodes that ran the job stopped responding", "start the job again with a new Idempotency-Key").Problem
			return j
		},
	}
	q := route.Queues[jobData]{Local: jobs.New(o)}
	if s.Shared != nil {
		o.Store = s.Shared
		// Only the node that writes the views can replace one.
		o.Eligible = func(j jobData) bool { return j.What != jobRebuild || !s.Runner.StandsBy() }
		q.Shared = jobs.New(o)
	}
	s.Queues = q
}

// start submits a job, or finds the one that has the same key.
func (s *Handlers) start(ctx context.Context, c *route.Call, key string, data jobData) (*route.Body[types.Job], error) {
	data.Owned, data.RequestID = c.Owned, c.RequestID
	if key != "" {
		key = fmt.Sprintf("%s %t %s", data.What, c.Owned, key)
	}
	queue := s.Queues.Public()
	if data.What == jobBackfill { // its input is in this node's data directory
		queue = s.Queues.Local
	}
	j, err := queue.Submit(ctx, "", key, data)
	if errors.Is(err, jobs.ErrBusy) {
		return nil, route.NewProblem(http.StatusServiceUnavailable, "BUSY", "too many jobs are running", "retry after a job has finished").Retry(route.JobRetrySeconds)
	}
	return jobOf(&j), err
}

func (s *Handlers) runJob(ctx context.Context, run *jobs.Run, j jobData) (_ jobData, err error) {
	progress := func(done, of int64) {
		run.Done.Store(done)
		run.Of.Store(of)
	}
	switch j.What {
	case jobRebuild:
		j.Result, err = s.rebuildViews(ctx, j.View, progress)
	case jobVerify:
		j.Result.Verified, err = s.verifyView(ctx, j.View, progress)
	case jobBackfill:
		j.Result.Backfilled, err = s.Backfill(ctx, *j.Plan, func(done, of int) { progress(int64(done), int64(of)) })
	default: // submitted by a later release
		err = route.NotConfigured()
	}
	if err != nil {
		j.Result = types.Job{Problem: &s.Failed(ctx, &route.Call{Owned: j.Owned, RequestID: j.RequestID}, err).Problem}
	}
	return j, err
}

// jobOf is a job as the API shows it, where one that waits for a node counts as running.
func jobOf(j *job) *route.Body[types.Job] {
	out := j.Data.Result
	out.ID, out.What, out.State = j.ID, j.Data.What, string(jobs.Running)
	out.Done, out.Of, out.CreatedAt, out.EndedAt = j.Done, j.Of, j.CreatedAt, route.OptionalTime(j.EndedAt)
	if j.Ended() {
		out.State = string(j.State)
	}
	return route.OK(out)
}

// findJob returns a job that the caller may see, and its queue.
func (s *Handlers) findJob(ctx context.Context, c *route.Call, id string) (*job, *jobs.Queue[jobData], error) {
	j, q, err := s.Queues.Get(ctx, c, id)
	if errors.Is(err, jobs.ErrNotFound) || err == nil && j.Data.Owned && !c.Owned {
		err = route.NotFound("job " + id + " not found")
	}
	return &j, q, err
}

// OfJob is the part of every route about a job.
type OfJob struct {
	Job string `path:"job" maxLength:"64" example:"job_4q2v7k9m"`
}

// jobRoutes look after long work.
func (s *Handlers) jobRoutes() {
	const path = "/v1/jobs/{job}"
	route.Add(s.router, huma.Operation{
		OperationID: "get-job", Method: http.MethodGet, Path: path, Summary: "Retrieve a job's progress and result", Tags: []string{"operations"},
		Description: "Recent jobs are kept for 24 hours. The nodes of a cluster share jobs; a single server loses them on restart.",
	}, func(ctx context.Context, c *route.Call, in *OfJob) (*route.Body[types.Job], error) {
		j, _, err := s.findJob(ctx, c, in.Job)
		if err != nil {
			return nil, err
		}
		return jobOf(j), nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "stop-job", Method: http.MethodDelete, Path: path, Summary: "Cancel a running job", Tags: []string{"operations"},
		DefaultStatus: http.StatusNoContent,
	}, func(ctx context.Context, c *route.Call, in *OfJob) (*struct{}, error) {
		j, queue, err := s.findJob(ctx, c, in.Job)
		if err != nil {
			return nil, err
		}
		return nil, queue.Cancel(ctx, j.ID)
	})
}

// watched calls look now and then while work goes on, for who wants to know how far it is.
func watched(work func() error, look func()) error {
	ended := make(chan error, 1)
	go func() { ended <- work() }()
	every := time.NewTicker(100 * time.Millisecond)
	defer every.Stop()
	for {
		select {
		case err := <-ended:
			return err
		case <-every.C:
			look()
		}
	}
}
