package statementfile

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/width"

	"github.com/amends-ledger/amends/domain"
)

// payoutNoLength is that of every number that domain.IsPayoutNo accepts.
const payoutNoLength = 21

// candidate is a text with the form of a payout number, found among other text.
type candidate struct {
	no string
	// doubtful is true if another reference or some words could have this form by accident. It
	// then counts only if the ledger has such a payout.
	doubtful bool
}

var (
	// Banks run the SEPA tags of a remittance text, and some labels, into the number.
	tagAfter    = regexp.MustCompile(`^(?:[A-Z]{4}\+|(?:[EKM]REF|SVWZ|IBAN|BIC|CRED):)`)
	labelBefore = regexp.MustCompile(`(?:^|[^0-9A-Za-z])(?:[EKM]?REF|SVWZ|NONREF|NOTPROVIDED)$`)
	// serialNumber matches the date or counter of an order number. Payout numbers are random:
	// about one in 100,000 matches.
	serialNumber = regexp.MustCompile(`20[0-9]{2}(?:0[1-9]|1[0-2])[0-3][0-9]|[0-9]{12}`)
	// randomMix matches nearly all payout numbers, and few words that a number follows.
	randomMix = regexp.MustCompile(`[0-9][A-Z]+[0-9]+[A-Z]`)
)

// candidates finds whole payout numbers in a text. A number may be in any letter case or
// character width and interrupted by blanks, line breaks and hyphens, but it must not be a part
// of a longer reference.
func candidates(text string) (all []candidate) {
	if !strings.ContainsAny(text, "PpＰｐ") {
		return nil
	}
	text = width.Fold.String(text)
	for i := range len(text) {
		if text[i] != 'P' && text[i] != 'p' || !startsNumber(text, i) {
			continue
		}
		no, gaps, end := readNumber(text, i)
		if !domain.IsPayoutNo(no) {
			continue
		}
		if longer := end + len("R2"); longer <= len(text) && IsReference(no+strings.ToUpper(text[end:longer])) && endsNumber(text, longer) {
			no += strings.ToUpper(text[end:longer])
		} else if !endsNumber(text, end) {
			continue
		}
		wrapped := (gaps == "\n" || gaps == "\r\n") && randomMix.MatchString(no)
		all = append(all, candidate{no, gaps != "" && !wrapped || serialNumber.MatchString(no)})
	}
	return all
}

// IsReference reports whether a text has the form of a payout number, or of the reference of a
// transfer to a corrected account.
func IsReference(text string) bool {
	no, _ := domain.ParseReference(text)
	return domain.IsPayoutNo(no)
}

// readNumber reads as many letters and digits as a payout number has, and the gaps between them.
func readNumber(text string, start int) (no, gaps string, end int) {
	var number, skipped []byte
	for end = start; end < len(text) && len(number) < payoutNoLength; {
		r, size := utf8.DecodeRuneInString(text[end:])
		switch {
		case isAlphanumeric(text[end]):
			number = append(number, text[end])
		case unicode.IsSpace(r) || r == '-' || unicode.Is(unicode.Cf, r):
			skipped = utf8.AppendRune(skipped, r)
		default:
			return "", "", end
		}
		end += size
	}
	return strings.ToUpper(string(number)), string(skipped), end
}

// startsNumber reports whether a reference can begin at i, also directly after a word in lower case.
func startsNumber(text string, i int) bool {
	const longestLabel = len(" NOTPROVIDED")
	return i == 0 || !isAlphanumeric(text[i-1]) ||
		text[i] == 'P' && (isLower(text[i-1]) || text[i-1] > '9' && labelBefore.MatchString(text[max(0, i-longestLabel):i]))
}

// endsNumber reports whether a reference can end before i, also directly before a word.
func endsNumber(text string, i int) bool {
	if i == len(text) || !isAlphanumeric(text[i]) || tagAfter.MatchString(text[i:]) {
		return true
	}
	word := isLower(text[i]) || text[i] > '9' && i+1 < len(text) && isLower(text[i+1])
	return word && !strings.ContainsFunc(text[i-payoutNoLength:i], unicode.IsLower)
}

func isLower(c byte) bool { return 'a' <= c && c <= 'z' }

func isAlphanumeric(c byte) bool { return '0' <= c && c <= '9' || 'A' <= c && c <= 'Z' || isLower(c) }

// allText joins a row's cells, so that a number is found that continues in the next column.
func (r Row) allText() string {
	var all strings.Builder
	for _, c := range r.Cells {
		all.WriteString(c.Text)
		all.WriteByte('\t')
	}
	return all.String()
}

// saleKind matches the transaction types of money from customers.
var saleKind = regexp.MustCompile(`(?i)^(?:交易|交易付款|在线支付|charge|payment)$`)

// payoutOf is the number of the payout that a row of an account statement is about, "" if none.
// Numbers for which that depends on the ledger are added to b.unsure.
func (b *Statement) payoutOf(r Row, incoming bool) string {
	found := candidates(r.allText())
	if len(found) > 1 { // the reference column goes first
		found = append(candidates(r.Cell("reference").Text), found...)
	}
	sale := len(found) > 0 && incoming && saleKind.MatchString(r.Text("kind"))
	unknown := ""
	for _, c := range found {
		if _, ok := b.known[c.no]; ok {
			return c.no
		}
		if c.doubtful || sale || c.no != found[0].no {
			b.unsure[c.no], b.unsure[found[0].no] = true, true
		}
		if unknown == "" && !c.doubtful && !sale {
			unknown = c.no
		}
	}
	return unknown
}
