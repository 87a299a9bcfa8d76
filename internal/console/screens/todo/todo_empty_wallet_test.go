package todo

import (
	"errors"
	"html"
	"regexp"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestCustomerRefusedForAnEmptyWalletIsNotForgotten(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Must(s.Platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("1000.00"), Reference: "all"}))
	_, err := s.As(apitest.Agent).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("9.00"), Reason: "shipping"})
	refusal, ok := errors.AsType[*types.Problem](err)
	if !ok {
		t.Fatal(err)
	}
	reminders := map[string]string{
		shell.TodoAddress: consoletest.English("todo.empty_wallet"), shell.Root + "/home": consoletest.English("todo.empty_wallet"), shell.Root + "/wallet": consoletest.English("todo.empty_wallet.count", "n", 1),
	}
	noReminders := func() {
		t.Helper()
		for address, words := range reminders {
			s.Session(apitest.Owner).Get(address).Lacks(t, words)
		}
	}
	noReminders()
	s.Must(s.Platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	owner := s.Session(apitest.Owner)
	for address, words := range reminders {
		owner.Get(address).Has(t, words)
	}

	// Pay again names the refusal as past, not as an error of this form.
	again := regexp.MustCompile(`class="button again" href="([^"]+)"`).FindStringSubmatch(owner.Get(shell.TodoAddress).HTML)
	form := owner.Get(html.UnescapeString(again[1]))
	at := s.Payout(refusal.PayoutNo).RequestedAt.Add(consoletest.Shanghai).UTC().Format("2006-01-02 15:04")
	form.Has(t, `value="9.00"`, consoletest.English("pay.refused_then", "time", at, "why", ""))
	form.Lacks(t, `class="judged no"`)

	s.Pay("o1", "9.00")
	noReminders()
}
