package team

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestCoverNeedsItsMinutes(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	const team = shell.Root + "/team"
	s.Wang.Act(team, "cover", "cover_total", "0")
	refused := s.Wang.PressOn(s.Wang.Get(team), "cover", "cover_total", "100").HasStatus(t, http.StatusUnprocessableEntity)
	refused.Has(t, consoletest.English("team.cover.minutes.wrong", "minutes", 480), consoletest.English("team.cover.off"))
	s.Wang.PressOn(refused, "cover", "cover_minutes", "30")
	if m, err := s.Owner().Get(t.Context()); err != nil || m.SMSCover == nil || m.SMSCover.Minutes != 30 {
		t.Errorf("cover: %+v, %v", m.SMSCover, err)
	}
}

func TestRefusalLinksToTheFieldOfItsCeiling(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	for _, c := range []struct{ action, field, ceiling, amount string }{
		{"exempt", "upto", "sms_exempt_max", "50"},
		{"cover", "cover_total", "sms_cover_max", "3000"},
	} {
		set := func() consoletest.Shown {
			return s.Wang.PressOn(s.Wang.Get(shell.Root+"/team"), c.action, c.field, c.amount)
		}
		set().HasStatus(t, http.StatusUnprocessableEntity).Has(t, `href="/console/limits`)
		limits := s.Wang.Get(shell.Root + "/limits")
		limits.Has(t, `name="`+c.ceiling+`"`)
		s.Wang.Confirmed(s.Wang.PressOn(limits, "limits", c.ceiling, c.amount))
		set().HasStatus(t, http.StatusOK)
	}
	s.Wang.Confirmed(s.Wang.PressOn(s.Wang.Get(consoletest.StandardPolicy), "limits", "sms_exempt_max", "", "sms_cover_max", ""))
	if p := s.LatestPolicy(); p.SMSExemptMax != nil || p.SMSCoverMax != nil {
		t.Errorf("empty fields leave the ceilings %v and %v", p.SMSExemptMax, p.SMSCoverMax)
	}
}
