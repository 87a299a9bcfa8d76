package xlsx

import (
	"math"
	"regexp"
	"strconv"
	"strings"
)

// format is what a number format makes of a number.
type format struct {
	date     bool
	digits   int // that are shown at least: 0017 is 17 in the format 0000
	sections []section
}

// section is the part of a format that shows some of the numbers.
type section struct {
	compares string // the operator of a condition such as [>=10000], or ""
	bound    float64
	unit     string
	rounds   bool // false for General and for text
	decimals int
	shift    int // the shown number is the stored one times ten to this power
}

// builtInFormat returns a format that workbooks name by its number alone (ECMA-376, 18.8.30).
func builtInFormat(id int) format {
	switch id {
	case 1, 3, 5, 6, 37, 38, 41, 42:
		return formatOf("#,##0")
	case 2, 4, 7, 8, 39, 40, 43, 44:
		return formatOf("0.00")
	case 9:
		return formatOf("0%")
	case 10:
		return formatOf("0.00%")
	}
	isEastAsianDate := 27 <= id && id <= 36 || 50 <= id && id <= 58
	return format{date: 14 <= id && id <= 22 || 45 <= id && id <= 47 || isEastAsianDate}
}

var (
	formatToken = regexp.MustCompile(`(?is)"[^"]*"|\[[^\]]*\]|[\\!_*].|general|g/通用格式|e[+-]|.`)
	condition   = regexp.MustCompile(`^\[(<>|[<>]=?|=) *(-?[0-9.]+)\]$`)
	timeToken   = regexp.MustCompile(`(?i)^([ymdhs]|\[[hms]+\])$`)
)

// maxFormat is the longest code that a spreadsheet accepts, in bytes of Chinese text.
const maxFormat = 3 * 255

func formatOf(code string) (f format) {
	code = code[:min(len(code), maxFormat)]
	if first, _, _ := strings.Cut(code, ";"); strings.Trim(first, "0") == "" {
		f.digits = len(first)
	}
	var tokens []string
	for _, token := range append(formatToken.FindAllString(code, -1), ";") {
		if timeToken.MatchString(token) && len(f.sections) == 0 {
			return format{date: true}
		}
		if token != ";" {
			tokens = append(tokens, token)
			continue
		}
		f.sections, tokens = append(f.sections, sectionOf(tokens)), nil
	}
	return f
}

func sectionOf(tokens []string) (s section) {
	behindPoint, isExact := false, false
	commas := 0  // behind the last digit; each divides by a thousand
	behind := -1 // digits behind a literal point, with which 0\.0000 shows tens of thousands
	for _, token := range tokens {
		switch lower := strings.ToLower(token); {
		case token == "0", token == "#", token == "?":
			s.rounds, commas = true, 0
			if behindPoint {
				s.decimals++
			} else if behind >= 0 {
				behind++
			}
		case token == ".":
			behindPoint = true
		case token == ",":
			commas++
		case token == "%":
			s.unit, s.shift = s.unit+token, s.shift+2
		case token == "/", token == "@", lower == "e+", lower == "e-", lower == "general", lower == "g/通用格式":
			isExact = true // or at least it shows no other amount
		case token[0] == '_', token[0] == '*': // padding
		case strings.HasPrefix(token, "[$"):
			sign, _, _ := strings.Cut(strings.Trim(token[2:], "]"), "-")
			s.unit += sign
		case token[0] == '[':
			if p := condition.FindStringSubmatch(token); p != nil {
				s.compares = p[1]
				s.bound, _ = strconv.ParseFloat(p[2], 64)
			}
		case strings.Trim(token, `"\!`) == ".":
			behind = 0
		default:
			s.unit += strings.Trim(token, `"\! ()+-`)
		}
	}
	s.rounds = s.rounds && !isExact
	s.decimals += max(behind, 0)
	s.shift -= 3*commas + max(behind, 0)
	return s
}

// sectionFor returns the section that shows a number.
func (f format) sectionFor(v float64) section {
	if len(f.sections) == 0 {
		return section{}
	}
	if f.sections[0].compares == "" {
		if v < 0 && len(f.sections) > 1 {
			return f.sections[1]
		}
		return f.sections[0]
	}
	for _, s := range f.sections {
		if s.takes(v) {
			return s
		}
	}
	return section{}
}

func (s section) takes(v float64) bool {
	switch {
	case s.compares == "":
		return true
	case v < s.bound:
		return strings.Contains(s.compares, "<")
	case v > s.bound:
		return strings.Contains(s.compares, ">")
	}
	return strings.Contains(s.compares, "=")
}

// shown returns the number that people see, or "" if it is the stored one.
func (s section) shown(v float64) string {
	if !s.rounds {
		return ""
	}
	// Spreadsheets round a decimal half up, although 4.905 is stored as a little less.
	steps, _ := strconv.ParseFloat(strconv.FormatFloat(v*math.Pow10(s.shift+s.decimals), 'g', 15, 64), 64)
	seen := math.Round(steps) / math.Pow10(s.decimals)
	const noise = 1e-8 // of a subtraction of amounts up to ten million
	if math.Abs(seen-v) <= noise {
		return ""
	}
	return strconv.FormatFloat(seen, 'f', s.decimals, 64)
}
