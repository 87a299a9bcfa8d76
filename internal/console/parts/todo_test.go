package parts

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestAge(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	v := &shell.Visit{Console: &shell.Console{Now: func() time.Time { return now }}, Lang: explain.English}
	for ago, want := range map[time.Duration]string{
		-time.Second: "just now", 59 * time.Minute: "59 min ago", 47 * time.Hour: "47 h ago", 424 * 24 * time.Hour: "424 days ago",
	} {
		if got := age(v, new(now.Add(-ago))); got != want {
			t.Errorf("%s: %q, want %q", ago, got, want)
		}
	}
}
