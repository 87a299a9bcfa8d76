package types

import (
	"encoding/json"
	"time"
)

// Job is a long piece of work that somebody who operates the server asked for.
type Job struct {
	ID        string     `json:"id" example:"job_4q2v7k9m"`
	What      string     `json:"what" enum:"rebuild,verify,backfill"`
	State     string     `json:"state" enum:"running,done,failed"`
	Done      int64      `json:"done" doc:"Number of events or rows processed"`
	Of        int64      `json:"of" doc:"Total to process; 0 if not yet known"`
	CreatedAt time.Time  `json:"created_at"`
	EndedAt   *time.Time `json:"ended_at,omitempty"`
	Problem   *Problem   `json:"problem,omitempty" doc:"Error, if the job failed"`
	Rebuilt   *Rebuilt   `json:"rebuilt,omitempty" doc:"Result of a rebuild, for its first view"`
	Verified  *Verified  `json:"verified,omitempty" doc:"Result of a verification"`
	// Backfilled is what amends backfill prints with -o json.
	Backfilled json.RawMessage `json:"backfilled,omitempty" doc:"Result of a backfill"`

	RebuiltViews []Rebuilt `json:"rebuilt_views,omitempty" doc:"Results of a rebuild, one for each view"`
}

// Rebuilt is a view that was made anew from the log.
type Rebuilt struct {
	View       string  `json:"view" example:"records"`
	Generation int64   `json:"generation"`
	Position   int64   `json:"position" doc:"The view includes all events up to this position"`
	Events     int64   `json:"events" doc:"Approximate number of events processed. Positions are not consecutive in every event store"`
	Rows       int64   `json:"rows"`
	Seconds    float64 `json:"seconds"`
}

// Verified is a view that was compared with the log, row by row.
type Verified struct {
	View      string   `json:"view" example:"records"`
	Good      bool     `json:"good"`
	Position  int64    `json:"position" doc:"Position up to which the log was read"`
	Rows      int      `json:"rows"`
	Replay    []string `json:"differs_from_replay" doc:"First differences between the view and a replay of the log" maxItems:"1000"`
	Evaluator []string `json:"differs_from_evaluator" doc:"Differences between the view and an independent reference evaluator" maxItems:"1000"`
}
