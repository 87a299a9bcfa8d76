package continuous

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestRestorePoints(t *testing.T) {
	l := newLedger(t, newBucket())
	l.refuses("", "NOT_FOUND")
	l.restores("", l.sync())
	l.state.Files["rails/bank.yaml"] = "old"
	first, at := l.step(), l.now()
	delete(l.state.Files, "rails/bank.yaml")
	l.clock.Advance(time.Minute)
	between := l.now()
	last := l.step()
	l.restores("", last)
	l.restores(at, first)
	l.restores(l.series()+"@"+between, first)
	l.refuses("2020-01-01T00:00:00Z", "NOT_FOUND")
	l.refuses("yesterday", "USAGE")
}

func TestIdleLedgerUploadsNothing(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	l.step()
	l.step()
	requests, objects := b.requests, maps.Clone(b.objects)
	if l.sync(); b.requests != requests {
		t.Errorf("%d requests without a change", b.requests-requests)
	}
	l.restart()
	l.maintain(0)
	l.maintain(10 * keep)
	if diff := cmp.Diff(objects, b.objects); diff != "" {
		t.Errorf("a restart and maintenance changed the bucket:\n%s", diff)
	}
	l.restores("", l.step())
	if added := len(b.objects) - len(objects); added != 2 {
		t.Errorf("a change after the restart added %d objects", added)
	}
}

// An upload fails before or after each of its writes, as in a crash or a lost response.
func TestInterruptedUpload(t *testing.T) {
	for failAt, failed := 1, true; failed; failAt++ {
		b := newBucket()
		l := newLedger(t, b)
		calls := 0
		b.onPut = func(string) error {
			if calls++; calls == failAt {
				return errors.New("connection reset")
			}
			return nil
		}
		var last state
		for range 2 {
			l.change(1)
			if l.Sync(t.Context()) == nil {
				last = l.current()
				continue
			}
			got, err := download(t, l.archive, "")
			if none := last.Events == nil && err != nil && problem.Of(err).Code == "NOT_FOUND"; !none && !cmp.Equal(got, last) && !cmp.Equal(got, l.current()) {
				t.Fatalf("after failure %d the backup has %v: %v", failAt, got, err)
			}
			if failAt%3 == 0 {
				l.restart()
			}
		}
		failed, b.onPut = calls >= failAt, nil
		l.restores("", l.step())
	}
}

func TestLongLogIsUploadedOnce(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	for range objectBytes/eventstore.MaxEventBytes + 2 {
		l.change(eventstore.MaxEventBytes)
	}
	b.onPut = func(name string) error {
		if strings.Contains(name, snapshotPrefix) {
			return errors.New("connection reset")
		}
		return nil
	}
	if l.Sync(t.Context()) == nil {
		t.Fatal("the upload did not fail")
	}
	b.onPut = nil
	l.restores("", l.sync())
	if objects := b.names(seriesDir + l.series() + "/log/"); len(objects) != 2 {
		t.Errorf("the log has the objects %v", objects)
	}
}

func TestDamageIsReported(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	first, at := l.step(), l.now()
	l.step()
	names := b.names(seriesDir)
	for i, name := range names {
		intact := b.objects[name]
		flipped := slices.Clone(intact)
		flipped[len(flipped)-1] ^= 1
		for _, damaged := range [][]byte{flipped, intact[:len(intact)/4], b.objects[names[(i+1)%len(names)]], nil} {
			if b.objects[name] = damaged; damaged == nil {
				delete(b.objects, name)
			}
			l.refuses("", "BACKUP_DAMAGED")
		}
		if strings.Contains(name, "/000000000001-") { // of the second upload
			l.restores(at, first)
		}
		b.objects[name] = intact
	}
}

func TestDamagedSeriesIsReplaced(t *testing.T) {
	for _, lost := range []string{"log/", "data/", snapshotPrefix, "head"} {
		b := newBucket()
		l := newLedger(t, b)
		want := l.step()
		delete(b.objects, b.names(seriesDir + l.series() + "/" + lost)[0])
		if l.Maintain(t.Context()) == nil {
			t.Errorf("the loss of %s was not noticed", lost)
		}
		l.sync()
		l.restores("", want)
	}
}

func TestOtherLedgerAndWrongKey(t *testing.T) {
	b := newBucket()
	newLedger(t, b).step()
	objects := maps.Clone(b.objects)
	other := newLedger(t, b)
	other.archive = must(Open(b, "amends/1", []byte("other")))
	other.refuses("", "BACKUP_KEY")
	other.archive = must(Open(b, "amends/2", []byte("other")))
	other.refuses("", "OTHER_LEDGER")
	if err := other.Sync(t.Context()); !errors.Is(err, errOtherLedger) || !cmp.Equal(objects, b.objects) {
		t.Errorf("an upload into another ledger's backup: %v", err)
	}
}

func TestSchemaChangeTakesASnapshot(t *testing.T) {
	l := newLedger(t, newBucket())
	before, at := l.step(), l.now()
	must(l.db.Exec(`ALTER TABLE people ADD COLUMN born`))
	l.restores("", l.step())
	l.restores("", l.step())
	l.restores(at, before)
}

func TestMergeKeepsEveryPoint(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	early, at := l.step(), l.now()
	for range mergeCount + 1 {
		l.step()
	}
	l.maintain(0)
	l.maintain(0)
	if objects := b.names(seriesDir + l.series() + "/log/"); len(objects) != mergeCount+3 {
		t.Errorf("%d objects of the log before they may be deleted", len(objects))
	}
	l.maintain(deleteAfter)
	if objects := b.names(seriesDir); len(objects) != 3+3+2 {
		t.Errorf("after merging: %v", objects)
	}
	l.restores(at, early)
	l.restores("", l.step())
}

func TestRetentionRemovesErasedData(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	mentions := func() (found bool) {
		for _, name := range b.names(seriesDir) {
			must(0, l.archive.get(t.Context(), name, func(r *bufio.Reader) error {
				found = found || bytes.Contains(must(io.ReadAll(r)), []byte("person-1."))
				return nil
			}))
		}
		return found
	}
	l.step()
	before, at := l.step(), l.now()
	must(l.db.Exec(`UPDATE people SET name = NULL WHERE name = 'person-1.'`))
	l.step()
	b.onPut = func(name string) error { // uploads continue during a snapshot
		if strings.Contains(name, snapshotPrefix) {
			l.step()
		}
		return nil
	}
	l.maintain(keep)
	b.onPut = nil
	l.maintain(keep - time.Second)
	l.restores(at, before)
	if !mentions() {
		t.Fatal("the search does not find what is there")
	}
	l.maintain(time.Minute)
	l.maintain(deleteAfter)
	if mentions() {
		t.Error("the erased name is still in the backup")
	}
	l.refuses(at, "NOT_FOUND")
	l.restores("", l.current())
}

func TestLateWriteOfTheHead(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	l.step()
	name := seriesDir + l.series() + "/head"
	late := b.objects[name]
	l.step()
	want := l.step()
	b.objects[name] = late
	l.restores("", want)

	l.clock.Advance(writerEvery)
	if l.sync(); must(l.archive.readHead(t.Context(), l.series())).Point.Events != 3 {
		t.Error("an idle server did not repair the head")
	}
	must(l.db.Exec(`UPDATE people SET name = NULL WHERE id = 1`))
	l.step()
	b.objects[name] = late
	l.restart()
	l.restores("", l.step())
}
