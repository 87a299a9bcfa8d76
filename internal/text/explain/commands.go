package explain

import (
	"maps"
	"slices"
	"strings"
)

// commands are what remedies tell people to type, by what they do. They are the
// same in every language. A word in capitals stands for what is not known.
var commands = map[string]string{
	"agent add":          "amends agent add {agent|AGENT} --phone PHONE --merchant {merchant|MERCHANT}",
	"agent grant":        "amends agent grant {agent|AGENT} --merchant {merchant|MERCHANT}",
	"agent ls":           "amends agent ls --merchant {merchant|MERCHANT}",
	"approve":            "amends approve {payout|PAYOUT}",
	"approve platform":   "amends approve {payout|PAYOUT} --as platform",
	"breaks ls":          "amends breaks ls --merchant {merchant|MERCHANT}",
	"findings ls":        "amends findings ls --merchant {merchant|MERCHANT}",
	"merchant invite":    "amends merchant invite --merchant {merchant|MERCHANT}",
	"merchant profile":   "amends merchant profile {merchant|MERCHANT} --FIELD VALUE",
	"merchant register":  "amends merchant register {merchant|MERCHANT} --phone PHONE --policy POLICY",
	"merchant reinstate": "amends merchant reinstate --merchant {merchant|MERCHANT}",
	"merchant show":      "amends merchant show --merchant {merchant|MERCHANT}",
	"orders import":      "amends orders import FILE",
	"orders show":        "amends orders show {order|ORDER}",
	"payouts ls":         "amends payouts ls --merchant {merchant|MERCHANT}",
	"payouts show":       "amends payouts show {payout|PAYOUT}",
	"policy show":        "amends policy show --merchant {merchant|MERCHANT}",
	"quota enable":       "amends quota enable {agent|AGENT} --merchant {merchant|MERCHANT}",
	"quota set":          "amends quota set {agent|AGENT} {limit flag|--per-payout} {limit value|AMOUNT} --merchant {merchant|MERCHANT}",
	"request again":      "amends request --order {order|ORDER} --amount AMOUNT --reason REASON --earlier {earlier|PAYOUT} --as ACTOR --merchant {merchant|MERCHANT}",
	"resend":             "amends resend {payout|PAYOUT}",
	"resend all":         "amends resend --all --merchant {merchant|MERCHANT}",
	"service open":       "amends service open --agreement {agreement|VERSION} --merchant {merchant|MERCHANT}",
	"service resume":     "amends service resume --merchant {merchant|MERCHANT}",
	"service status":     "amends service status --merchant {merchant|MERCHANT}",
	"show earlier":       "amends payouts show {earlier|PAYOUT}",
	"sms-exempt":         "amends sms-exempt set AMOUNT --merchant {merchant|MERCHANT}",
	"sms-exempt set":     "amends sms-exempt set {limit|AMOUNT} --merchant {merchant|MERCHANT}",
	"statement ls":       "amends statement ls --merchant {merchant|MERCHANT}",
	"wallet arrears":     "amends wallet arrears --merchant {merchant|MERCHANT}",
	"refund correct":     "amends refund correct --order {order|ORDER} --reference REFERENCE --amount AMOUNT --merchant {merchant|MERCHANT}",
	"wallet debit":       "amends wallet debit AMOUNT --reference DISPUTE --merchant {merchant|MERCHANT}",
	"disputes reply":     "amends disputes reply {payout|PAYOUT} --text TEXT",
	"wallet entries":     "amends wallet entries --merchant {merchant|MERCHANT}",
	"wallet reverse":     "amends wallet reverse AMOUNT --reference REFERENCE --merchant {merchant|MERCHANT}",
	"wallet show":        "amends wallet show --merchant {merchant|MERCHANT}",
}

// Commands lists every command line that a remedy can name, with words in capitals
// for what it is about: a test of the command line tries whether each is understood.
func Commands() []string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(commands)) {
		all = append(all, in(English).Fill(commands[name], func(string) string { return "" }))
	}
	return all
}

// quotaFlags are the flag of amends quota set for each limit other than the per-payout one, and a
// placeholder for its value.
var quotaFlags = map[string][2]string{
	"daily_amount": {"--daily", "AMOUNT"}, "daily_count": {"--daily-count", "COUNT"}, "monthly_amount": {"--monthly", "AMOUNT"},
}

// shellSafe are the characters that no shell takes for something else.
const shellSafe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:@%+,"

// shell is a word as it is typed: in single quotes where it has to be.
func shell(word string) string {
	if word == "" || strings.Trim(word, shellSafe) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
