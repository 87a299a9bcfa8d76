// Package defaults has the limits that new merchants start with, scaled to their currency. They
// build on domain.DefaultPolicy and domain.SuggestedQuota, which stay as released because programs
// publish them for merchants that already exist.
package defaults

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

const (
	// Agreement is the version that new shops accept. Version 1 needs an erratum.
	Agreement = "1.1"
	// weekendHours reach from Friday morning to Monday evening.
	weekendHours = 96
	// allowanceYuan covers a domestic parcel of a few kilograms.
	allowanceYuan = 30
)

// smallUnits lists currencies by how many of their units make a yuan, rounded down to a power of ten.
var smallUnits = map[int64]string{
	10:   "ALL AMD BDT CRC DZD HUF INR ISK JMD JPY KES KZT LKR NPR PKR RSD RUB XAF XOF XPF",
	100:  "ARS CLP COP IQD KHR KRW MMK MNT NGN RWF TZS UGX",
	1000: "GNF IDR IRR LAK LBP PYG UZS VND",
}

// Factor is what amounts that were chosen for CNY are multiplied by in a currency.
func Factor(c domain.Currency) int64 {
	for factor, currencies := range smallUnits {
		if slices.Contains(strings.Fields(currencies), string(c)) {
			return factor
		}
	}
	return 1
}

func scale(c domain.Currency, amounts ...*domain.Money) {
	for _, amount := range amounts {
		amount.Minor *= Factor(c)
	}
}

// Policy is a marketplace's first policy. Every other default policy derives from it.
func Policy(c domain.Currency) domain.Policy {
	p := domain.DefaultPolicy(c)
	p.ExpireApprovalHours = weekendHours
	p.ExpireAuthorizedHours = weekendHours
	p.NameUnsettled = true
	allowance := domain.Money{Minor: allowanceYuan, Currency: c}
	digits, _ := c.Scale()
	for range digits {
		allowance.Minor *= 10
	}
	SetAllowance(&p, &allowance)
	p.ReasonLabels[p.AllowanceReason] = "退貨運費"
	scale(c, p.AmountMax, p.ApprovalFloor, p.AllowanceAmount, p.SMSExemptMax, p.SMSExemptDailyAmount, p.MerchantDailyAmount, p.CustomerDailyAmount)
	return p
}

// SetSupervisorLimit leaves to the owner what is far above the largest ordinary payout. The policy must have
// an AmountMax.
func SetSupervisorLimit(p *domain.Policy) {
	p.SupervisorApprovalMax = &domain.Money{Minor: p.AmountMax.Minor * 5 / 2, Currency: p.AmountMax.Currency}
}

// ShopPolicy is Policy without a marketplace's eligibility rules, which would refuse a shop that
// runs its own ledger.
func ShopPolicy(c domain.Currency) domain.Policy {
	p := Policy(c)
	p.EligibleModes, p.EligibleTypes, p.IneligibleModes, p.IneligibleTypes = nil, nil, nil, nil
	p.SelfAfterSales = false
	p.AgreementVersion = Agreement
	SetSupervisorLimit(&p)
	return p
}

// OwnerPolicy is ShopPolicy for an owner who administers the ledger alone. The console's set-up publishes it.
func OwnerPolicy(c domain.Currency) domain.Policy {
	p := ShopPolicy(c)
	p.CodeBeforeApproval, p.OwnerSelfApproval = true, domain.SelfApprovalSole
	p.SMSCoverMax = &domain.Money{Minor: 10 * p.AmountMax.Minor, Currency: c}
	p.TypedOrders = true // such a shop uploads its orders
	SetReviewLimit(&p)
	return p
}

// SetReviewLimit lets an agent's quota govern typed accounts too. The policy must have an AmountMax.
func SetReviewLimit(p *domain.Policy) { p.PayeeReviewMax = new(*p.AmountMax) }

// Cover is how much one SMS code covers in a new shop: half a shift, and a quarter of what the policy allows.
// Under OwnerPolicy, that is an agent's suggested daily quota. ok is false if the policy allows no cover.
func Cover(p *domain.Policy) (total domain.Money, minutes int, ok bool) {
	const halfShift = 4 * 60
	if p.SMSCoverMax == nil {
		return total, 0, false
	}
	total = domain.Money{Minor: p.SMSCoverMax.Minor / 4, Currency: p.SMSCoverMax.Currency}
	return total, min(halfShift, cmp.Or(p.SMSCoverMinutesMax, halfShift)), true
}

// Quota is what an owner is offered for a new agent.
func Quota(agent string, c domain.Currency) domain.SetQuota {
	q := domain.SuggestedQuota(agent, c)
	scale(c, q.PerPayout, q.DailyAmount, q.MonthlyAmount)
	return q
}

// SetAllowance changes a policy's allowance; nil removes it. A policy without one gets it for return
// postage, and allows that reason.
func SetAllowance(p *domain.Policy, amount *domain.Money) {
	p.AllowanceAmount = amount
	if amount == nil {
		p.AllowanceReason = ""
		return
	}
	if p.AllowanceReason != "" {
		return
	}
	const reason = domain.ReasonReturnShipping
	p.AllowanceReason = reason
	p.ReasonsDenied = slices.DeleteFunc(p.ReasonsDenied, func(r string) bool { return r == reason })
	if len(p.ReasonsAllowed) > 0 && !slices.Contains(p.ReasonsAllowed, reason) {
		afterShipping := slices.Index(p.ReasonsAllowed, domain.ReasonShipping) + 1
		p.ReasonsAllowed = slices.Insert(p.ReasonsAllowed, afterShipping, reason)
	}
}

// CurrencyOf is the currency of a policy's amounts, or "" if it has none.
func CurrencyOf(p *domain.Policy) domain.Currency {
	return cmp.Or(
		p.AmountMin, p.AmountMax, p.ApprovalFloor, p.AllowanceAmount, p.MerchantDailyAmount, p.CustomerDailyAmount,
		p.PlatformApprovalAbove, p.SupervisorApprovalMax, p.PayeeReviewMax, p.SMSCoverMax, p.SMSExemptMax, p.SMSExemptDailyAmount, &domain.Money{},
	).Currency
}
