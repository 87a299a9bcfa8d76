package shell

import (
	"net/http"
	"net/url"
	"time"

	"github.com/amends-ledger/amends/internal/console/display"
)

// SecondFactorNeeded is the API's code for what an owner has to prove a second factor
// for.
const SecondFactorNeeded = "SECOND_FACTOR_NEEDED"

// The second factor's cookie and fields.
const (
	// provedCookie has the token that says so. It lives some minutes; the one before
	// stays beside it.
	provedCookie = "amends_proved"
	// aheadOfEnd is how much earlier than its end it is no longer used.
	aheadOfEnd = 15 * time.Second
	// Names of the fields that the page for the code has beside those of the form that
	// it goes on with.
	FactorField, GoOnField = "second_factor_code", "go_on_with"
)

// factorView asks for a code of the owner's app, and holds what was being done.
type factorView struct {
	To     string
	Fields []display.Hidden
}

// askFactor shows it, after a wrong code with what was wrong.
func (v *Visit) askFactor(err error) {
	if !v.goToStep(v.Address(), &keptStep{Factor: true}, v.keptFields(), err) {
		v.showFactor(err)
	}
}

func (v *Visit) showFactor(err error) {
	v.Show(http.StatusForbidden, "factor", &factorView{To: v.Address(), Fields: v.Carried()}, err)
}

// stepUp takes the code, and then goes on with what was being done.
func (c *Console) stepUp(w http.ResponseWriter, r *http.Request) {
	to, err := url.Parse(Inside(r.PostFormValue(GoOnField)))
	if err != nil {
		c.LoginAgain(w, r, "", "")
		return
	}
	next := r.Clone(r.Context())
	next.URL, next.RequestURI = to, to.RequestURI()
	v := &Visit{Request: next, Console: c, Writer: w, Page: c.pageOf(next), Lang: LanguageOf(r)}
	if !v.identify() {
		return
	}
	proved, err := v.Merchant.StepUp(r.Context(), r.PostFormValue(FactorField))
	if err != nil {
		v.askFactor(err)
		return
	}
	k := Cookie(r, provedCookie, proved.Token)
	c.expireAt(k, proved.ExpiresAt.Add(-aheadOfEnd))
	http.SetCookie(w, k)
	next.Header.Del("Cookie")
	for _, old := range r.Cookies() {
		if old.Name != k.Name {
			next.AddCookie(old)
		}
	}
	next.AddCookie(k)
	c.Mux.ServeHTTP(w, next)
}

// pageOf returns the page that takes a form, or home.
func (c *Console) pageOf(r *http.Request) *Page {
	_, pattern := c.Mux.Handler(r)
	for i := range c.Pages {
		if pattern == "POST "+Root+c.Pages[i].Path {
			return &c.Pages[i]
		}
	}
	return &home
}
