package embedded_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/rails"
)

// These are the errors that a message can cause. Those of a failing server are in the tests of
// packages client and internal/api/route.
func TestFinalErrorsOfReportOutcome(t *testing.T) {
	t.Parallel()
	ctx, now := t.Context(), noon()
	bank, phone := slowBank{make(chan rails.Payment, 1)}, newPlainRail()
	ledger := openLedger(t, amends.Options{Rail: bank, SMS: phone, Clock: now.Now})
	shop := openShop(t, ledger.Client(), 1, types.MerchantProfile{})
	no := must(shop.RequestPayout(ctx, payoutOn(1), asOwner)).Value.PayoutNo
	must(shop.Confirm(ctx, no, <-phone.codes, asOwner))
	paid := types.RailCallback{Reference: (<-bank.accepted).Reference, Outcome: "paid", Money: cny("12.30"), RailID: "B1"}
	must(0, ledger.ReportOutcome(ctx, paid))
	now.Advance(400 * day)

	type message = types.RailCallback
	for name, c := range map[string]struct {
		code   string
		change func(*message)
	}{
		"failure after payment":   {"PAYOUT_STATE_FORBIDDEN", func(m *message) { m.Outcome = "failed" }},
		"late return":             {"RETURN_WINDOW_CLOSED", func(m *message) { m.Outcome = "returned" }},
		"other amount":            {"PAYMENT_DIFFERS", func(m *message) { m.Money.Amount = "11.80" }},
		"other currency":          {"PAYMENT_DIFFERS", func(m *message) { m.Money.Currency = "USD" }},
		"other payee":             {"PAYMENT_DIFFERS", func(m *message) { m.Payee = "somebody" }},
		"unknown payment":         {"NOT_FOUND", func(m *message) { m.Reference = "P9" }},
		"unknown return":          {"NOT_FOUND", func(m *message) { m.Reference, m.Outcome = "P9", "returned" }},
		"unknown failure":         {"NOT_FOUND", func(m *message) { m.Reference, m.Outcome = "P9", "failed" }},
		"unknown transfer":        {"NOT_FOUND", func(m *message) { m.Reference += "R2" }},
		"no reference":            {"INVALID_REQUEST", func(m *message) { m.Reference = "" }},
		"unprintable reference":   {"NOT_FOUND", func(m *message) { m.Reference = "P\x00" }},
		"unprintable transaction": {"INVALID_REQUEST", func(m *message) { m.RailID = "B\n1" }},
		"unknown outcome":         {"INVALID_REQUEST", func(m *message) { m.Outcome = "pending" }},
		"unknown cause":           {"INVALID_REQUEST", func(m *message) { m.Cause = "weather" }},
		"unknown currency":        {"INVALID_REQUEST", func(m *message) { m.Money.Currency = "QQQ" }},
		"no money":                {"INVALID_REQUEST", func(m *message) { m.Money = types.Money{} }},
		"zero amount":             {"INVALID_REQUEST", func(m *message) { m.Money.Amount = "0.00" }},
		"negative amount":         {"INVALID_REQUEST", func(m *message) { m.Money.Amount = "-12.30" }},
		"huge message":            {"REQUEST_TOO_LARGE", func(m *message) { m.Code = strings.Repeat("x", 2<<20) }},
	} {
		wrong := paid
		c.change(&wrong)
		for try := range 2 { // the first may open a break, which must not change the answer
			err := ledger.ReportOutcome(ctx, wrong)
			p, ok := errors.AsType[*client.Problem](err)
			if !ok || p.Code != c.code || !client.IsFinal(err) {
				t.Errorf("%s, try %d: %v; want a final %s", name, try, err, c.code)
			}
		}
	}

	cancelled, cancel := context.WithCancel(ctx)
	cancel()
	expired, cancel := context.WithTimeout(ctx, 0)
	defer cancel()
	passing := map[string]error{
		"cancelled": ledger.ReportOutcome(cancelled, paid),
		"expired":   ledger.ReportOutcome(expired, paid),
		"no rail":   openLedger(t, amends.Options{}).ReportOutcome(ctx, paid),
	}
	must(0, ledger.Close())
	passing["closed"] = ledger.ReportOutcome(ctx, paid)
	for name, err := range passing {
		if err == nil || client.IsFinal(err) {
			t.Errorf("%s: %v; want an error that is not final", name, err)
		}
	}
}
