package swarm

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// knownPayouts is the shop's own table of requests, for amends recover --payouts.
const knownPayouts = "payouts.csv"

// outage is what staff did while the bucket was down.
type outage struct {
	settled []*request // the backup has them as unpaid, but they were replaced or closed
	pending []*request // the backup has never heard of them
}

// workThroughOutage turns backup.strict off and the bucket too, and then pays, replaces and closes payouts.
// It returns nil, and changes neither, if the shop cannot pay.
func (w *world) workThroughOutage() *outage {
	s := pick(w.dice, w.shops...)
	if s.stop != nil {
		return nil
	}
	w.deliverBankResponses()
	w.topUp(s, 200_00+s.overdraft)
	replaced := w.sendToBank(w.intendOnNewOrder(s, closedAccount), isFailed)
	closed := w.sendToBank(w.intendOnNewOrder(s, closedAccount), isFailed)
	refused := w.intendOnNewOrder(s, ordinaryAccount)
	s.bank.update(func() { s.bank.unfunded = refused.amount })
	defer s.bank.update(func() { s.bank.unfunded = 0 })
	w.sendToBank(refused, func(r *request) bool { return !r.seen[typeTransferRefused].IsZero() })
	unknown := w.intendOnNewOrder(s, slowAccount)
	uploads := w.sendToBank(w.intendOnNewOrder(s, ordinaryAccount), isPaid) // and so does everything before it
	if !isFailed(replaced) || !isFailed(closed) || !isPaid(uploads) {
		return nil
	}
	w.server.lenient = true
	w.kill()
	w.sendToBank(w.intendOnNewOrder(s, ordinaryAccount), isPaid) // tells the bucket of that setting

	w.note("the bucket is down")
	w.t.Log("the machine is lost during an outage")
	w.bucket.down.Store(true)
	gap := &outage{settled: []*request{replaced, closed}}
	gap.pending = append(gap.pending, w.sendToBank(w.intendReplacement(replaced, slowAccount), isDelayed))
	gap.pending = append(gap.pending, w.sendToBank(unknown, isDelayed))
	w.close(closed)
	if atBank(refused) {
		w.close(refused)
	}
	s.bank.update(func() { s.bank.dropsOrders = true }) // before the account has funds again
	return gap
}

const typeTransferRefused = "io.amends.TransferRefused.v1"

func (w *world) intendOnNewOrder(s *shop, prefix string) *request {
	o := w.newOrder(s)
	o.account = cardNumber(prefix, w.serial)
	w.sendOrders(o)
	return w.intend(s.owner, o, w.unusedAmount(11_00))
}

func (w *world) intendReplacement(old *request, prefix string) *request {
	r := w.intend(old.by, old.order, old.amount)
	r.original, r.replaces, r.reason = old, old.No, old.reason
	w.serial++
	r.typed = cardNumber(prefix, w.serial)
	return r
}

// sendToBank requests a payout, and waits until it gets that far, unless the rules stop it.
func (w *world) sendToBank(r *request, reached func(*request) bool) *request {
	w.requestAndConfirm(r)
	within(hangTimeout, func() bool {
		w.observe()
		w.judgePayments()
		return !underWay(r) || reached(r)
	})
	return r
}

// resumeLedger returns what recover printed. As the manual allows, it goes on without statements that
// the banks do not have.
func (w *world) resumeLedger(flags ...string) string {
	args := append([]string{"recover", "--resume", "-o", "json"}, flags...)
	output, resumed := w.cli(args...)
	if resumed {
		return output
	}
	var report struct{ Unresolved []string }
	_, rest, _ := strings.Cut(output, "{")
	err := json.NewDecoder(strings.NewReader("{" + rest)).Decode(&report)
	other := func(item string) bool { return !strings.Contains(item, "the statement of") }
	if err != nil || report.Unresolved == nil || slices.ContainsFunc(report.Unresolved, other) {
		w.giveUp("amends recover does not resume", output)
	}
	return w.mustCLI(append(args, "--force")...)
}

// recoveryAsksAbout reports whether the operator was asked to check that a lost payout replaced this one.
func (w *world) recoveryAsksAbout(r *request) bool {
	return strings.Contains(w.recoveryReports, "in place of "+r.No)
}

// resumeWithoutStatement recovers with nothing but the backup.
func (w *world) resumeWithoutStatement() {
	w.withholdStatements(true)
	output := w.resumeLedger()
	if !strings.Contains(output, "the statement of") {
		w.broke(booksAgree, nil, "recover takes a missing statement for an empty day", "%s", output)
	}
	w.server.lenient = false
}

func (w *world) withholdStatements(withheld bool) {
	for _, b := range w.banks {
		b.update(func() { b.unpublished = withheld })
	}
}

// giveUpUnsentOrders follows a restore with a gap, after which no order is sent again.
func (w *world) giveUpUnsentOrders() {
	for _, r := range w.requests {
		switch {
		case r.Rail == "", !atBank(r) && r.Status != "PAID":
		case r.transfer.from == nil && r.Rail != "sandbox":
			r.stranded, r.void = true, "an order that was sent again after a gap"
		case !atBank(r):
		case r.Rail == "sandbox", r.Claim == "claimed" && r.transfer.Code != "": // the bank may lack its next transfer
			r.strand()
		}
	}
}

// payAgainAfter accepts what To do offers. The pending transfers then settle, and their statement is published.
func (w *world) payAgainAfter(gap *outage) {
	for _, old := range gap.settled {
		w.expectStopped(w.intendReplacement(old, ordinaryAccount), "a promise from before a gap is paid again without an approval")
	}
	lost := gap.pending[len(gap.pending)-1]
	w.expectStopped(w.intend(lost.by, lost.order, w.unusedAmount(lost.amount)), "an order of a gap is paid before its statement without an approval")
	for _, r := range gap.pending {
		if bankDelays(r) {
			w.moveTransfer(r, statePaid)
		}
	}
	w.withholdStatements(false)
	w.mustCLI("recover", "--payouts", knownPayouts, "-o", "json")
	w.reread()
}

// finishRecovery is what the manual asks of an operator who cannot get a statement. These shops' orders
// have no dates, so each would need an approval until then.
func (w *world) finishRecovery() {
	hadGap := gapReported.MatchString(w.recoveryReports)
	if hadGap && !strings.Contains(w.recoveryReports, `"gap_checked"`) {
		w.mustCLI("recover", "--checked", "--payouts", knownPayouts)
	}
}

var gapReported = regexp.MustCompile(`"gap": ?true`)
