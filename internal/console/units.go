package console

import (
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// Local writes the amounts and times of a sentence from package explain as the rest of the page does.
func (v *Visit) Local(sentence string) string {
	return Amounts(strings.ReplaceAll(sentence, " ("+v.Zone.String()+")", ""))
}

// Megabytes is a limit on files, as phones and file managers write it.
func Megabytes(bytes int) string { return strconv.Itoa(bytes>>20) + " MB" }

// duration is in hours if those are whole.
func duration(lang explain.Lang, minutes int) string {
	if minutes%60 == 0 {
		return Say(lang, "unit.hours", "n", minutes/60)
	}
	return Say(lang, "unit.minutes", "n", minutes)
}
