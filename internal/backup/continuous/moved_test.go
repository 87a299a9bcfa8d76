package continuous

import (
	"testing"
	"time"
)

func TestLeave(t *testing.T) {
	for name, c := range map[string]struct {
		owner  string
		from   func(now time.Time) *Origin
		marked bool
	}{
		"the writer":            {owner: "original", marked: true},
		"a copy":                {owner: "copy"},
		"its successor":         {owner: "restored", from: func(now time.Time) *Origin { return &Origin{LastActive: now} }, marked: true},
		"an outdated successor": {owner: "restored", from: func(now time.Time) *Origin { return &Origin{LastActive: now.Add(-time.Second)} }},
	} {
		l := newLedger(t, newBucket())
		l.o.Owner = "original"
		l.step()
		var from *Origin
		if c.from != nil {
			from = c.from(l.clock.Now())
		}
		must(0, l.archive.Leave(t.Context(), "s3://new", c.owner, from))
		if move := must(l.archive.Moved(t.Context())); (move != nil) != c.marked || c.marked && move.To != "s3://new" {
			t.Errorf("%s: %+v", name, move)
		}
	}
}

func TestDestinationInUseIsNotOutdated(t *testing.T) {
	b := newBucket()
	l := newLedger(t, b)
	moved := func() bool { return must(l.archive.Moved(t.Context())) != nil }
	l.step()
	must(0, l.archive.Leave(t.Context(), "s3://new", "", nil))
	if l.step(); !moved() {
		t.Error("another node's last upload has undone the move")
	}
	l.clock.Advance(lastUploads)
	if l.step(); moved() || b.objects[movedObject] == nil {
		t.Error("a release that ignores the mark still uploads, and the mark counts")
	}
	must(0, l.archive.Leave(t.Context(), "s3://new", "", nil))
	l.restart()
	if l.sync(); moved() {
		t.Error("the ledger is back, and the mark counts")
	}
	must(0, l.archive.Leave(t.Context(), "another address of this bucket", "", nil))
	if l.maintain(0); moved() {
		t.Error("the writer has not removed a late mark")
	}
}
