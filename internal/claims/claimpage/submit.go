package claimpage

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// maxName leaves room for the account within rails.MaxAccountBytes.
const maxName = 40

// form is what the customer has typed, and which fields are invalid.
type form struct {
	Rail, Kind, Account, Name string
	BadAccount, BadName       bool
	WrongIBAN, DoubtfulCard   bool
	review                    bool // it is valid, and the customer has yet to check it
	Statement                 statement
}

// submit handles the page's forms. It redirects after each change, so that a reload repeats nothing.
func (v *visit) submit() error {
	view, err := v.lookup()
	if err != nil {
		return err
	}
	if err := v.take(v.limits.actions); err != nil {
		return err
	}
	v.recordOpening(view)
	control := http.NewResponseController(v.w)
	_ = control.SetReadDeadline(time.Now().Add(requestTimeout)) // not every ResponseWriter has one
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxForm)
	if v.r.ParseForm() != nil {
		v.message(http.StatusBadRequest, "reopen")
		return nil
	}
	_ = control.SetReadDeadline(time.Time{})
	switch v.r.PostForm.Get("do") {
	case "review", "edit", "claim":
		return v.claim(view, false)
	case "claim-identified":
		return v.claim(view, true)
	case "dispute":
		return v.complain(view, false)
	case "reply":
		return v.complain(view, true)
	}
	return v.redirect(v.path())
}

// claim binds a typed account, or the one that OAuth has identified.
func (v *visit) claim(view claims.View, identified bool) error {
	values := v.r.PostForm
	rail := values.Get("rail")
	f := form{Rail: rail, Kind: values.Get("kind"), Account: strings.TrimSpace(values.Get("account")), Name: strings.TrimSpace(values.Get("name"))}
	var account rails.Account
	switch {
	case identified:
		s, oauth := v.session(), v.o.OAuth[rail]
		if oauth == nil || s.Rail != rail || s.Account == "" {
			return v.redirect(v.path() + "?problem=oauth")
		}
		f.Kind = oauth.Kind
		account = f.parse(s.Account, f.Kind == rails.KindWechat) // without a name WeChat issues no receipt
	case f.Kind == rails.KindAlipay, f.Kind == rails.KindBank:
		account = f.parse(f.Account, true)
	case f.Kind != sandbox.Name || !slices.ContainsFunc(view.Rails, func(r claims.Rail) bool { return r.Name == rail && len(r.Kinds) == 0 }):
		return v.redirect(v.path())
	}
	if f.BadAccount || f.BadName {
		return v.showView(http.StatusUnprocessableEntity, view, f)
	}
	if do := values.Get("do"); do == "review" || do == "edit" {
		f.review = do == "review"
		return v.showView(http.StatusOK, view, f)
	}
	_, err := v.o.Claims.Claim(v.r.Context(), v.token, rail, account)
	_, f.BadAccount = errors.AsType[*claims.AccountError](err)
	if f.BadAccount {
		if identified {
			v.warn("claim page: the rail cannot pay the identified account", err)
		}
		return v.showView(http.StatusUnprocessableEntity, view, f)
	}
	switch {
	case errors.Is(err, claims.ErrTaken):
		return v.redirect(v.path() + "?problem=taken")
	case err != nil:
		return err
	}
	return v.redirect(v.path())
}

// parse is the account with the form's name. It marks the fields that are invalid.
func (f *form) parse(id string, needsName bool) rails.Account {
	name := ""
	if needsName {
		// Providers compare the name with the holder's, so a masked one (王*茶) can only fail.
		name = f.Name
		f.BadName = !utf8.ValidString(name) || !strings.ContainsFunc(name, unicode.IsLetter) || utf8.RuneCountInString(name) > maxName ||
			strings.ContainsAny(name, "*＊") || strings.ContainsFunc(name, unicode.IsControl)
	}
	bare, err := rails.ReadAccount(f.Kind + ":" + id)
	defect := accountcheck.Check(bare.Kind, bare.ID, "")
	f.WrongIBAN = errors.Is(defect, accountcheck.WrongIBAN)
	f.DoubtfulCard = defect == nil && accountcheck.Doubtful(bare.Kind, bare.ID)
	f.BadAccount = err != nil || defect != nil || strings.ContainsAny(id, ",，")
	if f.BadAccount || f.BadName {
		return rails.Account{}
	}
	account, err := rails.ReadAccount(f.Kind + ":" + id + "," + name)
	f.BadName = err != nil
	return account
}
