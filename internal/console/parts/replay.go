package parts

import (
	"context"
	"encoding/json"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

// ReplayOf returns a payout's replay in the shop's words.
func ReplayOf(v *shell.Visit, no string) (*narrative.View, error) {
	return ReplayWithin(v, v.Context(), no)
}

// ReplayWithin is ReplayOf with a deadline of its own.
func ReplayWithin(v *shell.Visit, ctx context.Context, no string) (*narrative.View, error) {
	got, err := v.Merchant.Replay(ctx, no)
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
	o := narrative.Options{Lang: v.Lang, Zone: zone, Customer: got.Customer, Phones: got.Phones, Logins: got.Logins, Compensation: got.Compensation}
	if v.IsAuditor() { // auditors need the IDs and codes that the log has
		return withOverview(v, narrative.Of(&story, o)), nil
	}
	o.Names, o.Merchant = true, v.ShopName()
	if IsOwnerAsAdministrator(v, FirstAdministrator) {
		o.OwnerAlso = FirstAdministrator
	}
	view := narrative.Of(&story, o)
	inShopsWords(v, view)
	return withOverview(v, view), nil
}

// withOverview writes the order's summary as the other pages would, for every reader.
func withOverview(v *shell.Visit, view *narrative.View) *narrative.View {
	view.Overview.Links = shell.Root + "/records/"
	plainFigures(v, view.Overview.Figures()...)
	return view
}

func plainFigures(v *shell.Visit, texts ...*string) {
	for _, text := range texts {
		*text = display.Amounts(*text)
	}
}

// inShopsWords writes a replay's amounts as the other pages do.
func inShopsWords(v *shell.Visit, view *narrative.View) {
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
