package redact

import (
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/internal/account/checkdigit"
)

const (
	minLabelledDigits = 6  // of a number behind a word such as "account"
	minDigits         = 8  // of any other: a local phone number
	maxDigits         = 19 // of a card; longer numbers are providers' transaction IDs
	maxSeparators     = 3  // between two groups, as in "(020) - 79"
	maxLabelBytes     = 48
)

var (
	// harmless matches UUIDs, hashes, payout numbers, dates, times and amounts.
	harmless = regexp.MustCompile(`[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{32,}\b|\bp[0-9a-hjkmnp-tv-z]{20}\b|` +
		`(?:19|20)\d\d[-/.][01]?\d[-/.][0-3]?\d|\b[0-3]?\d[-/.][0-3]?\d[-/.](?:19|20)\d\d|\d\d?:\d\d(?::\d\d(?:\.\d+)?)?|` +
		`\b\d{1,3}(?:,\d{3})+(?:\.\d\d?)?|\d{1,10}\.\d\d?`)
	compactDates = regexp.MustCompile(`^(?:20\d\d(?:0[1-9]|1[0-2])[0-3]\d){1,2}$|^20\d\d(?:0[1-9]|1[0-2])[0-3]\d[0-2]\d[0-5]\d(?:[0-5]\d)?$|^20\d\d20\d\d$`)

	mobile       = regexp.MustCompile(`^(?:(?:00)?86)?1[3-9]\d{9}$`)
	identityCard = regexp.MustCompile(`^[1-8]\d{5}(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d{4}[\dx]$`)
	chineseCard  = regexp.MustCompile(`^(?:62\d{14,17}|2088\d{12})$`) // UnionPay, and Alipay's user IDs
	landline     = regexp.MustCompile(`^0[1-9]\d{8,10}$`)
	// brandedCard has the prefixes and lengths of Visa, Mastercard, American Express, JCB and Discover.
	brandedCard   = regexp.MustCompile(`^(?:4\d{15}|(?:5[1-5]|2[2-7]|35|6[05])\d{14}|3[47]\d{13})$`)
	americanPhone = regexp.MustCompile(`^(?:1[-. ])?[2-9]\d\d(?:[-./]|\) ?)[2-9]\d\d[-./]\d{4}$`)
	slashed       = regexp.MustCompile(`\d{3,}(?: ?/ ?\d{3,})+`)

	carrierLabel   = label(`sf|yt|yto|zto|sto|yd|jt|jd[a-z]{0,2}|lp|dpk|ems|dhl|ups|usps|fedex`, `快递|快遞`)
	personalLabel  = label(`account|acct|a/c|card|bank|iban|phone|mobile|tel|qq|(?:phone|mobile)(?: number)? (?:for|on|of) (?:this|that|the|my) [a-z]+(?: is)?`, `卡|[账帐賬帳][号户號戶]|电话|電話|手机|手機|座机|身份证|身分證`)
	referenceLabel = label(`order|serial|ref|reference|tracking|ticket|invoice|statement|transaction|receipt|case|cny|rmb|usd`, `[单單]|流水|发票|發票|凭证|憑證|[¥￥$]`)
)

// label matches a text that ends with one of some English or Chinese words.
func label(english, chinese string) *regexp.Regexp {
	return regexp.MustCompile(`(?i)(?:\b(?:` + english + `)(?: (?:no|number|id))?|(?:` + chinese + `)(?:[编編]?[号號][码碼]?)?[是为為]?)[\s:：#.=]*$`)
}

// group is a run of digits in scan.flat.
type group struct{ from, to int }

// findNumbers masks phone, account and card numbers, which may be written in groups.
func (s *scan) findNumbers() {
	for _, m := range harmless.FindAllIndex(s.flat, -1) {
		if !s.continues(m[0]-1, -1) && !s.continues(m[1], 1) {
			s.settle(m[0], m[1])
		}
	}
	s.findSlashed()
	var chain []group
	for i := 0; i < len(s.flat); i++ {
		if !isDigit(s.flat[i]) {
			continue
		}
		g := group{i, i}
		for isDigit(s.at(g.to)) {
			g.to++
		}
		if s.at(g.to) == 'x' && !isAlphanumeric(s.at(g.to+1)) && s.endsIdentityCard(chain, g) {
			g.to++
		}
		if n := len(chain); n > 0 && !separates(s.flat[chain[n-1].to:g.from]) {
			s.maskChain(chain)
			chain = chain[:0]
		}
		chain, i = append(chain, g), g.to-1
	}
	s.maskChain(chain)
}

// findSlashed masks numbers that are grouped by slashes. A slash more often separates the items of
// a list, so the number must have a personal format or label.
func (s *scan) findSlashed() {
	for _, m := range slashed.FindAllIndex(s.flat, -1) {
		whole, text := []group{{m[0], m[1]}}, string(s.flat[m[0]:m[1]])
		digits := strings.NewReplacer("/", "", " ", "").Replace(text)
		evident := mobile.MatchString(digits) || chineseCard.MatchString(digits) || isBrandedCard(digits)
		phone := landline.MatchString(digits) || americanPhone.MatchString(text) && !strings.HasSuffix(text, "00") // not 200/500/1000
		if evident || !s.evident && (s.labelled(whole, personalLabel) || phone && !s.labelled(whole, referenceLabel)) {
			s.maskGroups(whole)
		}
	}
}

func isBrandedCard(digits string) bool {
	return brandedCard.MatchString(digits) && checkdigit.Luhn(digits)
}

// continues reports whether a number goes on at i, in a direction: then a match is only part of it.
func (s *scan) continues(i, step int) bool {
	return isDigit(s.at(i)) || s.at(i) == '.' && isDigit(s.at(i+step))
}

func separates(between []byte) bool {
	return len(between) <= maxSeparators && strings.Trim(string(between), " -.()") == ""
}

// endsIdentityCard reports whether an X behind g is a check digit, as in "110105 19491231 002X".
func (s *scan) endsIdentityCard(chain []group, g group) bool {
	digits := s.digits([]group{g}) + "x"
	for i := len(chain) - 1; i >= 0 && len(digits) < maxDigits-1; i-- {
		digits = s.digits(chain[i:i+1]) + digits
	}
	return identityCard.MatchString(digits)
}

func (s *scan) digits(groups []group) string {
	var all []byte
	for _, g := range groups {
		all = append(all, s.flat[g.from:g.to]...)
	}
	return string(all)
}

// maskChain masks the evident numbers among adjacent groups, and then judges what is between them.
func (s *scan) maskChain(chain []group) {
	rest := 0
	for i := 0; i < len(chain); {
		n := s.evidentPrefix(chain[i:])
		if n == 0 {
			i++
			continue
		}
		s.maskIfLikely(chain[rest:i])
		s.maskGroups(chain[i : i+n])
		i, rest = i+n, i+n
	}
	s.maskIfLikely(chain[rest:])
}

// evidentPrefix is the largest number of leading groups that form a personal value, or 0.
func (s *scan) evidentPrefix(groups []group) int {
	plus := s.at(groups[0].from-1) == '+'
	for n := min(len(groups), maxDigits); n > 0; n-- {
		digits := s.digits(groups[:n])
		switch size := len(digits); {
		case size < minDigits || size > maxDigits:
		case plus && size <= 15, mobile.MatchString(digits), identityCard.MatchString(digits), chineseCard.MatchString(digits):
			return n
		case n < len(groups) || s.labelled(groups, referenceLabel): // the rest match by chance too often
		case s.inWord(groups):
			if isBrandedCard(digits) && !s.labelled(groups, carrierLabel) {
				return n
			}
		case landline.MatchString(digits), size >= 15 && digits[0] >= '3' && digits[0] <= '6' && checkdigit.Luhn(digits):
			return n
		}
	}
	return 0
}

func (s *scan) maskIfLikely(groups []group) {
	if len(groups) == 0 || s.evident {
		return
	}
	digits := s.digits(groups)
	switch size := len(digits); {
	case size < minLabelledDigits || compactDates.MatchString(digits):
	case s.labelled(groups, personalLabel), americanPhone.Match(s.flat[groups[0].from:groups[len(groups)-1].to]):
		s.maskGroups(groups)
	case size < minDigits || size > maxDigits && len(groups) == 1 || s.inWord(groups) || s.labelled(groups, referenceLabel):
	case size*2 < len(groups)*5: // a list of small numbers, such as sizes
	case strings.HasPrefix(strings.TrimSpace(s.text[s.offsets[groups[len(groups)-1].to]:]), "元"):
	default:
		s.maskGroups(groups)
	}
}

// inWord reports whether a number is part of a code, such as the tracking number SF1234567890123.
func (s *scan) inWord(groups []group) bool {
	g := groups[0]
	return len(groups) == 1 && (isLetter(s.at(g.from-1)) || isLetter(s.at(g.to)))
}

func (s *scan) labelled(groups []group, by *regexp.Regexp) bool {
	end := s.offsets[groups[0].from]
	return by.MatchString(s.text[max(0, end-maxLabelBytes):end])
}

func (s *scan) maskGroups(groups []group) {
	from := groups[0].from
	if s.at(from-1) == '+' {
		from--
	}
	if s.at(from-1) == '(' && len(groups) > 1 && s.at(groups[0].to) == ')' {
		from--
	}
	s.mask(from, groups[len(groups)-1].to)
}
