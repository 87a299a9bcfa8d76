package api

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

func TestStatisticsOfMoreAgentsThanAResponseNames(t *testing.T) {
	t.Parallel()
	views := filepath.Join(t.TempDir(), "views.db")
	w := openMetered(t, false, nil, &meter{views: views})
	db, err := lite.OpenDB(views, lite.ReadWrite)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	w.open() // on an empty log, the wait would end before the views have their tables
	tail, err := w.store.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := w.runner.WaitFor(t.Context(), tail); err != nil {
		t.Fatal(err)
	}
	// Agent n has been paid n fen. The 18 zeros before that are the outcomes of requests.
	_, err = db.ExecContext(t.Context(), `WITH RECURSIVE agents(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM agents WHERE n < 10003)
		INSERT INTO statistics_days_g1 SELECT 'm' || (n % 5000), '2026-03-02', 'shipping', 'agent/a' || n, 'CNY', `+
		strings.Repeat("0, ", 18)+`1, n, 0, 0, 0, 0, 0, 0, 1 FROM agents`)
	if err != nil {
		t.Fatal(err)
	}
	var got types.Statistics
	w.want(w.send(asPlatform, "GET", "/v1/merchants/-/statistics?by=requested_by", nil), 200, &got)
	if len(got.Groups) != 10_001 {
		t.Fatalf("%d groups, want 10,001", len(got.Groups))
	}
	first, last := got.Groups[0], got.Groups[10_000]
	if first.Group != "agent/a10003" || last.Group != "" || last.Others != 3 || last.Booked.Net.Amount != "0.06" {
		t.Errorf("the first group is %+v, the last %+v", first, last)
	}
}
