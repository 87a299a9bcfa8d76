package claimpage

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// CauseMessage names the message about a refused or failed transfer, or is "". A customer is not told
// what is wrong with the shop's account.
func (p *page) CauseMessage() string {
	switch {
	case p.Cause == domain.CausePayee, p.Cause == domain.CausePayeeLimit, p.Cause == domain.CauseUnconfirmed:
		return "claimpage.cause." + string(p.Cause)
	case p.Cause == domain.CauseAmount, p.Cause.OfPayer():
		return "claimpage.cause.shop"
	}
	return ""
}

// Sentence is what the provider said about the customer's account.
func (p *page) Sentence() string { return railtext.Sentence(p.Why) }
