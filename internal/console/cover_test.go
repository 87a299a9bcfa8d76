package console

import (
	"net/http"
	"testing"
)

func TestCoverNeedsItsMinutes(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	const team = Root + "/team"
	s.Wang.Act(team, "cover", "cover_total", "0")
	refused := s.Wang.PressOn(s.Wang.Get(team), "cover", "cover_total", "100").HasStatus(t, http.StatusUnprocessableEntity)
	refused.Has(t, English("team.cover.minutes.wrong", "minutes", 480), English("team.cover.off"))
	s.Wang.PressOn(refused, "cover", "cover_minutes", "30")
	if m, err := s.Owner().Get(t.Context()); err != nil || m.SMSCover == nil || m.SMSCover.Minutes != 30 {
		t.Errorf("cover: %+v, %v", m.SMSCover, err)
	}
}

func TestRefusalLinksToTheFieldOfItsCeiling(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	for _, c := range []struct{ action, field, ceiling, amount string }{
		{"exempt", "upto", "sms_exempt_max", "50"},
		{"cover", "cover_total", "sms_cover_max", "3000"},
	} {
		set := func() Shown { return s.Wang.PressOn(s.Wang.Get(Root+"/team"), c.action, c.field, c.amount) }
		set().HasStatus(t, http.StatusUnprocessableEntity).Has(t, `href="/console/limits`)
		limits := s.Wang.Get(Root + "/limits")
		limits.Has(t, `name="`+c.ceiling+`"`)
		s.Wang.Confirmed(s.Wang.PressOn(limits, "limits", c.ceiling, c.amount))
		set().HasStatus(t, http.StatusOK)
	}
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(StandardPolicy), "limits", "sms_exempt_max", "", "sms_cover_max", ""))
	if p := s.LatestPolicy(); p.SMSExemptMax != nil || p.SMSCoverMax != nil {
		t.Errorf("empty fields leave the ceilings %v and %v", p.SMSExemptMax, p.SMSCoverMax)
	}
}
