package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/projections/records"
)

// evidenceVerbs are those of amends audit about evidence and witnesses.
func (a *app) evidenceVerbs() []*cobra.Command {
	return []*cobra.Command{a.auditBundle(), a.auditKey(), a.auditPage(), a.auditExtends(), a.auditWitnesses()}
}

func (a *app) auditBundle() *cobra.Command {
	var payout, file, why string
	var reveal, whole, attachments bool
	cmd := &cobra.Command{
		Use: "bundle", Short: "Write a verifiable evidence bundle for a payout", Args: cobra.NoArgs,
		Long: "Write a verifiable evidence bundle for a payout: one file with the conclusion, the events of the\n" +
			"payout and its cases, their inclusion proofs, the signed checkpoint and the policy. amends verify\n" +
			"checks it using only the ledger's public key (amends audit key). It has nothing about other customers\n" +
			"unless you pass --whole. --reveal and --attachments add personal data, and are recorded in the log.",
	}
	f := cmd.Flags()
	f.StringVar(&payout, "payout", "", "payout `number`")
	f.StringVarP(&file, "file", "f", "", "output `file`, or - for standard output")
	f.BoolVar(&reveal, "reveal", false, "include the customer's accounts and the attachments (requires --why)")
	f.BoolVar(&attachments, "attachments", false, "include the attachments that your role may read")
	f.StringVar(&why, "why", "", "`reason` to record in the log")
	f.BoolVar(&whole, "whole", false, "include all earlier events of the merchant, also about other customers, so that the decision can be recomputed")
	d := a.Action(cmd, domain.RoleAuditor)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if payout == "" || file == "" {
			return problem.Usage("--payout and --file are required")
		}
		if reveal != (why != "") {
			return problem.Usage("--reveal and --why must be used together: access to personal data is recorded with its reason")
		}
		if !reveal {
			var options []client.Option
			if attachments {
				options = append(options, client.WithAttachments())
			}
			return a.Dial(cmd.Context(), call.Needs{Acts: true, Views: []string{records.Name}, Items: true}, func(ctx context.Context, s *call.Session) error {
				return writeEvidence(ctx, s, payout, file, whole, options...)
			})
		}
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			no, _, err := s.AtPayout(ctx, payout)
			return call.Command{Type: domain.RevealPersonalData{}, Tells: true, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				b, err := s.ThisMerchant.RevealEvidence(ctx, no, why, whole, o...)
				if err == nil {
					err = putEvidence(a.Call, file, no, b)
				}
				return call.Result{}, err
			}}, err
		})
	}
	return cmd
}

// writeEvidence writes the evidence of a payout into a file of the caller's.
func writeEvidence(ctx context.Context, s *call.Session, payout, file string, whole bool, options ...client.Option) error {
	no, _, err := s.AtPayout(ctx, payout)
	if err != nil {
		return err
	}
	b, err := s.ThisMerchant.Evidence(ctx, no, whole, append(options, s.Fresh)...)
	if err != nil {
		return err
	}
	return putEvidence(s.Call, file, no, b)
}

func putEvidence(c *call.Call, file, payout string, b []byte) error {
	if file == "-" {
		_, err := c.Out.Write(b)
		return err
	}
	if err := os.WriteFile(file, b, 0o600); err != nil {
		return err
	}
	c.Note("%s", c.Words.Say("evidence.written", "file", file, "payout", payout))
	return nil
}

func (a *app) auditKey() *cobra.Command {
	return &cobra.Command{
		Use: "key", Short: "Print the public key that verifies the ledger's evidence", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				c, err := s.Checkpoints(ctx)
				if err != nil {
					return err
				}
				if a.Format == print.AsTable {
					_, err = fmt.Fprintln(a.Out, c.PublicKey)
					return err
				}
				return a.Facts(struct {
					PublicKey string `json:"public_key"`
				}{c.PublicKey})
			})
		},
	}
}

func (a *app) auditPage() *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use: "page", Short: "Write an HTML page that verifies evidence in a browser", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if file == "-" {
				_, err := a.Out.Write(bundle.Page())
				return err
			}
			return os.WriteFile(file, bundle.Page(), 0o644)
		},
	}
	cmd.Flags().StringVarP(&file, "file", "f", "verify.html", "output `file`, or - for standard output")
	return cmd
}

func (a *app) auditWitnesses() *cobra.Command {
	return &cobra.Command{
		Use: "witnesses", Short: "List the witnesses that cosign checkpoints, with their status", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				c, err := s.Checkpoints(ctx)
				if err != nil {
					return err
				}
				return print.Listing[types.Witness]{
					Name: "witnesses", Rows: print.Each(c.Witnesses), Empty: a.Words.Say("evidence.none.witnesses"),
					Columns: []print.Column[types.Witness]{
						{Key: "name", Title: "witness", Value: func(w types.Witness) string { return w.Name }},
						{Key: "size", Title: "events", Right: true, Value: func(w types.Witness) string { return fmt.Sprint(w.Size) }},
						{Key: "signed_at", Title: "signed", Value: func(w types.Witness) string { return secondAt(w.SignedAt) }},
						{Key: "why", Title: "error", Value: func(w types.Witness) string { return w.Why }},
					},
				}.Show(&a.Printer)
			})
		},
	}
}

// keysIn reads a file of public keys: the ledger's, and then those of witnesses.
func (a *app) keysIn(name string) (ledger audit.Public, witnesses []*witness.Key, err error) {
	b, err := namedfile.Read(name, namedfile.Small)
	if err != nil {
		return ledger, nil, problem.Usage("--key: %v", err)
	}
	n := 0
	for line := range strings.Lines(string(b)) {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		if n++; n == 1 {
			ledger, err = audit.ParsePublic(line)
		} else {
			var key *witness.Key
			key, err = witness.ParseKey(line)
			witnesses = append(witnesses, key)
		}
		if err != nil {
			return ledger, nil, problem.Usage("%s, key %d: %v", name, n, err)
		}
	}
	if n == 0 {
		err = problem.Usage("no public key found in %s: get the ledger's key with amends audit key", name)
	}
	return ledger, witnesses, err
}

func (a *app) readEvidence(name string) ([]byte, error) {
	if name == "-" {
		return io.ReadAll(io.LimitReader(a.In, 2*bundle.MaxBytes))
	}
	b, err := namedfile.Read(name, 2*bundle.MaxBytes)
	if err != nil {
		return nil, problem.Usage("%v", err)
	}
	return b, nil
}

// refusedEvidence is the verdict on a file that is not what it seems to be.
func (a *app) refusedEvidence(name string, err error) error {
	why := "evidence.why.proof"
	switch {
	case errors.Is(err, bundle.ErrSeal):
		why = "evidence.why.seal"
	case errors.Is(err, bundle.ErrForm):
		why = "evidence.why.form"
	}
	return &problem.Problem{
		Exit: problem.ExitIntegrity, Code: "EVIDENCE_REFUSED", Message: name + ": " + a.Words.Say("evidence.bad"), Why: a.Words.Say(why) + " (" + err.Error() + ")",
	}
}

// auditExtends compares what somebody kept with the ledger as it is.
func (a *app) auditExtends() *cobra.Command {
	return &cobra.Command{
		Use: "extends FILE", Short: "Verify that the log extends a saved checkpoint or evidence bundle", Args: cobra.ExactArgs(1),
		Long: "Verify that the log extends a checkpoint or evidence bundle that you saved earlier. This detects a\n" +
			"rollback to an old copy, a removed merchant and a modified event.",
		RunE: func(cmd *cobra.Command, args []string) error {
			kept, err := a.readEvidence(args[0])
			if err != nil {
				return err
			}
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				all, err := s.Checkpoints(ctx)
				if err != nil {
					return err
				}
				key, err := audit.ParsePublic(all.PublicKey)
				if err != nil {
					return err
				}
				old, err := keptCheckpoint(kept, key)
				if err != nil {
					return a.refusedEvidence(args[0], err)
				}
				return extends(ctx, s, key, old)
			})
		},
	}
}

// keptCheckpoint is the one in evidence, or the file itself.
func keptCheckpoint(file []byte, key audit.Public) (audit.Checkpoint, error) {
	c, err := key.Checkpoint(file)
	if err == nil {
		return c, nil
	}
	b, err := bundle.Open(file, key)
	if err != nil {
		return c, err
	}
	return b.Checkpoint, nil
}

func extends(ctx context.Context, s *call.Session, key audit.Public, old audit.Checkpoint) error {
	said, err := s.Consistency(ctx, max(1, old.Size))
	if err != nil {
		return err
	}
	now, err := key.Checkpoint([]byte(said.Note))
	if err != nil {
		return err
	}
	differs := &problem.Problem{Exit: problem.ExitIntegrity, Code: "HISTORY_DIFFERS", Message: fmt.Sprintf("the log does not extend the saved checkpoint of %s", problem.Counted(old.Size, "event"))}
	if now.Size < old.Size {
		differs.Why = fmt.Sprintf("the log has only %s: it was truncated or replaced with an old copy", problem.Counted(now.Size, "event"))
		return differs
	}
	proof := make(tlog.TreeProof, len(said.Proof))
	for i, text := range said.Proof {
		if proof[i], err = tlog.ParseHash(text); err != nil {
			return err
		}
	}
	if old.Size > 0 && tlog.CheckTree(proof, now.Size, now.Root, old.Size, old.Root) != nil {
		differs.Why = "earlier events were modified, removed or reordered"
		return differs
	}
	s.Call.Note("%s", s.Call.Words.Say("evidence.extends", "old", fmt.Sprint(old.Size), "size", fmt.Sprint(now.Size)))
	return nil
}

// writeSample writes the evidence of each payout that was drawn.
func writeSample(ctx context.Context, s *call.Session, folder string, all []types.SampledItem) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	for _, p := range all {
		b, err := s.Merchant(p.Merchant).Evidence(ctx, p.PayoutNo, false, s.Fresh)
		if err == nil {
			err = os.WriteFile(filepath.Join(folder, p.PayoutNo+".evidence.txt"), b, 0o600)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
