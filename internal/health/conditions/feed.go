package conditions

import (
	"context"
	"time"
)

// feedGrace outlasts the restart of a NATS server and the election of a leader.
const feedGrace = 3 * time.Minute

// Feed publishes events to NATS: see bus.Feed.
type Feed interface {
	Failing() (since time.Time, cause error)
	Stopped() error
}

func (s *Source) feedFailing(context.Context) ([]Finding, error) {
	if s.Feed == nil || s.Feed.Stopped() != nil { // componentFailed reports a stopped feed
		return nil, nil
	}
	since, cause := s.Feed.Failing()
	if cause == nil || s.Now().Sub(since) < feedGrace {
		return nil, nil
	}
	return []Finding{{Detail: "events are not published to NATS: " + cause.Error()}}, nil
}
