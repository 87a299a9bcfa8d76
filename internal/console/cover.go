package console

import (
	"cmp"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// coverView is the owner's setting of how much one SMS code covers.
type coverView struct {
	Now  *types.SMSCover // nil: off
	Most types.SMSCover  // by the policy
	Sets bool
}

func coverOf(v *visit) (*coverView, error) {
	p, err := v.nextPolicy()
	if err != nil || p.SMSCoverMax == nil {
		return nil, err
	}
	most := types.SMSCover{
		Total: types.Money{Amount: p.SMSCoverMax.Amount(), Currency: string(p.SMSCoverMax.Currency)}, Minutes: cmp.Or(p.SMSCoverMinutesMax, domain.DefaultSMSCoverMinutesMax),
	}
	return &coverView{Now: v.about.SMSCover, Most: most, Sets: v.can("set-sms-cover")}, nil
}

// offersCover reports whether the form that opens the service asks about a cover.
func offersCover(v *visit, p *domain.Policy) bool {
	neverOpened := v.about.Service.State == "" || v.about.Service.State == "none"
	return neverOpened && p.SMSCoverMax != nil
}

// openingTyped is what a form says on opening the service.
func openingTyped(v *visit) types.ServiceOpen {
	return types.ServiceOpen{Agreement: v.PostFormValue("agreement"), TextHash: v.PostFormValue("text_hash"), SMSCover: v.PostFormValue("sms_cover") != ""}
}

func setCover(v *visit) (any, error) {
	e, err := v.edit()
	if err != nil {
		return nil, err
	}
	cover := types.SMSCover{Total: types.Money{Amount: "0", Currency: v.about.Profile.Currency}}
	if text := e.form.text("cover_total"); !isZero(types.Money{Amount: text}) {
		if cover.Total, err = money(v, text); err != nil {
			return nil, err
		}
		view, err := coverOf(v)
		if err != nil {
			return nil, err
		}
		if view == nil {
			return nil, v.wrong("problem.action")
		}
		if cover.Minutes, err = strconv.Atoi(pasted.Number(e.form.text("cover_minutes"))); err != nil || cover.Minutes < 1 || cover.Minutes > view.Most.Minutes {
			return nil, v.wrongField("cover_minutes", "team.cover.minutes.wrong", "minutes", view.Most.Minutes)
		}
	}
	answer, err := v.merchant.SetSMSCover(v.Context(), cover, v.key(""))
	if err := e.saved(answer.Replayed, err); err != nil {
		return nil, err
	}
	return v.goTo(Root + "/team")
}
