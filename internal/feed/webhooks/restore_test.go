package webhooks_test

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/epochs/epochstest"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// A webhook that had received lost events gets those that took their revisions, with the epoch.
func TestDeliveriesAfterRestore(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		headers := make(chan http.Header, 2)
		receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { headers <- r.Header }))
		defer receiver.Close()
		o := webhooks.Options{Store: newStore(t), File: filepath.Join(t.TempDir(), "webhooks.db")}
		where(&o)
		write(t, o.Store, "m1", "PayoutPaid", 5)
		s := open(t, o.Store, o.File, where)
		if _, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: receiver.URL}); err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}

		epochstest.Start(t, o.Store, "e1", domain.EpochLogRolledBack, 3, time.Date(2026, 12, 2, 0, 0, 0, 0, time.UTC))
		if err := webhooks.RewindLost(t.Context(), o, 3); err != nil {
			t.Fatal(err)
		}
		s = open(t, o.Store, o.File, where)
		if all := s.List("m1"); len(all) != 1 || all[0].Next != 3 {
			t.Fatalf("the webhook is %+v, want it at revision 3", all)
		}
		defer run(t, s)()
		for range 2 {
			if h := <-headers; h.Get("Ledger-Epoch") != "e1" || h.Get("Ledger-Last-Common-Position") != "3" {
				t.Errorf("a delivery has the headers %v", h)
			}
		}
	})
}
