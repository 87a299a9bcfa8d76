package shell

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// Names of the cookies. A person who is logged in has the token in the first one, and in
// numbered ones behind it where it is too long for one.
const (
	TokenCookie    = "amends_token"
	languageCookie = "amends_language"
	ReasonCookie   = "amends_login_reason" // see showLogin
)

// Limits of cookies.
const (
	// CookieRoom is what browsers take in one cookie, with its name and attributes aside.
	CookieRoom = 3_800
	// tokenCookies is how many of them a token may need: servers take headers of 16 KB.
	tokenCookies = 3
)

// Cookie is one of ours, for the console alone.
func Cookie(r *http.Request, name, value string) *http.Cookie {
	return &http.Cookie{
		Name: cookieName(r, name), Value: value, Path: Root, HttpOnly: true, SameSite: http.SameSiteLaxMode,
		Secure: OverTLS(r),
	}
}

// cookieName adds the port, if the address has one. Browsers share cookies among a host's ports, so
// two ledgers there would otherwise end each other's logins.
func cookieName(r *http.Request, name string) string {
	if port := (&url.URL{Host: r.Host}).Port(); port != "" {
		return name + "-" + port
	}
	return name
}

// CookieOf returns the browser's value of a cookie that cookie made.
func CookieOf(r *http.Request, name string) (*http.Cookie, error) {
	return r.Cookie(cookieName(r, name))
}

// OverTLS tells whether the browser speaks TLS, to us or to a proxy. One that says so
// wrongly harms nobody: the browser then keeps its cookies to itself.
func OverTLS(r *http.Request) bool {
	return r.TLS != nil || r.Header.Get("X-Forwarded-Proto") == "https"
}

// TokenOf is the token of a request, "" if it has none. One that says that a second
// factor was proved goes first while it lives.
func TokenOf(r *http.Request) string {
	if proved, err := CookieOf(r, provedCookie); err == nil && proved.Value != "" {
		return proved.Value
	}
	return loginToken(r)
}

// loginToken is the token that the login gave, whether or not a second factor was proved since.
func loginToken(r *http.Request) string {
	var token strings.Builder
	for i := range tokenCookies {
		part, err := CookieOf(r, tokenPart(i))
		if err != nil {
			break
		}
		token.WriteString(part.Value)
	}
	return token.String()
}

func tokenPart(i int) string {
	if i == 0 {
		return TokenCookie
	}
	return TokenCookie + "_" + strconv.Itoa(i)
}

// expireAt also states the remaining time, because the browser's clock may differ from the server's.
func (c *Console) expireAt(k *http.Cookie, at time.Time) {
	k.Expires, k.MaxAge = at, int(at.Sub(c.Now())/time.Second)
}

// KeepToken gives the browser a token until it ends; "" takes it back. It is false for
// one that no browser keeps.
func (c *Console) KeepToken(w http.ResponseWriter, r *http.Request, token string, until *time.Time) bool {
	if len(token) > tokenCookies*CookieRoom {
		return false
	}
	for _, k := range stepCookies(r) { // they open only with the token before
		dropCookie(w, r, k.Name)
	}
	for _, name := range []string{provedCookie, ReasonCookie} { // they were of the token before
		if k, err := CookieOf(r, name); err == nil {
			dropCookie(w, r, k.Name)
		}
	}
	for i := range tokenCookies {
		part := token[:min(len(token), CookieRoom)]
		token = token[len(part):]
		if part == "" {
			if _, err := CookieOf(r, tokenPart(i)); err != nil {
				continue // there is none to take back
			}
		}
		k := Cookie(r, tokenPart(i), part)
		if part == "" {
			k.MaxAge = -1
		} else if until != nil {
			c.expireAt(k, *until)
		}
		http.SetCookie(w, k)
	}
	return true
}

// LanguageOf is what a person chose, else what the browser asks for.
func LanguageOf(r *http.Request) explain.Lang {
	if k, err := CookieOf(r, languageCookie); err == nil {
		if lang, ok := explain.Parse(k.Value); ok {
			return lang
		}
	}
	return explain.Match(r.Header.Get("Accept-Language"))
}

// LanguageKept is how long a chosen language is remembered.
const LanguageKept = 365 * 24 * time.Hour

func (c *Console) chooseLanguage(w http.ResponseWriter, r *http.Request) {
	if lang, ok := explain.Parse(r.FormValue("language")); ok {
		k := Cookie(r, languageCookie, string(lang))
		k.MaxAge = int(LanguageKept / time.Second)
		http.SetCookie(w, k)
	}
	http.Redirect(w, r, Inside(r.FormValue("to")), http.StatusSeeOther)
}

// Inside is an address of the console that a request names, and the console's own for
// any other: nobody is led away from here.
func Inside(to string) string {
	if to != Root && !strings.HasPrefix(to, Root+"/") && !strings.HasPrefix(to, Root+"?") || strings.ContainsAny(to, "\\\r\n") {
		return Root
	}
	return to
}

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
