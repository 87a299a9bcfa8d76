// Package railtext puts the names of rails and the errors of providers into the reader's language.
package railtext

import (
	"cmp"
	"regexp"
	"sync"

	"github.com/amends-ledger/amends/internal/format/texts"
)

// Name is what staff call a rail. A name that the operator chose stays as it is.
func Name(lang, rail string) string {
	if name, ok := texts.In(lang).Text("rail.name." + rail); ok {
		return name
	}
	return rail
}

// causes match the codes of Alipay, WeChat Pay and banks, and the errors of calls. The first match
// counts, so a specific pattern precedes a general one.
var causes = []struct{ message, pattern string }{
	{"rail.cause.expired", `OVERDUE_CLOSE`},
	{"rail.cause.cancelled", `CANCEL(LED)?$|MERCHANT_(REJECT|NOT_CONFIRM)`},
	{"rail.cause.erased", `PAYEE_FORGOTTEN`},
	{"rail.cause.funds", `NOT_ENOUGH|INSUFFICIENT_FUNDS`},
	{"rail.cause.kind", `CANT_BE_PAID|USER_TYPE|IS_INST|CANNOT_SAME`},
	{"rail.cause.payer", `PAYER_|_SEND\b|PAYMENT_(PERMISSION|TOOLS)|USER_ERROR|MONEY_PAY_CLOSED`},
	{"rail.cause.closed", `ACCOUNT_CLOSED|RELEASE_USER`},
	{"rail.cause.account", `_NOT_EX(IS|SI)T|OPENID_INVALID|INVALID_ACCOUNT|ACC_OCUPIED`},
	{"rail.cause.name", `_NOT_CORRECT|INFO_ERROR|IDENTITY_NOT_MATCH|NAME_MISMATCH`},
	{"rail.cause.settings", `_SCENE|PARAM_|INVALID_(PARAMETER|REQUEST)|PRODUCT_|NO_AUTH|NOT_CONFIGURE|isv-permissions|NOT_CONNECTED`},
	{"rail.cause.restricted", `_RECEIVE|_RECIEVE|RECEIVER_|_FROZEN|_UNRN_|LIMIT_PAYEE|REA?L_?NAME|PAYEE_\w+(STATUS_ERROR|ABNORMAL)`},
	{"rail.cause.limit", `EXCEED_LIMIT|QUOTA_EXCEED`},
	{"rail.cause.note", `REMARK_`},
	{"rail.cause.risk", `_RISK|SECURITY_CHECK`},
	{"rail.cause.recovery_key", `recovery key`},
	{"rail.cause.two", `has two rails`},
	{"rail.cause.clock", `clock differs|invalid-timestamp`},
	{"rail.cause.address", `dial |no such host|connection refused|timeout|timed out|deadline|x509: cert|\burl:|\baddress\b`},
	{"rail.cause.credentials", `unauthorized|SIGN_ERROR|signature|AccessDenied|\b40[13]\b|token|key|secret|cert`},
}

var patterns = sync.OnceValue(func() (all []*regexp.Regexp) {
	for _, c := range causes {
		all = append(all, regexp.MustCompile("(?i)"+c.pattern))
	}
	return all
})

// Cause explains a provider's code or error text; "" if it is not known.
func Cause(lang, text string) string {
	if message := messageOf(text); message != "" {
		return texts.In(lang).Say(message)
	}
	return ""
}

// PayersFault reports whether a failure is known to have nothing to do with the payee's account.
func PayersFault(code string) bool {
	switch messageOf(code) {
	case "rail.cause.funds", "rail.cause.payer", "rail.cause.settings", "rail.cause.note", "rail.cause.credentials":
		return true
	}
	return false
}

func messageOf(text string) string {
	for i, pattern := range patterns() {
		if pattern.MatchString(text) {
			return causes[i].message
		}
	}
	return ""
}

// Failure explains the code of a failed payment. An unknown code is quoted, for the provider's support.
func Failure(lang, code string) string {
	return cmp.Or(Cause(lang, code), texts.In(lang).Say("rail.cause.other", "code", code))
}
