package console

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/audit/report"
	"github.com/amends-ledger/amends/domain"
)

// replayPage is what was known of a payout and which rule decided, to read and to print.
var replayPage = page{
	name: "replay", path: "/records/{payout}/replay", needs: []string{"replay-payout"}, get: showReplay,
}

type replayView struct {
	*report.View
	No string
}

func (r *replayView) title(v *visit) string { return v.say("replay.page", "no", r.No) }

func (r *replayView) number() string { return r.No }

func showReplay(v *visit) (any, error) {
	no := strings.ToUpper(v.PathValue("payout"))
	view, err := v.replay(no)
	if err != nil {
		return nil, err
	}
	return &replayView{view, no}, nil
}

func (v *visit) replay(no string) (*report.View, error) { return v.replayWithin(v.Context(), no) }

func (v *visit) replayWithin(ctx context.Context, no string) (*report.View, error) {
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
	o := report.Options{Lang: v.lang, Zone: zone, Customer: got.Customer, Phones: got.Phones, Logins: got.Logins}
	if !v.isAuditor() { // auditors need what the log says, to the letter
		o.Names, o.Merchant = true, v.shopName()
	}
	return report.Of(&story, o), nil
}

// isAuditor includes a read-only one.
func (v *visit) isAuditor() bool {
	return v.caller.Role == string(domain.RoleAuditor) || v.caller.Role == string(domain.RoleViewer)
}
