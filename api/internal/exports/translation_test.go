package exports

import (
	"testing"

	"github.com/amends-ledger/amends/explain"
)

func TestStoredReasonLabelsAreTranslated(t *testing.T) {
	translate := (&translator{lang: explain.Lang("zh-Hans")}).column("payouts.reason_label")
	for stored, want := range map[string]string{"補運費": "补运费", "price_difference": "补差价", "運費津貼": "運費津貼"} {
		if got := translate(stored); got != want {
			t.Errorf("%s is exported as %s, want %s", stored, got, want)
		}
	}
}
