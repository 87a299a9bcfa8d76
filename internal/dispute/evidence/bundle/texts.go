package bundle

import (
	"encoding/json"
	"strings"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// ours begins the names of all texts that the page has.
const ours = "evidence."

// textsJSON is what the page says, by language, safe inside a script.
func textsJSON() []byte {
	all := map[string]map[string]string{}
	for _, tag := range []string{"en", "zh-Hans", "zh-Hant"} {
		l := texts.In(tag)
		all[tag] = map[string]string{}
		for _, name := range l.Names() {
			if short, ok := strings.CutPrefix(name, ours); ok {
				all[tag][short], _ = l.Text(name)
			}
		}
	}
	b, err := json.Marshal(all)
	if err != nil {
		panic("bundle: texts are not JSON: " + err.Error())
	}
	return b
}
