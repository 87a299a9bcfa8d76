package operate

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/text/texts"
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
		return []string{r.say("restore.shared", "parts", datadir.SharedParts)}, err
	}
	ctx := context.Background()
	lost, err := r.home.LostFactors(ctx, nil)
	if err != nil {
		return nil, err
	}
	if lost {
		all = append(all, r.say("restore.no_factors", "folder", r.home))
	}
	if p, err := r.home.ReadHad(); err != nil {
		return nil, err
	} else if gone, err := datadir.Emptied(r.home.OrdersFile()); err != nil || gone && p.Orders {
		all = append(all, r.say("restore.no_orders", "folder", r.home))
	}
	if gone, err := r.home.LostWebhooks(); err != nil || gone {
		all = append(all, r.say("restore.no_webhooks", "folder", r.home))
	}
	_, hadErr := os.Stat(r.home.HadPath())
	_, factorsErr := os.Stat(r.home.FactorsFile())
	if errors.Is(hadErr, fs.ErrNotExist) && errors.Is(factorsErr, fs.ErrNotExist) {
		all = append(all, r.say("restore.factors_unknown", "folder", r.home))
	}
	if err := r.home.KeepsIdentity(ctx); errors.Is(err, datadir.ErrIdentityLost) {
		all = append(all, r.say("restore.factors_key", "folder", r.home))
	} else if err != nil {
		return nil, err
	} else if _, err := os.Stat(r.home.IdentityFile()); errors.Is(err, fs.ErrNotExist) {
		all = append(all, r.say("restore.no_identity", "folder", r.home))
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
	fmt.Fprintln(w, r.a.Painter(w).Good("✓"), r.say("restore.done", "n", made.events, "time", r.set.MadeAt.UTC().Format(time.RFC3339), "folder", r.home))
	for _, warning := range r.warnings(made, facts) {
		fmt.Fprintln(w, "! "+warning)
	}
	if r.o.guided {
		return nil
	}
	next := "fsck"
	if made.recovering {
		next = "recover"
	}
	_, err = fmt.Fprintln(w, "  "+r.say("recover.next", "command", "amends "+next+" --home "+problem.Quoted(string(r.home))))
	return err
}

func (r *restorer) warnings(made restored, facts restoreFacts) (all []string) {
	if made.fork != nil {
		all = append(all, r.say("restore.lost", "n", made.fork.Lost-min(made.fork.Kept, made.fork.Lost)))
	}
	if facts.Lacks != "" {
		all = append(all, r.say("restore.no_secrets", "folder", r.home))
	}
	all = append(all, facts.Missing...)
	if r.o.guided { // it goes on, and asks about the rest
		if len(r.tokenHolders) > 0 {
			all = append(all, r.say("restore.tokens.of", "names", problem.OneLine(strings.Join(r.tokenHolders, ", "))))
		}
		return all
	}
	all = append(all, r.say("restore.undone"))
	if made.revoked {
		all = append(all, r.say("restore.tokens"))
	}
	if made.recovering {
		all = append(all, r.say("restore.recovering"))
	}
	return all
}

func (r *restorer) say(name string, pairs ...any) string {
	return texts.In(r.a.ReportLanguage()).Say(name, pairs...)
}
