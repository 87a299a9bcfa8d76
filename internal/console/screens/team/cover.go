package team

import (
	"cmp"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// coverView is the owner's setting of how much one SMS code covers.
type coverView struct {
	Now  *types.SMSCover // nil: off
	Most types.SMSCover  // by the policy
	Sets bool
}

func coverOf(v *shell.Visit) (*coverView, error) {
	p, err := v.NextPolicy()
	if err != nil || p.SMSCoverMax == nil {
		return nil, err
	}
	most := types.SMSCover{
		Total: types.Money{Amount: p.SMSCoverMax.Amount(), Currency: string(p.SMSCoverMax.Currency)}, Minutes: cmp.Or(p.SMSCoverMinutesMax, domain.DefaultSMSCoverMinutesMax),
	}
	return &coverView{Now: v.About.SMSCover, Most: most, Sets: v.Can("set-sms-cover")}, nil
}

func setCover(v *shell.Visit) (any, error) {
	e, err := v.Edit()
	if err != nil {
		return nil, err
	}
	cover := types.SMSCover{Total: types.Money{Amount: "0", Currency: v.About.Profile.Currency}}
	if text := e.Form.Text("cover_total"); !display.IsZero(types.Money{Amount: text}) {
		if cover.Total, err = parts.Money(v, text); err != nil {
			return nil, err
		}
		view, err := coverOf(v)
		if err != nil {
			return nil, err
		}
		if view == nil {
			return nil, v.Wrong("problem.action")
		}
		if cover.Minutes, err = strconv.Atoi(pasted.Number(e.Form.Text("cover_minutes"))); err != nil || cover.Minutes < 1 || cover.Minutes > view.Most.Minutes {
			return nil, v.WrongField("cover_minutes", "team.cover.minutes.wrong", "minutes", view.Most.Minutes)
		}
	}
	answer, err := v.Merchant.SetSMSCover(v.Context(), cover, v.Key(""))
	if err := e.Saved(answer.Replayed, err); err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/team")
}

// lower is the smaller amount; a nil limit is unlimited.
func lower(limit *types.Money, m types.Money, currency domain.Currency) *types.Money {
	if limit == nil || parts.LessThan(m, *limit, currency) {
		return &m
	}
	return limit
}
