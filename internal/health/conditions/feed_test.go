package conditions

import (
	"errors"
	"testing"
	"time"
)

type feedState struct {
	since          time.Time
	cause, stopped error
}

func (f feedState) Failing() (time.Time, error) { return f.since, f.cause }
func (f feedState) Stopped() error              { return f.stopped }

func TestOnlyALastingFailureOfTheFeedCounts(t *testing.T) {
	now, down := time.Date(2026, 3, 2, 4, 0, 0, 0, time.UTC), errors.New("no servers")
	for feed, want := range map[Feed]int{
		nil:         0,
		feedState{}: 0,
		feedState{now.Add(-time.Minute), down, nil}: 0,
		feedState{now.Add(-feedGrace), down, nil}:   1,
		feedState{now.Add(-feedGrace), down, down}:  0,
	} {
		s := Source{Feed: feed, Now: func() time.Time { return now }}
		if found, err := s.feedFailing(t.Context()); len(found) != want || err != nil {
			t.Errorf("%+v: %v, %v", feed, found, err)
		}
	}
}
