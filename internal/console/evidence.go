package console

import (
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// evidenceHandler downloads a payout's evidence file, says how to verify it, and reveals the
// customer's personal data to an auditor.
var evidenceHandler = Handler{
	Of: &EvidencePage, Actions: []string{"download", "reveal", "reveal_file"},
	Get:  showEvidence,
	Post: func(v *Visit) (any, error) { return OrShow(v, showEvidence)(actOnEvidence(v)) },
}

type evidenceView struct {
	Form      *Form
	No        string
	PublicKey string
	CanReveal bool
	Revealed  []bundle.Value
	Nothing   bool // a reveal found no personal data
}

func (e *evidenceView) PageTitle(v *Visit) string { return v.Say("proof.of", "no", e.No) }

func (e *evidenceView) ShownNumber() string { return e.No }

func showEvidence(v *Visit) (any, error) {
	view, err := newEvidenceView(v)
	if err != nil {
		return nil, err
	}
	return view, nil
}

func newEvidenceView(v *Visit) (*evidenceView, error) {
	p, err := v.Merchant.Payout(v.Context(), v.PathValue("payout"))
	if err != nil {
		return nil, err
	}
	signed, err := v.API.Checkpoints(v.Context())
	return &evidenceView{Form: v.NewForm(), No: p.PayoutNo, PublicKey: signed.PublicKey, CanReveal: v.Can("reveal-evidence")}, err
}

func actOnEvidence(v *Visit) (any, error) {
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
	return SendFile(v, view.No+".evidence.txt", "text/plain; charset=utf-8", file)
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
