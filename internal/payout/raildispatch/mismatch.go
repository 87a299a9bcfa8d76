package raildispatch

import (
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/oneline"
	"github.com/amends-ledger/amends/rails"
)

// Mismatch compares what a provider reports under a reference with the payment that was ordered,
// and returns the command that records a difference. A field that either side leaves empty is not
// compared.
func Mismatch(r rails.Rail, ordered rails.Payment, reported rails.Result) (c domain.RecordMismatch, differs bool) {
	payout, _ := domain.ParseReference(ordered.Reference)
	c = domain.RecordMismatch{Payout: payout, Transfer: transferOf(ordered.Reference), RailID: oneline.Printable(reported.RailID, maxRailIDBytes), Outcome: reported.State.String()}
	if reported.Returned {
		c.Outcome = domain.LineReturned
	}
	if reported.Money != ordered.Money {
		c.Money = reported.Money
	}
	if describer, ok := rails.As[rails.Describer](r); ok && reported.Record != (rails.Record{}) {
		ours, theirs := describer.Describe(ordered), reported.Record
		var fields []string
		for _, f := range []struct{ name, ours, theirs string }{
			{"payer", ours.Payer, theirs.Payer},
			{"account", ours.Account, theirs.Account},
			{"openid", ours.OpenID, theirs.OpenID},
			{"name", ours.Name, theirs.Name},
			{"note", ours.Note, theirs.Note},
		} {
			if f.ours != "" && f.theirs != "" && f.ours != f.theirs {
				fields = append(fields, f.name)
			}
		}
		c.Fields = strings.Join(fields, ",")
	}
	return c, c.Money != (domain.Money{}) || c.Fields != ""
}

// PaymentOf is the payment that a submitted payout orders, without the payee's Account.
func PaymentOf(merchant string, e domain.PayoutSubmitted) rails.Payment {
	return rails.Payment{Reference: e.Reference, Merchant: merchant, Money: e.Money, Payee: e.Payee, Note: e.Note, Settings: e.Settings, Reason: e.Reason}
}
