package follow

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/internal/clock/patience"
)

// Otherwise the jobs of one merchant that is being loaded could occupy every worker.
func TestJobsRetryInsteadOfWaiting(t *testing.T) {
	store := newStore(t)
	add(t, store, "s", asked, "job")
	d := newDesk(func(ctx context.Context, _ Work) (Answer, error) {
		if !patience.IsShort(ctx) {
			t.Error("the job would wait for a load")
		}
		return Answer{}, nil
	})
	start(t, Options{Store: store}, d)
	d.wait(t, 1)
}
