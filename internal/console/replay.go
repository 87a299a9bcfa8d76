package console

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

// replayHandler is what was known of a payout and which rule decided, to read and to print.
var replayHandler = handler{of: &replayPage, get: showReplay}

type replayView struct {
	*narrative.View
	No string
}

func (r *replayView) title(*visit) string { return r.Overview.Title }

func showReplay(v *visit) (any, error) {
	no := strings.ToUpper(v.PathValue("payout"))
	view, err := replayOf(v, no)
	if err != nil {
		return nil, err
	}
	return &replayView{view, no}, nil
}

func replayOf(v *visit, no string) (*narrative.View, error) { return replayWithin(v, v.Context(), no) }

func replayWithin(v *visit, ctx context.Context, no string) (*narrative.View, error) {
	got, err := v.merchant.Replay(ctx, no)
	if err != nil {
		return nil, err
	}
	var story replay.Story
	if err := json.Unmarshal(got.Story, &story); err != nil {
		return nil, err
	}
	zone, err := time.LoadLocation(story.Zone)
	if err != nil {
		return nil, err
	}
	o := narrative.Options{Lang: v.lang, Zone: zone, Customer: got.Customer, Phones: got.Phones, Logins: got.Logins, Compensation: got.Compensation}
	if v.isAuditor() { // auditors need the IDs and codes that the log has
		return withOverview(v, narrative.Of(&story, o)), nil
	}
	o.Names, o.Merchant = true, v.shopName()
	if isOwnerAsAdministrator(v, firstAdministrator) {
		o.OwnerAlso = firstAdministrator
	}
	view := narrative.Of(&story, o)
	inShopsWords(v, view)
	return withOverview(v, view), nil
}

// withOverview writes the order's summary as the other pages would, for every reader.
func withOverview(v *visit, view *narrative.View) *narrative.View {
	view.Overview.Links = Root + "/records/"
	plainFigures(v, view.Overview.Figures()...)
	return view
}

func plainFigures(v *visit, texts ...*string) {
	for _, text := range texts {
		*text = amounts(*text)
	}
}

// inShopsWords writes a replay's amounts as the other pages do.
func inShopsWords(v *visit, view *narrative.View) {
	for _, facts := range [][]narrative.Fact{view.Facts, view.Conclusion, view.Warnings, view.People.Facts, view.Proof.Facts, view.Rules.Facts} {
		for i := range facts {
			plainFigures(v, &facts[i].Value)
		}
	}
	for i := range view.Checks {
		plainFigures(v, &view.Checks[i].Limit, &view.Checks[i].Used, &view.Checks[i].Asked, &view.Checks[i].Finding)
	}
	for i := range view.Steps {
		step := &view.Steps[i]
		plainFigures(v, &step.What)
		for j := range step.Moved {
			plainFigures(v, &step.Moved[j].Before, &step.Moved[j].After)
		}
	}
}

// isAuditor includes a read-only one.
func (v *visit) isAuditor() bool {
	return v.caller.Role == string(domain.RoleAuditor) || v.caller.Role == string(domain.RoleViewer)
}
