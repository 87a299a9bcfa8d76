package console

import (
	"net/http"
	"testing"
)

func TestCoverNeedsItsMinutes(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	const team = Root + "/team"
	s.wang.act(team, "cover", "cover_total", "0")
	refused := s.wang.pressOn(s.wang.get(team), "cover", "cover_total", "100").hasStatus(t, http.StatusUnprocessableEntity)
	refused.has(t, english("team.cover.minutes.wrong", "minutes", 480), english("team.cover.off"))
	s.wang.pressOn(refused, "cover", "cover_minutes", "30")
	if m, err := s.owner().Get(t.Context()); err != nil || m.SMSCover == nil || m.SMSCover.Minutes != 30 {
		t.Errorf("cover: %+v, %v", m.SMSCover, err)
	}
}

func TestRefusalLinksToTheFieldOfItsCeiling(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	for _, c := range []struct{ action, field, ceiling, amount string }{
		{"exempt", "upto", "sms_exempt_max", "50"},
		{"cover", "cover_total", "sms_cover_max", "3000"},
	} {
		set := func() shown { return s.wang.pressOn(s.wang.get(Root+"/team"), c.action, c.field, c.amount) }
		set().hasStatus(t, http.StatusUnprocessableEntity).has(t, `href="/console/limits`)
		limits := s.wang.get(Root + "/limits")
		limits.has(t, `name="`+c.ceiling+`"`)
		s.wang.confirmed(s.wang.pressOn(limits, "limits", c.ceiling, c.amount))
		set().hasStatus(t, http.StatusOK)
	}
	s.wang.confirmed(s.wang.pressOn(s.wang.get(standardPolicy), "limits", "sms_exempt_max", "", "sms_cover_max", ""))
	if p := s.latestPolicy(); p.SMSExemptMax != nil || p.SMSCoverMax != nil {
		t.Errorf("empty fields leave the ceilings %v and %v", p.SMSExemptMax, p.SMSCoverMax)
	}
}
