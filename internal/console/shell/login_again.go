package shell

import (
	"net/http"
	"net/url"
	"slices"
)

// identify meets the person before anything is done for them. If it reports false, it has answered.
func (v *Visit) identify() bool {
	token, why := TokenOf(v.Request), ""
	if token != "" {
		v.API, v.Horizon = v.Console.ClientFor(v.Request, token)
		err := v.Meet()
		if err == nil {
			return true
		}
		if StatusOf(err) != http.StatusUnauthorized {
			v.fail(err)
			return false
		}
		v.Console.KeepToken(v.Writer, v.Request, "", nil)
		why = "over"
	}
	if v.Method == http.MethodPost && v.kept == nil { // the browser drops a token that has expired
		why = "over"
		// Only here is it certain. A login can also end after the command, and a page that is only loaded may be about a paid payout.
		if slices.Contains(payingActions[v.Page.Name], v.Action()) && !v.WentBack() {
			why = "unpaid"
		}
	}
	v.Console.LoginAgain(v.Writer, v.Request, why, wayBack(v))
	return false
}

// wayBack is where to return after logging in: the page, and on Pay the form's order. It is "" for the start page.
func wayBack(v *Visit) string {
	to := *v.URL
	if to.Path == Root {
		return ""
	}
	if order := v.PostFormValue("order"); v.Page.Name == "pay" && order != "" {
		query := to.Query()
		query.Set("order", order)
		query.Del("find")
		to.RawQuery = query.Encode()
	}
	return WithMerchant(to.RequestURI(), v.postedMerchant())
}

// LoginAgain sends somebody to log in, and then to an address of the console, if any.
func (c *Console) LoginAgain(w http.ResponseWriter, r *http.Request, why, to string) {
	http.Redirect(w, r, LoginAddress(w, r, why, to), http.StatusSeeOther)
}

// LoginAddress is that of the login page, which shows the reason until the next login.
func LoginAddress(w http.ResponseWriter, r *http.Request, why, to string) string {
	q := url.Values{}
	if to != "" {
		q.Set("to", to)
	}
	if why != "" {
		q.Set("why", why)
		http.SetCookie(w, Cookie(r, ReasonCookie, why))
	}
	login := url.URL{Path: Root + "/login", RawQuery: q.Encode()}
	return login.RequestURI()
}
