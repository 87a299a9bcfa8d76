package fsck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
)

// openLog opens the log as if it were to be used, on the overlay: what that would
// cut or make again is told, and not done.
func (f *inspection) openLog(ctx context.Context) error {
	dropCaches(f.files, f.home.Log())
	store, err := segment.Open(ctx, segment.Options{
		Dir: f.home.Log(), FS: f.files, MustExist: true, SealAfter: -1, Uncompressed: true,
	})
	var corrupt *segment.CorruptError
	switch {
	case errors.As(err, &corrupt):
		f.found(Check{
			"log", Damaged, byteAt(filepath.Join(f.home.Log(), corrupt.File), corrupt.Offset), corrupt.Reason,
			"restore a backup into a new data directory: docs/operating/recover.md",
		})
		return nil
	case errors.Is(err, fs.ErrNotExist): // who asked for this folder knows that there was one
		f.found(Check{"log", Damaged, f.home.Log(), "the log is missing", "put the log's files back, or restore a backup into a new data directory: docs/operating/recover.md"})
		return nil
	case err != nil:
		return err
	}
	f.store = store
	r := store.Recovery()
	if r.Truncated > 0 {
		f.found(Check{"log", Noted, byteAt(filepath.Join(f.home.Log(), r.File), r.Offset), fmt.Sprintf(
			"%d bytes of an interrupted commit that was never acknowledged; the next start truncates them", r.Truncated), ""})
	}
	for _, n := range r.Notes {
		file, what, ok := strings.Cut(n, ": ")
		if !ok {
			file, what = "", n
		}
		f.found(Check{"log", Noted, filepath.Join(f.home.Log(), file), what + "; it is rebuilt automatically", ""})
	}
	for _, c := range f.files.Changes() {
		if c.Kind == overlay.Replaced && strings.HasSuffix(c.Name, ".idx") {
			f.found(Check{"log", Spoilt, c.Name, "the index of a closed segment is corrupt", "the next start rebuilds the index"})
		}
	}
	return nil
}

func byteAt(file string, offset int64) string { return fmt.Sprintf("%s at byte %d", file, offset) }

// dropCaches makes the files of a folder be read from the disk, not from what the
// system remembers of them, where it can be told so.
func dropCaches(files *overlay.FS, dir string) {
	names, err := files.List(dir)
	if err != nil {
		return // who opens it tells why
	}
	for _, name := range names {
		if file, err := files.Open(filepath.Join(dir, name)); err == nil {
			_ = file.DropCache() // then what the system remembers is checked
			file.Close()
		}
	}
}

// readLog reads the log twice at the same time: file by file, every byte, and event
// by event.
func (f *inspection) readLog(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var files logFiles
	var byFile sync.WaitGroup
	byFile.Go(func() { files.read(ctx, f) })
	err := f.readEvents(ctx)
	if err != nil {
		cancel()
	}
	byFile.Wait()
	for _, i := range files.found {
		f.found(i)
	}
	f.report.Files, f.report.Bytes = files.n, files.bytes
	return err
}

// logFiles accounts for the files of the log.
type logFiles struct {
	n       int
	bytes   int64
	parts   segment.FileReport // sums
	indexes int64
	known   map[string]bool
	found   []Check
}

func (l *logFiles) read(ctx context.Context, f *inspection) {
	l.known = map[string]bool{"LOCK": true}
	bad := false
	for r, err := range f.store.Verify(ctx) {
		l.known[r.Name] = true
		l.known[strings.TrimSuffix(r.Name, ".seg")+".idx"] = true
		l.add(&r)
		for _, n := range r.Notes {
			l.found = append(l.found, Check{"log", Noted, filepath.Join(f.home.Log(), r.Name), n + "; it is rebuilt automatically", ""})
		}
		var corrupt *segment.CorruptError
		switch {
		case errors.As(err, &corrupt) && strings.HasSuffix(corrupt.File, ".idx"):
			bad = true
			l.found = append(l.found, Check{
				"log", Spoilt, byteAt(filepath.Join(f.home.Log(), corrupt.File), corrupt.Offset), corrupt.Reason,
				"delete the file: the next start rebuilds it",
			})
		case errors.As(err, &corrupt):
			bad = true
			l.found = append(l.found, Check{
				"log", Damaged, byteAt(filepath.Join(f.home.Log(), corrupt.File), corrupt.Offset), corrupt.Reason,
				"restore a backup into a new data directory: docs/operating/recover.md",
			})
		case err != nil:
			bad = true
			l.found = append(l.found, Check{"log", Damaged, filepath.Join(f.home.Log(), r.Name), err.Error(), ""})
		default:
			bad = l.size(f, &r) || bad
		}
	}
	l.strangers(f)
	if !bad {
		p := &l.parts
		l.found = append(l.found, Check{Check: "log", State: Sound, What: fmt.Sprintf(
			"%s, %d bytes, all accounted for: records %d, frame headers %d, padding %d, file headers %d, seals %d, closing %d, free %d%s; indexes %d",
			problem.Counted(l.n, "file"), l.bytes, p.Records, p.FrameHeaders, p.Padding, p.Header, p.Seals, p.Closing, p.Room, compressed(p), l.indexes)})
	}
}

func compressed(p *segment.FileReport) string {
	if p.Compressed.Header == 0 {
		return ""
	}
	c := p.Compressed
	return fmt.Sprintf("; partly compressed: headers %d, blocks %d, tables %d", c.Header, c.Blocks, c.Table)
}

func (l *logFiles) add(r *segment.FileReport) {
	p := &l.parts
	l.n++
	l.bytes += r.Size()
	l.indexes += r.Index
	p.Header += r.Header
	p.Seals += r.Seals
	p.Closing += r.Closing
	p.FrameHeaders += r.FrameHeaders
	p.Records += r.Records
	p.Padding += r.Padding
	p.Room += r.Room
	p.Compressed.Header += r.Compressed.Header
	p.Compressed.Blocks += r.Compressed.Blocks
	p.Compressed.Table += r.Compressed.Table
}

// size compares what was accounted for with the file on the disk. What recovery
// would cut off is no part of either.
func (l *logFiles) size(f *inspection, r *segment.FileReport) (bad bool) {
	name := filepath.Join(f.home.Log(), r.Name)
	info, err := os.Stat(name)
	if err != nil {
		l.found = append(l.found, Check{"log", Damaged, name, err.Error(), ""})
		return true
	}
	cut := int64(0)
	if rec := f.store.Recovery(); rec.File == r.Name {
		cut = rec.Truncated
	}
	if want := r.Size() + cut; info.Size() != want {
		l.found = append(l.found, Check{"log", Damaged, byteAt(name, min(want, info.Size())), fmt.Sprintf(
			"the file has %d bytes, but %d are accounted for", info.Size(), want), ""})
		return true
	}
	return false
}

// strangers names what is in the log's folder and no part of the log. The file that
// is made ahead of the one being written is: it has a header and zeros, as opening
// the log has seen.
func (l *logFiles) strangers(f *inspection) {
	names, err := f.files.List(f.home.Log()) // without what opening the log clears away
	if err != nil {
		l.found = append(l.found, Check{"log", Damaged, f.home.Log(), err.Error(), ""})
		return
	}
	for _, name := range names {
		path := filepath.Join(f.home.Log(), name)
		info, err := os.Stat(path)
		switch {
		case l.known[name] || errors.Is(err, fs.ErrNotExist): // the latter was made by opening the log
		case err == nil && strings.HasSuffix(name, ".seg"):
			l.n++
			l.bytes += info.Size()
			l.parts.Room += info.Size()
		default:
			l.found = append(l.found, Check{"log", Noted, path, "the file is not part of the log", "move the file out of the log directory"})
		}
	}
}

// readEvents hands each event to everything that looks at events.
func (f *inspection) readEvents(ctx context.Context) error {
	tail, err := f.store.Tail(ctx)
	if err != nil {
		return err
	}
	f.tree = audit.NewTree(f.store)
	tree, seals := f.tree, audit.NewSeals()
	books, err := f.openBooks(ctx)
	if err != nil {
		return err
	}
	defer books.close()
	events := f.store.Caps().Between(0, tail)
	checker := audit.NewChecker(audit.CheckOptions{Rail: books.rail, Keys: books.keys, Expect: events})
	told, over := f.o.Progress(int64(events))
	defer over()
	hash := func(events []eventstore.Recorded) error {
		for i := range events {
			if err := tree.Add(&events[i]); err != nil {
				return err
			}
		}
		told(int64(len(events)))
		return seals.Consume(events)
	}
	consumers := []audit.Consumer{hash, checker.Consume}
	if books.subjects != nil {
		consumers = append(consumers, books.subjects.Consume)
	}
	if f.report.Events, err = audit.Scan(ctx, f.store, consumers...); err != nil {
		return f.unreadable(ctx, err)
	}
	findings, err := checker.Finish(ctx, f.store)
	if err != nil {
		return f.unreadable(ctx, err)
	}
	over()
	f.report.Merchants, f.report.Payouts = findings.Merchants, findings.Payouts
	f.tellInvariants(&findings)
	books.tell(f, &findings)
	return f.compareTree(ctx, tree, seals)
}

// unreadable: damage of a file is told by who reads the files.
func (f *inspection) unreadable(ctx context.Context, err error) error {
	if ctx.Err() == nil && errors.Is(err, eventstore.ErrCorrupt) {
		f.found(Check{"events", Damaged, f.home.Log(), err.Error(), "restore a backup into a new data directory: docs/operating/recover.md"})
		return nil
	}
	return err
}

func (f *inspection) tellInvariants(findings *audit.Findings) {
	good := true
	for _, v := range findings.First {
		switch v.Invariant {
		case audit.Keys, audit.Vault, audit.I3:
			continue // told with the book that they are about, or below
		}
		good = false
		f.found(Check{"invariants", Damaged, eventPlace(v), fmt.Sprintf("%s: %s%s", v.Invariant, v.What, more(findings, v.Invariant)), "docs/operating/recover.md"})
	}
	if good {
		f.sound("invariants", fmt.Sprintf("all hold at each of %s: %s, %s, %s",
			problem.Counted(findings.Events, "event"), problem.Counted(findings.Merchants, "merchant"),
			problem.Counted(findings.Payouts, "payout"), problem.Counted(findings.Streams, "stream")))
	}
}

func eventPlace(v audit.Violation) string {
	if v.Position == 0 {
		return v.Stream
	}
	return fmt.Sprintf("%s revision %d (position %d)", v.Stream, v.Revision, v.Position)
}

// more tells how many violations of the same kind there are beside the first.
func more(findings *audit.Findings, i audit.Invariant) string {
	if n := findings.Count[i]; n > 1 {
		return fmt.Sprintf("; and %d more", n-1)
	}
	return ""
}
