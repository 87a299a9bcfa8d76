package cell

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// kept is how many digits of a number a spreadsheet keeps.
const kept = 15

var (
	shortened = regexp.MustCompile(`^[0-9](\.[0-9]+)?[eE]\+?[0-9]+$`)
	grouped   = regexp.MustCompile(`^[0-9]{1,3}([,. '’][0-9]{3})+([.,]0+)?$`)
	whole     = regexp.MustCompile(`^([0-9]+)\.0+$`)
)

// Reference reads what names something by digits and letters: an order, a payout, a
// payment of a rail. What a spreadsheet has damaged is a fault; see also Habits.Number,
// for what one cell alone can't tell.
func (c Cell) Reference() (string, error) {
	s, meant := c.Said()
	s = narrow(s)
	if digits(s) && (c.Kind != Number || len(s) <= kept) { // none of the damage below
		return s, nil
	}
	if err := notValue(s); err != nil {
		return "", err
	}
	if strings.ContainsFunc(s, unicode.IsControl) {
		return "", fault.New("cell.control", "text", strconv.Quote(s))
	}
	if shortened.MatchString(s) && (!meant || strings.Contains(s, ".")) {
		return "", fault.New("cell.shortened", "text", s)
	}
	if meant {
		return s, nil
	}
	if grouped.MatchString(s) {
		return "", fault.New("cell.grouped", "text", s)
	}
	if m := whole.FindStringSubmatch(s); m != nil { // 1004571.0: a number that a program read as one with decimals
		if digits, lost := zeros(m[1]); len(m[1]) > kept && !lost {
			return "", fault.New("cell.decimals", "text", s)
		} else if digits > 0 {
			return "", fault.New("cell.zeros", "text", s)
		}
		return m[1], nil
	}
	if c.Kind == Number && len(s) > kept {
		return "", fault.New("cell.zeros", "text", s)
	}
	return s, nil
}

// notValue is the fault of a cell that shows an error of a spreadsheet, or nothing but
// that the value did not fit.
func notValue(s string) error {
	if !strings.HasPrefix(s, "#") {
		return nil
	}
	switch strings.TrimRight(s, "!?") {
	case "#DIV/0", "#N/A", "#NAME", "#NULL", "#NUM", "#REF", "#VALUE", "#SPILL", "#CALC", "#GETTING_DATA":
		return fault.New("cell.error", "text", s)
	}
	if strings.Trim(s, "#") == "" {
		return fault.New("cell.narrow", "text", s)
	}
	return nil
}

// zeros is how many digits of a number stand behind those that a spreadsheet keeps, if
// all of them are zeros; lost is false for any other text.
func zeros(s string) (n int, lost bool) {
	if len(s) <= kept {
		return 0, false
	}
	for i := range len(s) {
		if s[i] < '0' || s[i] > '9' || i >= kept && s[i] != '0' {
			return 0, false
		}
	}
	return len(s) - kept, true
}
