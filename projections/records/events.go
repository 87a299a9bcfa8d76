package records

import (
	"reflect"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// payoutEvents are the events in a payout's history.
var payoutEvents = eventtypes.PayoutSteps()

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
