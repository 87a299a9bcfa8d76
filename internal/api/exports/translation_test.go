package exports

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/explain"
	messages "github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections/records"
)

func TestStoredReasonLabelsAreTranslated(t *testing.T) {
	translate := (&translator{lang: explain.Lang("zh-Hans")}).column("payouts.reason_label")
	for stored, want := range map[string]string{"補運費": "补运费", "price_difference": "补差价", "運費津貼": "運費津貼"} {
		if got := translate(stored); got != want {
			t.Errorf("%s is exported as %s, want %s", stored, got, want)
		}
	}
}

func TestFailuresAreTranslated(t *testing.T) {
	lang := explain.Lang("zh-Hans")
	say := messages.In(string(lang)).Say
	for want, r := range map[string]records.Record{
		"":                                  {Status: "PAID"},
		say("refusal.INSUFFICIENT_BALANCE"): {Status: "REFUSED", FailureCode: "INSUFFICIENT_BALANCE"},
		say("rail.code.name_mismatch"):      {Status: "FAILED", FailureCode: "name_mismatch", ProviderError: `{"cause":"payee","code":"name_mismatch"}`},
		say("rail.code.account_closed"):     {Status: "RETURNED", FailureCode: "PAYEE_ACCOUNT_CLOSED"},
		say("payment.by_hand"):              {Status: "RETURNED", FailureCode: "BY_HAND", ProviderError: `{"code":"BY_HAND"}`},

		say("rail.failure", "cause", say("rail.cause.funds"), "details", "E42"): {Status: "FAILED", FailureCode: "E42", ProviderError: `{"cause":"funds","code":"E42"}`},
	} {
		if got := failureLabels(lang)(&r); got != want {
			t.Errorf("%s is exported as %q, want %q", r.FailureCode, got, want)
		}
	}
}
