package cli

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

// gapShop has lost its machine, and with it a payout of 10.00 on the order "repeated".
type gapShop struct {
	*staffedShop
	owner     client.Merchant
	key, lost string
}

func newGapShop(t *testing.T) *gapShop {
	s := &gapShop{staffedShop: &staffedShop{bankedLedger: newBankedLedger(t, "100.00")}}
	s.addOrder("repeated", time.Now().Add(-time.Hour))
	s.addOrder("older", time.Now().Add(-time.Hour))
	s.run(0, "backup", s.path("nightly"))
	s.start()
	s.lost = s.ask("lost", "repeated", "10.00", domain.Paid)
	s.service.stop(syscall.SIGKILL)
	s.key, s.home, s.service = datadir.Home(s.home).SecretsFile(), s.path("new"), nil
	return s
}

func (s *gapShop) addOrder(no string, placed time.Time) {
	const columns = "order_no,customer,total,currency,placed_at,payee\n"
	row := fmt.Sprintf("%s,buyer-%[1]s,300.00,CNY,%s,bank:6222021234567890123\n", no, placed.Format(time.RFC3339Nano))
	s.run(0, "orders", "import", s.write("orders.csv", columns+row), "--merchant", "m1")
}

func (s *gapShop) start() {
	if s.service == nil {
		s.service = s.serve()
		s.owner = s.client(s.service, s.owners(), "m1")
	}
}

func (s *gapShop) ask(key, order, amount string, want domain.PayoutState) string {
	s.t.Helper()
	request := types.PayoutRequest{Money: types.Money{Amount: amount, Currency: "CNY"}, Reason: "shipping", OrderNo: order}
	_, err := s.owner.RequestPayout(s.t.Context(), request, client.WithKey(key))
	check(s.t, err)
	no := ledger.PayoutOfKey("m1", key)
	s.await(s.owner, no, string(want))
	return no
}

func (s *gapShop) restoreOnly() { s.run(0, "restore", s.path("nightly"), "--secrets", s.key) }

func (s *gapShop) awaitUnchecked(want bool) {
	s.t.Helper()
	poll.Until(s.t, fmt.Sprint("restore_unchecked is ", want), func() bool {
		return want == (s.metric(s.service, `amends_condition{condition="restore_unchecked",severity="warning",stops=""}`) == 1)
	})
}

// supplyOrder names the lost payout's order, with a typo before and a change of mind afterwards.
func (s *gapShop) supplyOrder() {
	supply := func(order string, flags ...string) string {
		table := s.write("payouts.csv", "merchant,payout_no,order_no\nm1,"+s.lost+","+order+"\n")
		return s.run(0, append([]string{"recover", "--payouts", table, "-o", "json"}, flags...)...)
	}
	const unknown, final = "check its number", "cannot be changed"
	requireTexts(s.t, supply(""), map[string]bool{ledger.PayoutOfKey("m1", "newer"): true, ledger.PayoutOfKey("m1", "other-amount"): false})
	requireTexts(s.t, supply("repaeted", "--dry-run"), map[string]bool{unknown: true})
	for range 2 {
		requireTexts(s.t, supply("repeated"), map[string]bool{unknown: false, final: false})
	}
	requireTexts(s.t, supply("older"), map[string]bool{final: true})
	order, err := s.owner.Order(s.t.Context(), "repeated", client.MinPosition(s.position(s.service)))
	if err != nil || order.PaidOut.Amount != "10.00" {
		s.t.Errorf("the order has paid out %v, error %v", order.PaidOut, err)
	}
}

func TestNobodyIsPaidTwiceAfterAGap(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a bank and several processes")
	}
	t.Parallel()
	stepByStep := func(s *gapShop) {
		s.restoreOnly()
		s.run(0, "recover", "--merchant", "m1")
		s.run(0, "recover", "--resume", "--merchant", "m1")
	}
	forcedTwice := func(s *gapShop) {
		s.restoreOnly()
		for range 2 {
			s.run(0, "recover", "--resume", "--force", "--merchant", "m1")
		}
	}
	guided := func(s *gapShop) {
		p := inTerminal(s.t, "restore", "--home", s.home, "--merchant", "m1")
		p.answer("y", s.key, s.path("nightly"), "y")
		p.exits(0)
	}
	overHTTP := func(s *gapShop) {
		s.restoreOnly()
		s.start()
		_, err := s.as(s.run(0, "token", "issue", "--role", "platform", "--subject", "ops")).ResumeLedger(s.t.Context(), types.Resumption{})
		check(s.t, err)
	}
	for name, way := range map[string]struct {
		resume    func(*gapShop)
		statement bool
	}{
		"resume":        {stepByStep, true},
		"force":         {forcedTwice, true},
		"force-unread":  {forcedTwice, false},
		"guided":        {guided, true},
		"guided-unread": {guided, false},
		"http-unread":   {overHTTP, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newGapShop(t)
			s.bankDown.Store(!way.statement)
			way.resume(s)
			s.bankDown.Store(false)
			s.start()

			s.ask("repeat", "repeated", "10.00", domain.AwaitingApproval)
			s.addOrder("newer", time.Now())
			s.ask("newer", "newer", "10.00", domain.Paid)
			s.requirePayments(2)
			s.awaitUnchecked(true)

			if !way.statement {
				said := s.run(0, "request", "--merchant", "m1", "--order", "older", "--amount", "6", "--reason", "other", "-o", "table")
				requireTexts(t, said, map[string]bool{"awaiting approval": true, "approve only if there is none": true})
				s.run(0, "recover", "--merchant", "m1")
			}
			s.ask("other-amount", "older", "7.00", domain.AwaitingApproval) // no statement shows a transfer that is still pending
			s.supplyOrder()
			s.awaitUnchecked(true)
			s.run(0, "recover", "--checked", "--merchant", "m1")
			s.ask("checked", "older", "8.00", domain.Paid)
			s.ask("same-amount", "older", "10.00", domain.Paid)
			s.requirePayments(4)
			s.awaitUnchecked(false)

			s.service.stop(syscall.SIGTERM)
			s.run(0, "fsck")
			replay := s.run(0, "audit", "replay", "--payout", ledger.PayoutOfKey("m1", "repeat"), "-o", "json")
			if !strings.Contains(replay, `"gap_`) {
				t.Errorf("the replay lacks the reason for the approval: %s", replay)
			}
		})
	}
}

func TestWrongRowOfALostPayoutIsNoticed(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a bank and several processes")
	}
	t.Parallel()
	s := newGapShop(t)
	s.restoreOnly()
	table := func(rows string) string {
		return s.write("payouts.csv", "merchant,payout_no,order_no\n"+strings.ReplaceAll(rows, "NO", s.lost)+"\n")
	}
	confirm := func(rows, answer string, exit int) (question string) {
		p := inTerminal(t, "recover", "--home", s.home, "--payouts", table(rows))
		p.answer(answer)
		question, _, _ = strings.Cut(p.exits(exit), promptMark)
		return question
	}
	const unknown = "check its number"
	requireTexts(t, confirm("m1,NO,", "n", problem.ExitUsage), map[string]bool{s.lost: true})
	requireTexts(t, confirm("m1,NO,repeated", "n", problem.ExitUsage), map[string]bool{"0123": true, unknown: false})
	s.run(problem.ExitUsage, "recover", "--payouts", table("m1,NO,repeated\nm1,NO,older"))
	requireTexts(t, confirm("m1,NO,repaeted", "y", 0), map[string]bool{unknown: true})

	s.run(0, "recover", "--resume")
	for row, differs := range map[string]string{"m1,NO,repaeted": "", "m1,NO,repeated": "order", "m2,NO,repaeted": "merchant"} {
		report := s.run(0, "recover", "--payouts", table(row), "-o", "json")
		requireTexts(t, report, map[string]bool{"booked for order": differs == "order", "booked for merchant": differs == "merchant"})
	}
}
