package claimpage

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"html/template"
	"net/http"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/rails"
)

//go:embed assets templates
var files embed.FS

// languageLife is how long a chosen language is remembered.
const languageLife = 365 * 24 * time.Hour

// page is what the templates show.
type page struct {
	claims.View
	Lang    explain.Lang
	State   string // a claims.Status, or a variant of one with words of its own
	Message string // of a page without a payout
	Problem string
	Sandbox bool

	Path    string // of the link; empty on pages that must not contain the token
	Poll    bool
	Version string
	Methods []method
	Review  *form        // a typed account that the customer checks before it is sent
	QR      template.URL // of the link, for WeChat to scan
	Confirm string       // where the customer confirms

	FileProblem string    // why a file was not attached
	Statement   statement // as it was submitted, if it was invalid

	Script, Bridge string // the JS-SDK's address, and a bridgeCall
}

// ReasonText is the policy's label, translated if it is a built-in one.
func (p *page) ReasonText() string {
	label := explain.ReasonLabel(p.Lang, p.Reason, p.ReasonLabel)
	if p.Lang != explain.English || label == "" {
		return label
	}
	first, size := utf8.DecodeRuneInString(label)
	return string(unicode.ToUpper(first)) + label[size:]
}

// AccountText is the masked account, with its kind in words.
func (p *page) AccountText() string {
	kind := p.AccountKind
	if kind == rails.KindWechatAuth {
		kind = rails.KindWechat
	}
	return texts.In(string(p.Lang)).Say("claimpage.method."+kind) + " " + strings.TrimPrefix(p.Account, p.AccountKind+":")
}

// PromiseText says what the customer was promised and has received. It is "" for an ordinary payout.
func (p *page) PromiseText() string {
	summary := promise.Wire(p.Promise)
	if promise.IsPlain(summary, p.Payout) && p.Case == nil {
		return ""
	}
	money := func(m types.Money) string { return withSymbol(m.Currency, m.Amount) }
	return promise.Brief(summary, promise.Wording{Lang: string(p.Lang), Zone: p.zone(), ToCustomer: true, Shop: p.Shop, Money: money})
}

// Time is a time in the merchant's zone.
func (p *page) Time(t time.Time) string { return t.In(p.zone()).Format("2006-01-02 15:04 (UTC-07:00)") }

func (p *page) zone() *time.Location {
	zone, err := time.LoadLocation(p.Zone)
	if err != nil {
		return time.UTC
	}
	return zone
}

func amount(m domain.Money) string { return withSymbol(string(m.Currency), m.Amount()) }

func withSymbol(currency, amount string) string {
	if currency == "CNY" {
		return "¥" + amount
	}
	return currency + " " + amount
}

var templates = sync.OnceValue(func() map[explain.Lang]*template.Template {
	all := map[explain.Lang]*template.Template{}
	for _, lang := range explain.Langs() {
		all[lang] = template.Must(template.New("").Funcs(template.FuncMap{
			"t":         texts.In(string(lang)).Say,
			"amount":    amount,
			"languages": explain.Langs,
			"asset":     func(name string) string { return root + name + "?v=" + assets()[name].hash },
		}).ParseFS(files, "templates/*.html"))
	}
	return all
})

// language is the one that the customer chooses or has chosen, else the browser's.
func (v *visit) language() explain.Lang {
	if lang, ok := explain.Parse(v.r.URL.Query().Get("lang")); ok {
		http.SetCookie(v.w, v.cookie("language", string(lang), languageLife))
		return lang
	}
	return explain.Match(v.cookieValue("language"), v.r.Header.Get("Accept-Language"))
}

func (v *visit) render(status int, name string, p *page) {
	p.Lang = v.language()
	write(v.w, status, name, p)
}

func write(w http.ResponseWriter, status int, name string, p *page) {
	var body bytes.Buffer
	if err := templates()[p.Lang].ExecuteTemplate(&body, name, p); err != nil {
		panic("claim page: " + err.Error())
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = body.WriteTo(w) // the client is gone
}

// message is a page that says nothing of any payout or link.
func (v *visit) message(status int, name string) { v.render(status, "message", &page{Message: name}) }

// asset is a static file. Its address has its hash, so browsers may keep it.
type asset struct {
	mediaType, hash string
	content         []byte
}

var assets = sync.OnceValue(func() map[string]asset {
	all := map[string]asset{}
	for name, mediaType := range map[string]string{"claim.css": "text/css", "claim.js": "text/javascript"} {
		content, err := files.ReadFile("assets/" + name)
		if err != nil {
			panic("claim page: " + err.Error())
		}
		all[name] = asset{mediaType + "; charset=utf-8", fmt.Sprintf("%.6x", sha256.Sum256(content)), content}
	}
	return all
})

func (a asset) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", a.mediaType)
	if r.URL.Query().Get("v") == a.hash { // during an upgrade, another node's page may ask for another version
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	_, _ = w.Write(a.content) // the client is gone
}
