package server

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// A condition is reported once for each subject.
func TestCertificateIsReportedThreeTimes(t *testing.T) {
	expiry, subjects := time.Date(2030, 5, 1, 0, 0, 0, 0, time.UTC), map[string]bool{}
	for days := -40; days < 5; days++ {
		for _, c := range expiringCertificates([]types.Certificate{{Name: "a", ExpiresAt: expiry, Expiring: days > -30}, {Name: "b"}}, expiry.AddDate(0, 0, days)) {
			subjects[c.Rail+" "+c.Subject] = true
		}
	}
	if len(subjects) != 3 {
		t.Errorf("reported %v", subjects)
	}
}
