//go:build long

package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/storage/bucket/s3test"
)

const (
	drillCallers = 4
	// drillPace keeps twenty rounds within the size of one daily statement.
	drillPace = 20 * time.Millisecond
	// drillUploadDelay is the most that each write to the bucket is delayed.
	drillUploadDelay = 200 * time.Millisecond
	// drillMaxLoss is the most that a lost machine may cost. It depends on speed, so only the full drill checks it.
	drillMaxLoss = 10 * time.Second
)

// drillRequest is a request as its client remembers it.
type drillRequest struct{ merchant, key, amount string }

// drillLoad requests payouts until the service is gone.
type drillLoad struct {
	sync.WaitGroup
	mu       sync.Mutex
	sent     []drillRequest
	answered int
	latest   time.Time // of the last acknowledged event
}

func (d *drillLoad) call(l *bankedLedger, m client.Merchant, prefix string) {
	pace := time.NewTicker(drillPace)
	defer pace.Stop()
	for n := 0; ; n++ {
		r := drillRequest{m.ID(), fmt.Sprint(prefix, n), fmt.Sprintf("1.%02d", n%100)}
		receipt, err := l.request(m, r.key, r.amount)
		d.mu.Lock()
		if d.sent = append(d.sent, r); err == nil {
			d.answered++
			if receipt.EffectiveAt.After(d.latest) {
				d.latest = receipt.EffectiveAt
			}
		}
		d.mu.Unlock()
		if err != nil {
			return
		}
		<-pace.C
	}
}

func (d *drillLoad) count() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.answered
}

// TestDisasterDrill kills the service under load, deletes its directory, restores it from the bucket
// and resumes, with no file from the operator: every payment was uploaded first.
// AMENDS_TEST_DRILL=full runs twenty rounds and limits the loss.
func TestDisasterDrill(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	rounds, full := 2, os.Getenv("AMENDS_TEST_DRILL") == "full"
	if full {
		rounds = 20
	}
	l, server := newBankedLedger(t, "100000.00"), s3test.New(t)
	l.settings = "backup: {strict: 'on'}\n"
	server.SetDelay(drillUploadDelay)
	bucket := server.Address("drill")
	secrets, err := os.ReadFile(l.path("home/secrets.json"))
	check(t, err)
	l.write("secrets.json", string(secrets))
	tokens, s := l.owners(), l.serve("--backup-to", bucket)
	var worst time.Duration
	for round := range rounds {
		s.until("the backup is complete", func() bool { return l.metric(s, "amends_backup_lag_events") == 0 })
		uploaded := l.metric(s, "amends_backup_uploaded_bytes_total")
		var load drillLoad
		for caller := range drillCallers {
			m := l.client(s, tokens, bankedMerchants[caller%len(bankedMerchants)])
			load.Go(func() { load.call(l, m, fmt.Sprintf("%d-%d-", round, caller)) })
		}
		s.until("a backup under load", func() bool { return l.metric(s, "amends_backup_uploaded_bytes_total") > uploaded })
		topUp := []string{"wallet", "credit", "100", "--reference", fmt.Sprint("round-", round), "--merchant", "m1"}
		l.run(0, topUp...)
		enough := load.count() + 10 + round*37%100 // varies the time since the last upload
		s.until("more payouts", func() bool { return load.count() >= enough })
		s.stop(syscall.SIGKILL)
		load.Wait()
		check(t, os.RemoveAll(l.home))

		l.run(0, "restore", server.Address(""), "--secrets", l.path("secrets.json"))
		l.requireEveryPaymentKnown()
		var report struct {
			Since   time.Time
			Actions []any
		}
		check(t, json.Unmarshal([]byte(l.run(0, "recover", "--resume", "-o", "json")), &report))
		l.run(0, topUp...)
		tokens, s = l.owners(), l.serve()
		l.requireBalanced(s, tokens)

		// Clients retry their last requests, whether or not those were lost.
		for _, r := range load.sent[max(0, len(load.sent)-40):] {
			_, err := l.request(l.client(s, tokens, r.merchant), r.key, r.amount)
			check(t, err)
		}
		payments := l.requireBalanced(s, tokens)
		lost := max(0, load.latest.Sub(report.Since))
		worst = max(worst, lost)
		t.Logf("round %d: %.2f s of events lost, %d payouts booked; the wallets equal the bank's %d payments", round+1, lost.Seconds(), len(report.Actions), payments)
	}
	wallet, err := l.client(s, tokens, "m1").Wallet(t.Context(), client.MinPosition(l.position(s)))
	if want := fmt.Sprintf("%d.00", 100000+100*rounds); err != nil || wallet.Balances[0].Credited.Amount != want {
		t.Errorf("want %s credited: %+v, %v", want, wallet, err)
	}
	if open := l.run(0, "breaks", "ls", "-o", "jsonl"); open != "" {
		t.Errorf("open breaks: %s", open)
	}
	s.stop(syscall.SIGTERM)
	l.run(0, "fsck")
	t.Logf("at most %.2f s of events were lost in %d rounds", worst.Seconds(), rounds)
	if full && worst > drillMaxLoss {
		t.Errorf("%v of events were lost, the limit is %v", worst, drillMaxLoss)
	}
}

// requireEveryPaymentKnown checks that the log has each payment of the bank's book with its order.
func (l *bankedLedger) requireEveryPaymentKnown() {
	l.t.Helper()
	orders := map[string]string{}
	for _, merchant := range bankedMerchants {
		for line := range strings.Lines(l.run(0, "payouts", "ls", "--merchant", merchant, "--limit", "100000", "-o", "jsonl")) {
			var p struct {
				Payout string `json:"payout_no"`
				Order  string `json:"order_no"`
			}
			check(l.t, json.Unmarshal([]byte(line), &p))
			orders[p.Payout] = p.Order
		}
	}
	paid := map[string]bool{}
	for reference := range bankBook(l.t, l.path("bank.jsonl")) {
		order := orders[reference]
		if order == "" || paid[order] {
			l.t.Fatalf("payment %s has the order %q: unknown, or paid twice", reference, order)
		}
		paid[order] = true
	}
}
