package conditions

import (
	"bytes"
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

const (
	journalName = "condition-notices-all"
	// lasting is how long a condition is present before it is notified: most short outages pass.
	lasting = time.Minute
	// settle is how long it is absent before its end is notified, so that one that flaps is notified once.
	settle = 5 * time.Minute
	// giveUp is how long an end waits for a channel, which may have been removed.
	giveUp = 7 * 24 * time.Hour
	// sharedTimeout limits the wait for the shared database.
	sharedTimeout = 5 * time.Second
)

// Journal records which conditions are open, and which channels know of them. It is not in the log,
// because it must work while the log cannot be written. It is safe for concurrent use.
type Journal struct {
	// Shared changes the record that a cluster's nodes share, under its lock; nil without a cluster.
	Shared func(ctx context.Context, change func(stored []byte, now time.Time) []byte) error
	// Rank is this node's place among those that ran last, from 0. It is required with Shared.
	Rank func() int

	id    string // of this process
	file  follow.Keeper
	clock clock.Clock

	others atomic.Pointer[[]Finding]

	mu         sync.Mutex
	record     record
	loaded     bool
	recovering bool            // as of the last round
	saved      []byte          // the file's content
	offline    bool            // Shared fails, so record is this node's own
	unshared   map[string]bool // keys that were notified meanwhile
	skew       time.Duration   // of the shared database's clock
}

type record struct {
	Entries map[string]*entry `json:"entries,omitempty"` // by Finding.key
	Leases  map[string]lease  `json:"leases,omitempty"`  // by channel
}

type entry struct {
	Finding
	Since   time.Time         `json:"since,omitzero"`
	Seen    time.Time         `json:"seen,omitzero"`
	Watcher string            `json:"watcher,omitempty"` // the process that saw it last
	Ended   bool              `json:"ended,omitempty"`
	Told    map[string]string `json:"told,omitempty"` // the stage that each channel knows
}

// NewJournal returns the journal of a single node, which is stored in file.
func NewJournal(file follow.Keeper, c clock.Clock) *Journal {
	return &Journal{id: uuid.NewString(), file: file, clock: c, record: decode(nil), unshared: map[string]bool{}}
}

// decode takes a damaged record for an empty one, which only repeats notifications.
func decode(stored []byte) record {
	var r record
	if err := json.Unmarshal(stored, &r); err != nil {
		r = record{}
	}
	if r.Entries == nil {
		r.Entries = map[string]*entry{}
	}
	if r.Leases == nil {
		r.Leases = map[string]lease{}
	}
	maps.DeleteFunc(r.Entries, func(_ string, e *entry) bool { return e == nil })
	return r
}

func (r record) encode() []byte {
	data, _ := json.Marshal(r) // it has only strings and times
	return data
}

// Observe records the findings of a round.
func (j *Journal) Observe(ctx context.Context, found []Finding) {
	var others []Finding
	j.update(ctx, true, func(r record, now time.Time) {
		present := map[string]bool{}
		for _, f := range found {
			e := r.Entries[f.key()]
			if e == nil {
				e = &entry{Since: now}
				r.Entries[f.key()] = e
			}
			e.Finding, e.Seen, e.Watcher, e.Ended = f, now, j.id, false
			if e.Since.After(now) { // the clock went back
				e.Since = now
			}
			present[f.key()] = true
		}
		others, j.recovering = nil, present[Finding{Name: recovery}.key()]
		for _, key := range slices.Sorted(maps.Keys(r.Entries)) {
			e := r.Entries[key]
			row := Named(e.Name)
			if present[key] || row == nil {
				continue
			}
			if j.Shared != nil && e.Watcher != j.id && row.relearn > 0 && now.Sub(e.Seen) < noticeable {
				others = append(others, e.Finding)
			}
			if j.age(e, row, now) {
				delete(r.Entries, key)
			}
		}
	})
	j.others.Store(&others)
}

// age ends an entry that this process does not see, once nobody has for long enough. It reports
// whether the entry can be deleted.
func (j *Journal) age(e *entry, row *Row, now time.Time) (obsolete bool) {
	if e.Seen.IsZero() || e.Seen.After(now) { // it is from the file, or the clock went back
		e.Seen = now
	}
	absent, wait := now.Sub(e.Seen), settle
	if e.Watcher != j.id {
		wait += row.relearn
	} else if len(e.Told) == 0 && !e.lasted(0) {
		return true
	}
	e.Ended = e.Ended || absent >= wait
	return e.Ended && (len(e.Told) == 0 || absent > wait+giveUp)
}

// lasted reports whether the condition was present for long enough to be notified.
func (e *entry) lasted(extra time.Duration) bool {
	if Named(e.Name).Urgent && !e.Early {
		return e.Seen.Sub(e.Since) >= extra
	}
	return e.Seen.Sub(e.Since) >= lasting+extra
}

// Others are the findings that another node has just met, and that this one cannot see.
func (j *Journal) Others() []Finding {
	if others := j.others.Load(); others != nil {
		return *others
	}
	return nil
}

// update changes the record. change may be called more than once. If the record cannot be stored,
// the change stays in memory, so that a full disk or a lost database is notified too. A
// database that has failed is tried again only with retry, so that no message waits for it.
func (j *Journal) update(ctx context.Context, retry bool, change func(r record, now time.Time)) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.Shared == nil {
		j.load()
		change(j.record, j.clock.Now())
		j.save()
		return
	}
	if j.offline && !retry {
		change(j.record, j.clock.Now().Add(j.skew))
		return
	}
	ctx, cancel := context.WithTimeout(ctx, sharedTimeout)
	defer cancel()
	var next record
	j.offline = false
	err := j.Shared(ctx, func(stored []byte, now time.Time) []byte {
		next, j.skew = decode(stored), now.Sub(j.clock.Now())
		j.share(next)
		change(next, now)
		return next.encode()
	})
	if err != nil {
		j.offline = true
		change(j.record, j.clock.Now().Add(j.skew))
		return
	}
	j.record = next
	clear(j.unshared)
}

// share adds to the shared record what this node notified without it.
func (j *Journal) share(shared record) {
	own := decode(j.record.encode())
	for key := range j.unshared {
		switch mine, theirs := own.Entries[key], shared.Entries[key]; {
		case mine == nil:
		case theirs == nil:
			shared.Entries[key] = mine
		case theirs.Told == nil:
			theirs.Told = mine.Told
		default:
			maps.Copy(theirs.Told, mine.Told)
		}
	}
}

func (j *Journal) load() {
	if j.loaded {
		return
	}
	stored, err := j.file.Load()
	if err != nil {
		slog.Warn("conditions: cannot read what was notified; it is notified again", "error", err)
	}
	j.record, j.loaded = decode(stored), true
	j.saved = j.durable()
}

// durable is what a restart needs. It changes only with a notification.
func (j *Journal) durable() []byte {
	told := decode(nil)
	for key, e := range j.record.Entries {
		if len(e.Told) > 0 {
			f := Finding{Name: e.Name, Rail: e.Rail, Subject: e.Subject, Merchants: e.Merchants, Stage: e.Stage}
			told.Entries[key] = &entry{Finding: f, Ended: e.Ended, Told: e.Told}
		}
	}
	return told.encode()
}

func (j *Journal) save() {
	data := j.durable()
	if bytes.Equal(data, j.saved) {
		return
	}
	if err := j.file.Save(data); err != nil {
		slog.Debug("conditions: cannot save what was notified; retrying", "error", err)
		return
	}
	j.saved = data
}
