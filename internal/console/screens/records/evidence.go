package records

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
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

// replayHandler is what was known of a payout and which rule decided, to read and to print.
var replayHandler = shell.Handler{Of: &shell.ReplayPage, Get: showReplay}

type replayView struct {
	*narrative.View
	No string
}

func (r *replayView) PageTitle(*shell.Visit) string { return r.Overview.Title }

func showReplay(v *shell.Visit) (any, error) {
	no := strings.ToUpper(v.PathValue("payout"))
	view, err := parts.ReplayOf(v, no)
	if err != nil {
		return nil, err
	}
	return &replayView{view, no}, nil
}

// warnings are the facts that put a payout in doubt, for the template "warnings".
type warnings struct {
	Facts     []narrative.Fact
	Unchecked bool // the replay failed, so there may be others
	Payout    string
	Order     string // "" unless the person can read its changes
}

// newWarnings is nil if there are none, or if the person may not replay the payout.
func newWarnings(v *shell.Visit, p *types.Payout) *warnings {
	if !v.Can("replay-payout") {
		return nil
	}
	ctx, cancel := context.WithTimeout(v.Context(), v.Console.WarningsTimeout)
	defer cancel()
	w := &warnings{Payout: p.PayoutNo}
	view, err := parts.ReplayWithin(v, ctx, p.PayoutNo)
	if err == nil {
		usual := p.Payee != "" && p.PayeeOrigin == "" // see UnusualOrigin
		w.Facts = slices.DeleteFunc(view.Warnings, func(f narrative.Fact) bool { return usual && f.Name == v.Say("replay.source") })
		if len(view.Disputes) == 0 { // a password that was reset once would otherwise mark every later payout
			w.Facts = slices.DeleteFunc(w.Facts, func(f narrative.Fact) bool {
				return f.Name == v.Say("replay.access") || f.Value == v.Say("replay.separation.granted")
			})
		}
		err = w.addOwnerLogin(v, p)
	}
	if err != nil {
		v.Console.Options.Log.WarnContext(ctx, "console: cannot check a payout for warnings", "payout", p.PayoutNo, "error", err)
		w.Unchecked = true
	}
	if len(w.Facts) == 0 && !w.Unchecked {
		return nil
	}
	if v.Open(&shell.OrderChangesPage) {
		w.Order = p.OrderNo
	}
	return w
}

// addOwnerLogin tells an approver that the requesting agent's login is also the owner's. The log
// shows that only once the owner has tried to approve.
func (w *warnings) addOwnerLogin(v *shell.Visit, p *types.Payout) error {
	by := domain.ParseActor(p.RequestedBy)
	if by.Role != domain.RoleAgent || p.Status != string(domain.AwaitingApproval) || !v.Can("list-members") {
		return nil
	}
	list, err := v.Merchant.Members(v.Context())
	for _, agent := range list.Members {
		owns := func(m types.Member) bool { return m.Role == string(domain.RoleOwner) && m.User == agent.User }
		if agent.Role == string(by.Role) && agent.Account == by.ID && agent.User != "" && slices.ContainsFunc(list.Members, owns) {
			w.Facts = append(w.Facts, narrative.Fact{Name: v.Say("replay.separation"), Value: v.Say("warnings.owner_login", "agent", by.ID, "login", agent.User)})
		}
	}
	return err
}
