// Package counterparty compares the other side of a bank's row with a payee. It keeps no more of
// either than a masked account shows, so what it stores needs no erasure.
package counterparty

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/internal/account/checkdigit"
	"github.com/amends-ledger/amends/internal/books/bankwords"
)

// Party is a masked account and name. Either may be missing.
type Party struct {
	head, tail  string // of the account. Only a mobile number or an e-mail address has a head
	first, last rune   // of the name
}

// A mask shows at most so many characters of an account.
const headLength, tailLength = 3, 4

var (
	address     = regexp.MustCompile(`([0-9A-Za-z._+*-]+)(@[0-9A-Za-z.-]{1,32})`)
	number      = regexp.MustCompile(`\b[A-Z]{2}[0-9]{2}(?: ?[0-9A-Z*]{4}){2,}(?: ?[0-9A-Z*]{1,3})?\b|\**[0-9](?:[ -]?[0-9*]|[xX]{2,}|[.,][0-9]+|[Ee]\+)*`)
	mobile      = regexp.MustCompile(`^(?:86)?(1[3-9][0-9])(?:[0-9]{8}|\*{3,}[0-9]{2,4})$`)
	chineseName = regexp.MustCompile(`\**\p{Han}[\p{Han}*·]*`)
	ungrouped   = strings.NewReplacer(" ", "", "-", "", "xx", "**", "XX", "**")
	plain       = strings.NewReplacer("尾号", " ", "尾號", " ", "…", "*", "...", "*", "•", "*", "×", "*", "某", "*")
)

// Parse reads an account and a name in any order, whole or masked, and what String returns. A bank's
// clearing account is nobody, since it may stand for any payee.
func Parse(text string) Party {
	p, name := read(text)
	if bankwords.Intermediary.In(name) {
		return Party{}
	}
	if p.first != 0 { // both would be all of a short name
		p.last = 0
	}
	return p
}

// OfPayee reads an account as payouts have it, such as "bank:NUMBER, NAME". Statements show other kinds
// of account by a nickname at most.
func OfPayee(account string) (p Party) {
	kind, rest, _ := strings.Cut(account, ":")
	if kind == "bank" || kind == "alipay" {
		p, _ = read(strings.Replace(rest, ",", ", ", 1))
	}
	return p
}

func read(text string) (p Party, name string) {
	text = plain.Replace(width.Fold.String(text))
	account := number.FindString(text)
	if found := address.FindStringSubmatch(text); found != nil {
		shown, _, _ := strings.Cut(strings.ToLower(found[1]), "*")
		account, p.head, p.tail = found[0], shown[:min(len(shown), headLength, len(found[1])/2)], strings.ToLower(found[2])
	} else {
		p.head, p.tail = endsOf(ungrouped.Replace(account))
	}
	text = strings.Replace(text, account, " ", 1)
	name = cmp.Or(chineseName.FindString(text), strings.TrimFunc(text, func(r rune) bool { return !unicode.IsLetter(r) }))
	letters := []rune(name)
	if len(letters) < 2 && !strings.Contains(text, name+"*") { // a placeholder, such as 无
		return p, ""
	}
	if len(letters) > 0 && unicode.IsLetter(letters[0]) {
		p.first = letters[0]
	}
	if n := len(letters); n > 0 && unicode.IsLetter(letters[n-1]) {
		p.last = letters[n-1]
	}
	return p, name
}

func endsOf(number string) (head, tail string) {
	if len(number) < tailLength || isDamaged(number) {
		return "", ""
	}
	if strings.HasPrefix(number, "2088") && len(number) != len("2088000000000000") { // Alipay's bills append the currency to a user ID
		number = strings.TrimSuffix(number, "0156")
	}
	if found := mobile.FindStringSubmatch(number); found != nil {
		head = found[1]
	}
	tail = number[strings.LastIndexAny(number, "*xX")+1:]
	return head, tail[max(len(tail)-tailLength, 0):]
}

// isDamaged recognizes placeholders, and numbers whose end a spreadsheet has rounded away.
func isDamaged(number string) bool {
	const keptDigits = 15
	switch {
	case strings.ContainsAny(number, ".,+"), strings.Trim(number, "0") == "":
		return true
	case len(number) <= keptDigits, strings.Trim(number, "0123456789") != "", strings.Trim(number[keptDigits:], "0") != "":
		return false
	}
	return len(number) > keptDigits+1 || !checkdigit.Luhn(number)
}

// String is the masked form, such as "****0152, 孙**".
func (p Party) String() string {
	var parts []string
	if p.tail != "" {
		parts = append(parts, p.head+"****"+p.tail)
	}
	if p.first != 0 {
		parts = append(parts, string(p.first)+"**")
	} else if p.last != 0 {
		parts = append(parts, "**"+string(p.last))
	}
	return strings.Join(parts, ", ")
}

// Known reports whether there is an account or a name.
func (p Party) Known() bool { return p != Party{} }

// Key is equal for parties that are the Same, and "" without an account.
func (p Party) Key() string { return p.tail[max(len(p.tail)-2, 0):] }

// Name is the party without its account.
func (p Party) Name() Party { return Party{first: p.first, last: p.last} }

// Likeness says how far two parties agree. More is closer.
type Likeness int

// The degrees of likeness.
const (
	Other    Likeness = iota // plainly somebody else
	Mixed                    // of account and name, one agrees and one differs
	Unknown                  // nothing can be compared
	Namesake                 // the names agree, and the accounts cannot be compared
	Same                     // the accounts agree, and the names do not differ
)

// Compare says whether two parties may be one.
func (p Party) Compare(q Party) Likeness {
	account, name := p.compareAccounts(q), p.compareNames(q)
	switch {
	case account == Unknown && name == Same:
		return Namesake
	case account == Unknown:
		return name
	case name == Unknown, name == account:
		return account
	}
	return Mixed
}

// compareAccounts allows for an Alipay account, which has a number, a mobile number and an address.
func (p Party) compareAccounts(q Party) Likeness {
	if p.form() == "" || p.form() != q.form() {
		return Unknown
	}
	head, tail := min(len(p.head), len(q.head)), min(len(p.tail), len(q.tail))
	switch {
	case p.head[:head] != q.head[:head], p.tail[len(p.tail)-tail:] != q.tail[len(q.tail)-tail:]:
		return Other
	case head+tail < tailLength, p.form() == "address" && head < 2: // too many share it
		return Unknown
	}
	return Same
}

func (p Party) form() string {
	switch {
	case p.tail == "":
		return ""
	case p.tail[0] == '@':
		return "address"
	case p.head != "":
		return "mobile"
	}
	return "number"
}

// compareNames knows only Chinese names. Banks reorder and transliterate others, and add titles.
func (p Party) compareNames(q Party) Likeness {
	a, b := p.first, q.first
	if a == 0 || b == 0 {
		a, b = p.last, q.last
	}
	switch {
	case !unicode.Is(unicode.Han, a), !unicode.Is(unicode.Han, b):
		return Unknown
	case a == b:
		return Same
	}
	return Other
}
