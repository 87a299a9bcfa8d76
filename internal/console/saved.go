package console

import (
	"net/http"
	"strings"
	"time"
)

// savedCookie names the message that confirms a form on the page after its redirect.
const savedCookie = "amends_saved"

// savedLife keeps a confirmation whose page was never loaded from appearing much later.
const savedLife = 5 * time.Minute

// noteSaved makes the next page confirm the submitted form, with the most specific of the
// messages saved.PAGE.ACTION, saved.PAGE and saved.
func (v *visit) noteSaved() {
	for _, name := range []string{"saved." + v.page.name + "." + v.action(), "saved." + v.page.name, "saved"} {
		if hasText(name) {
			k := cookie(v.Request, savedCookie, name)
			k.MaxAge = int(savedLife / time.Second)
			http.SetCookie(v.w, k)
			return
		}
	}
}

// takeSaved returns the pending confirmation, once; "" if there is none. The background
// refresh of another tab leaves it alone.
func (v *visit) takeSaved() string {
	k, err := cookieOf(v.Request, savedCookie)
	if err != nil || v.Header.Get(refreshHeader) != "" {
		return ""
	}
	gone := cookie(v.Request, savedCookie, "")
	gone.MaxAge = -1
	http.SetCookie(v.w, gone)
	if group, _, _ := strings.Cut(k.Value, "."); group != "saved" || !hasText(k.Value) || v.Method != http.MethodGet {
		return ""
	}
	return v.say(k.Value)
}
