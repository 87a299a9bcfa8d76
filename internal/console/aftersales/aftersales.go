// Package aftersales is a sample after-sales page that embeds the pay panel, as a help desk would.
package aftersales

import (
	_ "embed"
	"html/template"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

//go:embed page.html
var pageHTML string

// Ticket is the page of one after-sales ticket.
type Ticket struct {
	No, Order string
	Amends    string          // the address at which browsers reach Amends
	Shop      client.Merchant // the API, as the agent who views the page
}

// ServeHTTP requests a new link for every view, because a link opens once.
func (t Ticket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	link, err := t.Shop.CreatePanelLink(r.Context(), types.PanelLinkRequest{OrderNo: t.Order, External: t.No, Origin: "http://" + r.Host})
	if err != nil {
		http.Error(w, "cannot create a link to the pay panel: "+err.Error(), http.StatusBadGateway)
		return
	}
	if strings.HasPrefix(link.URL, "/") {
		link.URL = t.Amends + link.URL
	}
	lang := explain.Match(r.Header.Get("Accept-Language"))
	page := template.Must(template.New("").Funcs(template.FuncMap{"t": texts.In(string(lang)).Say}).Parse(pageHTML))
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	_ = page.Execute(w, struct { // it fails only if the browser has gone
		Ticket
		Lang explain.Lang
		Link string
	}{t, lang, link.URL})
}
