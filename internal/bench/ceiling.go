package bench

import (
	"fmt"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

const (
	// ringBytes is how much of a file is written round and round. All of it is
	// zeroed and synced first: a sync then has no metadata to write, which makes it
	// up to 2.6 times faster than on a file that grows.
	ringBytes = 64 << 20
	// batchBytes is where the writer stops collecting.
	batchBytes = 4 << 20
	// MaxRecord bounds the bytes of a call.
	MaxRecord = 1 << 20
)

// Disk measures what the disk under a directory does for a program that is as bare
// as it can be. It is used by one goroutine.
type Disk struct{ ring *ring }

// OpenDisk makes a file of zeros in dir, which is made if it is missing.
func OpenDisk(dir string) (*Disk, error) {
	r, err := openRing(dir, "disk")
	if err != nil {
		return nil, fmt.Errorf("create the disk benchmark file: %w", err)
	}
	return &Disk{r}, nil
}

// Close removes the file: what is in it is of no use to anybody.
func (k *Disk) Close() { k.ring.close() }

// Single is the ceiling for one caller: append so many bytes and sync, nothing else.
func (k *Disk) Single(bytes int, d time.Duration) (Result, error) {
	rec, err := record(bytes)
	if err != nil {
		return Result{}, fmt.Errorf("measure single appends: %w", err)
	}
	r, err := Run(1, d, func(int, int) error { return k.ring.commit(rec) })
	if err != nil {
		return r, fmt.Errorf("measure single appends: %w", err)
	}
	return r, nil
}

// GroupCommit is the ceiling for many callers (L1): each hands so many bytes to one
// writer, which puts whatever waits into one write and one sync, and then answers.
// There is no format, no checksum and nothing to decide.
//
// The writer steps aside three times before it collects. The callers that it has
// just answered get to ask again, and the batches are all of them instead of half.
func (k *Disk) GroupCommit(callers, bytes int, d time.Duration) (Result, error) {
	rec, err := record(bytes)
	if err != nil {
		return Result{}, fmt.Errorf("measure group commit: %w", err)
	}
	g := newGroup(k.ring, callers)
	defer g.close()
	requests := make([]groupRequest, callers)
	for i := range requests {
		requests[i] = groupRequest{append([]byte(nil), rec...), make(chan error, 1)}
	}
	r, err := Run(callers, d, func(c, _ int) error { return g.commit(&requests[c]) })
	if err != nil {
		return r, fmt.Errorf("measure group commit: %w", err)
	}
	return r, nil
}

// group is a writer that commits what many callers hand it.
type group struct {
	queue  chan *groupRequest
	writer sync.WaitGroup
}

type groupRequest struct {
	data []byte
	done chan error // holds one
}

// newGroup starts a writer into f, for so many callers. close ends it.
func newGroup(f *ring, callers int) *group {
	g := &group{queue: make(chan *groupRequest, 2*callers)}
	g.writer.Go(func() { g.write(f) })
	return g
}

// commit returns when r is synced.
func (g *group) commit(r *groupRequest) error {
	g.queue <- r
	return <-r.done
}

// close ends the writer. Nobody may commit any more.
func (g *group) close() {
	close(g.queue)
	g.writer.Wait()
}

// write commits what is in the queue until that is closed.
func (g *group) write(f *ring) {
	buf := make([]byte, 0, batchBytes+MaxRecord)
	var batch []*groupRequest
	for first := range g.queue {
		for range 3 {
			runtime.Gosched()
		}
		buf, batch = append(buf[:0], first.data...), append(batch[:0], first)
		for more := true; more && len(buf) < batchBytes; {
			select {
			case r, ok := <-g.queue:
				if more = ok; ok {
					buf, batch = append(buf, r.data...), append(batch, r)
				}
			default:
				more = false
			}
		}
		err := f.commit(buf)
		for _, r := range batch {
			r.done <- err
		}
	}
}

func record(bytes int) ([]byte, error) {
	if bytes < 1 || bytes > MaxRecord {
		return nil, fmt.Errorf("record size of %d bytes must be from 1 to %d", bytes, MaxRecord)
	}
	rec := make([]byte, bytes)
	for i := range rec {
		rec[i] = byte('a' + i%26)
	}
	return rec, nil
}

// ring is a file of zeros that is written from front to back, again and again.
type ring struct {
	name string
	f    vfs.File
	at   int64
}

// openRing makes one in dir, which is made if it is missing.
func openRing(dir, name string) (*ring, error) {
	r := &ring{name: filepath.Join(dir, name+".ceiling")}
	if err := vfs.OS.MkdirAll(dir); err != nil {
		return nil, err
	}
	var err error
	if r.f, err = vfs.OS.Create(r.name); err != nil {
		return nil, err
	}
	zeros := make([]byte, 1<<20)
	for off := int64(0); off < ringBytes; off += int64(len(zeros)) {
		if _, err := r.f.WriteAt(zeros, off); err != nil {
			r.close()
			return nil, err
		}
	}
	if err := r.f.Sync(); err != nil {
		r.close()
		return nil, err
	}
	return r, nil
}

func (r *ring) commit(buf []byte) error {
	if r.at+int64(len(buf)) > ringBytes {
		r.at = 0
	}
	if _, err := r.f.WriteAt(buf, r.at); err != nil {
		return err
	}
	r.at += int64(len(buf))
	return r.f.Sync()
}

func (r *ring) close() {
	r.f.Close()
	_ = vfs.OS.Remove(r.name)
}
