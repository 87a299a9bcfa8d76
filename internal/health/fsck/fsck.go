// Package fsck reads everything in a ledger's folder and says what is not what was written.
package fsck

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
)

// Condition is how a part of the ledger's folder was found.
type Condition string

const (
	Sound   Condition = "ok"
	Noted   Condition = "note"    // odd, and no damage
	Damaged Condition = "damaged" // what is stored is not what was written
	// Spoilt is damage of what is derived from the log, and made again.
	Spoilt Condition = "derived"
)

// Check is one thing that fsck looked at.
type Check struct {
	Check string    `json:"check"`
	State Condition `json:"state"`
	Where string    `json:"where,omitempty"` // file and byte, or stream and revision
	What  string    `json:"what"`
	Try   string    `json:"try,omitempty"`
}

// Report is all that fsck found, as scripts read it.
type Report struct {
	OK              bool    `json:"ok"`
	Checks          []Check `json:"checks"`
	Files           int     `json:"files"` // of the log
	Bytes           int64   `json:"bytes"` // of them, every one accounted for
	Events          int64   `json:"events"`
	Merchants       int     `json:"merchants"`
	Payouts         int64   `json:"payouts"`
	Root            string  `json:"root,omitempty"` // of the Merkle tree over all events
	Seconds         float64 `json:"seconds"`        // that the log took, views and books not counted
	EventsPerSecond int64   `json:"events_per_second"`
}

// Options say how a folder is looked at.
type Options struct {
	Quick      bool   // without the views
	Checkpoint string // a file with one from elsewhere, to compare the log with as well
	Views      string // the address of their database; "" is a file in the folder
	// Progress shows how many events of all were read; it may be nil.
	Progress func(total int64) (told func(more int64), over func())
}

// inspection is one run over a folder.
type inspection struct {
	o     Options
	home  datadir.Home // that is read
	of    datadir.Home // that it is of: another one, if a copy is read
	apart string       // why a copy is read, if one is
	// elsewhere says that the log is on servers, where its events have other positions than in the copy.
	elsewhere bool
	temp      string      // folder for copies of databases, removed at the end
	files     *overlay.FS // what is written while the log is opened stays in memory

	shares  bool             // a database has what nodes share, and the folder does not
	secrets *datadir.Secrets // nil: they can't be read
	key     *audit.Key
	store   *segment.Log
	tree    *audit.Tree // of the log
	report  Report
}

// Inspect reads everything in a ledger's folder, and changes nothing there. of is
// the folder that it is a copy of, else the same.
func Inspect(ctx context.Context, h, of datadir.Home, o Options) (report *Report, err error) {
	if o.Progress == nil {
		o.Progress = func(int64) (func(int64), func()) { return func(int64) {}, func() {} }
	}
	f := &inspection{o: o, home: h, of: of, files: overlay.New()}
	if h != of {
		elsewhere, err := of.LogElsewhere()
		if err != nil {
			return nil, err
		}
		if f.apart = "because the service is running"; elsewhere {
			f.apart, f.elsewhere = "because the log is in a remote store", true
		}
	}
	if f.temp, err = os.MkdirTemp("", "amends-fsck-"); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(f.temp)) }()
	if err := f.run(ctx); err != nil {
		return nil, err
	}
	f.report.OK = !slices.ContainsFunc(f.report.Checks, func(c Check) bool { return c.State == Damaged || c.State == Spoilt })
	return &f.report, nil
}

func (f *inspection) run(ctx context.Context) error {
	f.shares, _ = f.home.Shares() // what is damaged there, checkFactors tells
	f.checkSecrets()
	if err := f.openLog(ctx); err != nil || f.store == nil {
		return err
	}
	defer f.store.Close()
	began := time.Now()
	if err := f.readLog(ctx); err != nil {
		return err
	}
	f.report.Seconds = time.Since(began).Seconds()
	f.report.EventsPerSecond = int64(float64(f.report.Events) / max(f.report.Seconds, 1e-9))
	for _, p := range f.home.Parts() {
		if err := f.verify(ctx, p); err != nil {
			return err
		}
	}
	for _, check := range []func(context.Context) error{f.checkIdentity, f.checkFactors, f.checkCursors, f.checkViews, f.checkStrangers} {
		if err := check(ctx); err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return nil
}

// verify checks a part that can be verified by itself.
func (f *inspection) verify(ctx context.Context, p datadir.Part) (err error) {
	if p.Verify == nil {
		return nil
	}
	path, summary, lost := f.home.Path(strings.TrimSuffix(p.Name, "/*")), "", false
	if p.Lost != nil {
		lost, err = p.Lost(ctx, f.store)
	}
	if lost || err != nil {
		err = datadir.LostError(p.Check, p.ErrLost, err)
	} else if !absent(path) {
		summary, err = p.Verify(ctx, datadir.Verification{Path: path, Files: f.files, Temp: f.temp, Tree: f.tree, Store: f.store})
	}
	switch obstacle := keptFrom(ctx, err); {
	case obstacle != nil:
		return obstacle
	case errors.Is(err, runs.ErrOutdated):
		f.outdated(p.Check, path)
	case err != nil && p.Class == datadir.Derived:
		f.found(Check{p.Check, Spoilt, path, err.Error(), p.Repair})
	case err != nil:
		f.found(Check{p.Check, Damaged, path, err.Error(), p.Repair})
	case summary != "":
		f.sound(p.Check, summary)
	}
	return nil
}

// absent reports whether there is nothing at path, or an empty file.
func absent(path string) bool {
	info, err := os.Stat(path)
	return errors.Is(err, fs.ErrNotExist) || err == nil && !info.IsDir() && info.Size() == 0
}

// found notes what was found, where people look for it.
func (f *inspection) found(i Check) {
	if f.home != f.of {
		i.Where = strings.ReplaceAll(i.Where, string(f.home), string(f.of))
		i.What = strings.ReplaceAll(i.What, string(f.home), string(f.of))
	}
	f.report.Checks = append(f.report.Checks, i)
}

// keptFrom is an error that kept fsck from reading a part, and is no damage of it: databases
// are copied to be read, for which there may be no room.
func keptFrom(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if problem.NoRoom(err) || errors.Is(err, fs.ErrPermission) {
		return err
	}
	return nil
}

func (f *inspection) sound(check, what string) {
	f.found(Check{Check: check, State: Sound, What: what})
}

// outdated notes derived files that an upgrade has left behind.
func (f *inspection) outdated(check, path string) {
	f.found(Check{check, Noted, path, "outdated and not checked: another release wrote the files; they are rebuilt automatically", ""})
}

// checkSecrets reads them: without the vault's key the vault can't be checked.
func (f *inspection) checkSecrets() {
	s, err := f.home.ReadSecrets()
	if err == nil && s.Checkpoint != "" {
		if f.key, err = audit.ParseKey(s.Checkpoint); err != nil {
			err = errors.Join(datadir.ErrSecretsDamaged, err)
		}
	}
	if err != nil {
		f.found(Check{"secrets", Damaged, f.home.SecretsFile(), err.Error(), "restore the file from a copy: it cannot be regenerated"})
		return
	}
	f.secrets = &s
	f.sound("secrets", "readable")
}
