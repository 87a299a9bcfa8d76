package shell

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
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Visit is one request for a page, by somebody who is logged in.
type Visit struct {
	*http.Request
	Console *Console
	Writer  http.ResponseWriter
	Page    *Page
	Lang    explain.Lang
	// Panel limits a visit from the pay panel; nil for any other.
	Panel *panel.Link

	// API is the API as this person: what it refuses them, the page refuses.
	API     *client.Client
	Horizon *horizon
	Caller  types.Caller
	// Administrator and Owner are the API in these roles, for an administrator at a shop of their own;
	// nil otherwise. OwnShop is one of their shops, on every page. See joinRoles.
	Administrator, Owner *client.Client
	OwnShop              string
	// Shops are the ledger's first merchants, for a person who may list them.
	Shops []types.Balance
	// shopsUnknown says that their list is being prepared, so there may be any number.
	shopsUnknown bool
	// Merchant is the one that the page is about, and about what the API says of it; it
	// is empty for who has no right to look at it.
	Merchant client.Merchant
	About    types.Merchant
	Zone     *time.Location

	Tasks  *types.Tasks  // what waits, once it was asked for
	depth  taskDepth     // of tasks
	others []otherShop   // see OtherShops
	form   *display.Form // that the answer has: see NewForm

	stepID       string          // that the address named
	kept         *keptStep       // nil unless the visit shows a step
	droppedSteps map[string]bool // by the cookie's name

	UnreadShops  []string // the merchants that OtherShops left out
	ShowsAnswers bool     // see noteAnswersShown

	viewsDown bool           // a read has failed, so the frame does not wait for another
	Deciding  *domain.Policy // see NextPolicy

	ReasonLabels map[string]string // by code; nil until a page needs one
}

// patience bounds what a page waits for the API: it is in the same process, and a person
// looks at the screen.
const patience = 15 * time.Second

// ClientFor is the API as whoever has a token.
func (c *Console) ClientFor(r *http.Request, token string) (*client.Client, *horizon) {
	return c.clientWith(r, token, nil)
}

// clientWith is ClientFor with inprocess.Transport.TokenFor.
func (c *Console) clientWith(r *http.Request, token string, tokenFor func(operation string) string) (*client.Client, *horizon) {
	direct := &inprocess.Transport{Handler: c.Options.API, Remote: r.RemoteAddr, Log: c.Options.Log, TokenFor: tokenFor}
	seen := &horizon{RoundTripper: watchedReads{direct}}
	api, err := client.New("http://localhost", client.Options{
		Tokens: client.Token(token), Transport: seen, Language: string(LanguageOf(r)), UserAgent: "amends-console",
		Patience: patience, TryTimeout: patience,
	})
	if err != nil {
		panic("console: the API's own address is refused: " + err.Error())
	}
	return api, seen
}

// Can tells whether an operation of the API is open to the person: a button for what is
// not is never shown.
func (v *Visit) Can(operation string) bool { return slices.Contains(v.Caller.Operations, operation) }

// Meet finds out who the person is and which merchant the page is about.
func (v *Visit) Meet() error {
	ctx := v.Context()
	var err error
	if v.Caller, err = v.API.Caller(ctx); err != nil {
		return err
	}
	v.Zone = time.UTC
	if v.Can("list-merchants") {
		v.Shops = v.firstShops(v.API)
	}
	if err := v.joinRoles(); err != nil {
		return err
	}
	id := v.Caller.Merchant
	if id == "" {
		if id, err = v.merchantOfPayout(); err != nil {
			return err
		}
		id = cmp.Or(id, v.chosenMerchant())
	} else if posted := v.postedMerchant(); posted != "" && posted != id { // a form from before another login
		return errOtherMerchantsForm
	}
	if id == "" {
		useOwnZone(v)
		return nil
	}
	v.Merchant = v.API.Merchant(id)
	if !v.Can("get-merchant") {
		return nil
	}
	about, err := v.Merchant.Get(ctx)
	if err != nil {
		if v.Caller.Merchant == "" && client.IsNotFound(err) { // one that was typed, or is of another ledger
			v.Merchant = client.Merchant{}
			return nil
		}
		if v.Page.Name == "health" && StatusOf(err) == http.StatusServiceUnavailable { // the page says why
			return nil
		}
		return err
	}
	v.TurnTo(about)
	return nil
}

// TurnTo makes the page be about a merchant.
func (v *Visit) TurnTo(m types.Merchant) {
	v.Merchant, v.About = v.API.Merchant(m.ID), m
	v.Deciding, v.ReasonLabels, v.Tasks = nil, nil, nil // they were another merchant's
	if zone, err := time.LoadLocation(m.Profile.Zone); err == nil {
		v.Zone = zone
	}
}

// about tells whether the page is about one merchant, by what it needs of the API.
func (p *Page) aboutMerchant() bool {
	return !p.everywhere && slices.ContainsFunc(p.Needs, func(op string) bool { return access.Of(op).Scope == access.Merchant })
}

// Scope is what a search or queue covers: the person's merchant, or all if they are bound to none.
func (v *Visit) Scope() client.Merchant {
	if v.Caller.Merchant == "" {
		return v.API.AllMerchants()
	}
	return v.Merchant
}

// postedMerchant is the one that a form was made for; "" where none was sent.
func (v *Visit) postedMerchant() string {
	if v.Method != http.MethodPost {
		return ""
	}
	return v.PostFormValue("merchant")
}

// GoTo ends a form that was taken: the browser asks for an address of the console, which
// may be reloaded as often as anybody likes, and confirms that the form was saved.
func (v *Visit) GoTo(to string) (any, error) {
	v.noteSaved()
	return v.GoOn(to)
}

// GoOn is GoTo without the confirmation, for a page that shows the result itself.
func (v *Visit) GoOn(to string) (any, error) {
	return Redirect(to), nil
}

// Redirect is what a handler answers instead of a view.
type Redirect string

// NewForm is the form of this answer. Several forms on a page may share it where only one
// of them can be sent.
func (v *Visit) NewForm() *display.Form {
	if v.form == nil {
		v.form = &display.Form{Key: v.newKey(), Merchant: v.Merchant.ID()}
	}
	return v.form
}

// Key gives a command the key of the form that was sent. A form that leads to several
// commands names each.
func (v *Visit) Key(part string) client.Option {
	key := v.PostFormValue("key")
	if key != "" && part != "" {
		key += "/" + part
	}
	return client.WithKey(key)
}

// Moment is a time for the template "time".
type Moment struct {
	ISO  string
	Text string
}

// At is a time on the merchant's clock; nil is none.
func (v *Visit) At(t *time.Time) *Moment {
	if t == nil || t.IsZero() {
		return nil
	}
	local := t.In(v.Zone)
	return &Moment{t.UTC().Format(time.RFC3339), local.Format("2006-01-02 15:04")}
}

// Later is a time beside an earlier one: without the day where it is the same.
func (v *Visit) Later(first, t *time.Time) *Moment {
	began, at := v.At(first), v.At(t)
	if began != nil && at != nil {
		if day, clock, _ := strings.Cut(at.Text, " "); strings.HasPrefix(began.Text, day) {
			at.Text = clock
		}
	}
	return at
}

// Say is a text in the person's language.
func (v *Visit) Say(name string, pairs ...any) string { return display.Say(v.Lang, name, pairs...) }

// Label is what people call a code.
func (v *Visit) Label(kind explain.Kind, code string) string {
	return explain.Label(v.Lang, kind, code)
}

// CaseID is the case that the address names, or "".
func (v *Visit) CaseID() string { return strings.ToUpper(v.PathValue("case")) }

// Shown is an amount in the merchant's currency as people write it.
func (v *Visit) Shown(minor int64) string {
	return display.ShownIn(minor, v.About.Profile.Currency)
}
