package clockwatch

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

const far = 100 * 24 * time.Hour

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

// machine last recorded an event at noon. The durations are the clocks' distances from then.
func machine(t *testing.T, own time.Duration, others ...time.Duration) Options {
	var references []Reference
	for _, d := range others {
		references = append(references, func(context.Context) (time.Time, error) { return noon.Add(d), nil })
	}
	return Options{
		Home: datadir.Home(t.TempDir()), Clock: clock.NewManual(noon.Add(own)), Elapsed: func() time.Duration { return 0 },
		LastRecorded: noon, Tail: 1, References: func(context.Context) []Reference { return references },
	}
}

func start(t *testing.T, o Options) *Watch {
	w := New(o)
	w.Start(t.Context())
	return w
}

func TestStart(t *testing.T) {
	for name, c := range map[string]struct {
		o                          Options
		cluster, stopped, doubtful bool
	}{
		"holiday":                  {o: machine(t, far, far)},
		"holiday, no other clock":  {o: machine(t, far), doubtful: true},
		"fast":                     {o: machine(t, far, 0), stopped: true, doubtful: true},
		"one provider is wrong":    {o: machine(t, far, far, far, 0)},
		"was fast":                 {o: machine(t, -far, -far), stopped: true, doubtful: true},
		"another node was fast":    {o: machine(t, -far, -far), cluster: true},
		"fast, and wrote the last": {o: machine(t, 0, -far), cluster: true, stopped: true, doubtful: true},
	} {
		c.o.Cluster = c.cluster
		if w := start(t, c.o); errors.Is(w.Check(), clock.ErrJumped) != c.stopped || w.Doubtful(Probation) != c.doubtful {
			t.Errorf("%s: %v, doubtful: %v", name, w.Check(), w.Doubtful(Probation))
		}
	}
}

func TestRestartClearsNothing(t *testing.T) {
	o := machine(t, 0)
	w := start(t, o)
	o.Clock.(*clock.Manual).Advance(time.Hour)
	if w.Check() == nil || start(t, o).Check() == nil {
		t.Error("a jump does not stop the node, before or after its restart")
	}

	o = machine(t, far)
	start(t, o)
	o.LastRecorded = o.Clock.Now()
	if !start(t, o).Doubtful(Probation) {
		t.Error("the clock's own events vouch for it")
	}
	o.LastRecorded = o.Clock.(*clock.Manual).Advance(Probation)
	if start(t, o).Doubtful(Probation) {
		t.Error("the probation does not end")
	}
}

func TestExpiryWaitsForAnotherClock(t *testing.T) {
	const lead = 8 * time.Hour
	offline := machine(t, lead)
	offline.References = func(context.Context) []Reference {
		return []Reference{func(context.Context) (time.Time, error) { return time.Time{}, errors.New("no network") }}
	}
	for name, c := range map[string]struct {
		o     Options
		waits bool
	}{
		"night, and the provider agrees":          {o: machine(t, lead, lead)},
		"night, without any other clock":          {o: machine(t, lead)},
		"night or fast, before the network is up": {o: offline, waits: true},
		"holiday or fast":                         {o: machine(t, far), waits: true},
	} {
		var elapsed time.Duration
		c.o.Elapsed = func() time.Duration { return elapsed }
		w := start(t, c.o)
		if err := w.CheckVerified(); errors.Is(err, clock.ErrJumped) != c.waits || w.Check() != nil {
			t.Errorf("%s: expiry: %v, other commands: %v", name, err, w.Check())
		}
		elapsed = Grace
		c.o.Clock.(*clock.Manual).Advance(Grace)
		if err := w.CheckVerified(); err != nil {
			t.Errorf("%s, an hour later: %v", name, err)
		}
	}
}

func TestRestartKeepsAnUnansweredStart(t *testing.T) {
	const lead = 8 * time.Hour
	o, offline := machine(t, lead), errors.New("no network")
	theirs := noon
	o.References = func(context.Context) []Reference {
		return []Reference{func(context.Context) (time.Time, error) { return theirs, offline }}
	}
	start(t, o)
	o.LastRecorded = o.Clock.Now()
	if start(t, o).CheckVerified() == nil {
		t.Error("the clock's own events vouch for it")
	}
	offline = nil
	if start(t, o).Check() == nil {
		t.Error("the restart does not ask the provider")
	}
	theirs = noon.Add(lead)
	if err := start(t, o).CheckVerified(); err != nil {
		t.Errorf("once the provider agrees: %v", err)
	}
}

func TestCorrectedClockNeedsNoConfirmation(t *testing.T) {
	for name, c := range map[string]struct {
		readings []time.Duration // of the machine's clock; the first is at its start
		right    time.Duration
		resumes  bool
	}{
		"slow, then corrected":     {[]time.Duration{-far, 0}, 0, true},
		"jumped, then corrected":   {[]time.Duration{0, far, 0}, 0, true},
		"the machine slept":        {[]time.Duration{0, time.Hour}, time.Hour, true},
		"jumped":                   {[]time.Duration{0, far}, 0, false},
		"jumped a little":          {[]time.Duration{0, 3 * time.Minute}, 0, false},
		"worked while it was fast": {[]time.Duration{time.Hour, 0}, 0, false},
	} {
		o, reading := machine(t, 0, c.right), c.readings[0]
		o.Clock = clock.Movable(func() time.Time { return noon.Add(reading) })
		w := New(o)
		var before error
		for _, reading = range c.readings {
			before = w.Check()
		}
		w.compare(t.Context())
		if before == nil || (w.Check() == nil) != c.resumes {
			t.Errorf("%s: before the comparison %v, after it %v", name, before, w.Check())
		}
	}
}

func TestClockCatchesUpWithTheLog(t *testing.T) {
	o := machine(t, -70*time.Second)
	o.Elapsed = nil
	w := start(t, o)
	before := w.Check()
	o.Clock.(*clock.Manual).Advance(10 * time.Second)
	if before == nil || w.Check() != nil {
		t.Errorf("70 seconds behind: %v; a minute behind: %v", before, w.Check())
	}
}
