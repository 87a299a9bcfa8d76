package continuous

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

// importBatch is how many events are passed on at once.
const importBatch = 2_000

// Download is a restore point that was downloaded.
type Download struct {
	MadeAt time.Time
	Events int64
	// Files and Databases are the names of what was written.
	Files, Databases []string
	// Later are the events after the restore point that the databases may already reflect.
	Later []eventstore.Recorded
	// Newest is the checkpoint of the newest restore point of the series.
	Newest []byte
	// Checkpoint is that of the downloaded one.
	Checkpoint []byte
	Origin     Origin
	Series     string
	// Strict is set if the server held every payment for its upload, whatever this point lacks.
	Strict bool
}

// Origin is what a restored ledger knows of the backup that it came from.
type Origin struct {
	// LastActive is when the backup had last changed. A later change means that the original still runs.
	LastActive time.Time `json:"last_active"`
	// UploadedFirst is "" unless the newest restore point was restored, from where it was uploaded to.
	UploadedFirst Guarantee `json:"uploaded_first,omitempty"`
	// Reserved is the empty series that holds the writer's place from resuming until the first upload.
	Reserved string `json:"reserved,omitempty"`
	// Writer is the series that was the writer. Another one is newer even if its dates are earlier, as
	// after a fast clock. Earlier releases and manual backups name none.
	Writer string `json:"writer,omitempty"`
}

// covers reports whether a series has not changed since the restore.
func (o Origin) covers(series string, lastActive time.Time) bool {
	return !lastActive.After(o.LastActive) && (o.Writer == "" || o.Writer == series)
}

func (a *Archive) origin(ctx context.Context, restored head, p point) (Origin, error) {
	o := Origin{LastActive: restored.lastActive()}
	isCopy := p.UploadedTo != "" && p.UploadedTo != a.address() // the original may have gone on
	if p.MadeAt.Equal(o.LastActive) && !isCopy {
		o.UploadedFirst = p.UploadedFirst
	}
	w, err := a.readWriter(ctx)
	o.Writer = w.Series
	if err != nil || w.Series == "" || w.Series == restored.Series {
		return o, err
	}
	h, err := a.newestHead(ctx, w.Series)
	if err != nil && !unreadable(err) {
		return o, err
	}
	if err != nil || h.Point != nil { // a successor has paid
		o.UploadedFirst = ""
	}
	if h.Series = w.Series; h.lastActive().After(o.LastActive) {
		o.LastActive = h.lastActive()
	}
	return o, nil
}

// Download writes the files and databases of a restore point into dir, and passes its events to
// store, in order. at is "" for the newest point, or SERIES, TIME or SERIES@TIME.
func (a *Archive) Download(ctx context.Context, at, dir string, store func([]eventstore.Recorded) error) (d Download, err error) {
	h, snap, p, err := a.choose(ctx, at)
	if err != nil {
		return d, err
	}
	d = Download{Series: h.Series, MadeAt: p.MadeAt, Events: p.Events, Newest: []byte(h.Point.Checkpoint), Checkpoint: []byte(p.Checkpoint)}
	d.Strict = h.Point.UploadedFirst == Complete || h.Point.UploadedFirst == Always
	if d.Origin, err = a.origin(ctx, h, p); err != nil {
		return d, err
	}
	err = a.readStream(ctx, h.snapshotDir(snap), mark{}, snap.End, func(r record) error {
		if r.kind == fileStartRecord {
			d.Databases = append(d.Databases, r.name)
		}
		return writeFile(dir, r)
	})
	if err != nil {
		return d, err
	}
	if d.Files, err = a.replay(ctx, &h, snap, p, dir, d.Databases); err != nil {
		return d, err
	}
	d.Later, err = a.readEvents(ctx, &h, p, store)
	return d, err
}

// writeFile applies a fileStartRecord or a fileBytesRecord.
func writeFile(dir string, r record) error {
	if !filepath.IsLocal(filepath.FromSlash(r.name)) {
		return fmt.Errorf("%w: invalid file name %q", errDamaged, r.name)
	}
	name, flags := filepath.Join(dir, filepath.FromSlash(r.name)), os.O_WRONLY|os.O_APPEND
	if r.kind == fileStartRecord {
		flags |= os.O_CREATE | os.O_TRUNC
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			return err
		}
	}
	f, err := os.OpenFile(name, flags, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(r.data)
	return errors.Join(err, f.Close())
}

// replay applies the data stream from a snapshot to a point, and returns the point's files.
func (a *Archive) replay(ctx context.Context, h *head, snap snapshot, target point, dir string, databases []string) (files []string, err error) {
	replicas, folders := map[string]*rowlog.Replica{}, map[string][]byte{}
	defer func() {
		for _, r := range replicas {
			err = errors.Join(err, r.Close())
		}
	}()
	for _, name := range databases {
		r, err := rowlog.OpenReplica(ctx, filepath.Join(dir, name))
		if err != nil {
			return nil, fmt.Errorf("open the snapshot of %s: %w", name, err)
		}
		replicas[name] = r
	}
	last := ""
	err = a.readStream(ctx, h.dataDir(), snap.From, h.Data, func(r record) error {
		switch {
		case r.kind == fileStartRecord || r.kind == fileBytesRecord:
			return writeFile(dir, r)
		case r.kind == rowsRecord && replicas[r.name] != nil:
			return replicas[r.name].Apply(r.data)
		case r.kind == folderRecord:
			folders[r.name] = r.data
			return nil
		case r.kind == pointRecord:
			var p point
			if err := json.Unmarshal(r.data, &p); err != nil {
				return err
			}
			if p.MadeAt.Equal(target.MadeAt) {
				return errStop
			}
			if !p.MadeAt.Before(snap.MadeAt) {
				last = p.MadeAt.Format(time.RFC3339Nano)
			}
			return nil
		}
		return a.damaged(h.dataDir(), fmt.Errorf("unexpected record %q for %q", r.kind, r.name))
	})
	if unreadable(err) && last != "" {
		err = fmt.Errorf("%w; the last restore point before the damage is %s", err, last)
	}
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(target.Folders)) {
		names, err := checkFolder(dir, folders[name], target.Folders[name])
		if err != nil {
			return nil, a.damaged(h.dataDir(), fmt.Errorf("directory %s: %w", name, err))
		}
		files = append(files, names...)
	}
	return files, nil
}

// checkFolder compares the written files with a folderRecord, and returns their names.
func checkFolder(dir string, text []byte, want string) ([]string, error) {
	var f folder
	if err := json.Unmarshal(text, &f); err != nil {
		return nil, err
	}
	for name := range f {
		var err error
		open := func() (io.ReadCloser, error) { return os.OpenInRoot(dir, filepath.FromSlash(name)) }
		if f[name], err = copyItem(fileset.Item{Open: open}, io.Discard); err != nil {
			return nil, err
		}
	}
	if _, hash := f.encode(); hash != want {
		return nil, errors.New("the files differ from those of the restore point")
	}
	return slices.Sorted(maps.Keys(f)), nil
}

// readEvents passes the events of a point to store, and returns those up to its LogEnd.
func (a *Archive) readEvents(ctx context.Context, h *head, p point, store func([]eventstore.Recorded) error) (later []eventstore.Recorded, err error) {
	if p.LogEnd == 0 {
		return nil, nil
	}
	var batch []eventstore.Recorded
	err = a.readStream(ctx, h.logDir(), mark{}, h.Log, func(r record) error {
		envelope, err := eventstore.ParseEnvelope(r.data[8:])
		if err != nil {
			return a.damaged(h.logDir(), err)
		}
		e := envelope.Recorded(eventstore.Position(binary.BigEndian.Uint64(r.data)))
		if e.Position > p.Position {
			later = append(later, e)
		} else if batch = append(batch, e); len(batch) == importBatch || e.Position == p.Position {
			err, batch = store(batch), nil
		}
		if err == nil && e.Position == p.LogEnd {
			return errStop
		}
		return err
	})
	return later, err
}
