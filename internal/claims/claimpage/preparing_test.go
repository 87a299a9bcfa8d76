package claimpage

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections"
)

func TestPageReloadsWhileItsViewIsRebuilt(t *testing.T) {
	s := newSite(t)
	for cause, reloads := range map[error]bool{context.DeadlineExceeded: true, projections.ErrStopped: false} {
		lag := &projections.Lag{View: "records", Position: 1, Wanted: 2, Cause: cause}
		s.with(func() { s.failure = errors.Join(claims.ErrUnavailable, lag) })
		got := s.browser("").get(link + "?lang=en")
		says := strings.Contains(got.body, texts.In("en").Say("claimpage.message.preparing"))
		if got.status != http.StatusServiceUnavailable || says != reloads || (got.header.Get("Refresh") != "") != reloads {
			t.Errorf("%v: status %d, Refresh %q: %s", cause, got.status, got.header.Get("Refresh"), got.body)
		}
	}
}
