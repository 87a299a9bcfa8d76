package cli

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/app/cli/call"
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
		case types.WarningMerchantWithoutRail:
			code += "  " + a.Words.Say("warn.without_rail")
		}
		result.Warnings = append(result.Warnings, code)
	}
	return result, err
}
