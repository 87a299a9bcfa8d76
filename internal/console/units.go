package console

import (
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// local writes the amounts and times of a sentence from package explain as the rest of the page does.
func (v *visit) local(sentence string) string {
	return amounts(strings.ReplaceAll(sentence, " ("+v.zone.String()+")", ""))
}

// megabytes is a limit on files, as phones and file managers write it.
func megabytes(bytes int) string { return strconv.Itoa(bytes>>20) + " MB" }

// duration is in hours if those are whole.
func duration(lang explain.Lang, minutes int) string {
	if minutes%60 == 0 {
		return say(lang, "unit.hours", "n", minutes/60)
	}
	return say(lang, "unit.minutes", "n", minutes)
}
