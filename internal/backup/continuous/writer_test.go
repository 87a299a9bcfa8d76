package continuous

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

func (l *testLedger) isReplacedBy(series string) {
	l.t.Helper()
	err := l.Sync(l.t.Context())
	if got, ok := errors.AsType[*ReplacedError](err); !ok || got.Series != series {
		l.t.Fatalf("upload: %v, want to be replaced by %s", err, series)
	}
}

// resumedFrom is a ledger that was restored from the original's backup just now.
func resumedFrom(original *testLedger) *testLedger {
	l := newLedger(original.t, original.archive.bucket)
	l.o.Owner, l.o.Resumed = "restored", original.clock.Now()
	l.clock.Advance(time.Minute)
	l.change(1)
	return l
}

func TestCopyDoesNotTakeOverByAccident(t *testing.T) {
	for name, prepare := range map[string]func(copied, live *testLedger){
		"other events":              func(_, _ *testLedger) {},
		"cloned, with other events": func(copied, live *testLedger) { must(0, copied.o.Series.Save([]byte(live.series()))) },
		"same events, other place": func(copied, live *testLedger) {
			copied.o.Store, copied.o.Owner, copied.o.IsCopy = live.o.Store, "elsewhere", func(string) bool { return true }
		},
		"resumed, but the original went on": func(copied, live *testLedger) {
			copied.o.Owner, copied.o.Resumed = "restored", live.clock.Now()
			live.step()
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBucket()
			live, copied := newLedger(t, b), newLedger(t, b)
			live.step()
			copied.change(1)
			prepare(copied, live)
			objects := maps.Clone(b.objects)
			if copied.isReplacedBy(live.series()); !cmp.Equal(objects, b.objects) {
				t.Error("the copy changed the bucket")
			}
			live.restores("", live.step())

			copied.o.TakeOver = live.series()
			if copied.o.Store == live.o.Store {
				must(0, copied.Sync(t.Context()))
			} else {
				copied.isBehind()
			}
		})
	}
}

func TestReplacedServerStops(t *testing.T) {
	for name, notice := range map[string]func(*testLedger){
		"before it pays": func(l *testLedger) { l.change(1) },
		"while idle":     func(l *testLedger) { l.clock.Advance(writerEvery) },
		"at its start":   (*testLedger).restart,
	} {
		t.Run(name, func(t *testing.T) {
			original := newLedger(t, newBucket())
			original.step()
			successor := resumedFrom(original)
			want := successor.sync()
			notice(original)
			original.isReplacedBy(successor.series())
			successor.restores("", want)
		})
	}
}

// The last event of the successor has an ID that the original has too, as after a repeated request.
func TestRepeatedRequestDoesNotBringTheOriginalBack(t *testing.T) {
	original := newLedger(t, newBucket())
	original.step()
	successor := resumedFrom(original)
	repeated := eventstore.Event{ID: original.state.Events[0], Type: "Paid", Version: 1, RecordedAt: successor.clock.Now()}
	must(successor.o.Store.Append(t.Context(), eventstore.Write{Stream: "s", Expect: eventstore.At(0), Events: []eventstore.Event{repeated}}))
	successor.sync()
	original.restart()
	original.isReplacedBy(successor.series())
}

func TestPaymentDuringTakeOverStopsTheSuccessor(t *testing.T) {
	b := newBucket()
	original := newLedger(t, b)
	original.step()
	successor := resumedFrom(original)
	b.onPut = func(name string) error {
		if name == writerObject {
			b.onPut = nil
			original.step()
		}
		return nil
	}
	successor.isReplacedBy(original.series())
	successor.restart()
	successor.isReplacedBy(original.series())
}

func TestReplacedSeriesExpires(t *testing.T) {
	b := newBucket()
	original := newLedger(t, b)
	old := original.step()
	successor := resumedFrom(original)
	want := successor.sync()
	successor.maintain(keep - time.Hour)
	successor.restores(original.series(), old)
	successor.maintain(2 * time.Hour)
	if left := b.names(seriesDir + original.series()); len(left) > 0 {
		t.Errorf("the replaced series still has %v", left)
	}
	successor.restores("", want)
}

func TestOnlyTheNewestPointKnowsEveryPayment(t *testing.T) {
	l := newLedger(t, newBucket())
	l.o.UploadsFirst = Always
	l.step()
	earlier := l.now()
	l.step()
	for at, want := range map[string]Guarantee{"": Always, earlier: ""} {
		h, _, p, err := l.archive.choose(t.Context(), at)
		if got := must(l.archive.origin(t.Context(), h, p)); err != nil || got.UploadedFirst != want {
			t.Errorf("restore at %q: %+v, %v; want %q", at, got, err, want)
		}
	}
}

// mirror has the objects of a bucket at another address.
type mirror struct{ *memoryBucket }

func (mirror) String() string { return "mirror" }

func TestCopyOfABackupMayLackPayments(t *testing.T) {
	original := newBucket()
	l := newLedger(t, original)
	l.o.UploadsFirst = Complete
	l.step()
	for from, want := range map[bucket.Bucket]Guarantee{original: Complete, mirror{original}: ""} {
		archive := must(Open(from, "amends/1", []byte("secret")))
		got := must(archive.Download(t.Context(), "", t.TempDir(), func([]eventstore.Recorded) error { return nil }))
		if got.Origin.UploadedFirst != want || !got.Strict {
			t.Errorf("restore from %s: guarantee %q, strict %t; want %q and true", from, got.Origin.UploadedFirst, got.Strict, want)
		}
	}
}

// laggingBucket omits the newest object of the log from its next listings.
type laggingBucket struct {
	*memoryBucket
	late int
}

func (b *laggingBucket) List(ctx context.Context, dir string) ([]bucket.Entry, error) {
	entries, err := b.memoryBucket.List(ctx, dir)
	if strings.HasSuffix(dir, "/log/") && b.late > 0 {
		b.late--
		entries = slices.Delete(entries, len(entries)-1, len(entries))
	}
	return entries, err
}

func TestLateListingIsNoDamage(t *testing.T) {
	b := &laggingBucket{memoryBucket: newBucket()}
	l := newLedger(t, b)
	l.archive.relist = []time.Duration{0, 0}
	want, series := l.step(), l.series()
	b.late = 2
	l.restores("", want)
	check := func() {
		b.late = 3
		if l.Maintain(t.Context()) == nil {
			t.Fatal("the gap was not noticed")
		}
	}
	for range 2 {
		l.step()
		check()
	}
	if l.sync(); l.series() != series {
		t.Error("two different gaps ended the series")
	}
	check()
	if l.sync(); l.series() == series {
		t.Error("a lasting gap did not end the series")
	}
}

func TestReservationStopsOtherCopies(t *testing.T) {
	original := newLedger(t, newBucket())
	original.step()
	successor, other := resumedFrom(original), resumedFrom(original)
	save := func(series string) error {
		successor.o.Reserved = series
		return nil
	}
	now := original.clock.Now()
	if _, refused := errors.AsType[*ReplacedError](original.archive.Reserve(t.Context(), Origin{}, now, save)); !refused {
		t.Fatal("an outdated copy took over")
	}
	must(0, original.archive.Reserve(t.Context(), Origin{LastActive: now}, now, save))
	original.restart()
	original.isReplacedBy(successor.o.Reserved)
	other.isReplacedBy(successor.o.Reserved)
	successor.restores("", successor.sync())
}

func (l *testLedger) isBehind() {
	l.t.Helper()
	err := l.Sync(l.t.Context())
	if got, ok := errors.AsType[*ReplacedError](err); !ok || !got.Behind {
		l.t.Fatalf("upload: %v, want a refusal because of missing events", err)
	}
}

func TestOlderCopyCannotTakeOverAReservation(t *testing.T) {
	b := newBucket()
	original, older := newLedger(t, b), newLedger(t, b)
	original.step()
	older.change(1)
	now := original.clock.Now()
	must(0, original.archive.Reserve(t.Context(), Origin{LastActive: now}, now, func(series string) error {
		older.o.TakeOver, original.o.TakeOver = series, series
		return nil
	}))
	older.isBehind()
	original.restart()
	original.restores("", original.step())
}
