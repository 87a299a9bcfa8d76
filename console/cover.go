package console

import (
	"cmp"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
)

// coverView is the owner's setting of how much one SMS code covers.
type coverView struct {
	Now  *types.SMSCover // nil: off
	Most types.SMSCover  // by the policy
	Sets bool
}

func (v *visit) cover() (*coverView, error) {
	p, err := v.nextPolicy()
	if err != nil || p.SMSCoverMax == nil {
		return nil, err
	}
	most := types.SMSCover{
		Total: types.Money{Amount: p.SMSCoverMax.Amount(), Currency: string(p.SMSCoverMax.Currency)}, Minutes: cmp.Or(p.SMSCoverMinutesMax, domain.DefaultSMSCoverMinutesMax),
	}
	return &coverView{Now: v.about.SMSCover, Most: most, Sets: v.can("set-sms-cover")}, nil
}

// startCover gives a new shop half a shift, and a quarter of what the policy allows: under the
// set-up's policy, an agent's suggested daily quota.
func (v *visit) startCover(owner client.Merchant) error {
	const minutes = 4 * 60
	p, err := v.nextPolicy()
	if err != nil || p.SMSCoverMax == nil {
		return err
	}
	total := domain.Money{Minor: p.SMSCoverMax.Minor / 4, Currency: p.SMSCoverMax.Currency}
	_, err = owner.SetSMSCover(v.Context(), types.SMSCover{
		Total: types.Money{Amount: total.Amount(), Currency: string(total.Currency)}, Minutes: min(minutes, cmp.Or(p.SMSCoverMinutesMax, minutes)),
	}, v.key("cover"))
	return err
}

func (v *visit) setCover() (_ any, err error) {
	cover := types.SMSCover{Total: types.Money{Amount: "0", Currency: v.about.Profile.Currency}}
	if text := v.text("cover_total"); !isZero(types.Money{Amount: text}) {
		if cover.Total, err = v.money(text); err != nil {
			return nil, err
		}
		view, err := v.cover()
		if err != nil {
			return nil, err
		}
		if view == nil {
			return nil, v.wrong("problem.action")
		}
		if cover.Minutes, err = strconv.Atoi(pasted.Number(v.text("cover_minutes"))); err != nil || cover.Minutes < 1 || cover.Minutes > view.Most.Minutes {
			return nil, v.wrongField("cover_minutes", "team.cover.minutes.wrong", "minutes", view.Most.Minutes)
		}
	}
	_, err = v.merchant.SetSMSCover(v.Context(), cover, v.key(""))
	if err != nil {
		return nil, err
	}
	return v.goTo(Root + "/team")
}
