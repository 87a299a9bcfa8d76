package purchase_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

// totals are what a place shows of a purchase, in minor units.
type totals struct{ refunded, compensated int64 }

func minor(m *types.Money) int64 {
	if m == nil {
		return 0
	}
	parsed, _ := domain.ParseMoney(m.Amount, "CNY") // the API wrote it
	return parsed.Minor
}

// exempt is the largest amount that needs no SMS code.
const exempt = 10

// story is a purchase of 900.00 whose parts of 300.00 were orders of their own.
type story struct {
	*world
	main     string
	parts    []string
	payouts  []string
	commands int
}

func (s *story) store(no string, changes ...func(*types.OrderFacts)) {
	facts := sale(s.main, append(changes, inState("completed"))...)
	facts.Total = yuan(300)
	if no == s.main {
		facts.Total = yuan(900)
	}
	s.put(no, facts)
}

func (s *story) step(t *rapid.T) {
	s.commands++
	no := rapid.SampledFrom(append([]string{s.main}, s.parts...)).Draw(t, "order")
	amount := rapid.IntRange(1, exempt).Draw(t, "amount")
	switch rapid.SampledFrom([]string{"pay", "pay", "request", "cancel", "recover", "record", "state", "list"}).Draw(t, "step") {
	case "pay":
		payout := s.ask(no, amount)
		poll.Until(s.t, "the payment", func() bool {
			p, err := s.owner.Payout(s.ctx, payout)
			return err == nil && p.Status == string(domain.Paid)
		})
	case "request":
		s.ask(no, exempt+amount)
	case "cancel":
		if s.payouts != nil {
			s.codeOf(s.owner.Cancel(s.ctx, rapid.SampledFrom(s.payouts).Draw(t, "payout"), "not needed"))
		}
	case "recover":
		if s.payouts != nil {
			back := types.Recovered{Money: apitest.CNY("0.10"), RepaidBy: "customer", BankReference: fmt.Sprint("b", s.commands)}
			s.codeOf(s.platform.RecordRecovery(s.ctx, rapid.SampledFrom(s.payouts).Draw(t, "payout"), back))
		}
	case "record":
		s.must(s.platform.ObserveRefund(s.ctx, no, types.Refund{Money: yuan(amount), Reference: fmt.Sprint("r", s.commands)}))
	case "state":
		s.store(no, refunded(amount), atVersion(fmt.Sprint(s.commands)))
	case "list":
		s.store(s.main, listing(s.parts[:1+amount%len(s.parts)]...))
	}
}

// request is on top of all earlier payouts, so that none is suspected to be a duplicate.
func (s *story) request(no string, amount int) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: no, Money: yuan(amount), Reason: "quality", AdditionalTo: domain.Several(slices.Clone(s.payouts))}
}

func (s *story) ask(no string, amount int) string {
	asked, err := s.owner.RequestPayout(s.ctx, s.request(no, amount))
	s.check(err)
	s.payouts = append(s.payouts, asked.Value.PayoutNo)
	return asked.Value.PayoutNo
}

// ofRules reads the figures of the refusal of an amount that is too large.
func (s *story) ofRules() totals {
	_, err := s.owner.CheckPayout(s.ctx, s.request(s.main, 901))
	refusal, _ := errors.AsType[*types.Problem](err)
	for _, f := range cmp.Or(refusal, &types.Problem{}).Failures {
		if f.Name == "order_percent_max" {
			return totals{900_00 - minor(new(apitest.CNY(f.Limit))), minor(new(apitest.CNY(f.Used)))}
		}
	}
	s.t.Fatalf("the order's limit is not among %v", err)
	return totals{}
}

func (s *story) shown(bot types.AutomatedAgentKey) map[string]totals {
	page, err := s.agent.Order(s.ctx, s.main)
	s.check(err)
	found, err := s.agent.SearchOrders(s.ctx, s.main, client.Page{})
	s.check(err)
	rows, err := s.owner.CheckBatch(s.ctx, []types.BatchRequest{{PayoutRequest: s.request(s.main, 1)}})
	s.check(err)
	waiting, err := s.agent.RequestPayout(s.ctx, s.request(s.main, 201)) // above amount_max
	s.check(err)
	s.must(s.agent.Payout(s.ctx, waiting.Value.PayoutNo)) // until the view has it
	tasks, err := s.owner.Tasks(s.ctx)
	s.check(err)
	task := tasks.Tasks[slices.IndexFunc(tasks.Tasks, func(t types.Task) bool { return t.PayoutNo == waiting.Value.PayoutNo })]
	s.must(s.agent.Cancel(s.ctx, waiting.Value.PayoutNo, "only a look"))
	person, err := s.As(apitest.Auditor).Merchant("m1").ExportPerson(s.ctx, types.PersonRequest{PersonQuery: types.PersonQuery{Account: "buyer-" + s.main}, Why: "asked"})
	s.check(err)
	exported := person.Orders[slices.IndexFunc(person.Orders, func(o types.StoredOrder) bool { return o.OrderNo == s.main })]
	remaining := minor((*types.Money)(page.Remaining))
	return map[string]totals{
		"order":          {minor(&page.Refunded), minor(&page.Compensated)},
		"order, derived": {900_00 - remaining - minor(&page.Compensated), minor(&page.PaidOut) + minor(&page.AskedFor)},
		"search":         {minor(&found.Orders[0].Refunded), minor(&found.Orders[0].Compensated)},
		"export":         {minor(&exported.Refunded), minor(&exported.Compensated)},
		"batch":          {minor(&page.Refunded), minor(rows[0].OtherPayouts)}, // it shows no refund
		"to do":          {minor(task.OrderRefunded), minor(task.OtherPayouts)},
		"mcp":            s.showOrder(bot),
	}
}

func (s *story) showOrder(bot types.AutomatedAgentKey) totals {
	call := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"show_order","arguments":{"customer":%q,"order_no":%q}}}`
	r := httptest.NewRequestWithContext(s.ctx, http.MethodPost, bot.MCPPath, bytes.NewReader(fmt.Appendf(nil, call, "buyer-"+s.main, s.main)))
	r.Header = http.Header{"Authorization": {"Bearer " + bot.Key}, "Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"}}
	response := httptest.NewRecorder()
	s.Server.ServeHTTP(response, r)
	var body struct {
		Result struct {
			StructuredContent struct {
				Order struct{ Refunded, Compensated string }
			}
		}
	}
	s.check(json.Unmarshal(response.Body.Bytes(), &body))
	o := body.Result.StructuredContent.Order
	return totals{minor(new(apitest.CNY(o.Refunded))), minor(new(apitest.CNY(o.Compensated)))}
}

func TestEveryPlaceShowsTheTotalsOfTheRules(t *testing.T) {
	t.Parallel()
	w := open(t)
	policy := testpolicy.JSON(domain.Policy{
		AgreementVersion: "1", OrderRequired: true, OrderPercentMax: testpolicy.Plain("CNY").OrderPercentMax,
		SMSExemptMax: &domain.Money{Minor: exempt * 100, Currency: "CNY"},
		AmountMax:    &domain.Money{Minor: 200_00, Currency: "CNY"}, ApprovalRules: []domain.Rule{domain.RuleAmountAboveMax},
	})
	w.must(w.As(apitest.Platform).PublishPolicy(w.ctx, "standard", policy))
	w.must(w.owner.SetSMSExemption(w.ctx, yuan(exempt)))
	w.must(w.platform.Credit(w.ctx, types.Movement{Money: yuan(100_000), Reference: "bank-2"}))
	w.must(w.owner.SetQuota(w.ctx, "amy", types.QuotaPut{DailyAmount: new(yuan(500))}))
	bot, err := w.owner.AddAutomatedAgent(w.ctx, types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(yuan(10))}})
	w.check(err)
	n := 0
	rapid.Check(t, func(t *rapid.T) {
		n++
		s := &story{world: w, main: fmt.Sprint("M", n), parts: []string{fmt.Sprint("A", n), fmt.Sprint("B", n)}}
		for _, no := range append([]string{s.main}, s.parts...) {
			s.store(no)
		}
		for range rapid.IntRange(1, 10).Draw(t, "steps") {
			s.step(t)
		}
		want := s.ofRules()
		for place, got := range s.shown(bot) {
			if got != want {
				t.Errorf("%s shows %+v, and the rules use %+v", place, got, want)
			}
		}
	})
}
