package railtext

import (
	"regexp"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// connectionErrors match the errors of connection tests. The first match counts, so a specific
// pattern precedes a general one.
var connectionErrors = []struct{ message, pattern string }{
	{"rail.cause.other_ledger", `holds ledger "`},
	{"rail.cause.no_bucket", `the bucket does not exist`},
	{"rail.cause.service_account_ip", `error 40164`},
	{"rail.cause.payment_ip", `IP ?地址不允许`},
	{"rail.cause.app_secret", `check app_secret`},
	{"rail.cause.wechat_key", `merchant's private key is not`},
	{"rail.cause.wechat_signature", `SIGN_ERROR`},
	{"rail.cause.alipay_swapped", `certificate of Alipay .* is the application's own`},
	{"rail.cause.alipay_key", `does not belong to key|application's private key is not|isv\.invalid-signature`},
	{"rail.cause.alipay_permission", `isv-permissions`},
	{"rail.cause.scene", `scene .* is not one of|scene is the ID`},
	{"rail.cause.api_key", `APIv3`},
	{"rail.cause.settings", `_SCENE|PARAM_|INVALID_(PARAMETER|REQUEST)|PRODUCT_|NO_AUTH|NOT_CONFIGURE|NOT_CONNECTED`},
	{"rail.cause.recovery_key", `recovery key`},
	{"rail.cause.two", `has two rails`},
	{"rail.cause.clock", `clock differs|invalid-timestamp`},
	{"rail.cause.address", `dial |no such host|connection refused|timeout|timed out|deadline|x509: cert|\burl:|\baddress\b`},
	{"rail.cause.credentials", `unauthorized|signature|AccessDenied|\b40[13]\b|token|key|secret|cert`},
}

var patterns = sync.OnceValue(func() (all []*regexp.Regexp) {
	for _, c := range connectionErrors {
		all = append(all, regexp.MustCompile("(?i)"+c.pattern))
	}
	return all
})

// ConnectionError explains why a provider cannot be reached or connected; "" if it is not known.
// It is not for payouts, whose rails state a cause.
func ConnectionError(lang, text string) string {
	for i, pattern := range patterns() {
		if pattern.MatchString(text) {
			return texts.In(lang).Say(connectionErrors[i].message)
		}
	}
	return ""
}

var expiryWarning = regexp.MustCompile(`^(app_cert|alipay_cert) is valid only until (\S+):`)

// ExplainExpiry translates the warning that a certificate expires soon; "" for any other text.
func ExplainExpiry(lang, text string) string {
	match := expiryWarning.FindStringSubmatch(text)
	if match == nil {
		return ""
	}
	words := texts.In(lang)
	return words.Say("rail.cause.expiry", "name", words.Say("connect.set."+match[1]), "day", match[2])
}

const notSet = " is not set. "

// Lack says in English that a rail needs a setting, and why.
func Lack(setting string) string {
	return setting + notSet + texts.In("en").Say("rail.lack."+setting)
}

// ExplainLack is a text of Lack in a language, and in the terms of the console; "" for any other text.
func ExplainLack(lang, text string) string {
	setting, _, _ := strings.Cut(text, notSet)
	if _, known := texts.In(lang).Text("rail.lack." + setting); !known {
		return ""
	}
	return texts.In(lang).Say("rail.lack." + setting)
}
