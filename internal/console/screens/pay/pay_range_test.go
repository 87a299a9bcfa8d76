package pay

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// newRoutedSite is NewSite with the steps that a node adds to a request.
func newRoutedSite(t *testing.T) *consoletest.FormSite {
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, consoletest.RouteToSandbox, nil)}
	s.Must(nil, s.Shop(t.Context()))
	return s
}

// Outcomes of a dry run.
const isRefused, needsApproval, needsNone = "refused", "approval", "no approval"

// reasonsTried begin with the one that may have an allowance.
var reasonsTried = []string{domain.ReasonShipping, domain.ReasonQuality, domain.ReasonOther}

// rangeWorld is a shop with a random policy, quota and history.
type rangeWorld struct {
	*consoletest.FormSite
	random   *rand.Rand
	accounts int            // that were invented
	seen     map[string]int // kinds of case that were checked
}

func oneOf[T any](w *rangeWorld, all ...T) T { return all[w.random.IntN(len(all))] }

// limit is nil, or an amount up to a number of yuan.
func (w *rangeWorld) limit(yuan int64) *domain.Money {
	return oneOf(w, nil, &domain.Money{Minor: 1_00 + w.random.Int64N(yuan*100), Currency: "CNY"})
}

func (w *rangeWorld) newAccount() string {
	w.accounts++
	return fmt.Sprintf("alipay:1381234%04d, Li Lei", w.accounts)
}

func (w *rangeWorld) changeRules() {
	w.Publish(func(p *domain.Policy) {
		p.AmountMax, p.CustomerDailyAmount, p.PlatformApprovalAbove = w.limit(200), w.limit(300), w.limit(150)
		p.OrderCountMax, p.NameUnsettled = oneOf(w, 2, 3, 9), oneOf(w, true, false)
		p.PayeeSource, p.PayeeReviewMax = domain.PayeeSourceTyped, w.limit(60)
		p.SMSExemptMax, p.SMSExemptDailyAmount = nil, nil
		p.ApprovalRules = slices.DeleteFunc(slices.Clone(domain.Overridable), func(domain.Rule) bool { return oneOf(w, true, false) })
		if allowance := w.limit(40); allowance != nil {
			p.AllowanceReason, p.AllowanceAmount = domain.ReasonShipping, allowance
		}
	})
	quota := types.QuotaPatch{DailyAmount: new(apitest.CNY("2000.00")), Without: []string{"per_payout", "daily_count"}}
	if limit := w.limit(100); limit != nil {
		quota.PerPayout = new(display.Minor(limit.Minor, "CNY"))
	}
	_, _ = w.Owner().ChangeQuota(w.T.Context(), "amy", quota) // if the policy refuses it, the last one stays
}

// request fills in the Pay form as an agent would, apart from its amount.
func (w *rangeWorld) request(view *payView, account string) types.PayoutRequest {
	q := types.PayoutRequest{OrderNo: view.OrderNo, Reason: view.Reason, NewAccount: view.Replaced != nil}
	if view.Room.NeedsCustomer {
		q.Customer = fmt.Sprint("typed-", w.random.Int64())
	}
	if view.Room.NeedsPayee {
		q.Payee = account
	}
	if view.Replaced != nil {
		q.Replaces = view.Replaced.PayoutNo
	} else {
		q.AdditionalTo = domain.Several(numbersOf(view.Earlier))
	}
	return q
}

// decide is a dry run in which the agent ticks each suspected duplicate that a refusal asks about.
func (w *rangeWorld) decide(q *types.PayoutRequest, fen int64) (outcome string, found *types.AmountRange) {
	q.Money = display.Minor(fen, "CNY")
	answer, err := w.As(apitest.Agent).Merchant("m1").CheckPayout(w.T.Context(), *q, client.WithRange())
	for _, f := range parts.FailuresOf(err, domain.RuleDuplicateSuspected) {
		if named := domain.Each(q.AdditionalTo); f.LiftedBy == domain.LiftedByRequester && !slices.Contains(named, f.Earlier) {
			q.AdditionalTo = new(append(slices.Clip(named), f.Earlier))
			return w.decide(q, fen)
		}
	}
	if client.IsRefusal(err) {
		return isRefused, nil
	}
	w.Must(nil, err)
	waitsAfterCode := answer.Clearance != nil && answer.Clearance.AfterCode != ""
	if answer.Status == string(domain.AwaitingApproval) || waitsAfterCode {
		return needsApproval, answer.Range
	}
	return needsNone, answer.Range
}

// checkFigures requests each figure of a room, and one fen more.
func (w *rangeWorld) checkFigures(q types.PayoutRequest, r *room) {
	w.T.Helper()
	most := display.MinorOf(types.Sum(*r.Most))
	want := map[int64]string{most: needsNone, most + 1: isRefused}
	switch {
	case r.Freely == nil:
		w.seen["no approval"]++
	case display.MinorOf(types.Sum(*r.Freely)) == 0:
		w.seen["only with approval"]++
		want[most], want[display.MinorOf(types.Sum(*r.Least))] = needsApproval, needsApproval
	default:
		w.seen["both figures"]++
		free := display.MinorOf(types.Sum(*r.Freely))
		want[free], want[free+1], want[most] = needsNone, needsApproval, needsApproval
	}
	for fen, outcome := range want {
		if got, _ := w.decide(new(q), fen); got != outcome {
			w.T.Errorf("%+v: Pay shows %v without approval and %v with, but %d fen get %q", q, r.Freely, r.Most, fen, got)
		}
	}
}

// anyAccepted reports whether the smallest amount is accepted with some reason, as it is or as a
// replacement of a payout that the page asks about.
func (w *rangeWorld) anyAccepted(view *payView, q types.PayoutRequest) bool {
	requests := []types.PayoutRequest{q}
	for _, row := range view.Earlier {
		q.Because = string(because(row))
		q.Replaces, q.NewAccount, q.AdditionalTo = row.PayoutNo, true, nil
		requests = append(requests, q)
	}
	for _, q := range requests {
		for _, reason := range reasonsTried {
			q.Reason = reason
			if got, _ := w.decide(new(q), 10); got != isRefused {
				return true
			}
		}
	}
	return false
}

// step opens Pay, checks its figures, and requests a payout within them. It returns that payout's number, or "".
func (w *rangeWorld) step(orderNo, from string) string {
	query := url.Values{"order": {orderNo}, "from": {from}, "reason": {oneOf(w, reasonsTried...)}}
	view := payViewOf(w.FormSite.Site, query)
	q := w.request(view, w.newAccount())
	hasForm := view.Room.Obstacle == nil
	if possible := w.anyAccepted(view, q); possible != hasForm {
		w.T.Errorf("%+v: Pay has a form: %t; the ledger accepts a request: %t", q, hasForm, possible)
	}
	if !hasForm {
		w.seen["no form"]++
		return ""
	}
	if got, _ := w.decide(new(q), 10); got == isRefused { // the figures are those of another reason, or of a replacement
		return ""
	}
	w.seen[fmt.Sprint("replaces ", q.Replaces != "", ", typed ", q.Payee != "")]++
	w.checkFigures(q, view.Room)

	// Once an account is typed that has a history, the page shows that request's own figures.
	q.Payee = oneOf(w, q.Payee, q.Payee, "alipay:13900000001, Han Mei")
	outcome, found := w.decide(&q, 10+w.random.Int64N(display.MinorOf(types.Sum(*view.Room.Most))/2+1))
	if outcome == isRefused {
		return ""
	}
	view.Room.setRange(found)
	w.checkFigures(q, view.Room)
	if outcome == needsNone && oneOf(w, true, true, false) {
		return w.Send(q, "PAID")
	}
	return w.Ask(apitest.Agent, q).PayoutNo
}

func TestPayShowsTheLimitsThatHold(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many random payouts")
	}
	t.Parallel()
	seen := map[string]int{}
	for seed := range uint64(4) {
		w := &rangeWorld{FormSite: newRoutedSite(t), random: rand.New(rand.NewPCG(seed, 95)), seen: seen}
		for n := range 6 {
			w.changeRules()
			orderNo, from := fmt.Sprint("r", n), ""
			w.Must(nil, w.Platform().PutOrder(t.Context(), orderNo, types.OrderFacts{
				State: "completed", Customer: oneOf(w, "", "lily", "rose"), Payee: oneOf(w, "", w.newAccount()), Total: display.Minor(20_00+w.random.Int64N(300_00), "CNY"),
			}))
			for range 4 {
				no := w.step(orderNo, from)
				from = ""
				if no != "" && w.Payout(no).Status == "PAID" && oneOf(w, true, true, false) {
					w.GiveBack(no)
					from = oneOf(w, no, no, "")
				}
			}
		}
	}
	for _, kind := range []string{
		"no approval", "only with approval", "both figures", "no form",
		"replaces true, typed true", "replaces true, typed false", "replaces false, typed true", "replaces false, typed false",
	} {
		if seen[kind] == 0 {
			t.Errorf("no case of %q among %v", kind, seen)
		}
	}
}

func TestPayShowsTheLimitOfATypedAccount(t *testing.T) {
	t.Parallel()
	s := newRoutedSite(t)
	s.Publish(func(p *domain.Policy) { p.PayeeReviewMax = &domain.Money{Minor: 50_00, Currency: "CNY"} })
	amy := s.BrowserAs(apitest.Agent)
	figures := func(free string) string {
		return consoletest.English("pay.room.approval", "free", free, "most", "¥300.00")
	}
	form := amy.Get(shell.Root + "/pay?order=o1")
	form.Has(t, figures("¥90.00"))
	for _, amount := range []string{"80", "301"} {
		checked := amy.PressOn(form, "check", "amount", amount, "reason", "quality", "payee", "13812340001", "payee_name", "Li Lei")
		checked.Has(t, figures("¥50.00"))
	}

	s.Publish(func(p *domain.Policy) {
		p.PayeeSource, p.PayeeReviewMax = domain.PayeeSourceTyped, &domain.Money{Minor: 50_00, Currency: "CNY"}
	})
	amy.Get(shell.Root+"/pay?order=o1").Has(t, figures("¥50.00"), consoletest.English("limit.payee_review_max"))
}

func TestPaySaysFromWhichAmountAFollowUpFits(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	disputed := s.Pay("o1", "50.00") // beside it, more than 40.00 needs an approval
	amy := s.BrowserAs(apitest.Agent)
	s.BrowserAs(apitest.Platform).Act(shell.PayoutAddress(disputed), "dispute", "kind", domain.DisputeNotReceived, "side", "customer", "why", "nothing arrived")
	limits := consoletest.English("pay.room.approval", "free", "¥90.00", "most", "¥300.00")
	amy.Get(shell.Root+"/pay?order=o1&case="+domain.DisputeID(disputed, 1)).Has(t, consoletest.English("pay.room.from", "limits", limits, "from", "¥50.00"))
}
