package sim

import (
	"context"
	"fmt"
	"path"
	"strings"
	"syscall"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// attach makes disk the one that process l works on: every call that changes
// something waits at the gate, and a sync takes its time.
func (w *world) attach(l *life, disk *vfs.Mem) {
	w.disk = disk
	disk.Inject(func(op vfs.Op) error { return l.diskCall(op) })
}

func (l *life) diskCall(op vfs.Op) error {
	switch op.Kind {
	case vfs.OpRead, vfs.OpOpen, vfs.OpMkdir, vfs.OpLock:
		// Reads change nothing, and what they find was there before anything was
		// let go on: their order does not matter.
		if l.w.gate.isDead(l) {
			return errDead
		}
		return nil
	}
	label := fmt.Sprintf("%d disk %s %s %d+%d", l.n, op.Kind, op.Name, op.Off, op.Len)
	var takes time.Duration
	if op.Kind == vfs.OpSync {
		takes = l.w.delay(label, 20*time.Microsecond, 3*time.Millisecond)
	}
	return l.w.gate.enter(context.Background(), &waiter{label: label, of: l, op: &op}, takes)
}

// delay draws how long something takes that has a label of its own in this run.
func (w *world) delay(label string, from, to time.Duration) time.Duration {
	return between(source(w.seed, fmt.Sprintf("delay %s %d", label, w.gate.nth(label))), from, to)
}

// ofLog tells whether a call is about a file of the log or of its mirror.
func ofLog(op *vfs.Op) bool {
	return op != nil && (op.Name == logDir || op.Name == mirrorDir || path.Dir(op.Name) == logDir || path.Dir(op.Name) == mirrorDir)
}

// disturb decides what a call of the file system meets that may go on now: an
// error, or nil. Errors come as the seed has planned them.
func (w *world) disturb(op *vfs.Op) error {
	switch {
	case op.Kind == vfs.OpSync && ofLog(op) && w.plan.failLogSync > 0:
		if w.plan.failLogSync--; w.plan.failLogSync == 0 {
			w.count(func(s *Stats) { s.SyncErrors++ })
			w.excused = true
			return syscall.EIO
		}
	case !ofLog(op) && w.plan.failOther > 0:
		if w.plan.failOther--; w.plan.failOther == 0 {
			w.count(func(s *Stats) { s.OtherDiskErrors++ })
			w.bruised = true
			return syscall.EIO
		}
	}
	return nil
}

// stall makes one sync of the log take very long, as a disk does that is about to
// die. It tells whether x has to wait on.
func (w *world) stall(x *waiter) bool {
	if w.plan.stall == 0 || x.op == nil || x.op.Kind != vfs.OpSync || !ofLog(x.op) {
		return false
	}
	x.ready = time.Now().Add(w.plan.stall)
	w.plan.stall = 0
	w.count(func(s *Stats) { s.Stalls++ })
	return true
}

// fill leaves next to no room on the disk, for a while.
func (w *world) fill(room int64, lasts time.Duration) {
	disk := w.disk
	disk.SetCapacity(disk.Used() + room)
	w.count(func(s *Stats) { s.FullDisk++ })
	w.later("room on the disk again", lasts, func() { disk.SetCapacity(0) })
}

// image is the disk as the next process finds it: after a kill with what the page
// cache has, after a loss of power with any part of what was not synced.
func (w *world) image(power bool) *vfs.Mem {
	if power {
		return w.disk.CrashClone(w.rng)
	}
	return w.disk.Clone()
}

// files lists the files in a directory of the disk.
func files(disk *vfs.Mem, dir string) []string {
	names, err := disk.List(dir)
	if err != nil {
		return nil // not made yet
	}
	for i := range names {
		names[i] = path.Join(dir, names[i])
	}
	return names
}

// wipe removes derived files, as somebody may who is short of room.
func (w *world) wipe(dir string) {
	for _, name := range files(w.disk, dir) {
		if err := w.disk.Remove(name); err != nil {
			w.violate("sim", "remove %s: %v", name, err)
		}
	}
	if err := w.disk.SyncDir(dir); err != nil && !strings.Contains(err.Error(), "not exist") {
		w.violate("sim", "sync %s: %v", dir, err)
	}
}
