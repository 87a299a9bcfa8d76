package explain

import "regexp"

const (
	merchantPath = "/v1/merchants/{merchant|MERCHANT}"
	payoutPath   = merchantPath + "/payouts/{payout|PAYOUT}"
)

// requests are the HTTP equivalents of commands, with the fields that matter in parentheses.
var requests = map[string]string{
	"agent add":          "POST " + merchantPath + "/agents (id, phone)",
	"agent grant":        "PATCH " + merchantPath + "/agents/{agent|AGENT} (permissions)",
	"agent ls":           "GET " + merchantPath + "/agents",
	"approve":            "POST " + payoutPath + ":approve",
	"approve platform":   "POST " + payoutPath + ":approve",
	"breaks ls":          "GET " + merchantPath + "/breaks",
	"disputes reply":     "POST " + payoutPath + "/disputes/DISPUTE/replies (text)",
	"findings ls":        "GET " + merchantPath + "/findings",
	"merchant invite":    "PUT " + merchantPath + "/invitation",
	"merchant profile":   "PATCH " + merchantPath,
	"merchant register":  "PUT " + merchantPath + " (profile, owner)",
	"merchant reinstate": "POST " + merchantPath + "/reinstatement",
	"merchant show":      "GET " + merchantPath,
	"orders import":      "PUT " + merchantPath + "/orders/{order|ORDER}",
	"orders show":        "GET " + merchantPath + "/orders/{order|ORDER}",
	"payouts ls":         "GET " + merchantPath + "/payouts",
	"payouts show":       "GET " + payoutPath,
	"policy show":        "GET " + merchantPath + "/policy",
	"quota enable":       "POST " + merchantPath + "/quotas/{agent|AGENT}:enable",
	"quota set":          "PATCH " + merchantPath + "/quotas/{agent|AGENT} ({limit field|per_payout})",
	"refund correct":     "POST " + merchantPath + "/orders/{order|ORDER}/refunds:correct (reference, money)",
	"request again":      "POST " + merchantPath + "/payouts (earlier_payout_no={earlier|PAYOUT}, Idempotency-Key=NEW_KEY)",
	"resend":             "POST " + payoutPath + ":resend",
	"resend all":         "POST " + merchantPath + "/payouts:resend",
	"service open":       "PUT " + merchantPath + "/service (agreement={agreement|VERSION})",
	"service resume":     "POST " + merchantPath + "/service:resume",
	"service status":     "GET " + merchantPath + "/service",
	"show earlier":       "GET " + merchantPath + "/payouts/{earlier|PAYOUT}",
	"sms-exempt":         "PUT " + merchantPath + "/sms-exemption (max)",
	"sms-exempt set":     "PUT " + merchantPath + "/sms-exemption (max)",
	"statement ls":       "GET " + merchantPath + "/statements",
	"wallet arrears":     "GET " + merchantPath + "/wallet/arrears",
	"wallet debit":       "POST " + merchantPath + "/wallet/debits (money, reference=DISPUTE)",
	"wallet entries":     "GET " + merchantPath + "/wallet/entries",
	"wallet reverse":     "POST " + merchantPath + "/wallet/reversals (money, reference)",
	"wallet show":        "GET " + merchantPath + "/wallet",
}

// flagAside is the flag that a message gives after a field, as in "replaces (--replaces)".
var flagAside = regexp.MustCompile(` \(--[a-z-]+\)|（--[a-z-]+）`)
