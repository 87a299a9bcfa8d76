package continuous

import (
	"errors"
	"testing"
	"time"
)

func (l *testLedger) newestDate() time.Time { return l.session.head.Point.MadeAt }

func TestDoubtfulClockDatesNothing(t *testing.T) {
	l := newLedger(t, newBucket())
	var doubts Doubts
	l.o.ClockDoubts = func() Doubts { return doubts }
	l.step()
	right := l.clock.Now()

	doubts = Doubts{Dates: true, Expiry: true}
	l.clock.Advance(30 * 24 * time.Hour)
	if l.restores("", l.step()); l.newestDate() != right.Add(time.Millisecond) {
		t.Errorf("a restore point is dated %v", l.newestDate())
	}
	l.abandoned, l.session = l.series(), nil
	if l.restores("", l.step()); l.newestDate() != right.Add(time.Second+time.Millisecond) {
		t.Errorf("a new series is dated %v", l.newestDate())
	}

	doubts = Doubts{}
	series := l.series()
	l.clock.Set(right.Add(time.Minute))
	if l.step(); !l.newestDate().Equal(l.clock.Now()) || l.series() != series {
		t.Errorf("with the right clock, series %s is dated %v", l.series(), l.newestDate())
	}
}

func TestFutureDatesAreUndone(t *testing.T) {
	for _, lead := range []time.Duration{8 * time.Hour, 30 * 24 * time.Hour} {
		b := newBucket()
		l := newLedger(t, b)
		doubts := Doubts{}
		l.o.ClockDoubts = func() Doubts { return doubts }
		l.clock.Advance(lead)
		l.step()
		future, restored := l.series(), resumedFrom(l)
		origin := must(l.archive.origin(t.Context(), l.session.head, *l.session.head.Point))

		doubts = Doubts{Dates: true, Expiry: true}
		l.clock.Advance(-lead)
		if l.step(); l.series() != future {
			t.Fatalf("%v: a clock that may be slow has ended the series", lead)
		}
		doubts = Doubts{}
		first, at := l.step(), l.now()
		l.restores("", l.step())
		l.restores(at, first)

		// The new series is dated before the copy's restore point, and is newer all the same.
		restored.o.RestoredWriter = origin.Writer
		restored.isReplacedBy(l.series())
		if _, refused := errors.AsType[*ReplacedError](l.archive.Reserve(t.Context(), origin, l.clock.Now(), nil)); !refused {
			t.Errorf("%v: an outdated copy took over", lead)
		}

		l.maintain(keep + 9*time.Hour)
		if left := b.names(seriesDir + future); len(left) > 0 {
			t.Errorf("%v: the future series still has %v", lead, left)
		}
	}
}
