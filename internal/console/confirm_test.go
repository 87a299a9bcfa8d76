package console

import (
	"encoding/base32"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/policy"
)

var (
	openShop = ledgerState{"open", func(s *formSite) { s.openShop(); s.refusal.Store(nil) }}
	busyShop = ledgerState{"busy", func(s *formSite) { s.makeBusy(); s.refusal.Store(nil) }}
)

// A confirmation is for the amount that it stated.
func TestConfirmationOfAnotherAmount(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	owe := func(reference string) {
		s.must(s.platform().RecordArrears(t.Context(), types.Movement{Money: apitest.CNY("5.00"), Reference: reference}))
	}
	owe("bill-1")
	b := s.session(apitest.Platform)
	asked := b.post("/console/wallet", "merchant", "m1", "do", "clear", "reference", "bank-9")
	asked.has(t, english("confirm.clear.effect", "amount", "¥5.00"))
	owe("bill-2")
	b.confirmed(asked).has(t, english("confirm.clear.effect", "amount", "¥10.00"))
}

// The second factor comes after the confirmation and does not ask for it again. A form
// that is rejected after the second factor can be corrected and sent.
func TestConfirmationWithSecondFactor(t *testing.T) {
	t.Parallel()
	for name, next := range map[string]func(*testing.T, *browser, string, func(shown) *document){
		"confirmed": func(t *testing.T, b *browser, payout string, prove func(shown) *document) {
			prove(b.confirmed(b.post("/console/records/"+payout, "key", "k", "do", "approve"))).has(t, say("en", "payment.cancel"))
		},
		"rejected": func(t *testing.T, b *browser, _ string, prove func(shown) *document) {
			page := prove(b.post("/console/team", "key", "k", "form_name", "exemption", "do", "exempt", "upto", "999"))
			for _, f := range page.forms {
				if visible(f).Get("upto") == "999" {
					b.submit(f, with(f.filled(), "do", "exempt")).has(t, english("team.exemption.on", "amount", "¥7.77"))
					return
				}
			}
			t.Errorf("the amount is lost: %s", page.html)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newFormSite(t, openShop)
			enrolment, err := s.owner().EnrolSecondFactor(t.Context(), types.SecondFactorEnrol{})
			s.must(nil, err)
			secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
			s.must(nil, err)
			s.must(s.owner().ConfirmSecondFactor(t.Context(), totp.Code(secret, clocktest.Now())))
			b := s.session(apitest.Owner)
			next(t, b, s.request("150.00", "AWAITING_APPROVAL"), func(page shown) *document {
				page.has(t, `action="/console/step-up"`)
				forms := readDocument(t, page).forms
				f := forms[len(forms)-1]
				return b.submit(f, with(f.filled(), factorField, totp.Code(secret, clocktest.Now().Add(30*time.Second)))) // each code is valid once
			})
		})
	}
}

// The form keeps its values when the refusal is one that hides the form from a new visit.
func TestPayFormSurvivesObstacle(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, openShop)
	s.must(s.owner().SuspendService(t.Context(), "holiday"))
	s.session(apitest.Agent).post("/console/pay", "key", "k", "do", "ask", "order", "o1", "amount", "12.34", "reason", "shipping", "internal_note", "late parcel").
		has(t, `role="alert"`, `value="12.34"`, `value="late parcel"`)
}

// An exemption of 0 exempts nothing, and a payout that needs a code is not confirmed twice.
func TestZeroExemption(t *testing.T) {
	t.Parallel()
	b := newFormSite(t, openShop).session(apitest.Owner)
	b.post("/console/team", "key", "k1", "do", "exempt", "upto", "0").has(t, english("team.exemption.off"))
	b.post("/console/pay", "key", "k2", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping").has(t, `name="code"`, english("payment.effect", "amount", "¥1.00"))
}

// An absent limit is shown in words, never as 0 or a dash.
func TestNoLimitIsNamed(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Owner) // the agent has limits per day only
	b.get("/console/team").has(t, ">"+english("quota.unlimited")+"<", english("parts.uncapped"))
	b.get("/console/team/amy").has(t, "<dd>"+english("quota.unlimited")+"</dd>", `placeholder="`+english("quota.unlimited"))
}

// In the policy form, 0 is a mistake or a limit of zero, for every key that takes a number.
func TestZeroInPolicy(t *testing.T) {
	t.Parallel()
	b := newSite(t).as(apitest.Platform)
	for _, k := range policy.Keys() {
		zero, numeric := map[policy.Kind]string{policy.Count: "0", policy.Amount: `"0.00"`, policy.Percent: `"0"`}[k.Kind()]
		if !numeric {
			continue
		}
		page := b.post("/console/platform/policies", "do", "check", "document", "name: standard\ncurrency: CNY\n"+k.Name+": "+zero+"\n")
		_, row, _ := strings.Cut(page.html, ">"+k.Name+"</small>")
		row, _, _ = strings.Cut(row, "</tr>")
		isZero := strings.Contains(row, english("policy.is")+`">CNY 0.00`) || strings.Contains(row, english("policy.is")+`">0 %`)
		if page.status != http.StatusOK || !isZero && !strings.Contains(page.html, `class="mistakes"`) {
			t.Errorf("%s: %s is taken as %s (status %d)", k.Name, zero, row, page.status)
		}
	}
}
