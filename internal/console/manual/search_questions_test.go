package manual

import (
	"slices"
	"strings"
	"testing"
)

// questions are searches in a user's words, each with the pages that would be a useful first hit.
// Do not fit them to the results.
var questions = []struct {
	query  string
	useful []string
}{
	{"forgot password", []string{"troubleshooting", "console", "owner", "faq", "operating/security"}},
	{"top up", []string{"owner", "operating/rails", "books"}},
	{"raise the limit", []string{"limits", "owner"}},
	{"sms not received", []string{"troubleshooting", "agent", "operating/sms"}},
	{"cancel a payout", []string{"agent", "owner", "console"}},
	{"change phone number", []string{"owner", "agent", "console"}},
	{"add a new agent", []string{"owner", "console", "limits"}},
	{"how do I approve a payment", []string{"owner", "console", "limits"}},
	{"customer did not get the money", []string{"troubleshooting", "agent", "disputes", "faq"}},
	{"export to excel", []string{"analysts", "books", "warehouse", "reference/exports"}},
	{"close the month", []string{"books"}},
	{"restore from backup", []string{"operating/recover"}},
	{"connect alipay", []string{"operating/alipay", "operating/rails"}},
	{"delete customer data", []string{"operating/privacy", "reference/erasure"}},
	{"paid twice", []string{"troubleshooting", "limits", "faq", "books"}},
	{"customer didn't get the money", []string{"troubleshooting", "agent", "disputes"}},
	{"sent wrong amount", []string{"troubleshooting", "agent", "disputes"}},
	{"add a new employee", []string{"owner"}},
	{"remove someone who left", []string{"owner"}},
	{"change daily limit", []string{"limits", "owner"}},
	{"month end report", []string{"books", "console"}},
	{"who approved this", []string{"audit"}},
	{"backup", []string{"operating/backup"}},
	{"set up https", []string{"operating/install"}},
	{"payment stuck", []string{"troubleshooting"}},
	{"sms code not received", []string{"agent"}},
	{"daily limit reached", []string{"limits", "owner", "troubleshooting"}},
	{"approve a request", []string{"owner", "limits"}},
	{"statement doesn't match", []string{"books"}},
}

func TestFirstHitsAreUseful(t *testing.T) {
	enough := len(questions) * 4 / 5
	b, err := embedded()
	if err != nil {
		t.Fatal(err)
	}
	hits := 0
	for _, q := range questions {
		first := ""
		if best := b.search(b.pages[""], q.query).Best; len(best) > 0 {
			first = strings.TrimPrefix(best[0].Heading.Href, Root)
		}
		page, _, _ := strings.Cut(first, ".md")
		useful := slices.Contains(q.useful, page)
		if useful {
			hits++
		}
		t.Logf("%q finds %s; useful: %t", q.query, first, useful)
	}
	if hits < enough {
		t.Errorf("%d of %d searches have a useful first hit, want %d", hits, len(questions), enough)
	}
}
