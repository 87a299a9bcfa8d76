package pasted

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/account/checkdigit"
)

// Account is what a text surely says about an account. Whatever is in doubt is "".
type Account struct {
	Kind   string // as package rails names it, if the text states one
	Number string
	Holder string
}

const (
	amountLabels = `[运運邮郵][费費]|差[价價]|金[额額]|[补補][偿償]`

	shortestCard, longestCard = 16, 19
)

var (
	kindPrefix = regexp.MustCompile(`(?i)^(bank|alipay|wechat|wechat-auth) ?: ?`)
	kindWords  = map[string]*regexp.Regexp{
		"alipay": regexp.MustCompile(`(?i)支付[宝寶]|\b(alipay|zfb)\b`),
		"wechat": regexp.MustCompile(`(?i)微信|\b(wechat|[vw]x)\b`),
		"bank":   regexp.MustCompile(`[银銀]行|卡[号號]`),
	}

	// identifier is an address, an OpenID or an IBAN.
	identifier = regexp.MustCompile(`^([\w.@+=-]*[A-Za-z][\w.@+=-]*|[A-Za-z]{2}\d\d( \w{4})+( \w{1,3})?)$`)
	address    = regexp.MustCompile(`[A-Za-z0-9][\w.+-]*@[\w.-]+\.[A-Za-z]{2,}`)
	// gluedAddress may begin with something else.
	gluedAddress = regexp.MustCompile(`^\d+[^\d@]|[-+].*@`)
	amount       = regexp.MustCompile(`¥ ?\d{1,3}(\.\d\d?)?\b元?|\b\d{1,3}(\.\d\d?)? ?[元块塊][钱錢]?`)
	mobile       = regexp.MustCompile(`(\+86[ -]?|\b86-?|\b)1[3-9]\d(\d{8}|[ -]\d{4}[ -]\d{4})\b`)
	digitGroups  = regexp.MustCompile(`\d+([ -]+\d+)*`)
	// notAnAccount finds the signs that a number is something else, incomplete, or runs into an amount.
	// By then a semicolon stands for each amount.
	notAnAccount = regexp.MustCompile(`[单單][号號]|[订訂][单單]|快[递遞]|收[货貨]|身份[证證]|\d([A-Za-z元块塊]|\.;)|\d ?[*•●…]|[*•●…] ?\d|([A-Za-z¥]|(` + amountLabels + `):?)\d`)
	phoneLabel   = regexp.MustCompile(`(?i)[电電][话話]|手[机機]|\b(tel|phone)\b`)
)

// ReadAccount reads a typed number, "bank:NUMBER, NAME", or a customer's message such as
// "卡号：6200 0000 0000 0013 张三".
func ReadAccount(text string) (a Account) {
	text = plainSeparators(text)
	prefix := kindPrefix.FindStringSubmatch(text)
	if prefix != nil {
		a.Kind, text = strings.ToLower(prefix[1]), text[len(prefix[0]):]
	}
	for kind, words := range kindWords {
		if kind == a.Kind || !words.MatchString(address.ReplaceAllString(text, " ")) {
			continue
		}
		if a.Kind != "" {
			return Account{}
		}
		a.Kind = kind
	}
	first, _, more := strings.Cut(text, ",")
	stated := prefix != nil || !more // the first part is the number, and nothing else
	rest := text[len(first):]
	first = strings.TrimSpace(first)
	if stated && !strings.ContainsFunc(rest, unicode.IsDigit) && isOnlyANumber(first) {
		a.Number = first
	} else {
		a.Number, rest = numberIn(text, a.Kind)
	}
	if a.Number == "" {
		return a
	}
	a.Holder = holderIn(rest)
	// Nothing tells "Lin Mei" from "New York" but its place in the stated form.
	if name := latinName.FindStringSubmatch(rest); name != nil && prefix != nil {
		a.Holder = name[1]
	}
	return a
}

// plainSeparators leaves one kind of blank and one kind of dash.
func plainSeparators(text string) string {
	return strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Pd, c) || c == '−' {
			return '-'
		}
		return c
	}, strings.Join(strings.Fields(Number(text)), " "))
}

// isOnlyANumber accepts any form of account, because banks abroad group theirs in many ways.
func isOnlyANumber(text string) bool {
	text = strings.TrimPrefix(text, "+86 ")
	text = strings.TrimPrefix(text, "+")
	digits := digitGroups.FindString(text)
	if digits != text {
		startsWithCard := strings.HasPrefix(text, digits) && isCard(ungroup(digits))
		return identifier.MatchString(text) && !startsWithCard
	}
	if phone := mobile.FindString(text); phone != "" {
		return phone == text
	}
	printedCard := len(ungroup(text)) == longestCard && isCard(ungroup(text))
	return printedCard || !containsAccount(text)
}

// numberIn returns the only address, phone number or valid card of a message, and the words around it.
// The message may also have amounts with their unit and, beside a card, phone numbers.
func numberIn(message, kind string) (number, rest string) {
	take := func(pattern *regexp.Regexp) []string {
		found := pattern.FindAllString(message, -1)
		message = pattern.ReplaceAllString(message, ";")
		return found
	}
	addresses := take(address)
	take(amount)
	if notAnAccount.MatchString(message) {
		return "", ""
	}
	phones := take(mobile)
	numbers := take(digitGroups)
	alone := len(addresses)+len(phones)+len(numbers) == 1
	switch {
	case alone && addresses != nil && !gluedAddress.MatchString(addresses[0]):
		number = addresses[0]
	case alone && phones != nil && !phoneLabel.MatchString(message):
		number = phones[0]
	case len(numbers) == 1 && addresses == nil && isCard(ungroup(numbers[0])) && !containsAccount(numbers[0]):
		number = numbers[0]
	}
	looks := AccountKind(number)
	contradicted := kind != "" && kind != looks
	if looks == "" || contradicted {
		return "", ""
	}
	return number, message
}

// containsAccount reports whether some of a number's groups are an account without the others.
func containsAccount(number string) bool {
	groups := groupsOf(number)
	whole := ungroup(number)
	for i, group := range groups {
		if group != whole && len(group) >= shortestCard {
			return true
		}
		part := ""
		for _, next := range groups[i:min(len(groups), i+longestCard)] {
			part += next
			if part != whole && isCard(part) {
				return true
			}
		}
	}
	return false
}

func groupsOf(number string) []string {
	return strings.FieldsFunc(number, func(c rune) bool { return !unicode.IsDigit(c) })
}

func ungroup(number string) string { return strings.Join(groupsOf(number), "") }

func isCard(digits string) bool {
	return len(digits) >= shortestCard && len(digits) <= longestCard && checkdigit.Luhn(digits)
}
