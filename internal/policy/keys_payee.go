package policy

import "github.com/amends-ledger/amends/domain"

const sectionPayee = "Payee accounts"

var payeeKeys = []Key{
	{
		Name: "payee_not_on_order", Section: sectionPayee, More: Tighter, Protects: true, choices: domain.PayeeModes,
		Meaning: "How to treat a payee account that is not on the order, including orders without an account and payouts without an order: " +
			"allow, require_approval or forbid. With require_approval an agent's request waits for the owner and then needs an SMS code, even if it is exempt. " +
			"The owner's own request needs no approval, but needs a code if the order has a different account.",
		Reason: "otherwise an agent can send customers' payouts to a friend",
		field:  func(p *domain.Policy) any { return &p.PayeeNotOnOrder },
	},
	{
		Name: "payee_source", Section: sectionPayee, Example: "order", choices: domain.PayeeSources,
		Meaning: "How customers are paid: to the account on the order (order), to an account that staff type (typed), or through a claim link (claim). " +
			"With order or typed, the console asks for an account that the order lacks; with claim, such a payout waits for the customer. " +
			"With any of these the sandbox needs an account, as a real rail does. With none, the sandbox pays without an account.",
		field: func(p *domain.Policy) any { return &p.PayeeSource },
	},
	{
		Name: "payee_customers_max", Section: sectionPayee, Unit: customers, More: Looser, Protects: true,
		Meaning: "Maximum number of a merchant's customers paid to one account within payee_customers_days. " +
			"Payouts to the order's own account are not counted, nor are failed, expired, cancelled and rejected ones.",
		Reason:  "a family may share an account; more customers than that suggest fraud",
		Rule:    domain.RulePayeeLimitExceeded,
		Console: Place{Line: 11, Rare: true, period: "payee_customers_days"},
		field:   func(p *domain.Policy) any { return &p.PayeeCustomersMax },
	},
	{
		Name: "payee_customers_days", Section: sectionPayee, Unit: days, More: Tighter, BuiltIn: domain.DefaultPayeeCustomersDays,
		Meaning: "Rolling period for payee_customers_max. A day is 24 hours.",
		Reason:  "about a month",
		field:   func(p *domain.Policy) any { return &p.PayeeCustomersDays },
	},
	{
		Name: "payee_review_max", Section: sectionPayee, More: Looser, AbsentIsTightest: true, Example: `"50.00"`,
		Meaning: "With require_approval, an agent's payout to an account that its order lacks needs no approval while the order's payouts total at most this amount " +
			"and the account has received none for another customer within payee_customers_days. It needs an SMS code, a cover or an exemption for typed accounts, and the owner reviews it afterwards. " +
			"Requires payee_customers_max.",
		Console: Place{
			Line: 2, Rare: true, Threshold: true, CapsPayout: true,
			onlyIf: func(p *domain.Policy) bool { return p.PayeeNotOnOrder == domain.PayeeRequireApproval },
		},
		field: func(p *domain.Policy) any { return &p.PayeeReviewMax },
	},
	{
		Name: "platform_approval_above", Section: sectionPayee, More: Looser, Example: `"50.00"`,
		Meaning: "A payout above this amount waits for the platform's approval if its account did not come from the platform: " +
			"staff typed it, uploaded it with the order, named the customer who claims it, or saw the claim link. " +
			"This applies to the owner's requests too, and the owner cannot approve it.",
		Console: Place{
			Line: 3, Rare: true, Threshold: true, CapsPayout: true,
			onlyIf: func(p *domain.Policy) bool { return p.PlatformApprovalAbove != nil },
		},
		field: func(p *domain.Policy) any { return &p.PlatformApprovalAbove },
	},
}
