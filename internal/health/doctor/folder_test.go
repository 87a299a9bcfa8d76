package doctor

import (
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/config/datadir"
)

// After a crash, the recorded state of a continuous backup is older than the bucket's.
func TestContinuousBackupLagIsAnUpperBound(t *testing.T) {
	h := datadir.Home(t.TempDir())
	state := `{"folder":"s3://backups/shop","made_at":"2026-01-02T03:04:05Z","events":10}`
	if err := os.WriteFile(h.Path("continuous-backup.json"), []byte(state), 0o600); err != nil {
		t.Fatal(err)
	}
	for events, want := range map[int64]bool{10: false, 25: true} {
		if got := Language("en").lastBackup(h, events); !got.OK || strings.Contains(got.What, "may have more") != want {
			t.Errorf("with %d events in the log: %+v", events, got)
		}
	}
}
