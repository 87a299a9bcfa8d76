package export

import "github.com/amends-ledger/amends/internal/text/texts"

// Headers translates columns' names for Options.Headers: "zh-Hans", "zh-Hant";
// any other language keeps the names.
func Headers(language string) func(column string) string {
	words := texts.In(language)
	return func(column string) string {
		if header, ok := words.Text("header." + column); ok {
			return header
		}
		return column
	}
}
