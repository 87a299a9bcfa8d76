package server

import (
	"errors"
	"testing"
	"time"
)

func TestCertificateNoticeFollowsItsLifetime(t *testing.T) {
	now := time.Date(2027, 3, 2, 4, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		life, left int
		want       bool
	}{{45, 15, false}, {45, 11, true}, {64, 21, false}, {64, 15, true}, {365, 31, false}, {365, 29, true}, {6, -1, true}} {
		cert := Certificate{NotBefore: now.AddDate(0, 0, c.left-c.life), NotAfter: now.AddDate(0, 0, c.left)}
		if cert.isExpiring(now) != c.want {
			t.Errorf("with %d of %d days left, expiring is %t", c.left, c.life, !c.want)
		}
	}
	pending, refused := Certificate{Renews: true}, Certificate{Renews: true, Err: errors.New("refused")}
	if pending.isExpiring(now) || !refused.isExpiring(now) {
		t.Error("a certificate that is not issued yet needs attention only if that has failed")
	}
}
