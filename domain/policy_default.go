package domain

import (
	"slices"
	"strings"
)

// Codes of cooperation modes and entity types that the default policy knows.
const (
	ModePOPSOP = "POP-SOP"
	ModeFBP    = "FBP"
	ModeLOC    = "LOC"
	ModeCard   = "CARD" // 卡密
	ModeSCF    = "SCF"
	ModeFCS    = "FCS"

	EntityJingxiEnterprise    = "jingxi_enterprise"      // 京喜企業
	EntityJingxiSoleTrader    = "jingxi_sole_trader"     // 京喜個體
	EntitySmallShopSoleTrader = "small_shop_sole_trader" // 小店個體
	EntityNaturalPerson       = "natural_person"
)

// Reasons that the default policy allows.
const (
	ReasonPriceDifference = "price_difference" // 補差價
	ReasonShipping        = "shipping"         // 補運費
	ReasonActivity        = "activity"         // 活動補償
	ReasonGoodsPayment    = "goods_payment"    // 貨款
	ReasonQuality         = "quality"          // 商品質量
	ReasonOther           = "other"            // 其他
)

// ReasonReturnShipping (退貨運費) is the reason that new policies give an allowance.
const ReasonReturnShipping = "return_shipping"

// DefaultAgreement is the version of the agreement that the service's policies ask for. DefaultPolicy asks
// for none in particular, because a program that uses only the core packages brings its own text.
const DefaultAgreement = "1.1"

// weekendHours reach from Friday morning to Monday evening.
const weekendHours = 96

// smallUnits lists currencies by how many of their units make a yuan, rounded down to a power of ten.
var smallUnits = map[int64]string{
	10:   "ALL AMD BDT CRC DZD HUF INR ISK JMD JPY KES KZT LKR NPR PKR RSD RUB XAF XOF XPF",
	100:  "ARS CLP COP IQD KHR KRW MMK MNT NGN RWF TZS UGX",
	1000: "GNF IDR IRR LAK LBP PYG UZS VND",
}

// DefaultFactor is what default amounts, which were chosen for CNY, are multiplied by in a currency.
func DefaultFactor(c Currency) int64 {
	for factor, currencies := range smallUnits {
		if slices.Contains(strings.Fields(currencies), string(c)) {
			return factor
		}
	}
	return 1
}

// DefaultPolicy is the one set of default limits, with a marketplace's rules on who is eligible. A later
// release may add protections. The amounts are meant in yuan and multiplied by DefaultFactor, so in
// another currency somebody has to look at them. The smallest amount is 0.10, or one unit of a
// currency without decimals.
//
// Where the figures come from: WeChat and Alipay transfers start at 0.10, QQ
// wallet pays 0.10 to 200 at a time, 50,000 a day and 2,000 a day to one person;
// Pinduoduo allows 3 payouts on an order. SMS figures are the strictest of the
// Chinese carriers' rules.
func DefaultPolicy(c Currency) Policy {
	scale, _ := c.Scale()
	unit := int64(pow10[scale])
	amount := func(major int64) *Money { return &Money{major * unit * DefaultFactor(c), c} }
	percent := func(p Percent) *Percent { p *= percentUnit; return &p }
	return Policy{
		EligibleModes:   []string{ModePOPSOP},
		EligibleTypes:   []string{EntityJingxiEnterprise, EntityJingxiSoleTrader, EntitySmallShopSoleTrader},
		IneligibleModes: []string{ModeFBP, ModeLOC, ModeCard, ModeSCF, ModeFCS},
		IneligibleTypes: []string{EntityNaturalPerson},

		SelfAfterSales: true, WalletRequired: true, ClosedWalletStops: true,
		CustomerRequired: true, OrderRequired: true,
		OrderStatesDenied: []string{OrderBeforePayment, OrderLocked, OrderCancelling, OrderCancelled, OrderRefunded},
		ReasonsAllowed: []string{
			ReasonPriceDifference, ReasonShipping, ReasonReturnShipping, ReasonActivity, ReasonGoodsPayment, ReasonQuality, ReasonOther,
		},

		OrderWindowDays: 90,
		AmountMin:       &Money{max(1, unit/10), c},
		AmountMax:       amount(200),
		OrderCountMax:   3,
		OrderPercentMax: percent(100),
		ApprovalPercent: percent(30),
		ApprovalFloor:   amount(20),
		ApprovalRules:   []Rule{RuleAmountAboveMax, RuleQuotaExceeded, RuleCustomerLimitExceeded},

		AllowanceReason: ReasonReturnShipping, AllowanceAmount: amount(30), // a domestic parcel of a few kilograms

		SupervisorApprovalMax: amount(500),

		DuplicateMinutes: 10, NameUnsettled: true,

		// Nothing is exempt until the owner says up to which amount; then these hold.
		SMSExemptMax: amount(20), SMSExemptDailyCount: 10, SMSExemptDailyAmount: amount(100), SMSExemptPhoneHours: 24,

		MerchantDailyAmount: amount(50_000),
		CustomerDailyAmount: amount(2_000),
		CustomerCountMax:    3,
		CustomerCountDays:   30,

		PayeeNotOnOrder: PayeeRequireApproval, PayeeCustomersMax: 3, PayeeCustomersDays: DefaultPayeeCustomersDays,

		SMSDigits: DefaultSMSDigits, SMSSeconds: DefaultSMSSeconds, SMSTries: DefaultSMSTries,
		SMSResendSeconds: 60, SMSSendsMax: 3, SMSPhoneHourMax: 5, SMSPhoneDayMax: 10, SMSPhoneFailures: 20,

		ExpireSMSMinutes: DefaultExpireSMSMinutes, ExpireApprovalHours: weekendHours,
		ExpireAuthorizedHours: weekendHours, ReturnDays: DefaultReturnDays,

		Label: "小額打款",
		ReasonLabels: map[string]string{
			ReasonPriceDifference: "補差價", ReasonShipping: "補運費", ReasonReturnShipping: "退貨運費", ReasonActivity: "活動補償",
			ReasonGoodsPayment: "貨款", ReasonQuality: "商品質量", ReasonOther: "其他",
		},
	}
}

// SuggestedQuota is what an owner is shown for a new agent. Nothing is set until
// the owner sets it: an agent without a quota can't pay.
func SuggestedQuota(agent string, c Currency) SetQuota {
	scale, _ := c.Scale()
	amount := func(major int64) *Money { return &Money{major * int64(pow10[scale]), c} }
	return SetQuota{Agent: agent, PerPayout: amount(50), DailyAmount: amount(500), DailyCount: 30, MonthlyAmount: amount(5_000)}
}
