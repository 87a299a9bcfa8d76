package node

import (
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
)

func TestStrictBackupHoldsDecisionsThatSettleACustomer(t *testing.T) {
	t.Parallel()
	h := datadir.Home(t.TempDir())
	with(t, h, Options{BacksUp: true}, func(m *Node) {
		strict := backup.Continuous{To: openBucket(t, t.TempDir()), Interval: time.Hour, Keep: time.Hour, Clock: clock.Real{}, Strict: true}
		_, _, err := m.Uploader(h).Prepare(t.Context(), strict)
		noError(t, err, publish(m, "one"), m.BackupGate.Close()) // nothing is uploaded
		for _, c := range []domain.Command{domain.CloseUnpaid{}, domain.ReverseReturn{}, domain.RecordArrival{}, domain.WithdrawStatement{}, domain.RecordPaid{Evidence: "a call"}} {
			if err := m.awaitBackup(t.Context(), c); !errors.Is(err, epochs.ErrNotBackedUp) {
				t.Errorf("%s: %v", domain.CommandName(c), err)
			}
		}
		noError(t, m.awaitBackup(t.Context(), domain.RecordPaid{}), m.awaitBackup(t.Context(), domain.RequestPayout{}))
	})
}
