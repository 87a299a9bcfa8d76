package wallet

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// Categories of an Entry. Its Kind is the effect on the balances; its Category is what it
// means in the books. Every total of a period is a sum over one category, except that
// each is net of its reversals. Those of domain.AdjustmentCategories are categories too, and with the
// suffix _reversal they are their reversals.
const (
	CategoryTopUp            = "top_up"
	CategoryReversal         = "reversal"                      // of a top-up
	CategoryWithdrawal       = "withdrawal"                    // any other debit
	CategoryPaid             = domain.CategoryPaid             // stays paid if the payout is returned or recovered later
	CategoryReturned         = domain.CategoryReturned         // by the bank
	CategoryRecovered        = domain.CategoryRecovered        // from the customer, through a dispute
	CategoryRecoveryReversal = domain.CategoryRecoveryReversal // of a recovery that was too high, or a part of it
	CategoryReturnReversal   = domain.CategoryReturnReversal   // of a return that did not happen
	CategoryHold             = "hold"                          // moves no money
	CategoryRelease          = "release"                       // moves no money
)

// kinds maps a category to its kind. A payment that has no hold is a Retake instead.
var kinds = map[string]string{
	CategoryTopUp: Credit, CategoryRecovered: Credit, CategoryReversal: Debit, CategoryWithdrawal: Debit, CategoryRecoveryReversal: Debit,
	CategoryPaid: Pay, CategoryReturned: Return, CategoryHold: Hold, CategoryRelease: Release,
	domain.AdjustFee: Debit, domain.AdjustOverpayment: Debit, domain.AdjustLoss: Debit,
	domain.AdjustFeeRefund: Credit, domain.AdjustRepayment: Credit, domain.AdjustSurplus: Credit,
	CategoryReturnReversal:      Retake,
	domain.AdjustFee + reversal: Credit, domain.AdjustOverpayment + reversal: Credit, domain.AdjustLoss + reversal: Credit,
	domain.AdjustFeeRefund + reversal: Debit, domain.AdjustRepayment + reversal: Debit, domain.AdjustSurplus + reversal: Debit,
}

// reversal follows the category of an adjustment in that of its reversal.
const reversal = "_reversal"

// ReversedAdjustment returns the category of the adjustment that the entry cancels, or "".
func (e Entry) ReversedAdjustment() string {
	if category, ok := strings.CutSuffix(e.Category, reversal); ok && slices.Contains(domain.AdjustmentCategories, category) {
		return category
	}
	return ""
}

// underBreak is what a plain credit or debit means if its reference is the ID of a break: no money
// came from the merchant's bank account or went to it.
var underBreak = map[string]string{CategoryTopUp: domain.AdjustSurplus, CategoryWithdrawal: domain.AdjustLoss, CategoryReversal: domain.AdjustLoss}

// Change is the entry's effect on the wallet's total.
func (e Entry) Change() int64 {
	switch kinds[e.Category] {
	case Credit, Return:
		return e.Amount
	case Debit, Pay, Retake:
		return -e.Amount
	}
	return 0
}

// Net is the entry's share of paid − returned − recovered.
func (e Entry) Net() int64 {
	switch e.Category {
	case CategoryPaid, CategoryRecoveryReversal, CategoryReturnReversal:
		return e.Amount
	case CategoryReturned, CategoryRecovered:
		return -e.Amount
	}
	return 0
}
