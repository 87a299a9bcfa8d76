package console

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// visit is one request for a page, by somebody who is logged in.
type visit struct {
	*http.Request
	c    *Console
	w    http.ResponseWriter
	page *page
	lang explain.Lang
	// panel limits a visit from the pay panel; nil for any other.
	panel *panel.Link

	// api is the API as this person: what it refuses them, the page refuses.
	api     *client.Client
	horizon *horizon
	caller  types.Caller
	// administrator and owner are the API in these roles, for an administrator at a shop of their own;
	// nil otherwise. ownShop is one of their shops, on every page. See joinRoles.
	administrator, owner *client.Client
	ownShop              string
	// shops are the ledger's first merchants, for a person who may list them.
	shops []types.Balance
	// shopsUnknown says that their list is being prepared, so there may be any number.
	shopsUnknown bool
	// merchant is the one that the page is about, and about what the API says of it; it
	// is empty for who has no right to look at it.
	merchant client.Merchant
	about    types.Merchant
	zone     *time.Location

	tasks  *types.Tasks // what waits, once it was asked for
	depth  taskDepth    // of tasks
	others []otherShop  // see otherShops
	form   *form        // that the answer has: see newForm

	stepID       string          // that the address named
	kept         *keptStep       // nil unless the visit shows a step
	droppedSteps map[string]bool // by the cookie's name

	unreadShops  []string // the merchants that otherShops left out
	showsAnswers bool     // see noteAnswersShown

	viewsDown bool           // a read has failed, so the frame does not wait for another
	deciding  *domain.Policy // see nextPolicy

	reasonLabels map[string]string // by code; nil until a page needs one
}

// patience bounds what a page waits for the API: it is in the same process, and a person
// looks at the screen.
const patience = 15 * time.Second

// clientFor is the API as whoever has a token.
func (c *Console) clientFor(r *http.Request, token string) (*client.Client, *horizon) {
	return c.clientWith(r, token, nil)
}

// clientWith is clientFor with inprocess.Transport.TokenFor.
func (c *Console) clientWith(r *http.Request, token string, tokenFor func(operation string) string) (*client.Client, *horizon) {
	direct := &inprocess.Transport{Handler: c.o.API, Remote: r.RemoteAddr, Log: c.o.Log, TokenFor: tokenFor}
	seen := &horizon{RoundTripper: watchedReads{direct}}
	api, err := client.New("http://localhost", client.Options{
		Tokens: client.Token(token), Transport: seen, Language: string(languageOf(r)), UserAgent: "amends-console",
		Patience: patience, TryTimeout: patience,
	})
	if err != nil {
		panic("console: the API's own address is refused: " + err.Error())
	}
	return api, seen
}

// can tells whether an operation of the API is open to the person: a button for what is
// not is never shown.
func (v *visit) can(operation string) bool { return slices.Contains(v.caller.Operations, operation) }

// meet finds out who the person is and which merchant the page is about.
func (v *visit) meet() error {
	ctx := v.Context()
	var err error
	if v.caller, err = v.api.Caller(ctx); err != nil {
		return err
	}
	v.zone = time.UTC
	if v.can("list-merchants") {
		v.shops = v.firstShops(v.api)
	}
	if err := v.joinRoles(); err != nil {
		return err
	}
	id := v.caller.Merchant
	if id == "" {
		if id, err = v.merchantOfPayout(); err != nil {
			return err
		}
		id = cmp.Or(id, v.chosenMerchant())
	} else if posted := v.postedMerchant(); posted != "" && posted != id { // a form from before another login
		return errOtherMerchantsForm
	}
	if id == "" {
		v.useOwnZone()
		return nil
	}
	v.merchant = v.api.Merchant(id)
	if !v.can("get-merchant") {
		return nil
	}
	about, err := v.merchant.Get(ctx)
	if err != nil {
		if v.caller.Merchant == "" && client.IsNotFound(err) { // one that was typed, or is of another ledger
			v.merchant = client.Merchant{}
			return nil
		}
		if v.page.name == "health" && statusOf(err) == http.StatusServiceUnavailable { // the page says why
			return nil
		}
		return err
	}
	v.turnTo(about)
	return nil
}

// turnTo makes the page be about a merchant.
func (v *visit) turnTo(m types.Merchant) {
	v.merchant, v.about = v.api.Merchant(m.ID), m
	v.deciding, v.reasonLabels, v.tasks = nil, nil, nil // they were another merchant's
	if zone, err := time.LoadLocation(m.Profile.Zone); err == nil {
		v.zone = zone
	}
}

// about tells whether the page is about one merchant, by what it needs of the API.
func (p *page) aboutMerchant() bool {
	return !p.everywhere && slices.ContainsFunc(p.needs, func(op string) bool { return access.Of(op).Scope == access.Merchant })
}

// scope is what a search or queue covers: the person's merchant, or all if they are bound to none.
func (v *visit) scope() client.Merchant {
	if v.caller.Merchant == "" {
		return v.api.AllMerchants()
	}
	return v.merchant
}

// postedMerchant is the one that a form was made for; "" where none was sent.
func (v *visit) postedMerchant() string {
	if v.Method != http.MethodPost {
		return ""
	}
	return v.PostFormValue("merchant")
}

// goTo ends a form that was taken: the browser asks for an address of the console, which
// may be reloaded as often as anybody likes, and confirms that the form was saved.
func (v *visit) goTo(to string) (any, error) {
	v.noteSaved()
	return v.goOn(to)
}

// goOn is goTo without the confirmation, for a page that shows the result itself.
func (v *visit) goOn(to string) (any, error) {
	return redirect(to), nil
}

// redirect is what a handler answers instead of a view.
type redirect string

// form is what every form of a page has, by the template "form": the key of what it
// asks for, drawn when it was shown, and its merchant. So a double click, a second tab
// or the back button does nothing twice.
type form struct {
	Key      string
	Merchant string
	Name     string
}

// Named is the form under a name that no other form on its page has. A named form gets its
// values back when it is not accepted.
func (f form) Named(name string) form {
	f.Name = name
	return f
}

// newForm is the form of this answer. Several forms on a page may share it where only one
// of them can be sent.
func (v *visit) newForm() *form {
	if v.form == nil {
		v.form = &form{Key: v.newKey(), Merchant: v.merchant.ID()}
	}
	return v.form
}

// key gives a command the key of the form that was sent. A form that leads to several
// commands names each.
func (v *visit) key(part string) client.Option {
	key := v.PostFormValue("key")
	if key != "" && part != "" {
		key += "/" + part
	}
	return client.WithKey(key)
}

// moment is a time for the template "time".
type moment struct {
	ISO  string
	Text string
}

// at is a time on the merchant's clock; nil is none.
func (v *visit) at(t *time.Time) *moment {
	if t == nil || t.IsZero() {
		return nil
	}
	local := t.In(v.zone)
	return &moment{t.UTC().Format(time.RFC3339), local.Format("2006-01-02 15:04")}
}

// later is a time beside an earlier one: without the day where it is the same.
func (v *visit) later(first, t *time.Time) *moment {
	began, at := v.at(first), v.at(t)
	if began != nil && at != nil {
		if day, clock, _ := strings.Cut(at.Text, " "); strings.HasPrefix(began.Text, day) {
			at.Text = clock
		}
	}
	return at
}

// say is a text in the person's language.
func (v *visit) say(name string, pairs ...any) string { return say(v.lang, name, pairs...) }

func say(lang explain.Lang, name string, pairs ...any) string {
	words := texts.In(string(lang))
	if _, ok := words.Text(name); ok {
		return words.Say(name, pairs...)
	}
	return ownKindText(lang, name)
}

func hasText(name string) bool {
	_, ok := texts.In("en").Text(name)
	return ok
}

// label is what people call a code.
func (v *visit) label(kind explain.Kind, code string) string {
	return explain.Label(v.lang, kind, code)
}
