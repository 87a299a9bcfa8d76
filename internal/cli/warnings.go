package cli

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
)

// withWarnings is call.Receipt with the response's warnings.
func (a *app) withWarnings(response client.Answer[types.Changed], err error) (call.Result, error) {
	result, err := call.Receipt(response, err)
	for _, code := range response.Value.Warnings {
		switch code {
		case types.WarningRefundOrderUnknown:
			code += "  " + a.Words.Say("warn.refund.unknown")
		case types.WarningRefundExceedsTotal:
			code += "  " + a.Words.Say("warn.refund.over")
		case types.WarningRecordExceedsTotal:
			code += "  " + a.Words.Say("warn.elsewhere.over")
		case types.WarningWorkOutstanding:
			code += "  " + outstanding.Warning(a.Words, response.Value.Outstanding, func(m types.Money) string { return m.Amount + " " + m.Currency })
		}
		result.Warnings = append(result.Warnings, code)
	}
	return result, err
}
