// Package mask shortens accounts and phone numbers to what may be shown.
package mask

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// hidden stands for what is not shown. Its length tells nothing.
const hidden = "****"

// paidKinds begin a customer's account that can be paid as it is, such as bank:NUMBER, NAME.
var paidKinds = []string{"wechat", "wechat-auth", "alipay", "bank"}

// Kind says what a value is. The names are those of the vault's kinds.
type Kind string

// The kinds of value.
const (
	Customer Kind = "customer"
	Phone    Kind = "phone"
	Payee    Kind = "payee"
)

// Of shows enough of a value for somebody who knows it, and too little for
// anybody else: 138****5678 of a mobile phone, 17****50 of an account,
// l****@example.com of an address. Short values show less, very short ones
// nothing. Characters are never cut, and those that don't print are never shown.
func Of(kind Kind, value string) string {
	if kind == Payee || kind == Customer {
		if account, ok := maskAccount(kind, value); ok {
			return account
		}
	}
	if local, host, ok := strings.Cut(value, "@"); ok && kind == Customer {
		r := []rune(local)
		if i := strings.IndexFunc(host, notInHost); i >= 0 {
			host = host[:i] // a name may stand behind it
		}
		return ends(r, min(1, len(r)/2), 0) + "@" + printable([]rune(host))
	}
	r := []rune(value)
	switch {
	case kind == Phone && len(r) >= 11: // with area or country code
		return ends(r, 3, 4)
	case kind == Phone:
		return ends(r, 0, len(r)/4)
	}
	each := min(2, len(r)/4)
	if kind == Customer && each == 0 && len(r) > 1 && unicode.Is(unicode.Han, r[0]) { // most Chinese names are this short
		return ends(r, 1, 0)
	}
	return ends(r, each, each)
}

// maskAccount masks an account that can be paid, in all spellings that a rail takes for one:
// its kind, and the end of its number. A payee, which an approver has to recognize, also shows
// an Alipay login as Alipay does and the first character of the holder's name.
func maskAccount(kind Kind, value string) (masked string, ok bool) {
	of, id, ok := strings.Cut(width.Fold.String(strings.Map(seen, value)), ":")
	of = strings.TrimSpace(of)
	if !ok || kind == Customer && !slices.Contains(paidKinds, strings.ToLower(of)) {
		return "", false
	}
	id, name, _ := strings.Cut(id, ",")
	words := strings.Fields(id)
	r := []rune(strings.Join(words, ""))
	tail := r[len(r)-min(4, len(r)/4):]
	isName := func(c rune) bool { return c < '0' || c > '9' } // maybe: somebody left out the comma
	if len(words) == 1 && !strings.EqualFold(of, "bank") {
		isName = func(c rune) bool { return c > unicode.MaxASCII }
	}
	if slices.ContainsFunc(tail, isName) {
		tail = nil
	}
	masked = hidden + printable(tail)
	if kind == Payee {
		if login, ok := maskLogin(string(r)); ok && len(words) == 1 && strings.EqualFold(of, "alipay") {
			masked = login
		}
		if name := []rune(strings.TrimSpace(name)); len(name) > 1 && unicode.IsLetter(name[0]) {
			masked += ", " + string(name[0]) + "**"
		}
	}
	return printable([]rune(of)) + ":" + masked, true
}

var (
	mailLogin   = regexp.MustCompile(`^([!-?A-~]+)(@[0-9A-Za-z.-]+)$`)
	mobileLogin = regexp.MustCompile(`^(?:\+?86)?(1[0-9]{10})$`)
)

// maskLogin masks an e-mail address or a mobile number that someone logs in to Alipay with.
func maskLogin(id string) (masked string, ok bool) {
	if m := mailLogin.FindStringSubmatch(id); m != nil {
		return ends([]rune(m[1]), min(3, len(m[1])/2), 0) + m[2], true
	}
	if m := mobileLogin.FindStringSubmatch(id); m != nil {
		return Of(Phone, m[1]), true
	}
	return "", false
}

// seen leaves out characters that don't show, such as marks of byte order.
func seen(c rune) rune {
	if unicode.Is(unicode.Cf, c) {
		return -1
	}
	return c
}

// notInHost tells where the host of an address ends.
func notInHost(c rune) bool {
	return unicode.IsSpace(c) || strings.ContainsRune(",;，；、()（）<>", c)
}

func ends(r []rune, head, tail int) string {
	return printable(r[:head]) + hidden + printable(r[len(r)-tail:])
}

// printable keeps what a terminal shows and does not obey.
func printable(r []rune) string {
	return strings.Map(func(c rune) rune {
		if !unicode.IsPrint(c) {
			return '*'
		}
		return c
	}, string(r))
}
