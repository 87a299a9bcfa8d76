package rails

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

type railWithToken struct{ Rail }

func (railWithToken) OrderSettings() string                { return "current" }
func (railWithToken) SameCredentials(settings string) bool { return settings == "current" }

// An earlier release recorded no credentials, so they may have changed too.
func TestUnprovenAccountIsNotPaidFromAgain(t *testing.T) {
	for settings, want := range map[string]error{"current": nil, "former": ErrOtherCredentials, "": ErrOtherCredentials} {
		j := job{d: new(Dispatcher), merchant: "m1"}
		j.d.proofs.Store(proofKey{"bank", settings, "m1"}, "") // the merchant has no earlier payment
		if err := j.checkAccount(t.Context(), railWithToken{}, domain.PayoutSubmitted{Rail: "bank", Settings: settings}); !errors.Is(err, want) {
			t.Errorf("sent with %q: %v, want %v", settings, err, want)
		}
	}
}
