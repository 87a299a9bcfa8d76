package records

import (
	"reflect"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// TestPayoutEventsAreComplete fails for a new event of a payout that the view does not read.
func TestPayoutEventsAreComplete(t *testing.T) {
	// These name a payout, but are not steps in its history.
	omitted := eventtypes.Of(domain.BreakOpened{}, domain.BreakClosed{}, domain.PhoneSendCounted{}, domain.PhoneSendUncounted{}, domain.LostOrderAwaited{})
	for _, name := range domain.EventNames() {
		e, err := domain.Decode(name, 1, []byte("{}"))
		if err != nil {
			t.Fatal(err)
		}
		event, want := reflect.New(reflect.TypeOf(e)).Elem(), ""
		if field := event.FieldByName("Payout"); field.IsValid() && !slices.Contains(omitted, name) {
			want = "P1"
			field.SetString(want)
		}
		if got := payoutOf(event.Interface().(domain.Event)); got != want {
			t.Errorf("payout of %s = %q, want %q: add the event to payoutEvents or to omitted", name, got, want)
		}
	}
}
