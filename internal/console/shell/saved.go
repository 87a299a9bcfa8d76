package shell

import (
	"net/http"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/console/display"
)

// savedCookie names the message that confirms a form on the page after its redirect.
const savedCookie = "amends_saved"

// savedLife keeps a confirmation whose page was never loaded from appearing much later.
const savedLife = 5 * time.Minute

// noteSaved makes the next page confirm the submitted form, with the most specific of the
// messages saved.PAGE.ACTION, saved.PAGE and saved.
func (v *Visit) noteSaved() {
	for _, name := range []string{"saved." + v.Page.Name + "." + v.Action(), "saved." + v.Page.Name, "saved"} {
		if display.HasText(name) {
			k := Cookie(v.Request, savedCookie, name)
			k.MaxAge = int(savedLife / time.Second)
			http.SetCookie(v.Writer, k)
			return
		}
	}
}

// takeSaved returns the pending confirmation, once; "" if there is none. The background
// refresh of another tab leaves it alone.
func (v *Visit) takeSaved() string {
	k, err := CookieOf(v.Request, savedCookie)
	if err != nil || v.Header.Get(refreshHeader) != "" {
		return ""
	}
	gone := Cookie(v.Request, savedCookie, "")
	gone.MaxAge = -1
	http.SetCookie(v.Writer, gone)
	if group, _, _ := strings.Cut(k.Value, "."); group != "saved" || !display.HasText(k.Value) || v.Method != http.MethodGet {
		return ""
	}
	return v.Say(k.Value)
}
