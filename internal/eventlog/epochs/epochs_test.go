package epochs_test

import (
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/epochs/epochstest"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

func TestCommonPositionAfterMove(t *testing.T) {
	at := time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)
	first, moved := movestest.NewLog(1), movestest.NewLog(100)
	for revision := range int64(3) {
		e := eventstore.Event{ID: uuid.New(), Type: "Event", Version: 1, RecordedAt: at, Data: []byte("{}")}
		if _, err := first.Append(t.Context(), eventstore.Write{Stream: "s", Expect: eventstore.At(revision - 1), Events: []eventstore.Event{e}}); err != nil {
			t.Fatal(err)
		}
	}
	epochstest.Start(t, first, "e1", domain.EpochRestored, 2, at)
	movestest.Copy(t, first, moved)
	if all, err := epochs.Locate(t.Context(), moved); err != nil || len(all) != 1 || all[0].ID != "e1" || all[0].Common != 200 {
		t.Errorf("the epochs of the copy: %+v, %v", all, err)
	}
}
