package webhooks_test

import (
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// A copy that is newer than its log is taken back to it, and no further.
func TestRewind(t *testing.T) {
	store, file := newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
	s := open(t, store, file, nil)
	for _, merchant := range []string{"m1", "m2", "m3"} {
		write(t, store, merchant, "PayoutPaid", 9)
		if _, _, err := s.Add(t.Context(), merchant, webhooks.Wanted{Address: "https://shop.example/"}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if err := webhooks.Rewind(t.Context(), file, map[string]int64{domain.MerchantStream("m1"): 5, domain.MerchantStream("m2"): 12}); err != nil {
		t.Fatal(err)
	}
	if n, err := webhooks.Inspect(t.Context(), file); n != 3 || err != nil {
		t.Errorf("%d webhooks, %v", n, err)
	}
	s = open(t, store, file, nil)
	for merchant, want := range map[string]int64{"m1": 5, "m2": 9, "m3": 9} {
		if all := s.List(merchant); len(all) != 1 || all[0].Next != want {
			t.Errorf("%s: %+v, want %d", merchant, all, want)
		}
	}
}
