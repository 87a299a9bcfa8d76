package live

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestOnlyAPayoutThatWasSimulatedOnALiveLedgerIsFound(t *testing.T) {
	t.Parallel()
	type events = []domain.Event
	var (
		live    = domain.RailWentLive{Rail: "http", Merchant: "other"}
		request = requested("test", "api")
		sent    = submitted("test", "sandbox")
	)
	for name, c := range map[string]struct {
		log  events
		want bool
	}{
		"simulated":        {events{live, request, sent, paid("test", "sandbox")}, true},
		"a rehearsal":      {events{request, sent, live}, false},
		"requested before": {events{request, live, sent}, false},
		"not sent":         {events{live, request}, false},
		"sent to a bank":   {events{live, request, submitted("test", "http")}, false},
		"imported":         {events{live, requested("test", domain.EntryBackfill), sent}, false},
		"voided":           {events{live, request, sent, domain.PayoutVoided{Payout: payoutNo("test"), Money: yuan(5)}}, false},
	} {
		log := newWrittenLog("shop")
		log.add("shop", c.log...)
		recorded := must(ReadRecorded(t.Context(), log))
		if got := must(hasSimulatedSince(t.Context(), log, "shop", recorded.first)); got != c.want {
			t.Errorf("%s: found is %t", name, got)
		}
	}
}
