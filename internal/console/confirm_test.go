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
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/policy"
)

// A confirmation is for the amount that it stated.
func TestConfirmationOfAnotherAmount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	owe := func(reference string) {
		s.Must(s.Platform().RecordArrears(t.Context(), types.Movement{Money: apitest.CNY("5.00"), Reference: reference}))
	}
	owe("bill-1")
	b := s.Session(apitest.Platform)
	asked := b.Post("/console/wallet", "merchant", "m1", "do", "clear", "reference", "bank-9")
	asked.Has(t, consoletest.English("confirm.clear.effect", "amount", "¥5.00"))
	owe("bill-2")
	b.Confirmed(asked).Has(t, consoletest.English("confirm.clear.effect", "amount", "¥10.00"))
}

// The second factor comes after the confirmation and does not ask for it again. A form
// that is rejected after the second factor can be corrected and sent.
func TestConfirmationWithSecondFactor(t *testing.T) {
	t.Parallel()
	for name, next := range map[string]func(*testing.T, *consoletest.Browser, string, func(consoletest.Shown) *consoletest.Document){
		"confirmed": func(t *testing.T, b *consoletest.Browser, payout string, prove func(consoletest.Shown) *consoletest.Document) {
			prove(b.Confirmed(b.Post("/console/records/"+payout, "key", "k", "do", "approve"))).Has(t, display.Say("en", "payment.cancel"))
		},
		"rejected": func(t *testing.T, b *consoletest.Browser, _ string, prove func(consoletest.Shown) *consoletest.Document) {
			page := prove(b.Post("/console/team", "key", "k", "form_name", "exemption", "do", "exempt", "upto", "999"))
			for _, f := range page.Forms {
				if visible(f).Get("upto") == "999" {
					b.Submit(f, consoletest.With(f.Filled(), "do", "exempt")).Has(t, consoletest.English("team.exemption.on", "amount", "¥7.77"))
					return
				}
			}
			t.Errorf("the amount is lost: %s", page.HTML)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := consoletest.NewFormSite(t, consoletest.OpenShop)
			enrolment, err := s.Owner().EnrolSecondFactor(t.Context(), types.SecondFactorEnrol{})
			s.Must(nil, err)
			secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(enrolment.Secret)
			s.Must(nil, err)
			s.Must(s.Owner().ConfirmSecondFactor(t.Context(), totp.Code(secret, clocktest.Now())))
			b := s.Session(apitest.Owner)
			next(t, b, s.Request("150.00", "AWAITING_APPROVAL"), func(page consoletest.Shown) *consoletest.Document {
				page.Has(t, `action="/console/step-up"`)
				forms := consoletest.ReadDocument(t, page).Forms
				f := forms[len(forms)-1]
				return b.Submit(f, consoletest.With(f.Filled(), shell.FactorField, totp.Code(secret, clocktest.Now().Add(30*time.Second)))) // each code is valid once
			})
		})
	}
}

// The form keeps its values when the refusal is one that hides the form from a new visit.
func TestPayFormSurvivesObstacle(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.OpenShop)
	s.Must(s.Owner().SuspendService(t.Context(), "holiday"))
	s.Session(apitest.Agent).Post("/console/pay", "key", "k", "do", "ask", "order", "o1", "amount", "12.34", "reason", "shipping", "internal_note", "late parcel").
		Has(t, `role="alert"`, `value="12.34"`, `value="late parcel"`)
}

// An exemption of 0 exempts nothing, and a payout that needs a code is not confirmed twice.
func TestZeroExemption(t *testing.T) {
	t.Parallel()
	b := consoletest.NewFormSite(t, consoletest.OpenShop).Session(apitest.Owner)
	b.Post("/console/team", "key", "k1", "do", "exempt", "upto", "0").Has(t, consoletest.English("team.exemption.off"))
	b.Post("/console/pay", "key", "k2", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping").Has(t, `name="code"`, consoletest.English("payment.effect", "amount", "¥1.00"))
}

// An absent limit is shown in words, never as 0 or a dash.
func TestNoLimitIsNamed(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Owner) // the agent has limits per day only
	b.Get("/console/team").Has(t, ">"+consoletest.English("quota.unlimited")+"<", consoletest.English("parts.uncapped"))
	b.Get("/console/team/amy").Has(t, "<dd>"+consoletest.English("quota.unlimited")+"</dd>", `placeholder="`+consoletest.English("quota.unlimited"))
}

// In the policy form, 0 is a mistake or a limit of zero, for every key that takes a number.
func TestZeroInPolicy(t *testing.T) {
	t.Parallel()
	b := consoletest.NewSite(t).BrowserAs(apitest.Platform)
	for _, k := range policy.Keys() {
		zero, numeric := map[policy.Kind]string{policy.Count: "0", policy.Amount: `"0.00"`, policy.Percent: `"0"`}[k.Kind()]
		if !numeric {
			continue
		}
		page := b.Post("/console/platform/policies", "do", "check", "document", "name: standard\ncurrency: CNY\n"+k.Name+": "+zero+"\n")
		_, row, _ := strings.Cut(page.HTML, ">"+k.Name+"</small>")
		row, _, _ = strings.Cut(row, "</tr>")
		isZero := strings.Contains(row, consoletest.English("policy.is")+`">CNY 0.00`) || strings.Contains(row, consoletest.English("policy.is")+`">0 %`)
		if page.Status != http.StatusOK || !isZero && !strings.Contains(page.HTML, `class="mistakes"`) {
			t.Errorf("%s: %s is taken as %s (status %d)", k.Name, zero, row, page.Status)
		}
	}
}
