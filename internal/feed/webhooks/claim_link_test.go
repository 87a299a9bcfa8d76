package webhooks_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// Only the endpoint that the operator has named receives claim links, and only with their event.
func TestClaimLinksGoToThePlatform(t *testing.T) {
	got := make(chan [2]string, 4)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e struct{ Type, ClaimURL string }
		if err := json.NewDecoder(r.Body).Decode(&e); err != nil {
			t.Error(err)
		}
		got <- [2]string{r.URL.Path + " " + e.Type, e.ClaimURL}
	}))
	defer receiver.Close()
	store := newStore(t)
	s := open(t, store, filepath.Join(t.TempDir(), "webhooks.db"), func(o *webhooks.Options) {
		o.ClaimAddress = receiver.URL + "/platform"
		o.ClaimURL = func(merchant, payout string, _ int) string { return "https://pay.example/" + merchant + payout }
	})
	for _, path := range []string{"/platform", "/owner"} {
		if _, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: receiver.URL + path}); err != nil {
			t.Fatal(err)
		}
	}
	write(t, store, "m1", "ClaimLinkIssued", 1)
	write(t, store, "m1", "ClaimLinkShown", 1)
	defer run(t, s)()
	links := map[string]string{}
	for range 4 {
		delivery := <-got
		links[delivery[0]] = delivery[1]
	}
	if diff := cmp.Diff(map[string]string{
		"/platform io.amends.ClaimLinkIssued.v1": "https://pay.example/m1P0", "/platform io.amends.ClaimLinkShown.v1": "",
		"/owner io.amends.ClaimLinkIssued.v1": "", "/owner io.amends.ClaimLinkShown.v1": "",
	}, links); diff != "" {
		t.Error(diff)
	}
}
