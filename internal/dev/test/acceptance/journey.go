package acceptance

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/network/port"
)

// journey sets up a ledger whose log is at the first address, uses it, and moves it to each further one.
func journey(t *testing.T, store string, moves ...string) {
	t.Log("set up and pay, without a service")
	s := setUp(t, store)
	s.payWithCode()
	s.run("sms-exempt", "set", "20.00")
	s.checkBooks()
	key := s.write("ledger.key", s.run("audit", "key"))

	t.Log("serve, follow the feed, stop and start again")
	c := &consumer{shop: s, token: s.token("auditor", "consumer"), nats: port.Of(t).Address()}
	payServed := func(args ...string) *service {
		t.Helper()
		served := s.serve(append(args, "--nats-listen", c.nats)...)
		s.pay()
		c.catchUp(served)
		s.checkBooks()
		return served
	}
	payServed().stop()
	served := payServed()

	t.Logf("run commands while %d feeds are open", feeds)
	open := c.openFeeds(served)
	s.pay()
	s.checkBooks()
	open.expectLastPayout()

	t.Log("export, and check evidence without the ledger")
	exported := "payouts.jsonl"
	s.export(exported, s.payouts)
	s.checkEvidence(key)

	t.Log("back up, restore, fsck")
	s.run("backup", "backups")
	s.run("fsck")
	served.stop()
	s.run("fsck")
	s.checkRestore(key)

	for i, to := range moves {
		t.Logf("move %d: copy the log and continue on the copy", i+1)
		s.pay() // the consumer is behind when the log moves
		s.run("store", "copy", "--to", to)
		served := payServed("--store", to)
		next := fmt.Sprintf("after-move-%d.jsonl", i+1)
		s.export(next, s.payouts[len(s.payouts)-2:], "--since-manifest", exported+".manifest.json")
		exported = next
		s.checkEvidence(key)
		served.stop()
		s.run("fsck")
	}
}

// checkEvidence has somebody who has only the public key verify the first and the last payout.
func (s *shop) checkEvidence(key string) {
	s.t.Helper()
	outsider := install(s.t)
	for _, no := range []string{s.payouts[0], s.payouts[len(s.payouts)-1]} {
		file := filepath.Join(s.t.TempDir(), "evidence.txt")
		s.run("audit", "bundle", "--payout", no, "-f", file)
		outsider.run("verify", file, "--key", filepath.Join(s.dir, key))
	}
}

// checkRestore restores the backup elsewhere, where the ledger must be intact and able to pay.
func (s *shop) checkRestore(key string) {
	s.t.Helper()
	restored := &shop{install(s.t), append([]string{}, s.payouts...)}
	restored.run("restore", filepath.Join(s.dir, "backups"), "--secrets", filepath.Join(s.home, "secrets.json"), "--home", restored.home)
	restored.checkBooks()
	restored.pay()
	restored.checkBooks()
	restored.checkEvidence(restored.write(key, s.read(key)))
	restored.run("fsck")
}
