package api_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// scanCounter counts the events that ReadAll examines, including those that the filter drops.
type scanCounter struct {
	eventstore.Store
	scanned atomic.Int64
}

func (c *scanCounter) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		matched := 0
		for e, err := range c.Store.ReadAll(ctx, after, eventstore.Filter{}, 0) {
			c.scanned.Add(1)
			if err == nil && (!strings.HasPrefix(e.Stream, f.StreamPrefix) || len(f.Types) > 0 && !slices.Contains(f.Types, e.Type)) {
				continue
			}
			if matched++; !yield(e, err) || matched == limit {
				return
			}
		}
	}
}

func TestIncrementalEventsExportReadsOnlyNewEvents(t *testing.T) {
	t.Parallel()
	const history, maxScanned = 60, 20
	ctx, log := t.Context(), &scanCounter{}
	w, err := apitest.OpenWithClock(ctx, clocktest.Clock{}, 1, nil, func(o *api.Options) { log.Store, o.Store = o.Store, log })
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	if err := w.Register(ctx); err != nil {
		t.Fatal(err)
	}
	m, credits := w.As(apitest.Platform).Merchant("m2"), 0
	setZone := func(zone string, owner *types.Operator) {
		t.Helper()
		var err error
		if owner == nil {
			_, err = m.Change(ctx, types.MerchantPatch{Zone: &zone})
		} else {
			_, err = m.Put(ctx, types.MerchantPut{
				Profile: types.MerchantProfile{Mode: "POP-SOP", WalletOpen: true, Zone: zone, Currency: "CNY", Policy: "standard"},
				Owner:   owner,
			})
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	credit := func() int64 {
		t.Helper()
		credits++
		done, err := m.Credit(ctx, types.Movement{Money: apitest.CNY("1.00"), Reference: fmt.Sprint("bank-", credits)})
		if err != nil {
			t.Fatal(err)
		}
		return done.Position
	}
	// exportCredit exports one new event, checks its day, and returns how many events that took.
	exportCredit := func(zone string) int64 {
		t.Helper()
		q := types.ExportRequest{What: "events", Format: "jsonl", After: credit() - 1}
		log.scanned.Store(0)
		e, err := m.CreateExport(ctx, q)
		if err == nil {
			e, err = m.AwaitExport(ctx, e.ID)
		}
		var file bytes.Buffer
		if err == nil {
			_, err = m.ExportFile(ctx, e, &file)
		}
		var row struct {
			Day string    `json:"day"`
			At  time.Time `json:"effective_at"`
		}
		if err == nil {
			err = json.Unmarshal(file.Bytes(), &row)
		}
		location, zoneErr := time.LoadLocation(zone)
		if err != nil || zoneErr != nil || row.Day != row.At.In(location).Format(time.DateOnly) {
			t.Fatalf("want one event with its day in %s: %v, %v\n%s", zone, err, zoneErr, &file)
		}
		return log.scanned.Load()
	}

	const west, east = "Pacific/Pago_Pago", "Pacific/Kiritimati" // 25 hours apart, so never on the same day
	setZone(west, &types.Operator{ID: "chief", Phone: "+8613700137000"})
	for range history {
		credit()
	}
	first := exportCredit(west)
	unchanged := exportCredit(west)
	setZone(east, nil)
	changed := exportCredit(east)
	t.Logf("events read: %d, then %d, and %d after a change of zone", first, unchanged, changed)
	if first < history || max(unchanged, changed) > maxScanned {
		t.Errorf("want at least %d events read by the first export, and at most %d by each later one", history, maxScanned)
	}
}
