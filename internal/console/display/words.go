package display

import (
	"cmp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// unverified reports whether a check got no result. It fails no test, but has not passed either.
func unverified(f types.RailTrial) bool {
	starts := func(prefix string) bool { return strings.HasPrefix(f.Tell, prefix) }
	return f.What == "not tested" || starts("unknown: ") || starts("not verified") || starts("the provider does not report")
}

// trialNames tell apart the checks of one rail that would otherwise share a name.
var trialNames = map[string]string{
	"merchant's key": "test.what.merchant",
	"WeChat's key":   "test.what.wechat_key",
	"order settings": "test.what.transfer",
	"claim page":     "connect.kind.claims",
	"app_cert":       "connect.set.app_cert",
	"alipay_cert":    "connect.set.alipay_cert",
}

// trialName is the message that names a part of a connection's test.
func trialName(what string) string {
	if name, ok := trialNames[what]; ok {
		return name
	}
	if strings.Contains(what, "key") || strings.Contains(what, "cert") {
		what = "keys"
	}
	if name := "test.what." + what[strings.LastIndex(what, " ")+1:]; HasText(name) {
		return name
	}
	return "test.what"
}

// troubleText explains a provider's error on a Chinese page.
func troubleText(lang explain.Lang, text string) string {
	if StartsInChinese(text) { // an SMS failure is translated already
		return text
	}
	return cmp.Or(railtext.ConnectionError(string(lang), text), Say(lang, "test.unknown"))
}

// StartsInChinese reports whether a text begins with a Han character.
func StartsInChinese(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return unicode.Is(unicode.Han, first)
}

// orderTail names a long order number by its last digits, as staff and customers do.
func orderTail(lang explain.Lang, no string) string {
	const digits, short = 4, 12
	characters := []rune(no)
	if len(characters) <= short {
		return no
	}
	return Say(lang, "parts.order_tail", "digits", string(characters[len(characters)-digits:]))
}

// ownKindText stands in for a missing message about a kind of account that an embedding program's
// rail declares. Any other key is returned as it is.
func ownKindText(lang explain.Lang, key string) string {
	at := strings.LastIndex(key, ".") + 1
	switch key[:at] {
	case "account.kind.", "pay.payee.kind.":
		return key[at:]
	case "pay.payee.wrong.":
		return Say(lang, "problem.wrong.value")
	}
	texts.OnMissing(key)
	return key
}

// AccountText shows an account with its kind in words.
func AccountText(lang explain.Lang, payee string) string { return explain.Account(lang, payee) }

// ReasonLabel prefers the everyday word for a built-in reason to the label that exports must keep.
func ReasonLabel(lang explain.Lang, code, policyLabel string) string {
	label := explain.ReasonLabel(lang, code, policyLabel)
	if short, ok := texts.In(string(lang)).Text("short.label.reason." + code); ok && strings.EqualFold(label, explain.Label(lang, explain.Reason, code)) {
		label = short
	}
	return Capital(lang, label)
}

// IsErased recognizes the pseudonym that the API returns in place of an erased customer's masked account.
func IsErased(account string) bool {
	return strings.HasPrefix(account, "cu_") && !strings.Contains(account, "*")
}

// CustomerText is a customer's masked account as a page shows it.
func CustomerText(lang explain.Lang, account string) string {
	if IsErased(account) {
		return Say(lang, "records.customer.erased")
	}
	return account
}

// Capital is a word that stands alone, with a capital where the language has them.
func Capital(lang explain.Lang, word string) string {
	if lang != explain.English || word == "" {
		return word
	}
	first, size := utf8.DecodeRuneInString(word)
	return string(unicode.ToUpper(first)) + word[size:]
}

// StateLabel is a payout's state as pages name it.
func StateLabel(lang explain.Lang, code string) string {
	short, _ := texts.In(string(lang)).Text("short.label.state." + code) // exports must keep their label
	return cmp.Or(short, Capital(lang, explain.Label(lang, "state", code)))
}

// Megabytes is a limit on files, as phones and file managers write it.
func Megabytes(bytes int) string { return strconv.Itoa(bytes>>20) + " MB" }

// duration is in hours if those are whole.
func duration(lang explain.Lang, minutes int) string {
	if minutes%60 == 0 {
		return Say(lang, "unit.hours", "n", minutes/60)
	}
	return Say(lang, "unit.minutes", "n", minutes)
}

// Say is a message in a language.
func Say(lang explain.Lang, name string, pairs ...any) string {
	words := texts.In(string(lang))
	if _, ok := words.Text(name); ok {
		return words.Say(name, pairs...)
	}
	return ownKindText(lang, name)
}

// HasText reports whether there is a message of that name.
func HasText(name string) bool {
	_, ok := texts.In("en").Text(name)
	return ok
}
