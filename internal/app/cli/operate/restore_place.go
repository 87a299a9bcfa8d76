package operate

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/vfs"
)

// place moves everything to where it belongs, the log last: a folder without a log
// is no ledger, and an interrupted restore can be repeated.
func (r *restorer) place(from datadir.Home) error {
	if r.secrets != nil {
		if err := os.RemoveAll(from.SecretsFile()); err != nil {
			return err
		}
		if err := from.WriteSecrets(*r.secrets); err != nil {
			return err
		}
	}
	if err := r.move(from, "."); err != nil {
		return err
	}
	if err := os.Rename(from.Log(), r.home.Log()); err != nil {
		return err
	}
	if err := os.RemoveAll(string(from)); err != nil {
		return err
	}
	return vfs.SyncDir(string(r.home))
}

// move moves the entries of a directory, except the log, into the new data directory.
func (r *restorer) move(from datadir.Home, dir string) error {
	entries, err := os.ReadDir(from.Path(dir))
	if err = errors.Join(err, os.MkdirAll(r.home.Path(dir), 0o700)); err != nil {
		return err
	}
	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		switch to := r.home.Path(name); {
		case to == r.home.Checkpoints(): // file by file, so that a crash never leaves it without the newest one
			err = r.move(from, name)
		case to == r.home.StatementFiles(): // merged with those that are there, which may be newer
			err = r.move(from, name)
		case to != r.home.Log() && !r.stays(name):
			if e.IsDir() { // left by an interrupted restore
				err = os.RemoveAll(to)
			}
			err = errors.Join(err, os.Rename(from.Path(name), to))
		}
		if err != nil {
			return err
		}
	}
	return vfs.SyncDir(r.home.Path(dir))
}

// stays tells whether a part is in the new folder already, from where secrets are kept: it
// may be newer than the set's, and know of a token that was revoked since.
func (r *restorer) stays(name string) bool {
	if name == "secrets.json" && r.secrets != nil {
		return false
	}
	_, err := os.Lstat(r.home.Path(name))
	return err == nil && r.home.Preserves(name)
}

// restoreFacts is a restore, as scripts read it.
type restoreFacts struct {
	Home          string `json:"home"`
	Set           string `json:"set"`
	MadeAt        string `json:"made_at"`
	Events        int64  `json:"events"`
	Fork          string `json:"fork,omitempty"`
	Lacks         string `json:"lacks,omitempty"`
	RecoveryMode  bool   `json:"recovery_mode,omitempty"`
	TokensRevoked bool   `json:"tokens_revoked,omitempty"`
	// Missing says what else has to be put into the folder, or was lost.
	Missing []string `json:"missing,omitempty"`
}

// missing tells which second factors and keys the new folder lacks, as far as the set
// knows.
func (r *restorer) missing() (all []string, err error) {
	if shares, err := r.home.Shares(); err != nil || shares {
		return []string{datadir.SharedParts + " are in the shared database: stop its nodes, or copy it for a drill, then run amends history accept --views URL"}, err
	}
	ctx := context.Background()
	lost, err := r.home.LostFactors(ctx, nil)
	if err != nil {
		return nil, err
	}
	if lost {
		all = append(all, "totp.json is missing enrolled second factors: put the newest copy into "+string(r.home))
	}
	if p, err := r.home.ReadHad(); err != nil {
		return nil, err
	} else if gone, err := datadir.Emptied(r.home.OrdersFile()); err != nil || gone && p.Orders {
		all = append(all, "orders were imported, but the backup has no orders.db: put the newest copy into "+string(r.home))
	}
	if gone, err := r.home.LostWebhooks(); err != nil || gone {
		all = append(all, "webhooks were configured, but the backup has no webhooks.db: put the newest copy into "+string(r.home))
	}
	_, hadErr := os.Stat(r.home.HadPath())
	_, factorsErr := os.Stat(r.home.FactorsFile())
	if errors.Is(hadErr, fs.ErrNotExist) && errors.Is(factorsErr, fs.ErrNotExist) {
		all = append(all, "the backup has no second factors and does not record whether any were enrolled: if so, put totp.json and identity.json into "+string(r.home)+" before starting the server")
	}
	if err := r.home.KeepsIdentity(ctx); errors.Is(err, datadir.ErrIdentityLost) {
		all = append(all, "owners' second factors are encrypted with identity.json: put that file into "+string(r.home))
	} else if err != nil {
		return nil, err
	} else if _, err := os.Stat(r.home.IdentityFile()); errors.Is(err, fs.ErrNotExist) {
		all = append(all, "identity.json is missing: put it into "+string(r.home)+", or reissue every token")
	}
	return all, nil
}

func (r *restorer) tell(made restored) error {
	facts := restoreFacts{Home: string(r.home), Set: r.set.Name(), MadeAt: print.Moment(r.set.MadeAt), Events: made.events}
	facts.RecoveryMode, facts.TokensRevoked = made.recovering, made.revoked
	if made.fork != nil {
		facts.Fork = made.fork.String()
	}
	if _, err := os.Stat(r.home.SecretsFile()); errors.Is(err, fs.ErrNotExist) {
		facts.Lacks = "secrets.json"
	}
	missing, err := r.missing()
	if err != nil {
		return err
	}
	if facts.Missing = missing; r.a.Format != print.AsTable {
		return r.a.Object(facts)
	}
	w := r.a.Out
	fmt.Fprintf(w, "%s restored %s as of %s into %s\n", r.a.Painter(w).Good("✓"), problem.Counted(made.events, "event"), r.set.MadeAt.UTC().Format(time.RFC3339), r.home)
	if made.fork != nil {
		fmt.Fprintf(w, "! at least %s lost; every later checkpoint records the loss\n", problem.Counted(made.fork.Lost-min(made.fork.Kept, made.fork.Lost), "event"))
	}
	if facts.Lacks != "" {
		fmt.Fprintf(w, "! the ledger cannot be opened yet: put its secrets.json into %s\n", r.home)
	}
	for _, what := range missing {
		fmt.Fprintln(w, "! "+what)
	}
	fmt.Fprintln(w, "! "+undoneByRestore)
	if made.revoked {
		fmt.Fprintln(w, "! all earlier tokens are invalid: issue new ones with amends token issue")
	}
	if made.recovering {
		fmt.Fprintln(w, "! "+node.RecoveryNotice)
	}
	next := "fsck"
	if made.recovering {
		next = "recover"
	}
	_, err = fmt.Fprintf(w, "  next: amends %s --home %s\n", next, problem.Quoted(string(r.home)))
	return err
}
