package api

import (
	"bytes"
	"net/http"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// Payouts that were paid since the first request do not add a part to a repeated import.
func TestRepeatedStatementKeepsItsParts(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	paid := situations["PAID"][0]
	for range domain.MaxStatementLines {
		b.payoutIn(paid)
	}
	now := clocktest.Now()
	send := func() reply {
		body := types.StatementImport{Statement: "s", Rail: "bank", From: now.Add(-time.Hour), To: now.AddDate(0, 0, 1), Lines: []types.StatementLine{}}
		return b.want(b.send(asPlatform, "POST", "/v1/merchants/m1/statements", body, "Idempotency-Key", "import"), http.StatusCreated, nil)
	}
	first := send()
	b.payoutIn(paid)
	if again := send(); !bytes.Equal(first.body, again.body) {
		t.Errorf("the response had %d bytes, and now has %d", len(first.body), len(again.body))
	}
}
