package claimpage

import (
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/claims/weixin"
)

// authorize sends the browser to the provider, to learn who the customer is.
func (v *visit) authorize() error {
	view, err := v.lookup()
	if err != nil {
		return err
	}
	rail := v.r.URL.Query().Get("rail")
	oauth := v.o.OAuth[rail]
	if oauth == nil || view.Status != claims.Open || !slices.ContainsFunc(view.Rails, func(r claims.Rail) bool { return r.Name == rail }) {
		return v.redirect(v.path())
	}
	state := rand.Text()
	if err := v.saveSession(session{Rail: rail, State: state}); err != nil {
		return err
	}
	return v.redirect(oauth.AuthorizeURL(v.o.Claims.BaseURL()+callbackPath, state))
}

// callback puts the customer's account into the session of the browser that started the
// authorization. It binds nothing, and always redirects, because a code works once.
func (v *visit) callback() error {
	s, err := v.resume()
	if err != nil {
		return err
	}
	query, oauth := v.r.URL.Query(), v.o.OAuth[s.Rail]
	if oauth == nil || subtle.ConstantTimeCompare([]byte(query.Get("state")), []byte(s.State)) != 1 {
		return errNoSession
	}
	if _, err := v.lookup(); err != nil {
		return err
	}
	if s.Account != "" { // a reload
		return v.redirect(v.path())
	}
	if err := v.take(v.limits.actions); err != nil {
		return err
	}
	account, err := oauth.Identify(v.r.Context(), query)
	if errors.Is(err, weixin.ErrSnapshotUser) {
		return v.redirect(v.path() + "?problem=snapshot")
	}
	if err != nil { // the cookie stays as it is: a concurrent request with this code may have succeeded
		v.warn("claim page: OAuth failed", err)
		return v.redirect(v.path() + "?problem=oauth")
	}
	s.Account = account.ID
	if err := v.saveSession(s); err != nil {
		return err
	}
	return v.redirect(v.path())
}
