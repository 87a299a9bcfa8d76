package client_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

func refusalOf(t *testing.T, c *client.Client, request types.PayoutRequest) *client.Problem {
	t.Helper()
	_, err := c.Merchant("m1").RequestPayout(t.Context(), request)
	p, ok := errors.AsType[*client.Problem](err)
	if !ok {
		t.Fatalf("not refused: %v", err)
	}
	return p
}

func TestHintSuitsTheCaller(t *testing.T) {
	t.Parallel()
	w := opened(t)
	first := took(w.as(agent).Merchant("m1").RequestPayout(t.Context(), shipping("o1", "5.00")))(t).Value.PayoutNo
	for program, want := range map[string]string{"curl/8.5.0": "replaces=" + first + ", because=mistake", "amends/0.7.0": "--replaces " + first + " --because mistake"} {
		c, err := client.New(w.http.URL, client.Options{Tokens: agent, UserAgent: program})
		must(t, err)
		if p := refusalOf(t, c, shipping("o1", "5.00")); !strings.Contains(p.Hint, want) || p.Hint != p.Failures[0].Try {
			t.Errorf("%s gets the hint %q, want its rule's own, with %q", program, p.Hint, want)
		}
	}
}

func TestHintIsAboutTheDecidingRule(t *testing.T) {
	t.Parallel()
	w := opened(t)
	order := types.OrderFacts{State: "completed", Customer: "buyer-9", Total: cny("88.00")}
	must(t, w.as(platform).Merchant("m1").PutOrder(t.Context(), "o9", order))
	p := refusalOf(t, w.as(agent), shipping("o9", "800.00"))
	equal(t, p.Code, "AMOUNT_ABOVE_MAX")
	if !strings.Contains(p.Hint, "ORDER_AMOUNT_EXCEEDED") || !strings.Contains(p.Hint, p.Failures[p.Deciding].Try) {
		t.Errorf("the hint is %q", p.Hint)
	}
}
