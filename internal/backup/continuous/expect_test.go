package continuous

import (
	"errors"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func (l *testLedger) isUnconfirmed() {
	l.t.Helper()
	if err := l.Sync(l.t.Context()); !errors.Is(err, ErrUnconfirmed) {
		l.t.Fatalf("upload: %v, want ErrUnconfirmed", err)
	}
}

func TestLostDestinationWaitsForConfirmation(t *testing.T) {
	for name, lose := range map[string]func(*testLedger, *memoryBucket){
		"unmounted":      func(_ *testLedger, b *memoryBucket) { clear(b.objects) },
		"marker deleted": func(_ *testLedger, b *memoryBucket) { delete(b.objects, markerObject) },
		"an older backup under the mount point": func(l *testLedger, b *memoryBucket) {
			older := maps.Clone(b.objects)
			l.abandoned, l.session = l.series(), nil
			l.step()
			b.objects = older
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBucket()
			l := newLedger(t, b)
			l.step()
			lose(l, b)
			l.o.Expected = ExpectSeries
			l.restart()
			l.change(1)
			objects := maps.Clone(b.objects)
			l.isUnconfirmed()
			if !cmp.Equal(objects, b.objects) || !errors.Is(l.Probe(t.Context()), ErrUnconfirmed) {
				t.Error("the destination was written to, or counts as reachable")
			}
			must(0, l.archive.Confirm(t.Context()))
			l.restores("", l.sync())
			if b.objects[markerObject] == nil || b.objects[confirmedObject] != nil {
				t.Errorf("after the confirmation: %v", b.names(""))
			}
		})
	}
}

func TestDiskIsUnmountedWhileRunning(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	l.step()
	series, disk := l.series(), b.objects
	b.objects = map[string][]byte{}
	l.change(1)
	l.isUnconfirmed()
	b.objects = disk
	if l.restores("", l.sync()); l.series() != series {
		t.Error("the series was not continued")
	}

	delete(b.objects, markerObject)
	if err := l.Maintain(t.Context()); !errors.Is(err, ErrUnconfirmed) {
		t.Errorf("maintenance without the marker: %v", err)
	}
	l.isUnconfirmed()
}

func TestAnotherLedgersBackupCannotBeConfirmed(t *testing.T) {
	b := newBucket()
	newLedger(t, b).step()
	if err := must(Open(b, "amends/2", []byte("other"))).Confirm(t.Context()); !errors.Is(err, errOtherLedger) {
		t.Errorf("confirm: %v", err)
	}
}
