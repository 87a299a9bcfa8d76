package server

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestPayoutThatWaitsForTheBackupCanBeCancelled(t *testing.T) {
	if testing.Short() {
		t.Skip("long: waits for real timeouts")
	}
	t.Parallel()
	defer failOnPanic(t)
	w := newWatched(t)
	bucketCase("on").prepare(w)
	w.openShop()
	w.addOwner()
	w.bucket.SetDown(true)
	poll.Until(t, "a failed upload", func() bool { return w.service.BackupGate.State().Error != "" })
	cancelled := w.request("5.00", somePayee)
	w.await("backup_waiting", true, 0)
	kept := w.request("6.00", somePayee)

	page := w.get("/console/records/" + cancelled)
	if !strings.Contains(page, texts.In("en").Say("payment.now.backup")) || !strings.Contains(page, `value="cancel"`) {
		t.Errorf("the page lacks the cause or the button: %s", page)
	}
	valueOf(w.m1.Cancel(t.Context(), cancelled, "", asOwner))
	w.bucket.SetDown(false)
	w.awaitStatus(kept, "PAID")
	w.awaitStatus(cancelled, "CANCELLED")
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.payments[cancelled] != nil || w.payments[kept] == nil {
		t.Errorf("the bank has %v", w.payments)
	}
}
