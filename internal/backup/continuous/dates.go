package continuous

import "time"

// maxLead is how far in the future the newest restore point may be dated. It exceeds what the clocks
// of a cluster's nodes may differ by.
const maxLead = 10 * time.Minute

// Doubts say what the clock must not decide now. The zero value trusts it.
type Doubts struct {
	Dates  bool // of restore points and series
	Expiry bool
}

func (s *Shipper) doubts() Doubts {
	if s.o.ClockDoubts == nil {
		return Doubts{}
	}
	return s.o.ClockDoubts()
}

func (s *Shipper) mayExpire() bool { return !s.doubts().Expiry }

// pointDate dates the next restore point of a series. A date must name one point, so dates never go
// back, and one in the future would stay for as long as its lead. A doubtful clock therefore only counts on.
func (s *Shipper) pointDate(h *head, now time.Time) time.Time {
	now = now.UTC().Truncate(time.Millisecond)
	repeats := h.Point != nil && !now.After(h.Point.MadeAt)
	if repeats || s.doubts().Dates {
		return h.lastActive().Add(time.Millisecond)
	}
	return now
}

// seriesDate dates a series that follows others.
func (s *Shipper) seriesDate(others []Series) time.Time {
	var last time.Time
	for _, other := range others {
		if other.Err == nil && other.head.lastActive().After(last) {
			last = other.head.lastActive()
		}
	}
	if last.IsZero() || !s.doubts().Dates {
		return s.o.Clock.Now()
	}
	return last.Add(time.Second) // names have whole seconds
}

// datedAhead reports whether a fast clock has dated a series. Only a new one has right dates again.
func (s *Shipper) datedAhead(h *head) bool {
	return h.lastActive().Sub(s.o.Clock.Now()) > maxLead && s.doubts() == Doubts{}
}
