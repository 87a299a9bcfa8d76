package claimpage

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestOnlyAReplacementHasTheSentence(t *testing.T) {
	t.Parallel()
	var p page
	p.Promise.Payouts = []domain.PromisePayout{{Result: domain.ResultWaiting}}
	if text := p.PromiseText(); text != "" {
		t.Errorf("an ordinary payout says %q", text)
	}
	p.Promise.Payouts = []domain.PromisePayout{{Result: domain.ResultReturned}, {Result: domain.ResultWaiting}}
	if p.PromiseText() == "" {
		t.Error("a replacement has no sentence")
	}
}
