package eventtypes

import (
	"reflect"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// noSteps name a payout, but are no part of its history.
var noSteps = Of(domain.BreakOpened{}, domain.BreakClosed{}, domain.PhoneSendCounted{}, domain.PhoneSendUncounted{}, domain.LostOrderAwaited{})

// PayoutSteps returns an empty event of each type in a payout's history. Each names the payout in its field Payout.
func PayoutSteps() (all []domain.Event) {
	for _, name := range domain.EventNames() {
		e, _ := domain.Decode(name, 1, []byte("{}")) // which is valid for every type
		if _, names := reflect.TypeOf(e).FieldByName("Payout"); names && !slices.Contains(noSteps, name) {
			all = append(all, e)
		}
	}
	return all
}
