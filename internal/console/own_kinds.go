package console

import (
	"strings"

	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// ownKindText stands in for a missing message about a kind of account that an embedding program's
// rail declares. Any other key is returned as it is.
func ownKindText(lang explain.Lang, key string) string {
	at := strings.LastIndex(key, ".") + 1
	switch key[:at] {
	case "account.kind.", "pay.payee.kind.":
		return key[at:]
	case "pay.payee.wrong.":
		return Say(lang, "problem.wrong.value")
	}
	texts.OnMissing(key)
	return key
}
