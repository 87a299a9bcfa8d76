package webhooks_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// The delivery progress is in the format of release 5d570760.
func TestReleasedCursorLoads(t *testing.T) {
	const stored = `{"next":7,"tries":2,"due":"2026-12-01T08:00:10Z","since":"2026-12-01T08:00:00Z",` +
		`"aside":[{"revision":3,"tries":5,"due":"2026-12-01T08:01:00Z","since":"2026-12-01T07:00:00Z"}],"took":"2026-12-01T07:59:00Z","why":"HTTP 503"}`
	store, file := newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
	s := open(t, store, file, nil)
	if _, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: newReceiver(t).URL}); err != nil {
		t.Fatal(err)
	}
	want := s.List("m1")
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if err := lite.Exec(t.Context(), file, `UPDATE webhooks SET place = ?`, stored); err != nil {
		t.Fatal(err)
	}
	w := &want[0]
	w.State, w.Why, w.Next, w.Aside, w.RetryAt = webhooks.Retrying, "HTTP 503", 7, 1, time.Date(2026, 12, 1, 8, 0, 10, 0, time.UTC)
	if diff := cmp.Diff(want, open(t, store, file, nil).List("m1")); diff != "" {
		t.Errorf("webhooks (-want +got):\n%s", diff)
	}
}

// Release 0.5.0 stored PayoutEnded as its six types.
func TestReleasedEndsIncludeReversals(t *testing.T) {
	for stored, want := range map[string]string{
		"PayoutCancelled,PayoutExpired,PayoutFailed,PayoutPaid,PayoutRejected,PayoutReturned": "PayoutCancelled,PayoutExpired,PayoutFailed,PayoutPaid,PayoutRejected,PayoutReturned,ReturnReversed",
		"PayoutPaid,PayoutReturned": "PayoutPaid,PayoutReturned",
	} {
		store, file := newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
		s := open(t, store, file, nil)
		added, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: newReceiver(t).URL, Types: strings.Split(stored, ",")})
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(added.Types, ","); got != want {
			t.Errorf("a new webhook has the types %s, want %s", got, want)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if err := lite.Exec(t.Context(), file, `UPDATE webhooks SET types = ?`, stored); err != nil {
			t.Fatal(err)
		}
		loaded := open(t, store, file, nil).List("m1")[0]
		if got := strings.Join(loaded.Types, ","); got != want {
			t.Errorf("a stored webhook has the types %s, want %s", got, want)
		}
	}
}
