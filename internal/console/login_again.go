package console

import (
	"net/http"
	"net/url"
	"slices"
)

// identify meets the person before anything is done for them. If it reports false, it has answered.
func (v *visit) identify() bool {
	token, why := tokenOf(v.Request), ""
	if token != "" {
		v.api, v.horizon = v.c.clientFor(v.Request, token)
		err := v.meet()
		if err == nil {
			return true
		}
		if statusOf(err) != http.StatusUnauthorized {
			v.fail(err)
			return false
		}
		v.c.keepToken(v.w, v.Request, "", nil)
		why = "over"
	}
	if v.Method == http.MethodPost && v.kept == nil { // the browser drops a token that has expired
		why = "over"
		// Only here is it certain. A login can also end after the command, and a page that is only loaded may be about a paid payout.
		if slices.Contains(payingActions[v.page.name], v.action()) && !v.wentBack() {
			why = "unpaid"
		}
	}
	v.c.loginAgain(v.w, v.Request, why, v.wayBack())
	return false
}

// wayBack is where to return after logging in: the page, and on Pay the form's order. It is "" for the start page.
func (v *visit) wayBack() string {
	to := *v.URL
	if to.Path == Root {
		return ""
	}
	if order := v.PostFormValue("order"); v.page.name == "pay" && order != "" {
		query := to.Query()
		query.Set("order", order)
		query.Del("find")
		to.RawQuery = query.Encode()
	}
	return withMerchant(to.RequestURI(), v.postedMerchant())
}

// loginAgain sends somebody to log in, and then to an address of the console, if any.
func (c *Console) loginAgain(w http.ResponseWriter, r *http.Request, why, to string) {
	http.Redirect(w, r, loginAddress(w, r, why, to), http.StatusSeeOther)
}

// loginAddress is that of the login page, which shows the reason until the next login.
func loginAddress(w http.ResponseWriter, r *http.Request, why, to string) string {
	q := url.Values{}
	if to != "" {
		q.Set("to", to)
	}
	if why != "" {
		q.Set("why", why)
		http.SetCookie(w, cookie(r, reasonCookie, why))
	}
	login := url.URL{Path: Root + "/login", RawQuery: q.Encode()}
	return login.RequestURI()
}
