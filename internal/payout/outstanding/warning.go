package outstanding

import (
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Warning returns "" if nothing is outstanding. left is nil if that could not be determined.
func Warning(words *texts.Language, left *types.Outstanding, money func(types.Money) string) string {
	if left == nil {
		return words.Say("leaving.unknown")
	}
	var parts []string
	for _, kind := range []struct {
		message string
		types.OutstandingTotal
	}{{"leaving.open_payouts", left.OpenPayouts}, {"leaving.unpaid", left.Unpaid}, {"leaving.open_cases", left.OpenCases}} {
		if kind.Count > 0 {
			parts = append(parts, words.Say(kind.message, "n", strconv.Itoa(kind.Count), "money", money(kind.Money)))
		}
	}
	var sentences []string
	if parts != nil {
		sentences = append(sentences, words.Say("leaving.warning", "what", words.Join("earlier.join", parts)))
	}
	if s := left.Simulated; s.Count > 0 {
		sentences = append(sentences, words.Say("leaving.simulated", "n", strconv.Itoa(s.Count), "money", money(s.Money)))
	}
	return strings.Join(sentences, " ")
}
