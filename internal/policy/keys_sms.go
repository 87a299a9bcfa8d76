package policy

import "github.com/amends-ledger/amends/domain"

const (
	sectionExemption = "SMS exemption (小額免密)"
	sectionSMS       = "SMS codes"
	sectionTime      = "Timeouts"
	sectionWords     = "Labels"
)

var exemptionKeys = []Key{
	{
		Name: "sms_exempt_max", Section: sectionExemption, More: Looser, AbsentIsTightest: true, Backfill: 13,
		Console: Place{Line: 14, Ceiling: true},
		Meaning: "Largest amount that an owner can exempt from SMS verification. With none, no exemption is allowed.",
		Reason:  "this covers most small payouts; nothing is exempt until the owner enables it",
		field:   func(p *domain.Policy) any { return &p.SMSExemptMax },
	},
	{
		Name: "sms_exempt_daily_count", Section: sectionExemption, Unit: payouts, More: Looser, Protects: true, Backfill: 14,
		Meaning: "Maximum number of exempt payouts per account per day; further payouts require a code.",
		Reason:  "a per-payout threshold alone can be bypassed by splitting a payout",
		field:   func(p *domain.Policy) any { return &p.SMSExemptDailyCount },
	},
	{
		Name: "sms_exempt_daily_amount", Section: sectionExemption, More: Looser, Protects: true, Backfill: 15,
		Meaning: "Maximum total of exempt payouts per account per day; further payouts require a code.",
		Reason:  "a per-payout threshold alone can be bypassed by splitting a payout",
		field:   func(p *domain.Policy) any { return &p.SMSExemptDailyAmount },
	},
	{
		Name: "sms_exempt_phone_hours", Section: sectionExemption, Unit: hours, More: Tighter, Protects: true,
		Meaning: "How long the exemption and new covers are suspended after an account's phone number changes.",
		Reason:  "changing the phone number is a common step in an account takeover",
		field:   func(p *domain.Policy) any { return &p.SMSExemptPhoneHours },
	},
}

var smsKeys = []Key{
	{
		Name: "sms_cover_max", Section: sectionSMS, More: Looser, AbsentIsTightest: true, Example: `"2000.00"`,
		Console: Place{Line: 15, Ceiling: true},
		Meaning: "Largest total that an owner can let one code cover, for payouts from the session that entered it. " +
			"With none, a code confirms only the payouts that it was sent for.",
		field: func(p *domain.Policy) any { return &p.SMSCoverMax },
	},
	{
		Name: "sms_cover_minutes_max", Section: sectionSMS, Unit: minutes, More: Looser, BuiltIn: domain.DefaultSMSCoverMinutesMax, Example: "480",
		Meaning: "Longest time that an owner can let one code cover. It has no effect without sms_cover_max.",
		field:   func(p *domain.Policy) any { return &p.SMSCoverMinutesMax },
	},
	{
		Name: "sms_digits", Section: sectionSMS, Unit: digits, More: Tighter, BuiltIn: domain.DefaultSMSDigits,
		Meaning: "The length of a code.",
		Reason:  "with at most 20 wrong codes a day, the chance of guessing one is 2 in 100,000 per day",
		field:   func(p *domain.Policy) any { return &p.SMSDigits },
	},
	{
		Name: "sms_seconds", Section: sectionSMS, Unit: seconds, More: Looser, BuiltIn: domain.DefaultSMSSeconds,
		Meaning: "How long a code is valid.",
		Reason:  "the strictest of the carriers' rules",
		field:   func(p *domain.Policy) any { return &p.SMSSeconds },
	},
	{
		Name: "sms_tries", Section: sectionSMS, Unit: tries, More: Looser, BuiltIn: domain.DefaultSMSTries,
		Meaning: "Incorrect attempts after which the payout is locked until a new code is requested.",
		Reason:  "enough for typing errors, too few for guessing",
		field:   func(p *domain.Policy) any { return &p.SMSTries },
	},
	{
		Name: "sms_resend_seconds", Section: sectionSMS, Unit: seconds, More: Tighter, Protects: true,
		Meaning: "Minimum interval between code requests.",
		Reason:  "the strictest of the carriers' rules",
		field:   func(p *domain.Policy) any { return &p.SMSResendSeconds },
	},
	{
		Name: "sms_sends_max", Section: sectionSMS, Unit: codes, More: Looser, Protects: true,
		Meaning: "Maximum number of codes per payout. A code that no provider accepted counts toward neither this limit nor the phone limits.",
		Reason:  "the strictest of the carriers' rules",
		field:   func(p *domain.Policy) any { return &p.SMSSendsMax },
	},
	{
		Name: "sms_phone_hour_max", Section: sectionSMS, Unit: codes, More: Looser, Protects: true,
		Meaning: "Maximum number of codes per phone number in any 60 minutes, across all merchants.",
		Reason:  "the strictest of the carriers' rules",
		field:   func(p *domain.Policy) any { return &p.SMSPhoneHourMax },
	},
	{
		Name: "sms_phone_day_max", Section: sectionSMS, Unit: codes, More: Looser, Protects: true,
		Meaning: "Maximum number of codes per phone number in any 24 hours, across all merchants.",
		Reason:  "the strictest of the carriers' rules",
		field:   func(p *domain.Policy) any { return &p.SMSPhoneDayMax },
	},
	{
		Name: "sms_phone_failures_max", Section: sectionSMS, Unit: tries, More: Looser, Protects: true,
		Meaning: "Maximum number of incorrect codes per phone number per day in the merchant's time zone, across all payouts.",
		Reason:  "20 guesses a day at a 6-digit code have a 2 in 100,000 chance of success",
		field:   func(p *domain.Policy) any { return &p.SMSPhoneFailures },
	},
}

var timeKeys = []Key{
	{
		Name: "expire_sms_minutes", Section: sectionTime, Unit: minutes, BuiltIn: domain.DefaultExpireSMSMinutes,
		Meaning: "How long after its last code an unconfirmed payout expires.",
		Reason:  "funds must not stay reserved indefinitely",
		field:   func(p *domain.Policy) any { return &p.ExpireSMSMinutes },
	},
	{
		Name: "expire_approval_hours", Section: sectionTime, Unit: hours, BuiltIn: domain.DefaultExpireApprovalHours,
		Meaning: "How long after its request an unapproved payout expires.",
		Reason:  "funds must not stay reserved indefinitely; the built-in policy's 96 hours reach from Friday morning to Monday evening",
		field:   func(p *domain.Policy) any { return &p.ExpireApprovalHours },
	},
	{
		Name: "expire_authorized_hours", Section: sectionTime, Unit: hours, BuiltIn: domain.DefaultExpireAuthorizedHours,
		Meaning: "How long an authorized payout can be held back, by arrears or a suspended service, before it expires.",
		Reason:  "funds must not stay reserved indefinitely; the built-in policy's 96 hours span a weekend",
		field:   func(p *domain.Policy) any { return &p.ExpireAuthorizedHours },
	},
	{
		Name: "return_days", Section: sectionTime, Unit: days, BuiltIn: domain.DefaultReturnDays,
		Meaning: "How long after payment the money can come back. The bank's date counts, if it is known. A day is 24 hours.",
		Reason:  "half a year; after that the payout is final",
		field:   func(p *domain.Policy) any { return &p.ReturnDays },
	},
}

var wordKeys = []Key{
	{
		Name: "label", Section: sectionWords,
		Meaning: "Display name for payouts. Each payout keeps the label that applied when it was requested.",
		Reason:  "the marketplace's current name for the service, formerly 商家直賠 (direct compensation)",
		field:   func(p *domain.Policy) any { return &p.Label },
	},
	{
		Name: "reason_labels", Section: sectionWords,
		Meaning: "Display names for reasons, by code. Each payout keeps the label that applied when it was requested.",
		field:   func(p *domain.Policy) any { return &p.ReasonLabels },
	},
}
