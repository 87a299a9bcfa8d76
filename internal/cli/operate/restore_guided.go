package operate

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"os"
	"strings"

	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// guidesRestore reports whether a person has left out what a restore needs. A complete command line
// is asked nothing, and never resumes the ledger, because it may be a drill.
func (a *App) guidesRestore(home datadir.Home, args []string, o restoreOptions) bool {
	if !a.CanAsk() {
		return false
	}
	if home == "" {
		return true
	}
	return len(args) == 0 && o.secrets == ""
}

// guideRestore leads from the recovery key to a ledger that can pay. It continues one that is in recovery mode.
func (a *App) guideRestore(ctx context.Context, args []string, o restoreOptions, resume func(context.Context) error) error {
	folder, err := a.HomeFolder()
	if err != nil {
		return err
	}
	h := datadir.Home(folder)
	inUse := (&restorer{home: h}).roomIn()
	if inUse != nil {
		namesAnother := len(args) > 0 || o.set != ""
		if namesAnother {
			return inUse
		}
		if recovering, _ := a.isRecovering(ctx); !recovering { // whatever is there, it stays
			return inUse
		}
	}
	a.Note("%s", a.Words.Say("restore.into", "folder", h))
	if err := a.confirmStopped(ctx); err != nil { // first, or the download could miss the old machine's last payments
		return err
	}
	if inUse == nil {
		if err := a.askAndRestore(ctx, h, args, o); err != nil {
			return err
		}
	}
	if shares, err := h.Shares(); err != nil || shares { // the restore has named a cluster's next step
		return err
	}
	if err := resume(ctx); err != nil {
		return err
	}
	if err := a.settleCredentials(ctx, h); err != nil {
		return err
	}
	return a.Done("%s", a.Words.Say("restore.start", "command", a.Hint("serve")))
}

func (a *App) isRecovering(ctx context.Context) (active bool, _ error) {
	err := a.Dial(ctx, call.Needs{}, func(ctx context.Context, s *call.Session) error {
		state, err := s.Recovery(ctx)
		active = state.Active
		return err
	})
	return active, err
}

func (a *App) confirmStopped(ctx context.Context) error {
	stopped, err := a.AskYesNo(ctx, a.Words.Say("restore.ask.stopped"))
	if err != nil || stopped {
		return err
	}
	return &problem.Problem{Exit: problem.ExitRefused, Code: "STILL_RUNNING", Message: a.Words.Say("restore.running"), Try: a.Words.Say("restore.running.fix")}
}

func (a *App) askAndRestore(ctx context.Context, h datadir.Home, args []string, o restoreOptions) (err error) {
	o.guided = true
	if o.secrets == "" {
		if o.secrets, err = a.askRecoveryKey(ctx); err != nil {
			return err
		}
	}
	inKey, _ := backup.AddressIn(o.secrets) // a plain secrets.json has none
	address := cmp.Or(cmp.Or(args...), a.BackupTo(), inKey)
	if address == "" {
		if address, err = a.AskPath(ctx, a.Words.Say("restore.ask.address")); err != nil {
			return err
		}
	}
	if o.set == "" {
		if address, err = a.offerContinuous(ctx, address); err != nil {
			return err
		}
	}
	if address, err = a.withCredentials(ctx, h, address); err != nil {
		return err
	}
	if err := a.restoreFrom(ctx, h, address, o); err != nil {
		return errors.Join(err, os.RemoveAll(h.Path(datadir.BucketCredentialsFile)))
	}
	return nil
}

// offerContinuous lets the operator switch from a manual backup to the continuous one that it names.
func (a *App) offerContinuous(ctx context.Context, address string) (string, error) {
	dest, _ := splitBackupPath(address)
	sets, _ := fileset.Sets(dest) // the restore reports what is unreadable
	if len(sets) == 0 {
		return address, nil
	}
	state, _ := backup.ReadState(datadir.Home(sets[len(sets)-1].Dir))
	if state.Inherited == "" {
		return address, nil
	}
	switches, err := a.AskYesNo(ctx, a.Words.Say("restore.ask.continuous", "address", state.Inherited))
	if err != nil || !switches {
		return address, err
	}
	return state.Inherited, nil
}

func (a *App) askRecoveryKey(ctx context.Context) (file string, err error) {
	for range call.MaxTries {
		if file, err = a.AskPath(ctx, a.Words.Say("restore.ask.key")); err != nil {
			return "", err
		}
		if _, err = datadir.ReadSecretsFile(file); err == nil {
			break
		}
		a.Note("! %s", a.Words.Say("restore.key.wrong", "why", problem.OneLine(err.Error())))
	}
	return file, err
}

// withCredentials asks for a bucket's access key if this machine has none, and returns an address with it.
func (a *App) withCredentials(ctx context.Context, h datadir.Home, address string) (string, error) {
	u, invalid := url.Parse(address)
	if invalid != nil || !bucket.IsURL(address) { // the restore reports an invalid one
		return address, nil
	}
	options := u.Query()
	has := a.Env("AWS_ACCESS_KEY_ID") != "" && a.Env("AWS_SECRET_ACCESS_KEY") != ""
	if options.Has("credentials") {
		has = datadir.PathExists(options.Get("credentials"))
	}
	if has {
		return address, nil
	}
	id, err := a.Ask(ctx, a.Words.Say("restore.ask.access_key", "bucket", u.Host))
	if err != nil {
		return "", err
	}
	secret, err := a.AskSecret(ctx, a.Words.Say("restore.ask.secret"))
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(string(h), 0o700); err != nil {
		return "", err
	}
	file := h.Path(datadir.BucketCredentialsFile)
	options.Set("credentials", file)
	u.RawQuery = options.Encode()
	return u.String(), safefile.Write(vfs.OS, file, []byte("AWS_ACCESS_KEY_ID="+id+"\nAWS_SECRET_ACCESS_KEY="+secret+"\n"))
}

// settleCredentials keeps the typed access key only for a service that has no other that works.
func (a *App) settleCredentials(ctx context.Context, h datadir.Home) error {
	file := h.Path(datadir.BucketCredentialsFile)
	if !datadir.PathExists(file) {
		return nil
	}
	if a.BackupTo() != "" {
		a.Note("! %s", a.Words.Say("restore.credentials", "file", file))
		return nil
	}
	saved, err := connection.GroupNamed(connection.Backup).Read(string(h))
	if len(saved) == 0 {
		return err
	}
	if err := renewAccessKey(ctx, h, &saved[0]); err != nil {
		a.Note("! %s", a.Words.Say("doctor.backup.unavailable", "folder", saved[0].Settings["bucket"], "why", problem.OneLine(err.Error())))
		a.Note("  %s", a.Words.Say("condition.backup_failing.fix"))
	}
	return os.Remove(file)
}

// renewAccessKey saves the typed access key if the bucket accepts it and denies the saved one.
func renewAccessKey(ctx context.Context, h datadir.Home, saved *connection.Connection) error {
	err := testBucket(ctx, h, saved)
	if !errors.Is(err, bucket.ErrDenied) {
		return err
	}
	typed, err := os.ReadFile(h.Path(datadir.BucketCredentialsFile))
	if err != nil {
		return err
	}
	idLine, secretLine, _ := strings.Cut(string(typed), "\n") // as withCredentials wrote them
	settings, _ := saved.Shown()
	_, settings["key_id"], _ = strings.Cut(idLine, "=")
	_, settings["key_secret"], _ = strings.Cut(secretLine, "=")
	renewed := *saved
	if err := renewed.Enter(connection.Entry{Settings: settings}, saved); err != nil {
		return err
	}
	renewed.Networks = saved.Networks // the address is unchanged
	if err := testBucket(ctx, h, &renewed); err != nil {
		return err
	}
	return renewed.Replace()
}

func testBucket(ctx context.Context, h datadir.Home, c *connection.Connection) error {
	b, err := c.OpenBucket()
	if err != nil {
		return err
	}
	return backup.TestBucket(ctx, h, b)
}
