package redact

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/account/checkdigit"
)

// Mask replaces a personal value. It is shorter than any of them, so a text that was within a
// length limit stays within it.
const Mask = "****"

// Personal masks the e-mail addresses, phone numbers, account numbers and identity card numbers in
// a free text. It masks any long number that is not a date, an amount, labelled as a reference, or
// one of the identifiers in keep.
func Personal(text string, keep ...string) string {
	if !Suspect(text) {
		return text
	}
	return newScan(text, keep, false).masked()
}

// Evident is Personal for a text whose identifiers are not all known. It masks only what has the
// format or the check digit of a personal value.
func Evident(text string, keep ...string) string {
	if !Suspect(text) {
		return text
	}
	return newScan(text, keep, true).masked()
}

// Suspect reports whether a text has an @ or (at), enough digits or a label of an OpenID, and so may
// contain a personal value. It does not allocate.
func Suspect(text string) bool {
	digits := 0
	for i, c := range text {
		switch {
		case c == '@' || c == '＠':
			return true
		case c == ')' || c == ']' || c == '}' || c == '）':
			if i > len("(at") && strings.EqualFold(text[i-len("at"):i], "at") {
				return true
			}
		case c >= '\u3000' && c <= '\u9fff': // Chinese text, which spares the Unicode tables
		case Digit(c) >= 0:
			if digits++; digits == minLabelledDigits {
				return true
			}
		}
	}
	return len(text) > openIDLength && (strings.Contains(text, "wechat:") || strings.Contains(text, "penid") || strings.Contains(text, "penID"))
}

const openIDLength = 28

// Placeholders in scan.flat.
const (
	foreign = '~' // a character outside ASCII
	settled = '#' // part of something that is already masked, or must stay
)

// scan searches one text. flat has one lower-case ASCII byte for each visible character.
type scan struct {
	text     string
	flat     []byte
	offsets  []int // in text, of each byte of flat and of its end
	evident  bool  // see Evident
	findings [][2]int
}

func newScan(text string, keep []string, evident bool) *scan {
	s := &scan{text: text, evident: evident}
	for i, c := range text {
		switch c = fold(c); {
		case unicode.Is(unicode.Cf, c):
			continue
		case unicode.IsSpace(c):
			c = ' '
		case unicode.Is(unicode.Pd, c) || c == '−':
			c = '-'
		case c >= utf8.RuneSelf:
			c = foreign
		}
		s.flat, s.offsets = append(s.flat, byte(c)), append(s.offsets, i)
	}
	s.offsets = append(s.offsets, len(text))
	s.findAddresses()
	for _, id := range keep {
		s.keep(strings.ToLower(id))
	}
	s.findCodes()
	s.findNumbers()
	return s
}

// at is the byte of flat at i, or 0 outside it.
func (s *scan) at(i int) byte {
	if i < 0 || i >= len(s.flat) {
		return 0
	}
	return s.flat[i]
}

func (s *scan) settle(from, to int) {
	for i := from; i < to; i++ {
		s.flat[i] = settled
	}
}

func (s *scan) mask(from, to int) {
	s.settle(from, to)
	s.findings = append(s.findings, [2]int{s.offsets[from], s.offsets[to]})
}

func (s *scan) masked() string {
	if len(s.findings) == 0 {
		return s.text
	}
	slices.SortFunc(s.findings, func(a, b [2]int) int { return a[0] - b[0] })
	var out strings.Builder
	written := 0
	for _, f := range s.findings {
		out.WriteString(s.text[written:f[0]])
		out.WriteString(Mask)
		written = f[1]
	}
	out.WriteString(s.text[written:])
	return out.String()
}

// keep protects an identifier. A short one could be a group of a phone number, and needs no protection.
func (s *scan) keep(id string) {
	if len(id) < minDigits {
		return
	}
	for from := 0; ; from++ {
		i := strings.Index(string(s.flat[from:]), id)
		if i < 0 {
			return
		}
		if from += i; !isDigit(s.at(from-1)) && !isDigit(s.at(from+len(id))) {
			s.settle(from, from+len(id))
		}
	}
}

const (
	mailbox   = `[a-z0-9._%+'-]+`
	mailboxAt = mailbox + `(?:@| ?[(\[{]at[)\]}] ?)`
)

// mailAddress also matches an address with (at) or (dot), or with a mistyped dot before a common domain.
var mailAddress = regexp.MustCompile(`(?:` + mailbox + ` ?)?@ ?(?:[a-z0-9-]+\.)+[a-z]{2,}|` +
	mailboxAt + `(?:[a-z0-9-]+(?:\.| ?[(\[{]dot[)\]}] ?))+[a-z]{2,}|` +
	mailboxAt + `[a-z0-9-]+[,` + string(foreign) + `](?:com|net|org|edu|cn)\b`)

// maxForeignName is the length of a Chinese name. Such a mailbox has no space that separates it
// from the sentence before it.
const maxForeignName = 4

func (s *scan) findAddresses() {
	for _, m := range mailAddress.FindAllIndex(s.flat, -1) {
		from := m[0]
		for s.flat[m[0]] == '@' && m[0]-from < maxForeignName && s.at(from-1) == foreign {
			from--
		}
		for s.at(from-1) == foreign && unicode.Is(unicode.Latin, s.runeAt(from-1)) || isLetter(s.at(from-1)) { // josé.luis@
			from--
		}
		if s.flat[from] != '@' {
			s.mask(from, m[1])
		}
	}
}

func (s *scan) runeAt(i int) rune {
	c, _ := utf8.DecodeRuneInString(s.text[s.offsets[i]:])
	return c
}

var (
	iban = regexp.MustCompile(`\b[a-z]{2}\d\d(?:[ -]?[a-z0-9]{4}){2,7}(?:[ -]?[a-z0-9]{1,3})?\b`)
	// A WeChat OpenID behind its label, and the identity card number of Taiwan.
	labelledCode = regexp.MustCompile(`(?:wechat|openid)[:= ]{1,2}(o[a-z0-9_-]{27})|\b([a-z][12]\d{8})\b`)
)

// findCodes masks the values that mix letters and digits.
func (s *scan) findCodes() {
	for _, m := range iban.FindAllIndex(s.flat, -1) {
		for to := m[1]; to > m[0]; to-- { // the pattern may have taken the next word too
			if !isAlphanumeric(s.at(to)) && validIBAN(s.flat[m[0]:to]) {
				for !isAlphanumeric(s.flat[to-1]) {
					to--
				}
				s.mask(m[0], to)
				break
			}
		}
	}
	for _, m := range labelledCode.FindAllSubmatchIndex(s.flat, -1) {
		s.mask(max(m[2], m[4]), m[1])
	}
}

// validIBAN applies the check of ISO 13616.
func validIBAN(code []byte) bool {
	const shortest = 15
	return len(code) >= shortest && checkdigit.Mod97(string(code))
}

func isDigit(c byte) bool        { return c >= '0' && c <= '9' }
func isLetter(c byte) bool       { return c >= 'a' && c <= 'z' }
func isAlphanumeric(c byte) bool { return isDigit(c) || isLetter(c) }
