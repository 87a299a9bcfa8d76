package api

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// amysQuota returns her state, her limit per payout and her daily count.
func (w *world) amysQuota() string {
	var q types.Quota
	w.want(w.send(asOwner, "GET", m1+"/quotas/amy?min_position="+w.tail(), nil), 200, &q)
	amount, count := "-", "-"
	if q.PerPayout != nil {
		amount = q.PerPayout.Amount
	}
	if q.DailyCount != nil && *q.DailyCount > 0 {
		count = fmt.Sprint(*q.DailyCount)
	}
	return q.State + " " + amount + " " + count
}

func TestQuotaEditChangesOnlyWhatItNames(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const path = m1 + "/quotas/amy"
	for _, method := range []string{"PUT", "PATCH"} {
		for i, c := range []struct {
			stop   string
			body   any
			status int
			want   string
		}{
			{"", `{"daily_count":10}`, 200, "enabled 50.00 10"},
			{"", types.QuotaPut{PerPayout: new(cny("9.00"))}, 200, "enabled 9.00 20"}, // as the client's SetQuota sends it
			{"", `{"without":["per_payout"]}`, 200, "enabled - 20"},
			{"", `{"without":["daily_count"]}`, 200, "enabled 50.00 -"},
			{"", `{"daily_count":0}`, 200, "enabled 50.00 -"},
			{"disable", `{"daily_count":10}`, 200, "disabled 50.00 10"},
			{"disable", `{"daily_count":10,"keep_disabled":true}`, 200, "disabled 50.00 10"},
			{"disable", `{"daily_count":10,"keep_disabled":false}`, 200, "enabled 50.00 10"},
			{"delete", `{"daily_count":10}`, 400, "none - -"},
			{"delete", `{"daily_count":10,"keep_disabled":false}`, 200, "enabled - 10"},
		} {
			w.must(asOwner, "PATCH", path, node{"per_payout": cny("50.00"), "daily_count": 20, "keep_disabled": false})
			switch c.stop {
			case "disable":
				w.must(asOwner, "POST", path+":disable", nil)
			case "delete":
				w.must(asOwner, "DELETE", path, nil)
			}
			edit := func() string {
				return string(w.want(w.send(asOwner, method, path, c.body, "Idempotency-Key", fmt.Sprint(method, i)), c.status, nil).body)
			}
			first := edit()
			if got := w.amysQuota(); got != c.want {
				t.Errorf("%s %v after %q: got %q, want %q", method, c.body, c.stop, got, c.want)
			}
			if c.status != 200 {
				continue
			}
			w.must(asOwner, "DELETE", path, nil)
			if again := edit(); again != first || w.amysQuota() != "none - -" {
				t.Errorf("%s %v: the retry got %s, want %s, and left %q", method, c.body, again, first, w.amysQuota())
			}
		}
	}
}

// Earlier releases gave the ledger a PUT's body as the whole command.
func TestQuotaEditOfAnEarlierReleaseCanBeRetried(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	for _, keep := range []bool{false, true} {
		key := fmt.Sprint("old-", keep)
		old := ledger.Request{Merchant: "m1", Key: key, Actor: domain.Actor{Role: domain.RoleOwner, ID: "boss"}}
		old.Command = domain.SetQuota{Agent: "amy", DailyCount: 4, KeepDisabled: keep}
		receipt, err := w.ledger.Do(t.Context(), old)
		if err != nil {
			t.Fatal(err)
		}
		w.must(asOwner, "PATCH", m1+"/quotas/amy", node{"per_payout": cny("50.00")})
		var changed types.Changed
		w.want(w.send(asOwner, "PUT", m1+"/quotas/amy", types.QuotaPut{DailyCount: 4, KeepDisabled: keep}, "Idempotency-Key", key), 200, &changed)
		if changed.Position != int64(receipt.Position) {
			t.Errorf("keep_disabled %t: the retry got position %d, want %d", keep, changed.Position, receipt.Position)
		}
		w.refusedWith(w.send(asOwner, "PUT", m1+"/quotas/amy", `{"daily_count":5}`, "Idempotency-Key", key), 422, "IDEMPOTENCY_KEY_REUSED")
	}
}
