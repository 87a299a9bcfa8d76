package doctor

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/safefile"
)

// Whole adds to what a service found what whoever asks sees better: a service may have another
// /tmp, and no people's homes.
func (in Language) Whole(h datadir.Home, found types.Checkup) []types.Checked {
	all := []types.Checked{in.modes(h)}
	if !has(found.Checks, "disk") {
		all = append(all, in.room(h))
	}
	all = append(all, found.Checks...)
	at := 1 + slices.IndexFunc(all, func(c types.Checked) bool { return c.Check == "checkpoint" })
	if at == 0 || has(all, "backup") {
		return all
	}
	return slices.Insert(all, at, in.lastBackup(h, found.Events))
}

func has(all []types.Checked, check string) bool {
	return slices.ContainsFunc(all, func(c types.Checked) bool { return c.Check == check })
}

// modes: the folder holds personal values and keys.
func (in Language) modes(h datadir.Home) types.Checked {
	private := []string{string(h)}
	for _, p := range h.Parts() {
		if p.Private {
			private = append(private, h.Path(p.Name))
		}
	}
	for _, path := range private {
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return bad("permissions", err.Error(), "")
		}
		if safefile.Exposed(path, info) {
			may := 0o600
			if info.IsDir() {
				may = 0o700
			}
			return bad("permissions", in.say("doctor.exposed", "file", path, "mode", fmt.Sprintf("%o", info.Mode().Perm())), fmt.Sprintf("chmod %o %s", may, problem.Quoted(path)))
		}
	}
	return good("permissions", in.say("doctor.private"))
}

func (in Language) room(h datadir.Home) types.Checked {
	free, err := node.FreeBytes(string(h))
	switch {
	case errors.Is(err, errors.ErrUnsupported):
		return good("disk", in.say("doctor.disk.unknown"))
	case err != nil:
		return bad("disk", err.Error(), "")
	}
	return good("disk", in.say("doctor.disk", "gb", free>>30))
}

// lastBackup: how old is it? events are those of the log, 0 if nobody could count them.
func (in Language) lastBackup(h datadir.Home, events int64) types.Checked {
	l, ok, err := backup.Last(h)
	state, _ := backup.ReadState(h) // err covers the same file
	switch {
	case err != nil:
		return bad("backup", err.Error(), "amends backup DEST")
	case !ok:
		return types.Checked{Check: "backup", OK: true, Warning: true, What: in.say("doctor.backup.none")}
	}
	behind := ""
	if events > 0 {
		behind = " " + in.say("doctor.backup.behind", "n", max(0, events-l.Events))
	}
	what := in.say("doctor.backup", "time", l.MadeAt.UTC().Format(time.RFC3339), "behind", behind, "folder", l.Folder)
	if l.Folder == state.Folder && events > l.Events {
		what += " " + in.say("doctor.backup.noted")
	}
	if _, err := os.Stat(l.Folder); errors.Is(err, fs.ErrNotExist) && !bucket.IsURL(l.Folder) {
		what += in.say("doctor.backup.missing")
	}
	if state.Versioned {
		what += in.say("doctor.backup.versioned")
	}
	return good("backup", what)
}
