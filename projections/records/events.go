package records

import (
	"reflect"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// payoutEvents are the events in a payout's history: those with a field Payout, apart from a few that are no step of it.
var payoutEvents = func() (all []domain.Event) {
	noSteps := eventtypes.Of(domain.BreakOpened{}, domain.BreakClosed{}, domain.PhoneSendCounted{}, domain.PhoneSendUncounted{}, domain.LostOrderAwaited{})
	for _, name := range domain.EventNames() {
		e, _ := domain.Decode(name, 1, []byte("{}")) // which is valid for every type
		if _, names := reflect.TypeOf(e).FieldByName("Payout"); names && !slices.Contains(noSteps, name) {
			all = append(all, e)
		}
	}
	return all
}()

// payoutFields has the index of the field Payout by event type, because a search by name for each
// event would slow a rebuild down.
var payoutFields = func() map[reflect.Type][]int {
	fields := map[reflect.Type][]int{}
	for _, e := range payoutEvents {
		field, _ := reflect.TypeOf(e).FieldByName("Payout")
		fields[reflect.TypeOf(e)] = field.Index
	}
	return fields
}()

// payoutOf returns the number of the payout that an event is about, or "".
func payoutOf(body domain.Event) string {
	index, ok := payoutFields[reflect.TypeOf(body)]
	if !ok {
		return ""
	}
	return reflect.ValueOf(body).FieldByIndex(index).String()
}
