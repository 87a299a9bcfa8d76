package operate

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

const (
	// downloading is where restore downloads a continuous backup, inside the new data directory:
	// the system's temporary directory may be too small.
	downloading = ".downloading"

	secretsFlagUsage = "secrets.json `file` that decrypts a continuous backup (default the data directory's)"
	// restorePointTime has the precision that --at needs to name a restore point.
	restorePointTime = "2006-01-02T15:04:05.000Z"
)

// openContinuous opens the address of a continuous backup, and reads its key from secretsFile, or
// else from the data directory.
func (a *App) openContinuous(ctx context.Context, address, secretsFile string) (bucket.Bucket, datadir.Secrets, error) {
	b, err := backup.OpenBucket(address)
	if err != nil {
		return nil, datadir.Secrets{}, err
	}
	home, _ := a.HomeFolder() // without one, the error below asks for --secrets
	secrets, err := datadir.ReadSecretsFile(cmp.Or(secretsFile, datadir.Home(home).SecretsFile()))
	if secretsFile == "" && errors.Is(err, fs.ErrNotExist) {
		err = problem.Usage("%s is encrypted: pass the ledger's secrets.json with --secrets FILE", b)
	}
	if err == nil {
		b, err = backup.Find(ctx, b, secrets)
	}
	return b, secrets, err
}

// restoreFrom restores from a directory of sets, or from a continuous backup.
func (a *App) restoreFrom(ctx context.Context, h datadir.Home, address string, o restoreOptions) (err error) {
	if !continuous.IsAt(ctx, address) {
		return a.restore(ctx, h, address, o)
	}
	if err := (&restorer{a: a, o: o, home: h}).roomIn(); err != nil { // before a long download
		return err
	}
	b, secrets, err := a.openContinuous(ctx, address, o.secrets)
	if err != nil {
		return err
	}
	_, absent := os.Stat(string(h))
	dir := h.Path(downloading)
	defer func() {
		if err = errors.Join(err, os.RemoveAll(dir)); err != nil && absent != nil {
			_ = os.Remove(string(h)) // succeeds only if nothing was restored
		}
	}()
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o700)); err != nil {
		return err
	}
	point := backup.DownloadOptions{At: o.set, Configured: a.BackupTo()}
	if o.acceptLoss {
		point.AcceptOutdated = a.noteOutdated
	}
	if _, o.newest, err = backup.Download(ctx, b, secrets, dir, point); err != nil {
		return err
	}
	o.set = ""
	return a.restore(ctx, h, dir, o)
}

func (a *App) noteOutdated(why string) { a.Note("! %s", why) }

// boundByNewest keeps an earlier restore point from losing events unnoticed.
func (r *restorer) boundByNewest() error {
	if r.o.newest == nil {
		return nil
	}
	c, err := r.public.Checkpoint(r.o.newest)
	if err == nil {
		r.bounds = append(r.bounds, bound{"the newest restore point", c})
	}
	return err
}

// verifyContinuous downloads a restore point into a temporary directory, and verifies it as a set.
func (a *App) verifyContinuous(ctx context.Context, address, secretsFile, at, keyFile string) (err error) {
	b, secrets, err := a.openContinuous(ctx, address, secretsFile)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "amends-verify-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	point := backup.DownloadOptions{At: at, Configured: a.BackupTo()}
	if at != "" { // only the newest point is taken for the current backup
		point.AcceptOutdated = a.noteOutdated
	}
	set, _, err := backup.Download(ctx, b, secrets, dir, point)
	if err != nil {
		return err
	}
	return a.verifySets(ctx, []*fileset.Set{set}, keyFile)
}

// seriesFacts is a series of a continuous backup, as it is listed.
type seriesFacts struct {
	Series   string `json:"series" col:"series"`
	Oldest   string `json:"oldest" col:"oldest restore point"`
	Newest   string `json:"newest" col:"newest"`
	Events   int64  `json:"events" col:"events,right"`
	Replaced bool   `json:"replaced" col:"replaced"`
}

func (a *App) listContinuous(ctx context.Context, address, secretsFile string) error {
	b, secrets, err := a.openContinuous(ctx, address, secretsFile)
	if err != nil {
		return err
	}
	archive, err := backup.OpenArchive(b, secrets)
	if err != nil {
		return err
	}
	all, err := archive.List(ctx)
	if err != nil {
		return err
	}
	outdated, err := backup.Outdated(ctx, archive)
	if err != nil {
		return err
	}
	if outdated != nil {
		a.noteOutdated(outdated.Message + "; " + outdated.Try)
	}
	var rows []seriesFacts
	var wrong []error
	for _, s := range all {
		if s.Err != nil {
			wrong = append(wrong, s.Err)
			continue
		}
		rows = append(rows, seriesFacts{s.Name, s.Oldest.Format(restorePointTime), s.Newest.Format(restorePointTime), s.Events, s.Replaced})
	}
	err = print.Listing[seriesFacts]{Rows: print.Each(rows), Empty: "no backups in " + b.String()}.Show(&a.Printer)
	return errors.Join(append(wrong, err)...)
}
