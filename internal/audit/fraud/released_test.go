package fraud

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
)

// Release 5d570760 stored a bookmark, and earlier ones a number. A discarded cursor would be at 3.
func TestReleasedCursorsLoad(t *testing.T) {
	const bookmark = `{"position":2,"stream":"merchant-m1","revision":1,"id":"00000000-0000-4000-8000-000000000001"}`
	for _, stored := range []string{bookmark, "2"} {
		synctest.Test(t, func(t *testing.T) {
			l := &Live{Store: movestest.NewLog(1), Keeper: &follow.Memory{}, Log: slog.New(slog.DiscardHandler)}
			movestest.Fill(t, l.Store, 3)
			if err := l.Keeper.Save([]byte(stored)); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithCancel(t.Context())
			ended := make(chan error)
			go func() { ended <- l.Run(ctx) }()
			synctest.Wait()
			cancel()
			if err := <-ended; !errors.Is(err, context.Canceled) {
				t.Errorf("Run returned %v", err)
			}
			if got, _ := l.Keeper.Load(); string(got) != bookmark {
				t.Errorf("%s was saved again as %s", stored, got)
			}
		})
	}
}
