package problem

import (
	"github.com/amends-ledger/amends/eventstore"
)

// Failure is a failing rule as people and scripts meet it: the figures of the
// ledger, and words in the chosen language.
type Failure struct {
	Rule     string `json:"rule"`
	Name     string `json:"name,omitempty"`
	Limit    string `json:"limit,omitempty"`
	Used     string `json:"used,omitempty"`
	Asked    string `json:"asked,omitempty"`
	Unit     string `json:"unit,omitempty"`
	ResetsAt string `json:"resets_at,omitempty"` // in the merchant's zone
	Earlier  string `json:"earlier_payout_no,omitempty"`
	What     string `json:"what"`
	Why      string `json:"why"`
	Try      string `json:"try"`
	LiftedBy string `json:"lifted_by,omitempty"`
	Deciding bool   `json:"deciding,omitempty"` // set among several failures
	Largest  string `json:"largest,omitempty"`  // of the deciding failure: the largest amount that is not refused

	Lines []string `json:"-"` // for people, below the first
}

// Line adds a line for people, if there are words for it.
func (f Failure) Line(words string) Failure {
	if words != "" {
		f.Lines = append(f.Lines, words)
	}
	return f
}

// Refused says which command was refused.
type Refused struct {
	Command  string              `json:"command,omitempty"`
	Merchant string              `json:"merchant,omitempty"`
	Payout   string              `json:"payout_no,omitempty"`
	Position eventstore.Position `json:"position,omitempty"` // of the stored refusal
	Repeated bool                `json:"repeated,omitempty"`
	DryRun   bool                `json:"dry_run,omitempty"`
}
