package records

import (
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// evidenceHandler downloads a payout's evidence file, says how to verify it, and reveals the
// customer's personal data to an auditor.
var evidenceHandler = shell.Handler{
	Of: &shell.EvidencePage, Actions: []string{"download", "reveal", "reveal_file"},
	Get: showEvidence, Post: parts.Acting(actOnEvidence, showEvidence),
}

type evidenceView struct {
	Form      *display.Form
	No        string
	PublicKey string
	CanReveal bool
	Revealed  []bundle.Value
	Nothing   bool // a reveal found no personal data
}

func (e *evidenceView) PageTitle(v *shell.Visit) string { return v.Say("proof.of", "no", e.No) }

func (e *evidenceView) ShownNumber() string { return e.No }

func showEvidence(v *shell.Visit) (any, error) {
	view, err := newEvidenceView(v)
	if err != nil {
		return nil, err
	}
	return view, nil
}

func newEvidenceView(v *shell.Visit) (*evidenceView, error) {
	p, err := v.Merchant.Payout(v.Context(), v.PathValue("payout"))
	if err != nil {
		return nil, err
	}
	signed, err := v.API.Checkpoints(v.Context())
	return &evidenceView{Form: v.NewForm(), No: p.PayoutNo, PublicKey: signed.PublicKey, CanReveal: v.Can("reveal-evidence")}, err
}

func actOnEvidence(v *shell.Visit) (any, error) {
	view, err := newEvidenceView(v)
	if err != nil {
		return nil, err
	}
	var file []byte
	switch why := strings.TrimSpace(v.PostFormValue("why")); {
	case v.Action() == "download":
		var options []client.Option
		if v.PostFormValue("attachments") != "" {
			options = append(options, client.WithAttachments())
		}
		file, err = v.Merchant.Evidence(v.Context(), view.No, v.PostFormValue("whole") != "", options...)
	case why == "":
		err = v.WrongField("why", "proof.why.missing")
	default: // without the form's key, so that a repeated request is recorded as a further access
		file, err = v.Merchant.RevealEvidence(v.Context(), view.No, why, false)
	}
	if err != nil {
		return nil, err
	}
	if v.Action() == "reveal" {
		return view, view.readValues(file)
	}
	return parts.SendFile(v, view.No+".evidence.txt", "text/plain; charset=utf-8", file)
}

func (e *evidenceView) readValues(file []byte) error {
	key, err := audit.ParsePublic(e.PublicKey)
	if err != nil {
		return err
	}
	b, err := bundle.Open(file, key)
	if err != nil {
		return err
	}
	e.Revealed, e.Nothing = b.Values, len(b.Values) == 0
	return nil
}

// attachmentHandler downloads a file that is attached to a payout or to one of its cases.
var attachmentHandler = shell.Handler{
	Of: &shell.AttachmentPage,
	Get: func(v *shell.Visit) (any, error) {
		file, err := v.Merchant.DownloadAttachment(v.Context(), v.PathValue("payout"), v.PathValue("attachment"))
		if err != nil {
			return nil, err
		}
		return parts.SendFile(v, file.Name, file.MediaType, file.Content)
	},
}
