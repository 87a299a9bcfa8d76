package payouts

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestDryRunOfAClaimNamesNoAccount(t *testing.T) {
	t.Parallel()
	command := domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Order: &domain.OrderFacts{ID: "o1", Payee: "pa_refused"}}}
	requested := domain.PayoutRequested{PayoutTerms: command.PayoutTerms}
	requested.Claim = domain.ClaimAccount
	masked, origin, err := new(Handlers).requestedPayee(t.Context(), "m1", command, []domain.Event{requested})
	if masked != "" || origin != "" || err != nil {
		t.Errorf("got %q from %q, %v", masked, origin, err)
	}
}
