package payout

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/records"
)

func TestOnlyAProvidersObjectionIsShown(t *testing.T) {
	t.Parallel()
	for stored, want := range map[string]*types.ProviderError{
		``:                              nil,
		`{}`:                            nil,
		`{"code":"E1","why":1}`:         nil,
		`{"code":"BY_HAND"}`:            nil,
		`{"code":"E1"}`:                 {Code: "E1", FixedBy: "operator", Retrying: true},
		`{"code":"E2","cause":"payee"}`: {Code: "E2", Cause: "payee", FixedBy: "customer", Retrying: true},
	} {
		expect(t, stored, ProviderErrorOf(&records.Record{ProviderError: stored, Status: string(domain.Submitted)}), want)
	}
}
