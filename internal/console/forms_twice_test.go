package console

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// trail leads to a confirmation page on a new site in the same state.
type trail struct {
	state    consoletest.LedgerState
	payouts  []string       // their numbers differ from site to site
	sessions []client.Token // and so do these
	as       client.Token
	address  string
	presses  [][2]int // index of the form and of its button
}

func (w trail) then(form, button int) trail {
	w.presses = append(slices.Clone(w.presses), [2]int{form, button})
	return w
}

// confirmTwice lets the command through: it must succeed, and repeating the confirmation
// must lead to the same page without a further event.
func (w trail) confirmTwice(t *testing.T) {
	s := consoletest.NewFormSite(t, w.state)
	s.Refusal.Store(nil)
	for i, no := range w.payouts {
		w.address = strings.ReplaceAll(w.address, no, s.Payouts[i])
	}
	role, _, _ := strings.Cut(string(w.as), ":")
	if i := slices.Index(w.sessions, w.as); i >= 0 { // each is an administrator's
		w.as, role = s.Sessions[i], string(domain.RolePlatform)
	}
	b := s.Session(w.as)
	page := consoletest.ReadDocument(t, b.Get(w.address))
	for _, press := range w.presses {
		f := page.Forms[press[0]]
		values := consoletest.Pressing(f.Filled(), f.Buttons[press[1]])
		if values.Get("do") == "reverse" { // needs a top-up to reverse
			s.Must(s.Platform().Credit(t.Context(), types.Movement{Money: apitest.CNY(values.Get("amount")), Reference: values.Get("reference")}))
		}
		if values.Get("do") == "reverse_entry" {
			entry := types.Adjustment{Category: values.Get("category"), Money: apitest.CNY(values.Get("amount")), Reference: values.Get("reference")}
			s.Must(s.Platform().Adjust(t.Context(), entry))
		}
		if values.Get("do") == "assign" {
			values = consoletest.With(values, "payout_no", s.Request("6.00", "PAID"), "item", storeCredit(s, "6"))
		}
		page = b.Submit(f, values)
	}
	// Counting by actor leaves out what the rail and the SMS sender record meanwhile.
	events := func() (n int) {
		for e, err := range s.As(apitest.Auditor).Events(t.Context(), client.EventFilter{}) {
			s.Must(nil, err)
			if strings.Contains(string(e.Data), string(domain.AccessInvited)) {
				continue // a link is shown once, so a repeat replaces it with one that the last page shows
			}
			if strings.HasPrefix(e.Actor, role) {
				n += 2 // so that an invitation beside it does not cancel it out
			}
		}
		// Logins and tokens are outside the log. Removing one counts like an event.
		members, err := s.As(apitest.Platform).Members(t.Context())
		s.Must(nil, err)
		for _, m := range members.Members {
			if m.User != "" && m.InvitedUntil != nil { // an invitation to replace a login shares its entry
				n--
			}
		}
		tokens, err := s.As(apitest.Platform).AccessTokens(t.Context())
		s.Must(nil, err)
		return n - len(members.Members) - len(tokens.Tokens)
	}
	before := events()
	first := b.Confirmed(page.Shown)
	once := events()
	second := b.Confirmed(page.Shown)
	for _, result := range []consoletest.Shown{first, second} {
		if d := consoletest.ReadDocument(t, result); result.Status != http.StatusOK || result.At != first.At || d.Confirmation() != nil {
			t.Errorf("status %d at %s: %s", result.Status, result.At, consoletest.TextOf(d.Find("id", "main")))
		}
	}
	if twice := events(); once == before || twice != once {
		t.Errorf("%d events before, %d after one confirmation, %d after two", before, once, twice)
	}
}
