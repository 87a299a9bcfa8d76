package continuous

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

// head is the only object of a series that is overwritten.
type head struct {
	Series   string `json:"series"`
	Owner    string `json:"owner"`             // see Options.Owner
	Revision uint64 `json:"revision"`          // random, changes with every write
	Session  uint64 `json:"session,omitempty"` // that wrote it
	// Replaces has the revisions of the other series at the start of this one. One that was written
	// later is still in use, so this series has not replaced it.
	Replaces map[string]uint64 `json:"replaces,omitempty"`

	Log          mark                `json:"log"`
	LogEnd       eventstore.Position `json:"log_end"`
	LastEvent    uuid.UUID           `json:"last_event"`
	LastRecorded time.Time           `json:"last_recorded,omitzero"` // of that event; earlier releases did not store it

	Data      mark       `json:"data"`
	Snapshots []snapshot `json:"snapshots,omitempty"` // oldest first
	Point     *point     `json:"point,omitempty"`     // nil until the first upload is complete

	// What a restart needs to continue.
	Cursors      map[string]rowlog.Cursor `json:"cursors,omitempty"`
	ChangedBytes int64                    `json:"changed_bytes"`    // of the data stream since the last snapshot
	Erased       bool                     `json:"erased,omitempty"` // since the last snapshot
}

// snapshot is a copy of the databases. With the data stream after From, it gives every later
// restore point: that part of the stream begins with all files.
type snapshot struct {
	ID     uint64    `json:"id"`
	End    mark      `json:"end"` // of its own stream
	From   mark      `json:"from"`
	MadeAt time.Time `json:"made_at"` // of its first restore point
	Bytes  int64     `json:"bytes"`
}

// point is a state of the ledger that can be restored.
type point struct {
	MadeAt     time.Time           `json:"made_at"`
	Position   eventstore.Position `json:"position"`
	Events     int64               `json:"events"`
	Checkpoint string              `json:"checkpoint"`
	// LogEnd is where the log ended after the databases were read; see Download.Later.
	LogEnd eventstore.Position `json:"log_end"`
	// Folders has the hash of each directory's folderRecord, so a point does not grow with the
	// number of files.
	Folders map[string]string `json:"folders"`

	UploadedFirst Guarantee `json:"uploaded_first,omitempty"`
	// UploadedTo is the address at which that guarantee holds. Releases up to 0.6.0 name none.
	UploadedTo string `json:"uploaded_to,omitempty"`
}

// Guarantee says whether a server uploaded every payment before it sent it. "" promises nothing.
type Guarantee string

// The guarantees of a server that holds payments for their upload.
const (
	Complete      Guarantee = "complete"       // Always, and it confirmed a decision not to pay only after its upload
	Always        Guarantee = "always"         // backup.strict of releases up to 0.6.0
	UnlessOverdue Guarantee = "unless-overdue" // the bucket cannot know of an outage just before the loss
)

const (
	seriesDir      = "series/"
	snapshotPrefix = "snapshot-"
	seriesTime     = "20060102T150405Z"
)

var seriesName = regexp.MustCompile(`^\d{8}T\d{6}Z-[0-9a-f]{8}$`)

func newSeriesName(now time.Time) string {
	return fmt.Sprintf("%s-%08x", now.UTC().Format(seriesTime), uint32(randomID()))
}

func seriesStart(name string) time.Time {
	stamp, _, _ := strings.Cut(name, "-")
	t, _ := time.Parse(seriesTime, stamp) // names come from newSeriesName
	return t
}

// lastActive is when the series last changed, by its writer's clock.
func (h *head) lastActive() time.Time {
	if h.Point == nil {
		return seriesStart(h.Series)
	}
	return h.Point.MadeAt
}

func (h *head) dir() string     { return seriesDir + h.Series + "/" }
func (h *head) logDir() string  { return h.dir() + "log/" }
func (h *head) dataDir() string { return h.dir() + "data/" }

func (h *head) snapshotDir(s snapshot) string {
	return fmt.Sprintf("%s%s%016x/", h.dir(), snapshotPrefix, s.ID)
}

func (a *Archive) readHead(ctx context.Context, series string) (h head, err error) {
	err = a.get(ctx, seriesDir+series+"/head", func(r *bufio.Reader) error { return json.NewDecoder(r).Decode(&h) })
	return h, err
}

func (a *Archive) writeHead(ctx context.Context, h *head) error {
	h.Revision = randomID()
	return a.putHead(ctx, h)
}

func (a *Archive) putHead(ctx context.Context, h *head) error {
	text, err := json.Marshal(h)
	if err == nil {
		_, err = a.putBytes(ctx, h.dir()+"head", text)
	}
	return err
}

func listSeries(ctx context.Context, b bucket.Bucket) (names []string, err error) {
	entries, err := b.List(ctx, seriesDir)
	for _, e := range entries {
		if name := strings.TrimSuffix(e.Name, "/"); seriesName.MatchString(name) {
			names = append(names, name)
		}
	}
	return names, err
}

// Series describes one history of the ledger in a backup.
type Series struct {
	Name           string
	Oldest, Newest time.Time // restore points
	Events         int64
	Position       eventstore.Position
	Replaced       bool  // a later series took over
	Err            error // why it cannot be read

	head   head
	writes bool
}

// allSeries includes those without a restore point.
func (a *Archive) allSeries(ctx context.Context) (all []Series, err error) {
	names, err := listSeries(ctx, a.bucket)
	if err != nil {
		return nil, err
	}
	w, err := a.readWriter(ctx)
	if err != nil {
		return nil, err
	}
	if w.Series != "" && !slices.Contains(names, w.Series) { // listings can lag
		names = append(names, w.Series)
	}
	for _, name := range names {
		h, err := a.newestHead(ctx, name)
		if err != nil && !unreadable(err) {
			return nil, err
		}
		all = append(all, Series{Name: name, Err: err, head: h, writes: name == w.Series || w.Owner == reservedOwner && name == w.Previous})
	}
	return all, nil
}

// List returns the series that have a restore point or are damaged, oldest first.
func (a *Archive) List(ctx context.Context) (list []Series, err error) {
	if err := a.checkKey(ctx); err != nil {
		return nil, err
	}
	all, err := a.allSeries(ctx)
	for _, s := range all {
		if p := s.head.Point; p != nil {
			s.Oldest, s.Newest, s.Events, s.Position = s.head.Snapshots[0].MadeAt, p.MadeAt, p.Events, p.Position
		} else if s.Err == nil {
			continue
		}
		for _, other := range all {
			revision, known := other.head.Replaces[s.Name]
			s.Replaced = s.Replaced || known && other.head.Point != nil && (revision == s.head.Revision || s.Err != nil)
		}
		list = append(list, s)
	}
	// A replaced server may write once more before it notices. Only an older release, which does not
	// know the writer object, can have replaced the writer.
	if slices.ContainsFunc(list, func(s Series) bool { return s.writes && s.Err == nil && !s.Replaced }) {
		for i := range list {
			list[i].Replaced = !list[i].writes
		}
	}
	return list, err
}

// deleteAll deletes the objects below dir, those of subdirectories first: a series keeps its head
// until the end, so an interrupted deletion is repeated.
func (a *Archive) deleteAll(ctx context.Context, dir string) error {
	entries, err := a.bucket.List(ctx, dir)
	for _, e := range entries {
		if err == nil && strings.HasSuffix(e.Name, "/") {
			err = a.deleteAll(ctx, dir+e.Name)
		}
	}
	for _, e := range entries {
		if err == nil && !strings.HasSuffix(e.Name, "/") {
			err = a.bucket.Delete(ctx, dir+e.Name)
		}
	}
	return err
}

// endsWith reports whether e is the last event of the series. Its ID is not enough: IDs come from
// idempotency keys, so a ledger and its restored copy give the same one to a repeated request.
func (h *head) endsWith(e eventstore.Recorded) bool {
	return e.ID == h.LastEvent && (h.LastRecorded.IsZero() || e.RecordedAt.Equal(h.LastRecorded))
}
