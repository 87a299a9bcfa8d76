package policy

import (
	"strings"

	"github.com/amends-ledger/amends/domain"
)

const (
	sectionWho    = "Eligibility"
	sectionOrder  = "Orders and reasons"
	sectionLimits = "Amount and frequency limits"
)

var whoKeys = []Key{
	{
		Name: "eligible_modes", Section: sectionWho, More: Looser,
		Meaning: "Cooperation modes of merchants that may open the service. If both this and eligible_entity_types are none, every merchant that is not listed as ineligible may.",
		Reason:  "the marketplace offers the service to merchants in this mode",
		field:   func(p *domain.Policy) any { return &p.EligibleModes },
	},
	{
		Name: "eligible_entity_types", Section: sectionWho, More: Looser,
		Meaning: "Entity types of merchants that may open the service, whatever their mode.",
		Reason:  "the marketplace offers it to these types as well: Jingxi enterprises (京喜企業) and sole traders (京喜個體), small-shop sole traders (小店個體)",
		field:   func(p *domain.Policy) any { return &p.EligibleTypes },
	},
	{
		Name: "ineligible_modes", Section: sectionWho, More: Tighter,
		Meaning: "Cooperation modes that cannot open the service. This overrides the eligible lists.",
		Reason:  "the marketplace does not offer it in these modes; CARD means card codes (卡密)",
		field:   func(p *domain.Policy) any { return &p.IneligibleModes },
	},
	{
		Name: "ineligible_entity_types", Section: sectionWho, More: Tighter,
		Meaning: "Entity types that cannot open the service. This overrides the eligible lists.",
		Reason:  "the marketplace does not offer it to natural persons",
		field:   func(p *domain.Policy) any { return &p.IneligibleTypes },
	},
	{
		Name: "rollout", Section: sectionWho, More: Tighter, Example: "true",
		Meaning: "If true, only invited merchants may open the service. Merchants that already opened it are not affected.",
		Reason:  "a platform enables it for a staged rollout",
		field:   func(p *domain.Policy) any { return &p.Rollout },
	},
	{
		Name: "self_after_sales_required", Section: sectionWho, More: Tighter,
		Meaning: "The merchant must manage its own after-sales service.",
		Reason:  "only merchants that handle their own complaints need to compensate customers",
		field:   func(p *domain.Policy) any { return &p.SelfAfterSales },
	},
	{
		Name: "wallet_required", Section: sectionWho, More: Tighter,
		Meaning: "The merchant's enterprise wallet must be open.",
		Reason:  "payouts are paid from it",
		field:   func(p *domain.Policy) any { return &p.WalletRequired },
	},
	{
		Name: "closed_wallet_stops", Section: sectionWho, More: Tighter, Protects: true,
		Meaning: "Payouts stop if the merchant's profile gives wallet_open as false. Unlike wallet_required, it lets a profile leave that out.",
		field:   func(p *domain.Policy) any { return &p.ClosedWalletStops },
	},
	{
		Name: "agreement_version", Section: sectionWho,
		Meaning: "The version of the agreement that the owner must have accepted. A new version stops payouts until the owner accepts it. With none, any version will do.",
		Reason:  "every merchant accepts an agreement before using the service",
		field:   func(p *domain.Policy) any { return &p.AgreementVersion },
	},
}

var orderKeys = []Key{
	{
		Name: "customer_required", Section: sectionOrder, More: Tighter, Protects: true,
		Meaning: "Every request must identify the customer.",
		Reason:  "customer limits and duplicate detection depend on it",
		field:   func(p *domain.Policy) any { return &p.CustomerRequired },
	},
	{
		Name: "order_required", Section: sectionOrder, More: Tighter, Protects: true,
		Meaning: "Every request must refer to an order that exists in the order source.",
		Reason:  "a payout compensates for a purchase",
		field:   func(p *domain.Policy) any { return &p.OrderRequired },
	},
	{
		Name: "typed_orders", Section: sectionOrder, More: Looser, Example: "true",
		Meaning: "An agent can request a payout on an order that is not stored yet, by typing its total and customer. It always needs approval.",
		Reason:  "a shop that uploads its orders lacks the newest ones",
		field:   func(p *domain.Policy) any { return &p.TypedOrders },
	},
	{
		Name: "order_states_denied", Section: sectionOrder, More: Tighter, Protects: true,
		Meaning: "Order states that block payouts: " + strings.Join(domain.OrderStates(), ", ") + ", or a status specific to the order source. " +
			"Unrecognized statuses also block payouts: see order_states.",
		Reason: "before payment, while it is locked, and when it is being cancelled or was refunded, the order itself settles the money",
		field:  func(p *domain.Policy) any { return &p.OrderStatesDenied },
	},
	{
		Name: "order_states", Section: sectionOrder, Example: "{S3: paid, on hold: shipped}",
		Meaning: "Maps the order source's own statuses to standard states: a status and one of " + strings.Join(domain.OrderStates(), ", ") + " on each line. " +
			"Matching ignores case, spaces, character width and Chinese script. Entries override the built-in marketplace statuses.",
		Reason: "the statuses of Taobao, Tmall, JD, Pinduoduo, Douyin, Shopify, WooCommerce and Amazon are built in",
		field:  func(p *domain.Policy) any { return &p.OrderStates },
	},
	{
		Name: "reasons_allowed", Section: sectionOrder, More: Looser, Backfill: 6,
		Meaning: "Allowed payout reasons. With none, any reason that is not denied is allowed.",
		Reason:  "the reasons that marketplaces offer",
		field:   func(p *domain.Policy) any { return &p.ReasonsAllowed },
	},
	{
		Name: "reasons_denied", Section: sectionOrder, More: Tighter, Example: "[goods_payment]", Backfill: 7,
		Meaning: "Denied payout reasons. This overrides reasons_allowed.",
		field:   func(p *domain.Policy) any { return &p.ReasonsDenied },
	},
	{
		Name: "order_window_days", Section: sectionOrder, Unit: days, More: Looser, Protects: true, Backfill: 5,
		Meaning: "How long an order is eligible for payouts, from its completion or, if that is unknown, its placement. A day is 24 hours.",
		Reason:  "marketplaces have such a limit, and each chooses its length",
		Rule:    domain.RuleOrderWindowClosed,
		Console: Place{Line: 9},
		field:   func(p *domain.Policy) any { return &p.OrderWindowDays },
	},
}

var limitKeys = []Key{
	{
		Name: "amount_min", Section: sectionLimits, More: Tighter, Protects: true, Backfill: 1,
		Meaning: "Minimum amount per payout.",
		Reason:  "WeChat and Alipay transfers start at 0.10",
		field:   func(p *domain.Policy) any { return &p.AmountMin },
	},
	{
		Name: "amount_max", Section: sectionLimits, More: Looser, Protects: true, Backfill: 2,
		Meaning: "Maximum amount per payout.",
		Reason:  "QQ wallet pays 0.10 to 200.00 at a time",
		Rule:    domain.RuleAmountAboveMax,
		Console: Place{Line: 1, CapsPayout: true},
		field:   func(p *domain.Policy) any { return &p.AmountMax },
	},
	{
		Name: "order_count_max", Section: sectionLimits, Unit: payouts, More: Looser, Protects: true, Backfill: 3,
		Meaning: "Maximum number of payouts per order. Failed, expired, cancelled and rejected payouts do not count.",
		Reason:  "Pinduoduo allows 3",
		Rule:    domain.RuleOrderCountExceeded,
		Console: Place{Line: 8},
		field:   func(p *domain.Policy) any { return &p.OrderCountMax },
	},
	{
		Name: "order_percent_max", Section: sectionLimits, More: Looser, Protects: true, Backfill: 4,
		Meaning: "Maximum total of an order's payouts, as a percentage of what the customer paid, less refunds.",
		Reason:  "refunds ignore payouts, so payouts must account for refunds to keep their sum within what was paid",
		Rule:    domain.RuleOrderAmountExceeded,
		Console: Place{Line: 7},
		field:   func(p *domain.Policy) any { return &p.OrderPercentMax },
	},
	{
		Name: "allowance_reason", Section: sectionLimits,
		Meaning: "The reason whose payouts count against allowance_amount instead of order_percent_max and approval_percent. It can also be paid on a refunded order. " +
			"All other limits apply, and reasons_allowed must list it.",
		Reason: "return postage is usually repaid after the order was refunded",
		field:  func(p *domain.Policy) any { return &p.AllowanceReason },
	},
	{
		Name: "allowance_amount", Section: sectionLimits, More: Looser, AbsentIsTightest: true,
		Meaning: "Maximum total of an order's payouts for allowance_reason. Refunds do not lower it, and approval cannot override it.",
		Reason:  "it covers a domestic parcel of a few kilograms",
		field:   func(p *domain.Policy) any { return &p.AllowanceAmount },
	},
	{
		Name: "approval_percent", Section: sectionLimits, More: Looser, Protects: true,
		Meaning: "A request requires a second person's approval if the order's payouts would exceed this percentage of what the customer paid, less refunds.",
		Reason:  "a large part of an order's price is worth a second look",
		Console: Place{Line: 5, Threshold: true},
		field:   func(p *domain.Policy) any { return &p.ApprovalPercent },
	},
	{
		Name: "approval_floor", Section: sectionLimits, More: Looser, AbsentIsTightest: true,
		Meaning: "approval_percent does not apply while an order's payouts total no more than this amount.",
		Reason:  "on cheap orders a small sum is a large share",
		Console: Place{Line: 6, Threshold: true},
		field:   func(p *domain.Policy) any { return &p.ApprovalFloor },
	},
	{
		Name: "approval_rules", Section: sectionLimits, More: Looser, AbsentIsTightest: true,
		Meaning: "Limits that send a request for approval instead of refusing it. Approval cannot override permissions, the wallet balance or arrears.",
		Reason:  "exceptions to these amount limits can be justified; other rules always refuse",
		field:   func(p *domain.Policy) any { return &p.ApprovalRules },
	},
	{
		Name: "code_before_approval", Section: sectionLimits, Example: "true",
		Meaning: "Whether the requester enters the SMS code before the approval, so that approving pays. Otherwise the code is sent after the approval.",
		field:   func(p *domain.Policy) any { return &p.CodeBeforeApproval },
	},
	{
		Name: "supervisor_approval_max", Section: sectionLimits, More: Looser, Protects: true,
		Meaning: "A supervisor can approve a payout while its order's payouts add up to at most this. Above it, the owner decides. " +
			"Unless it is none, a supervisor whose quota is disabled cannot approve either.",
		Reason: "a supervisor is an agent, and could otherwise approve any amount unseen",
		Console: Place{
			Line: 4, Rare: true, Threshold: true,
			onlyIf: func(p *domain.Policy) bool { return p.SupervisorApprovalMax != nil },
		},
		field: func(p *domain.Policy) any { return &p.SupervisorApprovalMax },
	},
	{
		Name: "owner_self_approval", Section: sectionLimits, More: Looser, Example: "sole_merchant", choices: domain.SelfApprovalModes,
		Meaning: "When an owner whose login also administers the ledger confirms their own request with an SMS code in place of an approval: " +
			"never, sole_merchant (while that login owns every merchant) or always. The record says that no second person approved.",
		field: func(p *domain.Policy) any { return &p.OwnerSelfApproval },
	},
	{
		Name: "duplicate_minutes", Section: sectionLimits, Unit: minutes, More: Tighter, Protects: true, Backfill: 12,
		Meaning: "Two requests look like duplicates if they have the same order and reason, however far apart. So do two for the same customer and amount within this many minutes. To pay both, name the first with --earlier (earlier_payout_no in the API). A later request with another reason passes.",
		Reason:  "paying a customer twice is a common error",
		field:   func(p *domain.Policy) any { return &p.DuplicateMinutes },
	},
	{
		Name: "name_unsettled", Section: sectionLimits, More: Tighter, Protects: true,
		Meaning: "A request must name each payout of its order that is under way, in doubt or closed, in replaces or in additional_to.",
		Reason:  "a second request for a slow transfer would pay the customer twice",
		field:   func(p *domain.Policy) any { return &p.NameUnsettled },
	},
	{
		Name: "merchant_daily_amount", Section: sectionLimits, More: Looser, Protects: true, Backfill: 8,
		Meaning: "Maximum total of a merchant's payouts per day in its time zone.",
		Reason:  "QQ wallet pays 50,000 a day",
		Rule:    domain.RuleMerchantLimitExceeded,
		Console: Place{Line: 13, Rare: true, CapsPayout: true},
		field:   func(p *domain.Policy) any { return &p.MerchantDailyAmount },
	},
	{
		Name: "customer_daily_amount", Section: sectionLimits, More: Looser, Protects: true, Backfill: 9,
		Meaning: "Maximum total of a merchant's payouts to one customer per day in the merchant's time zone.",
		Reason:  "QQ wallet pays 2,000 a day to one person",
		Rule:    domain.RuleCustomerLimitExceeded,
		Console: Place{Line: 12, Rare: true, CapsPayout: true},
		field:   func(p *domain.Policy) any { return &p.CustomerDailyAmount },
	},
	{
		Name: "customer_count_max", Section: sectionLimits, Unit: payouts, More: Looser, Protects: true, Backfill: 10,
		Meaning: "Maximum number of a merchant's payouts to one customer within customer_count_days.",
		Reason:  "more frequent payouts to one customer deserve a review",
		Rule:    domain.RuleCustomerLimitExceeded,
		Console: Place{Line: 10, period: "customer_count_days"},
		field:   func(p *domain.Policy) any { return &p.CustomerCountMax },
	},
	{
		Name: "customer_count_days", Section: sectionLimits, Unit: days, More: Tighter, Protects: true, Backfill: 11,
		Meaning: "Rolling period for customer_count_max. A day is 24 hours.",
		Reason:  "about a month",
		field:   func(p *domain.Policy) any { return &p.CustomerCountDays },
	},
}
