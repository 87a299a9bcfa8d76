//go:build long

package acceptance

import (
	"encoding/json"
	"errors"
	"net/url"
	"path"
	"regexp"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// intent is what a requester wants. means is the answer that she gives if she is asked about an earlier payout.
type intent struct {
	agent, order, amount, reason string
	means                        string
}

// entrance requests a payout by doing only what responses and pages say. It returns the payout's number, or ""
// if they lead to none.
type entrance func(s *storyShop, i intent) string

var entrances = map[string]entrance{"console": throughConsole, "panel": throughPanel, "HTTP": throughHTTP, "CLI": throughCLI}

// choose returns the first of the offered answers that says what the requester means.
func (i intent) choose(earlier []types.EarlierPayout) (payoutNo string, answer types.EarlierAnswer) {
	for _, p := range earlier {
		for _, a := range p.Answers {
			if a.Answer == i.means || a.Answer == "report" && i.means == "not_received" {
				return p.PayoutNo, a
			}
		}
	}
	return "", answer
}

func throughHTTP(s *storyShop, i intent) string {
	ctx, as := s.t.Context(), client.As("agent/"+i.agent)
	q := types.PayoutRequest{OrderNo: i.order, Money: inYuan(i.amount), Reason: i.reason}
	checked, err := s.merchant.CheckPayout(ctx, q, as)
	earlier := checked.EarlierPayouts
	if _, refused := errors.AsType[*types.Problem](err); refused {
		_, err = s.merchant.RequestPayout(ctx, q, as) // as a program does that makes no dry run
		refusal, _ := errors.AsType[*types.Problem](err)
		earlier, err = refusal.EarlierPayouts, nil
	}
	s.must(err)
	no, answer := i.choose(earlier)
	switch {
	case answer.Answer == "report":
		s.ok(s.merchant.Contest(ctx, no, types.DisputeOpen{Kind: "not_received"}, as))
		return ""
	case earlier != nil && no == "":
		return ""
	}
	q.Replaces, q.Because, q.AdditionalTo = answer.Replaces, answer.Because, domain.Several(answer.AdditionalTo)
	receipt, err := s.merchant.RequestPayout(ctx, q, as)
	s.must(err)
	return receipt.Value.PayoutNo
}

// hintsOfCLI find what to type for an answer in the command's text.
var hintsOfCLI = map[string]*regexp.Regexp{
	"mistake":      regexp.MustCompile(`if it was a mistake, repeat the request with ([^;\n]+)`),
	"not_received": regexp.MustCompile(`if it did not arrive, (?:repeat the request with|do not pay less.*open one:) ([^;\n]+)`),
	"rest":         regexp.MustCompile(`to pay toward its rest.*repeat the request with ([^;\n]+)`),
	"additional":   regexp.MustCompile(`to pay both, repeat the request with ([^;\n]+)`),
}

func throughCLI(s *storyShop, i intent) string {
	request := []string{"request", "--order", i.order, "--amount", i.amount, "--reason", i.reason, "--as", "agent/" + i.agent}
	text, refused := s.command(s.waiting(), append(request, "--check")...).CombinedOutput()
	var hint []string
	if pattern := hintsOfCLI[i.means]; pattern != nil {
		hint = pattern.FindStringSubmatch(string(text))
	}
	switch {
	case hint != nil && strings.HasPrefix(hint[1], "amends "):
		s.run(append(strings.Fields(hint[1])[1:], "--as", "agent/"+i.agent)...)
		return ""
	case hint != nil:
		request = append(request, strings.Fields(hint[1])...)
	case refused != nil:
		return ""
	}
	var result struct {
		PayoutNo string `json:"payout_no"`
	}
	s.must(json.Unmarshal(s.run(append(request, "-o", "json")...), &result))
	return result.PayoutNo
}

func throughConsole(s *storyShop, i intent) string {
	if s.tabs[i.agent] == nil {
		invitation := s.api(s.token, "POST /v1/merchants/shop/members", "", object{"role": "agent", "account": i.agent})
		s.tabs[i.agent] = newTab(s.t, s.service.url+"/console/join?code="+invitation.Code).do("", "name", i.agent, "password", password)
	}
	return payInForm(s.tabs[i.agent].open("/console/pay?order="+i.order), i)
}

// throughPanel opens each request from a ticket of its own.
func throughPanel(s *storyShop, i intent) string {
	ticket := types.PanelLinkRequest{OrderNo: i.order, External: "ticket-" + i.amount + i.reason, Origin: trialOrigin}
	link, err := s.merchant.CreatePanelLink(s.t.Context(), ticket, client.As("agent/"+i.agent))
	s.must(err)
	_, code, _ := strings.Cut(link.URL, "#")
	panel := &tab{t: s.t, client: newVisitor(), at: new(url.URL), panel: code + "." + strings.Repeat("0", 32)}
	return payInForm(panel.open(s.service.url+"/console/pay"), i)
}

var labelsOfForm = map[string]string{
	"mistake":      "That one was a mistake",
	"not_received": "It did not arrive",
	"rest":         "This payout goes toward the rest",
	"additional":   "This is on top",
}

var flagOrField = regexp.MustCompile(`--[a-z]|[a-z]_[a-z]`)

func payInForm(b *tab, i intent) string {
	typed := []string{"amount", i.amount, "reason", i.reason}
	if b.text("#reasons") != "" { // an order that has no room has no form
		b.submit("check", typed...)
	}
	if word := flagOrField.FindString(b.text("main")); word != "" {
		b.t.Errorf("an agent reads a flag or a field name: %s", b.text("main"))
	}
	if b.text("#pass-on") != "" && i.means == "not_received" {
		b.do("not_received")
		return ""
	}
	answer := radioOf(b, labelsOfForm[i.means])
	if answer == nil && b.text("#earlier-question") != "" {
		return ""
	}
	return path.Base(b.do("ask", append(typed, answer...)...).at.Path)
}

// radioOf returns the name and value of the first radio button whose label begins with a text, or nil.
func radioOf(b *tab, text string) []string {
	for _, label := range elements(b.page, "label") {
		if inputs := elements(label, "input"); text != "" && inputs != nil && strings.HasPrefix(textIn(label), text) {
			return []string{attribute(inputs[0], "name"), attribute(inputs[0], "value")}
		}
	}
	return nil
}
