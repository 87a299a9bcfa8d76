package bundle

import (
	"testing"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

func TestNoClaimAboutTheAccountOfALostPayout(t *testing.T) {
	t.Parallel()
	for outcome, want := range map[string]bool{replay.OutcomeSMS: true, domain.ConfirmRecovered: false} {
		story := &replay.Story{Payee: &replay.Payee{Masked: "bank:****4461"}, Decision: replay.Decision{Outcome: outcome}}
		checked := Checked{Story: Retold{Story: story}}
		if claim, _ := checked.payeeClaim("en"); (claim != "") != want {
			t.Errorf("%s: the claim is %q", outcome, claim)
		}
	}
}
