package demo

import (
	"log/slog"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/console/aftersales"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/node"
)

// AfterSalesPath is the sample page that embeds the pay panel.
const AfterSalesPath = "/demo/after-sales"

// Origins are those under which a browser reaches the demo at an address.
func Origins(address string) []string {
	return []string{address, strings.Replace(address, "//127.0.0.1", "//localhost", 1)}
}

// WithAfterSales serves AfterSalesPath in front of next, which has the API. Like the demo's logins,
// it is for this machine alone.
func WithAfterSales(h datadir.Home, m *node.Node, address string, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path != AfterSalesPath || r.Method != http.MethodGet:
			next.ServeHTTP(w, r)
		case !local(r.RemoteAddr) || !localName(r.Host):
			http.Error(w, "the sample after-sales page is available only from localhost", http.StatusForbidden)
		default:
			if err := serveTicket(w, r, h, m, address, next); err != nil {
				http.Error(w, "cannot prepare a ticket: "+err.Error(), http.StatusServiceUnavailable)
			}
		}
	})
}

func serveTicket(w http.ResponseWriter, r *http.Request, h datadir.Home, m *node.Node, address string, api http.Handler) error {
	n, err := strconv.Atoi(r.FormValue("ticket"))
	if err != nil { // the number goes into the URL, so that a reload shows the same order
		if n, err = NextOrder(r.Context(), m); err == nil {
			http.Redirect(w, r, AfterSalesPath+"?ticket="+strconv.Itoa(n), http.StatusSeeOther)
		}
		return err
	}
	logins := Logins(h)
	token, err := logins[slices.IndexFunc(logins, func(l Login) bool { return l.grant.Subject == Agent })].token(r.Context())
	if err != nil {
		return err
	}
	transport := &inprocess.Transport{Handler: api, Remote: r.RemoteAddr, Log: slog.Default()}
	agent, err := client.New("http://localhost", client.Options{Tokens: client.Token(token), Transport: transport})
	if err != nil {
		return err
	}
	aftersales.Ticket{No: "AS-" + strconv.Itoa(n), Order: Order(n), Amends: address, Shop: agent.Merchant(Shop)}.ServeHTTP(w, r)
	return nil
}
