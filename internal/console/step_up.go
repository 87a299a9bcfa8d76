package console

import (
	"net/http"
	"net/url"
	"time"
)

// secondFactorNeeded is the API's code for what an owner has to prove a second factor
// for.
const secondFactorNeeded = "SECOND_FACTOR_NEEDED"

const (
	// provedCookie has the token that says so. It lives some minutes; the one before
	// stays beside it.
	provedCookie = "amends_proved"
	// aheadOfEnd is how much earlier than its end it is no longer used.
	aheadOfEnd = 15 * time.Second
	// Names of the fields that the page for the code has beside those of the form that
	// it goes on with.
	factorField, goOnField = "second_factor_code", "go_on_with"
)

// factorView asks for a code of the owner's app, and holds what was being done.
type factorView struct {
	To     string
	Fields []hidden
}

// askFactor shows it, after a wrong code with what was wrong.
func (v *visit) askFactor(err error) {
	if !v.goToStep(v.address(), &keptStep{Factor: true}, v.keptFields(), err) {
		v.showFactor(err)
	}
}

func (v *visit) showFactor(err error) {
	v.show(http.StatusForbidden, "factor", &factorView{To: v.address(), Fields: v.carried()}, err)
}

// stepUp takes the code, and then goes on with what was being done.
func (c *Console) stepUp(w http.ResponseWriter, r *http.Request) {
	to, err := url.Parse(inside(r.PostFormValue(goOnField)))
	if err != nil {
		c.loginAgain(w, r, "", "")
		return
	}
	next := r.Clone(r.Context())
	next.URL, next.RequestURI = to, to.RequestURI()
	v := &visit{Request: next, c: c, w: w, page: c.pageOf(next), lang: languageOf(r)}
	if !v.identify() {
		return
	}
	proved, err := v.merchant.StepUp(r.Context(), r.PostFormValue(factorField))
	if err != nil {
		v.askFactor(err)
		return
	}
	k := cookie(r, provedCookie, proved.Token)
	c.expireAt(k, proved.ExpiresAt.Add(-aheadOfEnd))
	http.SetCookie(w, k)
	next.Header.Del("Cookie")
	for _, old := range r.Cookies() {
		if old.Name != k.Name {
			next.AddCookie(old)
		}
	}
	next.AddCookie(k)
	c.mux.ServeHTTP(w, next)
}

// pageOf returns the page that takes a form, or home.
func (c *Console) pageOf(r *http.Request) *page {
	_, pattern := c.mux.Handler(r)
	for i := range c.pages {
		if pattern == "POST "+Root+c.pages[i].path {
			return &c.pages[i]
		}
	}
	return &home
}
