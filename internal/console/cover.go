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

func coverOf(v *Visit) (*coverView, error) {
	p, err := v.NextPolicy()
	if err != nil || p.SMSCoverMax == nil {
		return nil, err
	}
	most := types.SMSCover{
		Total: types.Money{Amount: p.SMSCoverMax.Amount(), Currency: string(p.SMSCoverMax.Currency)}, Minutes: cmp.Or(p.SMSCoverMinutesMax, domain.DefaultSMSCoverMinutesMax),
	}
	return &coverView{Now: v.About.SMSCover, Most: most, Sets: v.Can("set-sms-cover")}, nil
}

// OffersCover reports whether the form that opens the service asks about a cover.
func OffersCover(v *Visit, p *domain.Policy) bool {
	neverOpened := v.About.Service.State == "" || v.About.Service.State == "none"
	return neverOpened && p.SMSCoverMax != nil
}

// OpeningTyped is what a form says on opening the service.
func OpeningTyped(v *Visit) types.ServiceOpen {
	return types.ServiceOpen{Agreement: v.PostFormValue("agreement"), TextHash: v.PostFormValue("text_hash"), SMSCover: v.PostFormValue("sms_cover") != ""}
}

func setCover(v *Visit) (any, error) {
	e, err := v.Edit()
	if err != nil {
		return nil, err
	}
	cover := types.SMSCover{Total: types.Money{Amount: "0", Currency: v.About.Profile.Currency}}
	if text := e.Form.Text("cover_total"); !IsZero(types.Money{Amount: text}) {
		if cover.Total, err = Money(v, text); err != nil {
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
	return v.GoTo(Root + "/team")
}
