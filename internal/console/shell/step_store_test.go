package shell

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

func TestMemoryStepsAreLimited(t *testing.T) {
	t.Parallel()
	now := clocktest.Now()
	m, half := &memorySteps{now: func() time.Time { return now }}, make([]byte, StepStoreRoom/2)
	put := func(id string, content []byte, want string) {
		t.Helper()
		_ = m.Put(t.Context(), id, content, StepLife) // it never fails
		var got []string
		for _, s := range m.steps {
			got = append(got, s.id)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("after %s the store has %v, want %s", id, got, want)
		}
	}
	put("a", half, "a")
	put("b", half, "a b")
	put("c", half[:1], "b c")
	now = now.Add(StepLife)
	put("d", half[:1], "d")
}
