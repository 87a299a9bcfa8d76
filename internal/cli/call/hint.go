package call

import (
	"strings"

	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// Hint is a command to type next, with the ledger and the merchant of this one.
func (c *Call) Hint(parts ...string) string {
	line := "amends " + strings.Join(parts, " ")
	isImplied := c.server != nil && c.Merchant == c.server.Merchant
	scope := ScopeOf(strings.Join(parts, " "))
	isDecision := scope == OfShops || strings.HasPrefix(line, "amends recover") // there, a selected merchant would be a guess
	takesMerchant := scope != OfLedger && scope != AcrossShops
	if c.Merchant != "" && !isImplied && takesMerchant && (!isDecision || c.Given("merchant")) {
		line += " --merchant " + problem.Quoted(c.Merchant)
	}
	if c.server != nil && c.Given("context") {
		line += " --context " + problem.Quoted(c.Context)
	}
	if c.Home != "" {
		line += " --home " + problem.Quoted(c.Home)
	}
	return line
}

// ReportLanguage is the language of sentences that are also fields of JSON or CSV, where they stay English.
func (c *Call) ReportLanguage() string {
	if c.Format != print.AsTable {
		return "en"
	}
	return c.Language
}
