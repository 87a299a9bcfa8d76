package bench

import (
	"fmt"
	"slices"
)

// Row is one line of the table: what the product did, and beside it what the bare
// machine did in the same rounds.
type Row struct {
	// Name is what scripts know the row by, such as hot_64. It never changes.
	Name string `json:"name"`
	// Ours is the median of all rounds, in Unit.
	Ours float64 `json:"ours"`
	// Ceiling is the median of what the same machine did in the same rounds with
	// nothing of ours in the way; nil where there is none to hold ours against.
	Ceiling *float64 `json:"ceiling"`
	// Ratio is Ours by Ceiling, nil without one.
	Ratio *float64 `json:"ratio"`
	// Unit is of Ours and Ceiling: "acks/s", "events/s", "s", "bytes".
	Unit string `json:"unit"`

	// Goal is the figure that the row should reach; nil if it has none.
	Goal *Goal `json:"goal,omitempty"`
	// Reached says whether the row meets its goal; nil without one.
	Reached *bool `json:"reached,omitempty"`

	// What says in half a sentence what was measured, Size how much of it in this
	// run, Against what the ceiling is. All are for people.
	What    string `json:"what"`
	Size    string `json:"size,omitempty"`
	Against string `json:"against,omitempty"`
	// Note says what a reader should know of this figure.
	Note string `json:"note,omitempty"`
	// Rounds are the figures that Ours and Ceiling are the medians of.
	Rounds []Round `json:"rounds,omitempty"`
}

// Round is what was measured once: a ceiling and ours, one right after the other, so
// that whoever else uses the machine disturbs both.
type Round struct {
	Ours    float64 `json:"ours"`
	Ceiling float64 `json:"ceiling,omitempty"`
	// OursCPU and CeilingCPU are the processor time of one call in microseconds,
	// callers included; 0 where it was not measured. They move less than the rest
	// when others use the machine.
	OursCPU    float64 `json:"ours_cpu_us,omitempty"`
	CeilingCPU float64 `json:"ceiling_cpu_us,omitempty"`
	// LongestMS is the longest call of ours, Stalls how many took more than 50 ms; both 0
	// where it was not looked at.
	LongestMS float64 `json:"longest_ms,omitempty"`
	Stalls    int64   `json:"over_50_ms,omitempty"`
}

// Goal bounds a figure of a row: at least so much, or at most.
type Goal struct {
	// Of is "ratio" or "ours".
	Of string `json:"of"`
	// AtLeast or AtMost is set, the other one 0.
	AtLeast float64 `json:"at_least,omitempty"`
	AtMost  float64 `json:"at_most,omitempty"`
}

// The figures that a goal is about.
const (
	ofRatio = "ratio"
	ofOurs  = "ours"
)

// RatioAtLeast is the goal of a row that has a ceiling.
func RatioAtLeast(share float64) *Goal { return &Goal{Of: ofRatio, AtLeast: share} }

// AtLeast is the goal of a row where more is better.
func AtLeast(v float64) *Goal { return &Goal{Of: ofOurs, AtLeast: v} }

// AtMost is the goal of a row where less is better.
func AtMost(v float64) *Goal { return &Goal{Of: ofOurs, AtMost: v} }

// Met says whether a row that has this goal reaches it.
func (g Goal) Met(r Row) bool {
	v := r.Ours
	if g.Of == ofRatio {
		if r.Ratio == nil {
			return false
		}
		v = *r.Ratio
	}
	return (g.AtLeast == 0 || v >= g.AtLeast) && (g.AtMost == 0 || v <= g.AtMost)
}

// finish computes what follows from the rounds and the goal.
func (r *Row) finish() error {
	if len(r.Rounds) == 0 {
		return fmt.Errorf("row %s has no rounds", r.Name)
	}
	ours, ceilings := make([]float64, len(r.Rounds)), make([]float64, len(r.Rounds))
	for i, round := range r.Rounds {
		ours[i], ceilings[i] = round.Ours, round.Ceiling
	}
	r.Ours = median(ours)
	if c := median(ceilings); c > 0 {
		ratio := r.Ours / c
		r.Ceiling, r.Ratio = &c, &ratio
	}
	if r.Goal != nil {
		r.Reached = new(r.Goal.Met(*r))
	}
	return nil
}

// median of some figures, which are sorted; of an even number the mean of the two in
// the middle.
func median(of []float64) float64 {
	slices.Sort(of)
	n := len(of)
	if n%2 == 1 {
		return of[n/2]
	}
	return (of[n/2-1] + of[n/2]) / 2
}
