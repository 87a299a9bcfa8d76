package api

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// wantTasks compares a caller's tasks about payouts, in any order. Each is written as its kind,
// with ! if it is the caller's, its order, its status, and then whatever else it says.
func (w *world) wantTasks(token string, want ...string) (all types.Tasks) {
	w.t.Helper()
	w.want(w.send(token, "GET", m1+"/tasks", nil), 200, &all)
	var got []string
	for _, task := range all.Tasks {
		if task.PayoutNo != "" {
			got = append(got, taskLine(task))
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		w.t.Errorf("%s has the tasks\n%q, want\n%q", token, got, want)
	}
	return all
}

func taskLine(t types.Task) string {
	if t.Yours {
		t.Kind += "!"
	}
	words := []string{t.Kind, t.OrderNo, t.Status, t.Detail, t.DecidedBy, t.Replaceable}
	if t.Unpaid {
		words = append(words, "unpaid")
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

func TestUnpaidPayoutsStayUntilSomebodyActs(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	w.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "ned", Phone: "+8613700137000"})
	w.must(asOwner, "PATCH", m1+"/agents/ned", types.AgentPatch{Permissions: []string{"view", "initiate"}})
	w.failed("o1")
	w.returned(w.paid("o2"))()
	w.submitted("o3", "sandbox")
	w.process(domain.RecordUnknown{Payout: w.submitted("o4", "sandbox")}, "unknown")
	expired := w.newPayout("o5", "250.00")
	w.wantTasks(asAgent, "failed! o1 FAILED ACCOUNT_CLOSED yes unpaid", "returned! o2 RETURNED ACCOUNT_CLOSED yes unpaid", "unknown o4 UNKNOWN", "approval o5 AWAITING_APPROVAL")

	w.nextDays(400)
	w.give(domain.Actor{Role: domain.RoleClock}, "expire", domain.ExpirePayout{Payout: expired})
	want := []string{
		"failed! o1 FAILED ACCOUNT_CLOSED yes unpaid", "returned! o2 RETURNED ACCOUNT_CLOSED yes unpaid", "pending! o3 SUBMITTED at_risk unpaid",
		"unknown! o4 UNKNOWN at_risk unpaid", "expired! o5 EXPIRED AWAITING_APPROVAL yes unpaid",
	}
	w.wantTasks(asOwner, want...)
	if all := w.wantTasks(asAgent, want...); all.Unpaid != 5 || all.Yours != 5 || all.Total != 5 {
		t.Errorf("%d unpaid and %d of the agent's among %d tasks, want 5 each", all.Unpaid, all.Yours, all.Total)
	}
	w.wantTasks("agent:m1:ned")
	w.wantTasks(asPlatform, "failed o1 FAILED ACCOUNT_CLOSED yes unpaid", "returned o2 RETURNED ACCOUNT_CLOSED yes unpaid", "pending o3 SUBMITTED at_risk unpaid",
		"unknown! o4 UNKNOWN at_risk unpaid", "expired o5 EXPIRED AWAITING_APPROVAL yes unpaid")

	var queue types.Queue
	w.want(w.send(asPlatform, "GET", "/v1/tasks?kind=unpaid", nil), 200, &queue)
	var kinds []string
	for _, task := range queue.Tasks {
		kinds = append(kinds, task.Kind)
	}
	if want := []string{"expired", "unknown", "pending", "returned", "failed"}; !slices.Equal(kinds, want) {
		t.Errorf("the platform's queue has %v, want %v", kinds, want)
	}
}

func TestRequesterIsToldOfDecisionsForAWeek(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	w.must(asOwner, "POST", m1+"/payouts/"+w.newPayout("o1", "120.00")+":reject", types.Deed{Why: "too much"})
	w.must(asOwner, "POST", m1+"/payouts/"+w.newPayout("o2", "1.00")+":cancel", types.Deed{Why: "wrong order"})
	w.must(asAgent, "POST", m1+"/payouts/"+w.newPayout("o3", "1.00")+":cancel", nil)
	w.nextDays(6)
	w.wantTasks(asAgent, "rejected o1 REJECTED too much owner/boss yes", "cancelled o2 CANCELLED wrong order owner/boss yes")
	w.wantTasks(asOwner)
	w.nextDays(2)
	w.wantTasks(asAgent)
}

func TestApprovalTaskHasItsFiguresAndFiles(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	no := w.newPayout("o1", "120.00")
	w.must(asAgent, "POST", attachmentsOf(no), screenshot)
	task := w.wantTasks(asOwner, "approval! o1 AWAITING_APPROVAL").Tasks[0]
	over := domain.Each(task.Over)
	if task.Attachments != 1 || len(over) == 0 || over[0].Limit == "" || !slices.Equal(over, w.payout(no).Waiting.Over) {
		t.Errorf("the approval has %d files and is over %+v", task.Attachments, over)
	}
}

func TestReviewShowsWhatBecameOfItsPayout(t *testing.T) {
	t.Parallel()
	w := payeeShop(t, func(p *domain.Policy) {
		p.PayeeNotOnOrder, p.PayeeReviewMax = domain.PayeeRequireApproval, &domain.Money{Minor: 50_00, Currency: "CNY"}
	})
	w.orderOf("o1", "bea", "")
	no := w.recordOf(w.requestTo(asAgent, "k", types.PayoutRequest{OrderNo: "o1", Payee: friendAccount})).PayoutNo
	w.sendOn(asAgent, no)
	w.process(domain.RecordPaid{Payout: no, RailID: "r1"}, "paid")
	w.wantTasks(asOwner, "review! o1 PAID")
	w.returned(no)()
	w.wantTasks(asOwner, "review! o1 RETURNED", "returned! o1 RETURNED ACCOUNT_CLOSED yes unpaid")
}

func TestLinksThatStaffMustSend(t *testing.T) {
	t.Parallel()
	for toStaff, mark := range map[bool]string{true: "!", false: ""} {
		w := unpaidWorld(t)
		page, app := w.submitted("o1", "wechat"), w.submitted("o2", "wechat")
		w.process(domain.RecordPayeeAsked{Payout: page, Link: "https://shop.example/c"}, "page")
		w.process(domain.RecordPayeeAsked{Payout: app, Link: "package"}, "app")
		w.unclaimed(toStaff)
		all := w.wantTasks(asAgent, "customer! o1 SUBMITTED", "customer o2 SUBMITTED", "claim"+mark+" AUTHORIZED")
		for _, task := range all.Tasks {
			if until := w.payout(task.PayoutNo).Waiting.Until; task.Until == nil || until == nil || !until.Equal(*task.Until) {
				t.Errorf("the %s task is due at %v, its payout at %v", task.Kind, task.Until, until)
			}
		}
		w.wantTasks(asPlatform, "customer o1 SUBMITTED", "customer o2 SUBMITTED", "claim AUTHORIZED")
	}
}

// allowMany lets the owner make any number of payouts of 0.01 without a code.
func (w *world) allowMany() {
	limit := domain.Money{Minor: 1, Currency: "CNY"}
	w.must(asPlatform, "PUT", "/v1/policies/standard", testpolicy.JSON(domain.Policy{SMSExemptMax: &limit}))
	w.give(domain.Actor{Role: domain.RoleOwner}, "exempt", domain.SetSMSExemption{Max: limit})
}

// cent submits a payout of 0.01 for the owner.
func (w *world) cent() (no string) {
	terms := domain.PayoutTerms{Money: domain.Money{Minor: 1, Currency: "CNY"}, Reason: "shipping", Entry: "api"}
	no = w.give(domain.Actor{Role: domain.RoleOwner}, uuid.NewString(), domain.RequestPayout{PayoutTerms: terms}).Payout()
	w.process(domain.SubmitPayout{Payout: no, Rail: "sandbox"}, "submit "+no)
	return no
}

func TestManyUnpaidPayoutsAreCountedAndHideNoApproval(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	w.newPayout("o1", "120.00")
	w.allowMany()
	for range 203 {
		no := w.cent()
		w.process(domain.RecordFailed{Payout: no, Code: "LIMIT"}, "failed "+no)
	}
	all := w.wantTasks(asOwner, append(slices.Repeat([]string{"failed! FAILED LIMIT yes unpaid"}, 200), "approval! o1 AWAITING_APPROVAL")...)
	if all.Unpaid != 203 || all.Yours != 204 || all.Total != 204 {
		t.Errorf("%d unpaid and %d of the owner's among %d tasks, want 203, 204 and 204", all.Unpaid, all.Yours, all.Total)
	}
}

// BenchmarkTasks lists the same open tasks after histories of two lengths. One in ten of the past
// payouts failed and was closed.
func BenchmarkTasks(b *testing.B) {
	for _, history := range []int{1_000, 10_000} {
		b.Run(fmt.Sprint("history=", history), func(b *testing.B) {
			w := unpaidWorld(b)
			w.allowMany()
			owner := domain.Actor{Role: domain.RoleOwner}
			for i := range history {
				no := w.cent()
				if i%10 > 0 {
					w.process(domain.RecordPaid{Payout: no, RailID: no}, "paid "+no)
					continue
				}
				w.process(domain.RecordFailed{Payout: no, Code: "LIMIT"}, "failed "+no)
				w.give(owner, "close "+no, domain.CloseUnpaid{Payouts: &[]string{no}, Why: "refunded"})
			}
			w.nextDays(30)
			for range 20 {
				no := w.cent()
				w.process(domain.RecordFailed{Payout: no, Code: "LIMIT"}, "failed "+no)
				w.cent()
			}
			w.nextDays(1)
			var all types.Tasks
			if w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, &all); all.Unpaid != 40 {
				b.Fatalf("%d payouts are unpaid, want 40", all.Unpaid)
			}
			before := cpuTime(b)
			for b.Loop() {
				w.want(w.send(asOwner, "GET", m1+"/tasks", nil), 200, nil)
			}
			b.ReportMetric(float64((cpuTime(b)-before)/time.Microsecond)/float64(b.N), "cpu-µs/op")
		})
	}
}

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
