package console

import (
	"errors"
	"html"
	"regexp"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestCustomerRefusedForAnEmptyWalletIsNotForgotten(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("1000.00"), Reference: "all"}))
	_, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("9.00"), Reason: "shipping"})
	refusal, ok := errors.AsType[*types.Problem](err)
	if !ok {
		t.Fatal(err)
	}
	reminders := map[string]string{
		todoAddress: english("todo.empty_wallet"), Root + "/home": english("todo.empty_wallet"), Root + "/wallet": english("todo.empty_wallet.count", "n", 1),
	}
	noReminders := func() {
		t.Helper()
		for address, words := range reminders {
			s.session(apitest.Owner).get(address).lacks(t, words)
		}
	}
	noReminders()
	s.must(s.platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	owner := s.session(apitest.Owner)
	for address, words := range reminders {
		owner.get(address).has(t, words)
	}

	// Pay again names the refusal as past, not as an error of this form.
	again := regexp.MustCompile(`class="button again" href="([^"]+)"`).FindStringSubmatch(owner.get(todoAddress).html)
	form := owner.get(html.UnescapeString(again[1]))
	at := s.payout(refusal.PayoutNo).RequestedAt.Add(shanghai).UTC().Format("2006-01-02 15:04")
	form.has(t, `value="9.00"`, english("pay.refused_then", "time", at, "why", ""))
	form.lacks(t, `class="judged no"`)

	s.pay("o1", "9.00")
	noReminders()
}
