package narrative_test

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

func TestQuotaBeginsEachPeriodAtZero(t *testing.T) {
	s := approved(t)
	before, after := &s.Steps[0].Before.Account, &s.Steps[0].After.Account
	before.Day = replay.Used{Period: "2026-03-01", Amount: "10.00"}
	after.Day = replay.Used{Period: "2026-03-02", Amount: "12.00"}
	before.Month = replay.Used{Period: "2026-03", Amount: "10.00"}
	after.Month = replay.Used{Period: "2026-03", Amount: "22.00"}
	moved := narrative.Of(s, narrative.Options{Lang: "en", Zone: time.UTC}).Steps[0].Moved
	if len(moved) != 2 || moved[0].Before != "0.00" || moved[1].Before != "10.00" {
		t.Errorf("got %v, want a day from 0.00 and a month from 10.00", moved)
	}
}
