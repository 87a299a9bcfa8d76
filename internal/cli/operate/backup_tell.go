package operate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	offsite "github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
)

// backupFacts is a backup that was made, as scripts read it.
type backupFacts struct {
	Set         string `json:"set"`
	MadeAt      string `json:"made_at"`
	Ledger      string `json:"ledger"`
	Events      int64  `json:"events"`
	Position    uint64 `json:"position"`
	Root        string `json:"root"`
	Files       int    `json:"files"`
	Bytes       int64  `json:"bytes"`
	Copied      int    `json:"copied"`
	CopiedBytes int64  `json:"copied_bytes"`
	Linked      int    `json:"linked"`
	Secrets     bool   `json:"secrets"`
	// Lacks are parts that the ledger had, and has lost: they are not in the set.
	Lacks []string `json:"lacks,omitempty"`
	// Elsewhere says what a database has that the ledger's nodes share: it is not in the set.
	Elsewhere string `json:"elsewhere,omitempty"`
	// SetsGone says that there were sets in the folder before, and there are none now.
	SetsGone bool `json:"sets_gone,omitempty"`
}

func (a *App) tellBackup(h datadir.Home, made backup.Result, strangers []string) error {
	s := made.Set
	for _, name := range strangers {
		a.Note("! %s is not a ledger file and was not backed up", filepath.Join(string(h), name))
	}
	for _, name := range made.Lacks {
		a.Note("! %s is lost and was not backed up: run amends doctor", filepath.Join(string(h), name))
	}
	elsewhere := ""
	if shares, err := h.Shares(); err != nil {
		return err
	} else if shares {
		elsewhere = datadir.SharedParts
		a.Note("! %s are in the shared database and were not backed up: back up that database next", elsewhere)
	}
	if made.First {
		a.Note("! the earlier backups in %s are missing: check that its disk is mounted", filepath.Dir(s.Dir))
	}
	if _, err := os.Stat(filepath.Join(string(h), settings.NodeFile)); err == nil {
		a.Note("! the configuration (%s) was not backed up because it may contain passwords: keep a copy elsewhere", settings.NodeFile)
	}
	if !s.Secrets {
		a.Note("! the secrets (%s) were not backed up: keep a copy elsewhere, because backups are unusable without them; amends backup key FILE saves the recovery key", strings.Join(h.SecretsThere(), ", "))
	}
	if a.Format != print.AsTable {
		return a.Object(backupFacts{
			Set: s.Dir, MadeAt: print.Moment(s.MadeAt), Ledger: s.Ledger, Events: s.Events, Position: s.Position, Root: made.Checkpoint.Root.String(),
			Files: len(s.Files), Bytes: s.Bytes(), Copied: made.Stats.Copied, CopiedBytes: made.Stats.CopiedBytes, Linked: made.Stats.Linked, Secrets: s.Secrets, Lacks: made.Lacks, Elsewhere: elsewhere, SetsGone: made.First,
		})
	}
	_, err := fmt.Fprintf(a.Out, "%s backed up %s in %s, %d of them copied (%s)\n  backup: %s\n",
		a.Painter(a.Out).Good("✓"), problem.Counted(s.Events, "event"), problem.Counted(len(s.Files), "file"), made.Stats.Copied, size(made.Stats.CopiedBytes), s.Dir)
	return err
}

// size is a number of bytes for people.
func size(n int64) string {
	const step = 1024
	units := []string{"bytes", "KiB", "MiB", "GiB", "TiB"}
	unit, whole, rest := 0, n, int64(0)
	for whole >= step && unit < len(units)-1 {
		whole, rest, unit = whole/step, whole%step, unit+1
	}
	if unit == 0 {
		return fmt.Sprintf("%d %s", whole, units[0])
	}
	return fmt.Sprintf("%d.%d %s", whole, rest*10/step, units[unit])
}

// byteProgress is a bar on a terminal, and nothing elsewhere. A total of 0 is not
// known.
func (a *App) byteProgress(total int64) (told func(done int64), over func()) {
	if !print.IsTerminal(a.Err) {
		return nil, func() {}
	}
	bar := progressbar.NewOptions64(max(total, 1),
		progressbar.OptionSetWriter(a.Err), progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionShowBytes(true),
		progressbar.OptionSetPredictTime(true), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(30),
	)
	return func(done int64) { bar.Set64(min(done, max(total, 1))) }, func() { bar.Finish() }
}

// setFacts is a set, as it is listed.
type setFacts struct {
	Set      string `json:"set" col:"backup"`
	MadeAt   string `json:"made_at" col:"created"`
	Events   int64  `json:"events" col:"events,right"`
	Position uint64 `json:"position" col:"position,right,wide"`
	Files    int    `json:"files" col:"files,right"`
	Bytes    int64  `json:"bytes" col:"bytes,right"`
	Secrets  bool   `json:"secrets" col:"secrets"`
}

// backupsAt returns the backups in a directory, or the one whose path amends backup printed.
func backupsAt(path string) ([]*fileset.Set, error) {
	set, err := fileset.Read(path)
	switch {
	case err == nil:
		return []*fileset.Set{set}, nil
	case errors.Is(err, fileset.ErrDamaged):
		return []*fileset.Set{{Dir: path, Wrong: err}}, nil
	}
	return fileset.Sets(path)
}

func (a *App) backupList() *cobra.Command {
	var secrets string
	cmd := &cobra.Command{
		Use: "ls DEST", SuggestFor: []string{"list", "lss", "sl"}, Short: "List backups, oldest first", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			if offsite.IsAt(ctx, args[0]) {
				return a.listContinuous(ctx, args[0], secrets)
			}
			sets, err := backupsAt(args[0])
			if err != nil {
				return err
			}
			var all []setFacts
			var wrong []error
			for _, s := range sets {
				if s.Wrong != nil {
					wrong = append(wrong, s.Wrong)
					continue
				}
				all = append(all, setFacts{s.Name(), print.Moment(s.MadeAt), s.Events, s.Position, len(s.Files), s.Bytes(), s.Secrets})
			}
			err = print.Listing[setFacts]{Rows: print.Each(all), Empty: "no backups in " + args[0]}.Show(&a.Printer)
			return errors.Join(append(wrong, err)...)
		},
	}
	cmd.Flags().StringVar(&secrets, "secrets", "", secretsFlagUsage)
	return cmd
}

func (a *App) backupVerify() *cobra.Command {
	var all bool
	var key, secrets, at string
	cmd := &cobra.Command{
		Use: "verify DEST", Short: "Verify a backup against its manifest and checkpoint", Args: cobra.ExactArgs(1),
		Long: "Verify the newest backup, or every backup with --all: compare each file with the manifest, check the\n" +
			"manifest's signature, and compare the log's Merkle root with the checkpoint. Exit code 8 means that\n" +
			"a backup is corrupt. Pass --key with the ledger's public key (checkpoints/public-key in the data\n" +
			"directory) to avoid trusting the key stored in the backup.\n\n" +
			"For a continuous backup, download one restore point into $TMPDIR and verify that.",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			switch continuous := offsite.IsAt(ctx, args[0]); {
			case continuous && all:
				return problem.Usage("--all does not apply to a continuous backup: choose a restore point with --at")
			case continuous:
				return a.verifyContinuous(ctx, args[0], secrets, at, key)
			case at != "":
				return problem.Usage("--at applies only to a continuous backup")
			}
			sets, err := backupsAt(args[0])
			if err != nil {
				return err
			}
			if len(sets) == 0 {
				return a.noBackupIn(args[0])
			}
			if !all {
				sets = sets[len(sets)-1:]
			}
			return a.verifySets(ctx, sets, key)
		},
	}
	cmd.Flags().BoolVar(&all, "all", false, "verify every backup, not only the newest")
	cmd.Flags().StringVar(&secrets, "secrets", "", secretsFlagUsage)
	cmd.Flags().StringVar(&at, "at", "", "restore `point` of a continuous backup: SERIES, TIME or SERIES@TIME (default the newest)")
	cmd.Flags().StringVar(&key, "key", "", "`file` with the ledger's public key (default the key in the backup)")
	return cmd
}

func (a *App) verifySets(ctx context.Context, sets []*fileset.Set, keyFile string) error {
	var total int64
	for _, s := range sets {
		total += s.Bytes()
	}
	told, over := a.byteProgress(total)
	defer over()
	v := fileset.Verifier{Progress: told}
	var found []finding
	for _, s := range sets {
		if s.Wrong != nil {
			found = append(found, finding{Check: s.Name(), What: s.Wrong.Error(), Try: "delete this backup and restore from another one"})
			continue
		}
		wrong := v.Verify(ctx, s)
		public, err := publicKeyOf(s, keyFile)
		if err != nil {
			return err
		}
		if err := s.Signed(public.Open); err != nil {
			wrong = append(wrong, err)
		}
		events := int64(0)
		if len(wrong) == 0 {
			if events, err = verifySetLog(ctx, s, public); err != nil {
				wrong = append(wrong, err)
			}
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		for _, err := range wrong {
			found = append(found, finding{Check: s.Name(), What: err.Error(), Try: "make a new backup, or restore from another one"})
		}
		if len(wrong) == 0 {
			found = append(found, finding{Check: s.Name(), OK: true, What: fmt.Sprintf(
				"%s, %d bytes, %s under a checkpoint of %s", problem.Counted(len(s.Files), "file"), s.Bytes(), problem.Counted(events, "event"), s.Ledger)})
		}
	}
	over()
	return a.tellFindings(found, "BACKUP_DAMAGED", "the backup is corrupt")
}

// publicKeyOf is the key that a set must be signed with.
func publicKeyOf(s *fileset.Set, keyFile string) (audit.Public, error) {
	if keyFile == "" {
		return audit.ParsePublic(s.Key)
	}
	b, err := namedfile.Read(keyFile, namedfile.Small)
	if err != nil {
		return audit.Public{}, err
	}
	return audit.ParsePublic(string(b))
}

// verifySetLog compares the log of a set with the set's checkpoint, and changes
// nothing there.
func verifySetLog(ctx context.Context, s *fileset.Set, public audit.Public) (events int64, err error) {
	files := overlay.New()
	store, err := segment.Open(ctx, segment.Options{Dir: filepath.Join(s.Dir, "log"), FS: files, MustExist: true, SealAfter: -1, Uncompressed: true})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	c, found, err := audit.ReadLatest(files, filepath.Join(s.Dir, "checkpoints"), public)
	if err != nil {
		return 0, err
	}
	if !found {
		return 0, fmt.Errorf("backup %s has no checkpoint: %w", s.Name(), fileset.ErrDamaged)
	}
	tree := audit.NewTree(store)
	events, err = audit.Scan(ctx, store, func(events []eventstore.Recorded) error {
		for i := range events {
			if err := tree.Add(&events[i]); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return events, err
	}
	return events, tree.Matches(ctx, c)
}
