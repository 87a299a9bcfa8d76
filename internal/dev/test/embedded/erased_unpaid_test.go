package embedded_test

import (
	"context"
	"log/slog"
	"slices"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/inprocess"
)

// erasableShop has paid a customer whom the retention period erases after 100 days.
type erasableShop struct {
	client.Merchant
	t       *testing.T
	ledger  *amends.Ledger
	own     plainRail
	order   types.OrderFacts
	request types.PayoutRequest
	first   string
	age     func()
}

// newErasableShop takes the way in which the ledger gets the order: fetched, stated or stored.
func newErasableShop(t *testing.T, orders string) *erasableShop {
	now := noon()
	placed := now.Now()
	s := &erasableShop{t: t, own: newPlainRail(), age: func() { now.Advance(130 * day) }}
	s.order = types.OrderFacts{State: "completed", Customer: "bea", Payee: "alipay:bea@example.com, Bea Li", Total: cny("80.00"), PlacedAt: &placed}
	s.request = types.PayoutRequest{OrderNo: "o1", Money: cny("12.30"), Reason: "shipping"}
	o := amends.Options{Rail: s.own, SMS: s.own, Clock: now.Now, Settings: map[string]string{"privacy.retention_days": "100"}}
	if orders == "fetched" {
		o.Orders = func(context.Context, string, string) (*types.OrderFacts, error) { return new(s.order), nil }
	}
	s.ledger = openLedger(t, o)
	s.Merchant = openShop(t, s.ledger.Client(), 1, types.MerchantProfile{})
	switch orders {
	case "stated":
		s.request.Order = &s.order
	case "stored":
		s.store()
	}
	s.first = s.pay()
	s.request.Replaces = s.first
	return s
}

func (s *erasableShop) store() { must(0, s.PutOrder(s.t.Context(), "o1", s.order)) }

func (s *erasableShop) pay() string {
	ctx := s.t.Context()
	no := must(s.RequestPayout(ctx, s.request, asOwner)).Value.PayoutNo
	must(s.Confirm(ctx, no, <-s.own.codes, asOwner))
	if p := must(s.AwaitPayout(ctx, no)); p.Status != "PAID" {
		s.t.Fatalf("the payout is %s", p.Status)
	}
	if got := (<-s.own.payments).Account.ID; got != "bea@example.com" {
		s.t.Errorf("paid to %q", got)
	}
	return no
}

func (s *erasableShop) returnFirst() {
	must(0, s.ledger.ReportOutcome(s.t.Context(), types.RailCallback{Reference: s.first, Outcome: "returned", Money: cny("12.30")}))
}

func (s *erasableShop) expectReplaceable(want string) {
	s.t.Helper()
	tasks := must(s.Tasks(s.t.Context(), asOwner)).Tasks
	payout := must(s.Payout(s.t.Context(), s.first))
	if len(tasks) != 1 || tasks[0].Replaceable != want || payout.Replaceable != want {
		s.t.Errorf("To do has %+v and the payout %q, want replaceable %q", tasks, payout.Replaceable, want)
	}
}

func TestReturnAfterRetentionCanBePaidAgain(t *testing.T) {
	for _, orders := range []string{"fetched", "stated", "stored"} {
		t.Run(orders, func(t *testing.T) {
			t.Parallel()
			s := newErasableShop(t, orders)
			s.age()
			s.awaitErasure()
			s.returnFirst()
			s.expectReplaceable("yes")
			if orders == "stored" {
				wantError(t, errorOf(s.RequestPayout(t.Context(), s.request, asOwner)), "store the order again")
				s.store()
			}
			s.pay()
		})
	}
}

func (s *erasableShop) auditor() client.Merchant {
	token := must(s.ledger.Client().IssueToken(s.t.Context(), types.AccessTokenIssue{Role: "auditor", Account: "ann"})).Token
	transport := &inprocess.Transport{Handler: s.ledger.Handler(), Log: slog.Default()}
	return must(client.New("http://localhost", client.Options{Tokens: client.Token(token), Transport: transport})).Merchant("m1")
}

func (s *erasableShop) awaitErasure() {
	auditor := s.auditor()
	poll.Until(s.t, "the erasure", func() bool {
		return must(auditor.FindPerson(s.t.Context(), types.PersonQuery{Account: "bea"})).ErasedAt != nil
	})
}

func TestErasureOnRequestWarnsOfUnpaidCustomer(t *testing.T) {
	t.Parallel()
	s := newErasableShop(t, "fetched")
	s.returnFirst()
	s.expectReplaceable("yes")
	bea := types.PersonQuery{Account: "bea"}
	if got := must(s.auditor().FindPerson(t.Context(), bea)).Unpaid; !slices.Equal(got, []string{s.first}) {
		t.Errorf("unpaid: %v, want %s", got, s.first)
	}
	request := types.PersonRequest{PersonQuery: bea, Why: "requested"}
	wantError(t, errorOf(s.auditor().ErasePerson(t.Context(), request)), "ERASURE_HELD", s.first)
	s.expectReplaceable("yes")
	must(s.auditor().ErasePerson(t.Context(), request, client.EvenIfUnpaid()))
	s.expectReplaceable("")
	wantError(t, errorOf(s.RequestPayout(t.Context(), s.request, asOwner)), "PERSON_ERASED")
}
