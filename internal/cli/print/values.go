package print

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Number is a number as people and scripts read it.
func Number(n int64) string { return fmt.Sprint(n) }

// Count is a number that is left out where there is nothing to count.
func Count(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

// Moment is a time for people and scripts alike: RFC 3339, UTC; "" for none.
func Moment(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339Nano)
}

// MomentAt is Moment for a time that may not be there.
func MomentAt(t *time.Time) string {
	if t == nil {
		return ""
	}
	return Moment(*t)
}

// Money is an amount with its currency; "" for none.
func Money(m domain.Money) string {
	if m.Currency == "" {
		return ""
	}
	return m.String()
}

// Reason is what people call a payout's reason. Reasons are an open list: one that is not known
// is its own name.
func Reason(words *texts.Language, code string) string {
	for _, family := range []string{"short.label.reason.", "label.reason."} {
		if label, ok := words.Text(family + code); ok {
			return label
		}
	}
	return code
}

// Reasons are the names of all reasons, by code.
func Reasons(words *texts.Language) map[string]string {
	all := map[string]string{}
	for _, name := range words.Names() {
		if code, ok := strings.CutPrefix(name, "label.reason."); ok {
			all[code] = Reason(words, code)
		}
	}
	return all
}

// doneFacts is what a verb says whose whole answer is that something was done.
type doneFacts struct {
	Done string `json:"done"`
}

// Done says that something was done.
func (p *Printer) Done(format string, args ...any) error {
	text := fmt.Sprintf(format, args...)
	if p.Format == AsTable {
		_, err := fmt.Fprintf(p.Out, "%s %s\n", p.Painter(p.Out).Good("✓"), text)
		return err
	}
	return p.Facts(doneFacts{text})
}
