package live

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestEveryEventStatesWhetherItCarriesOver(t *testing.T) {
	for _, name := range domain.EventNames() {
		e, err := domain.Decode(name, 1, []byte("{}"))
		if err == nil {
			_, err = carriesOver(e)
		}
		if err != nil {
			t.Errorf("%v: add it to carriesOver", err)
		}
	}
}

func TestMarksCarryOver(t *testing.T) {
	for _, e := range []domain.Event{domain.CustomerMarked{}, domain.CustomerUnmarked{}} {
		carries, err := carriesOver(e)
		if !carries || err != nil {
			t.Errorf("%s: %t, %v", domain.TypeName(e), carries, err)
		}
	}
}
