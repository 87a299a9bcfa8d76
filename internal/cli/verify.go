package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/problem"
)

// verdictFacts is a verdict as scripts read it.
type verdictFacts struct {
	Verdict   string                 `json:"verdict"` // genuine; any other is an error
	Ledger    string                 `json:"ledger"`
	Merchant  string                 `json:"merchant"`
	Payout    string                 `json:"payout_no"`
	State     string                 `json:"state,omitempty"`
	MadeAt    string                 `json:"made_at"`
	Events    int                    `json:"events"`
	Size      int64                  `json:"ledger_events"`
	Proven    []string               `json:"proven"`
	NotProven []string               `json:"not_proven"`
	Witnesses []bundle.Countersigned `json:"witnesses"`
	Story     any                    `json:"story,omitempty"`

	Conclusion  *replay.Conclusion `json:"conclusion,omitempty"`
	Replayed    bool               `json:"decision_replayed"`
	Attachments []attachmentFacts  `json:"attachments"`

	Compensation *types.Compensation `json:"compensation,omitempty"`
}

// attachmentFacts is an attachment of a verified bundle.
type attachmentFacts struct {
	SHA256    string `json:"sha256"`
	Kind      string `json:"kind"`
	MediaType string `json:"media_type"`
	Status    string `json:"status"`
}

func (a *app) verifyCommand() *cobra.Command {
	var keys, extract string
	cmd := &cobra.Command{
		Use: "verify FILE", Short: "Verify a payout's evidence bundle offline", Args: cobra.ExactArgs(1),
		Long: "Verify a payout's evidence bundle and report what it does and does not prove. This needs only the\n" +
			"ledger's public key. Get the key from a source you trust, not from whoever sent the bundle. The key\n" +
			"file may also list witnesses' public keys, one per line.",
	}
	cmd.Flags().StringVar(&keys, "key", "", "`file` with the ledger's public key, followed by any witness keys")
	cmd.Flags().StringVar(&extract, "extract", "", "write the included attachments to this `directory` if the bundle is verified")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if keys == "" {
			return problem.Usage("--key is required: give a file with the output of amends audit key")
		}
		ledger, witnesses, err := a.keysIn(keys)
		if err != nil {
			return err
		}
		file, err := a.readEvidence(args[0])
		if err != nil {
			return err
		}
		b, err := bundle.Open(file, ledger)
		var c *bundle.Checked
		if err == nil {
			c, err = b.Check(witnesses...)
		}
		if err != nil {
			return a.refusedEvidence(args[0], err)
		}
		if extract != "" {
			if err := a.extractAttachments(extract, c.Attachments); err != nil {
				return err
			}
		}
		return a.showVerdict(b, c)
	}
	return cmd
}

// extractAttachments names each file after its verified hash, so a bundle cannot choose a path.
func (a *app) extractAttachments(dir string, all []bundle.CheckedAttachment) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return problem.Usage("--extract: %v", err)
	}
	written := 0
	for _, file := range all {
		if file.Status != bundle.AttachmentIncluded {
			continue
		}
		name := filepath.Join(dir, file.SHA256+attachment.Extension(file.Event.MediaType))
		if err := os.WriteFile(name, file.Content, 0o600); err != nil {
			return err
		}
		written++
	}
	a.Note("%s", a.Words.Say("evidence.extracted", "n", written, "total", len(all), "dir", dir))
	return nil
}

func (a *app) showVerdict(b *bundle.Bundle, c *bundle.Checked) error {
	proven, not := b.Claims(c, a.Language)
	if a.Format != print.AsTable {
		v := verdictFacts{
			Verdict: "genuine", Ledger: b.Ledger, Merchant: b.Merchant(), Payout: b.Payout, MadeAt: b.MadeAt.Format(time.RFC3339), Events: c.Events, Size: c.Size,
			Proven: proven, NotProven: not, Witnesses: append([]bundle.Countersigned{}, c.Witnesses...),
			Replayed: c.Replayed, Attachments: []attachmentFacts{}, Compensation: c.Story.Compensation,
		}
		for _, file := range c.Attachments {
			v.Attachments = append(v.Attachments, attachmentFacts{file.SHA256, file.Event.Kind, file.Event.MediaType, file.Status})
		}
		if c.Story.Story != nil {
			v.State, v.Story, v.Conclusion = string(c.Story.State), c.Story.Story, new(replay.Conclude(c.Story.Story))
		}
		return a.Facts(v)
	}
	var w strings.Builder
	fmt.Fprintf(&w, "✓ %s\n\n", a.Words.Say("evidence.good"))
	if s := c.Story.Story; s != nil {
		zone, _ := time.LoadLocation(s.Zone) // it was loaded to derive the history
		v := narrative.Of(s, narrative.Options{Lang: a.Lang(), Zone: zone, Partial: !c.Whole, Compensation: c.Story.Compensation})
		if s.Scope != nil {
			v.Overview.Notes = append(v.Overview.Notes, a.Words.Say("evidence.order"))
		}
		printConclusion(&w, v)
	}
	fmt.Fprintln(&w, a.Words.Say("evidence.proven"))
	for _, line := range proven {
		fmt.Fprintln(&w, "  ✓", problem.OneLine(line))
	}
	fmt.Fprintf(&w, "\n%s\n", a.Words.Say("evidence.not"))
	for _, line := range not {
		fmt.Fprintln(&w, "  ·", problem.OneLine(line))
	}
	if s := c.Story.Story; s != nil {
		fmt.Fprintf(&w, "\n%s  %s %s  %s\n", s.Payout, s.Amount, s.Currency, s.State)
		for i := range s.Steps {
			step := &s.Steps[i]
			fmt.Fprintf(&w, "  %s  %s  %s  %s\n", step.RecordedAt.Format(time.RFC3339), step.Type, problem.OneLine(step.By), cmp.Or(string(step.After.State), string(s.State)))
		}
	}
	_, err := io.WriteString(a.Out, w.String())
	return err
}
