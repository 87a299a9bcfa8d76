package console

import (
	"strings"

	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/accountkind"
)

// ownKindText stands in for a missing message about a kind of account that an embedding program's
// rail declares. Any other key is returned as it is.
func ownKindText(lang explain.Lang, key string) string {
	kind := key[strings.LastIndex(key, ".")+1:]
	switch {
	case !accountkind.Declared(kind):
		return key
	case strings.Contains(key, ".wrong."):
		return say(lang, "problem.wrong.value")
	}
	return kind
}
