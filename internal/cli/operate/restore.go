package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// restoring is where a restore puts everything until all of it is there.
const restoring = ".restoring"

// restoreOptions are the flags of restore.
type restoreOptions struct {
	set        string // "" is the newest
	checkpoint string // file
	secrets    string // file
	acceptLoss bool
	newest     []byte // checkpoint of a continuous backup's newest restore point
	guided     bool
}

// RestoreCommand makes a ledger of a backup. A guided restore then calls resume.
func (a *App) RestoreCommand(resume func(context.Context) error) *cobra.Command {
	var o restoreOptions
	cmd := &cobra.Command{
		Use: "restore [DEST]", Short: "Restore a ledger from a backup", Args: cobra.MaximumNArgs(1),
		Long: "Restore a ledger from a backup.\n\n" +
			"Without arguments, in a terminal, restore asks for the recovery key and whatever else it needs, restores\n" +
			"into the data directory, books lost payments and resumes the ledger. Run it again if it was interrupted.\n" +
			"The whole ledger is restored: --merchant only names the merchant of lost payments, as for amends recover.\n\n" +
			"Otherwise it restores the newest backup in DEST, or the one named by --at, into --home. Every file\n" +
			"is verified against its hash, and the log against its checkpoint. Derived data is rebuilt when the\n" +
			"ledger is next opened. An existing ledger is never overwritten: the directory may contain only\n" +
			"checkpoints, configuration, secrets.json, identity.json, totp.json and mappings, which are kept. If\n" +
			"the newest backup is corrupt, an older one is used only with --accept-loss.\n\n" +
			"The restore is refused if a later checkpoint covers events that the backup lacks. It looks for\n" +
			"checkpoints in newer backups in DEST, in the target directory, and in --checkpoint FILE, such as a\n" +
			"copy from another machine. --accept-loss restores anyway: the loss is signed and recorded in every\n" +
			"later checkpoint. A destination that the continuous backup has left needs --accept-loss too.\n\n" +
			"DEST defaults to the address in the recovery key given as --secrets. A bucket's prefix may be omitted.\n\n" +
			"A restored live ledger is in recovery mode: it sends nothing until you run amends recover --resume.",
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			home := datadir.Home(cmp.Or(a.Home, a.Env("AMENDS_HOME")))
			if a.guidesRestore(home, args, o) {
				return a.guideRestore(ctx, args, o, resume)
			}
			if home == "" { // the default may be a ledger in use
				return problem.Usage("--home is required: give the directory to restore into")
			}
			if target := (restorer{home: home}); a.Home == "" && target.roomIn() != nil {
				return problem.Usage("--home is required: AMENDS_HOME (%s) is already in use, and restore never overwrites a ledger", home)
			}
			if len(args) == 0 {
				address, err := backup.AddressIn(o.secrets)
				if err != nil {
					return err
				}
				args = []string{address}
			}
			return a.restoreFrom(ctx, home, args[0], o)
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.set, "at", "", "`name` of the backup, as shown by backup ls; for a continuous backup SERIES, TIME or SERIES@TIME (default the newest)")
	f.StringVar(&o.checkpoint, "checkpoint", "", "`file` with the newest known checkpoint")
	f.StringVar(&o.secrets, "secrets", "", "`file` to install as secrets.json; it also decrypts a continuous backup")
	f.BoolVar(&o.acceptLoss, "accept-loss", false, "restore even if a checkpoint covers events that the backup lacks")
	return cmd
}

// restorer is one restore under way.
type restorer struct {
	a      *App
	o      restoreOptions
	home   datadir.Home
	set    *fileset.Set
	public audit.Public
	key    *audit.Key // only of the public half where there are no secrets
	bounds []bound

	tokenHolders []string // whose tokens were valid until the restore

	secrets *datadir.Secrets // to install; nil: those in the directory or the backup fit
}

func (a *App) restore(ctx context.Context, h datadir.Home, dest string, o restoreOptions) (err error) {
	dest, named := splitBackupPath(dest)
	o.set = cmp.Or(o.set, named)
	r := &restorer{a: a, o: o, home: h}
	if err := r.choose(dest); err != nil {
		return err
	}
	if err := r.roomIn(); err != nil {
		return err
	}
	if err := r.findKey(); err != nil {
		return err
	}
	if err := r.findBounds(dest); err != nil {
		return err
	}
	own, err := r.ownCheckpoint()
	if err != nil {
		return err
	}
	if lost := r.beyond(own); lost != nil && !o.acceptLoss {
		return r.wouldLose(*lost, own.Size)
	}
	work := filepath.Join(string(h), restoring)
	if err := os.RemoveAll(work); err != nil {
		return err
	}
	if err := os.MkdirAll(work, 0o700); err != nil {
		return err
	}
	defer func() {
		if err != nil { // half a copy would keep a disk full; the folder stays, and says that the rest can be replaced
			err = errors.Join(err, os.RemoveAll(work), os.Mkdir(work, 0o700))
		}
	}()
	told, over := a.byteProgress(r.set.Bytes())
	err = fileset.Copy(ctx, r.set, work, told)
	over()
	if err != nil {
		return err
	}
	made, err := r.check(ctx, datadir.Home(work))
	if err != nil {
		return err
	}
	if err := backup.ScrubDatabases(ctx, datadir.Home(work)); err != nil {
		return err
	}
	if made.revoked, err = r.revokeTokens(ctx, made, datadir.Home(work)); err != nil {
		return err
	}
	if err := r.place(datadir.Home(work)); err != nil {
		return err
	}
	r.noteContinuousBackup()
	return r.tell(made)
}

// splitBackupPath splits the path of one backup, as amends backup prints it. Any other path has no name.
func splitBackupPath(path string) (dest, name string) {
	if _, err := fileset.Read(path); err != nil {
		return path, ""
	}
	absolute, err := filepath.Abs(path)
	if err != nil {
		return path, ""
	}
	return filepath.Dir(absolute), filepath.Base(absolute)
}

func (a *App) noBackupIn(dest string) error {
	words := texts.In(a.ReportLanguage())
	return problem.NotFound(words.Say("restore.none", "folder", dest), words.Say("restore.none.fix"))
}

// choose finds the set.
func (r *restorer) choose(dest string) error {
	sets, err := fileset.Sets(dest)
	if err != nil {
		return err
	}
	for _, s := range sets { // the newest, but for those that can't be read
		if r.o.set == s.Name() || r.o.set == "" && (r.set == nil || s.Wrong == nil) {
			r.set = s
		}
	}
	switch {
	case len(sets) == 0:
		return r.a.noBackupIn(dest)
	case r.set == nil:
		return problem.NotFound("backup "+problem.Quoted(r.o.set)+" not found", "amends backup ls "+problem.Quoted(dest))
	case r.set.Wrong != nil:
		return r.set.Wrong
	}
	if newest := sets[len(sets)-1]; r.o.set == "" && newest != r.set {
		if !r.o.acceptLoss { // an older one has less, in its other files too
			return mayLose(newest, r.set, newest.Wrong)
		}
		r.a.Note("! %s", r.say("restore.skips", "why", newest.Wrong))
	}
	if r.public, err = audit.ParsePublic(r.set.Key); err != nil {
		return err
	}
	return r.set.Signed(r.public.Open)
}

// roomIn: a ledger is never overwritten.
func (r *restorer) roomIn() error {
	entries, err := os.ReadDir(string(r.home))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	interrupted := slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == restoring })
	for _, e := range entries {
		if r.home.Preserves(e.Name()) || e.Name() == downloading || interrupted && e.Name() != "log" {
			continue // what a restore that was interrupted has put in place is replaced
		}
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "FOLDER_IN_USE", Message: fmt.Sprintf("%s is not empty: it contains %s", r.home, e.Name()),
			Why: "restore never overwrites an existing ledger", Try: "pass a new or empty directory as --home, or move away everything except checkpoints/, secrets and configuration",
		}
	}
	return nil
}

// findKey looks for the secrets: given, in the folder, or in the backup.
func (r *restorer) findKey() error {
	r.key = r.public.OnlyCheck()
	file := r.o.secrets
	if file == "" {
		for _, folder := range []string{string(r.home), r.set.Dir} {
			if _, err := os.Stat(filepath.Join(folder, "secrets.json")); err == nil {
				file = filepath.Join(folder, "secrets.json")
				break
			}
		}
	}
	if file == "" {
		return nil
	}
	given, err := datadir.ReadSecretsFile(file)
	if err != nil {
		return err
	}
	s := given.ForBackup(r.set)
	if r.o.secrets != "" || s.Checkpoint != given.Checkpoint {
		r.secrets = &s
	}
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return fmt.Errorf("read secrets in %s: %w: %w", file, datadir.ErrSecretsDamaged, err)
	}
	if key.Public.String() != r.public.String() {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "OTHER_LEDGER", Message: fmt.Sprintf("%s belongs to ledger %s, but the backup belongs to ledger %s", file, key.Public.Origin(), r.public.Origin()),
			Why: "a ledger can be opened only with its own secrets", Try: "pass the backup's secrets.json with --secrets",
		}
	}
	r.key = key
	return nil
}
