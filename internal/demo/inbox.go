package demo

import (
	"context"
	"fmt"
	"net"
	"net/http"

	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// InboxPath is where the demo shows the messages that it does not send.
const InboxPath = "/demo/inbox"

// WithInbox shows the demo inbox, newest message last, in front of next; and the
// newest alone at /latest. Whoever reads it can confirm any payout, so it is there in
// the demo alone, for this machine alone, and for no page of another site that a
// browser on this machine has open (which would name another host).
func WithInbox(m *node.Node, next http.Handler) http.Handler {
	mux := http.NewServeMux()
	show := func(latest bool) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "text/plain; charset=utf-8")
			w.Header().Set("Cache-Control", "no-store")
			w.Header().Set("X-Content-Type-Options", "nosniff")
			if !local(r.RemoteAddr) || !localName(r.Host) {
				http.Error(w, "the demo inbox is available only from localhost", http.StatusForbidden)
				return
			}
			if !m.Live.Sandbox("").SMS {
				http.Error(w, "the ledger is live: codes are sent by SMS, and there is no demo inbox", http.StatusNotFound)
				return
			}
			lines, err := messagesOf(r.Context(), m)
			if err != nil {
				http.Error(w, "the log is temporarily unavailable", http.StatusServiceUnavailable)
				return
			}
			if len(lines) == 0 {
				http.Error(w, "no active code: request a payout first", http.StatusNotFound)
				return
			}
			if latest {
				lines = lines[len(lines)-1:]
			}
			for _, line := range lines {
				fmt.Fprintln(w, line) // who is gone needs no answer
			}
		}
	}
	mux.HandleFunc("GET "+InboxPath, show(false))
	mux.HandleFunc("GET "+InboxPath+"/latest", show(true))
	mux.Handle("/", next)
	return mux
}

// messagesOf are the messages of the demo's shop whose code can still be used, oldest first. The payout's
// number is the first word and the code the last one.
func messagesOf(ctx context.Context, m *node.Node) (lines []string, err error) {
	all, err := m.Book.Open(ctx, Shop)
	if err != nil {
		return nil, err
	}
	for _, msg := range all {
		if m.Time.Now().After(msg.ExpiresAt) {
			continue
		}
		phone, _, err := m.Vault.Reveal(ctx, msg.Phone)
		if err != nil {
			return nil, err
		}
		pays := msg.Money.String()
		if msg.Count > 1 {
			pays += fmt.Sprintf(" in %d payouts", msg.Count)
		}
		lines = append(lines, fmt.Sprintf("%s of %s, SMS %d to %s: to pay %s, confirm with the code %s",
			msg.Payout, msg.Merchant, msg.Send, vault.Mask(vault.Phone, phone), pays, msg.Code))
	}
	return lines, nil
}

// local tells whether an address is this machine's.
func local(address string) bool {
	host, _, err := net.SplitHostPort(address)
	ip := net.ParseIP(host)
	return err == nil && ip != nil && ip.IsLoopback()
}

// localName tells whether a Host header names this machine as people write it.
func localName(host string) bool {
	if h, _, err := net.SplitHostPort(host); err == nil {
		host = h
	}
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}
