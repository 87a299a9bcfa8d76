package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

func TestOnlyItsRequesterReusesAnAccount(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	put := func(order, customer string) {
		s.must(nil, s.platform().PutOrder(ctx, order, types.OrderFacts{State: "completed", Customer: customer, Total: apitest.CNY("800.00")}))
	}
	put("r1", "lily")
	put("r2", "lily")
	first := s.enterCode(s.amy, s.amy.act(Root+"/pay", "ask", "order", "r1", "amount", "80", "reason", "shipping", "payee", "13812340001", "payee_name", "Li Lei"))
	s.wang.confirmed(s.wang.act(first.at, "reject"))
	again := func(as client.Token, order, payee string) (string, error) {
		asked, err := s.As(as).Merchant("m1").RequestPayout(ctx, types.PayoutRequest{OrderNo: order, Money: apitest.CNY("70.00"), Reason: "shipping", Payee: payee, PayeeOf: payoutAt(first)})
		if err != nil {
			return "", err
		}
		return asked.Value.PayoutNo, nil
	}
	rejected := func(as client.Token, order, payee string) {
		t.Helper()
		if _, err := again(as, order, payee); !rejectsField(err, "payee_of") {
			t.Errorf("got %v, want payee_of to be rejected", err)
		}
	}
	rejected(apitest.Owner, "r1", "")
	rejected(apitest.Agent, "r2", "")
	rejected(apitest.Agent, "r1", "alipay:13812340002, Han Mei")

	no, err := again(apitest.Agent, "r1", "")
	s.must(nil, err)
	was, err := s.owner().Payout(ctx, payoutAt(first))
	s.must(nil, err)
	if now, err := s.owner().Payout(ctx, no); err != nil || now.PayeeID != was.PayeeID || now.PayeeOrigin != "added" {
		t.Errorf("the new payout is %+v, %v; want the typed account %s", now, err, was.PayeeID)
	}
	put("r1", "rose")
	rejected(apitest.Agent, "r1", "")
}

func TestWhenAnAccountIsOfferedAgain(t *testing.T) {
	t.Parallel()
	v := &visit{}
	v.caller.Role, v.caller.Subject = "agent", "amy"
	for _, c := range []struct {
		by, status, code, claim string
		want                    bool
	}{
		{"agent/amy", "REJECTED", "", "", true},
		{"agent/amy", "EXPIRED", "", "receipt", true},
		{"agent/amy", "FAILED", "PAYER_BALANCE_NOT_ENOUGH", "", true},
		{"agent/amy", "FAILED", "account_closed", "", false},
		{"agent/amy", "FAILED", "E42", "", false},
		{"agent/amy", "REJECTED", "", "claimed", false},
		{"agent/bob", "REJECTED", "", "", false},
	} {
		was := &types.Payout{RequestedBy: c.by, Status: c.status, FailureCode: c.code, Claim: c.claim, PayeeOrigin: "added"}
		if got := v.mayReuseAccount(was); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
