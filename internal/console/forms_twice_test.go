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
)

// trail leads to a confirmation page on a new site in the same state.
type trail struct {
	state    ledgerState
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
	s := newFormSite(t, w.state)
	s.refusal.Store(nil)
	for i, no := range w.payouts {
		w.address = strings.ReplaceAll(w.address, no, s.payouts[i])
	}
	role, _, _ := strings.Cut(string(w.as), ":")
	if i := slices.Index(w.sessions, w.as); i >= 0 { // each is an administrator's
		w.as, role = s.sessions[i], string(domain.RolePlatform)
	}
	b := s.session(w.as)
	page := readDocument(t, b.get(w.address))
	for _, press := range w.presses {
		f := page.forms[press[0]]
		values := pressing(f.filled(), f.buttons[press[1]])
		if values.Get("do") == "reverse" { // needs a top-up to reverse
			s.must(s.platform().Credit(t.Context(), types.Movement{Money: apitest.CNY(values.Get("amount")), Reference: values.Get("reference")}))
		}
		if values.Get("do") == "reverse_entry" {
			entry := types.Adjustment{Category: values.Get("category"), Money: apitest.CNY(values.Get("amount")), Reference: values.Get("reference")}
			s.must(s.platform().Adjust(t.Context(), entry))
		}
		if values.Get("do") == "assign" {
			values = with(values, "payout_no", s.request("6.00", "PAID"), "item", storeCredit(s, "6"))
		}
		page = b.submit(f, values)
	}
	// Counting by actor leaves out what the rail and the SMS sender record meanwhile.
	events := func() (n int) {
		for e, err := range s.As(apitest.Auditor).Events(t.Context(), client.EventFilter{}) {
			s.must(nil, err)
			if strings.Contains(string(e.Data), string(domain.AccessInvited)) {
				continue // a link is shown once, so a repeat replaces it with one that the last page shows
			}
			if strings.HasPrefix(e.Actor, role) {
				n += 2 // so that an invitation beside it does not cancel it out
			}
		}
		// Logins and tokens are outside the log. Removing one counts like an event.
		members, err := s.As(apitest.Platform).Members(t.Context())
		s.must(nil, err)
		for _, m := range members.Members {
			if m.User != "" && m.InvitedUntil != nil { // an invitation to replace a login shares its entry
				n--
			}
		}
		tokens, err := s.As(apitest.Platform).AccessTokens(t.Context())
		s.must(nil, err)
		return n - len(members.Members) - len(tokens.Tokens)
	}
	before := events()
	first := b.confirmed(page.shown)
	once := events()
	second := b.confirmed(page.shown)
	for _, result := range []shown{first, second} {
		if d := readDocument(t, result); result.status != http.StatusOK || result.at != first.at || d.confirmation() != nil {
			t.Errorf("status %d at %s: %s", result.status, result.at, textOf(d.find("id", "main")))
		}
	}
	if twice := events(); once == before || twice != once {
		t.Errorf("%d events before, %d after one confirmation, %d after two", before, once, twice)
	}
}
