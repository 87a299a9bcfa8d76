package operate

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
)

// stopPatience is how long a verb that was told to stop waits to say so to who works for it.
const stopPatience = 5 * time.Second

// awaitJob waits for long work and shows how far it is. Told to stop, it ends the work too.
func awaitJob(ctx context.Context, s *call.Session, j types.Job, unit string) (types.Job, error) {
	var told func(int)
	over := func() {}
	done, err := s.AwaitJob(ctx, j, func(j types.Job) {
		if told == nil && j.Of > 0 {
			told, over = s.Call.Progress(int(j.Of), unit)
		}
		if told != nil {
			told(int(j.Done))
		}
	})
	over()
	if ctx.Err() != nil {
		stop, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopPatience)
		defer cancel()
		_ = s.StopJob(stop, j.ID) // who is gone has stopped
	}
	return done, err
}
