package claimpage

import (
	"fmt"
	"html/template"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/text/qr"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// app is the browser that shows a page. It only selects what is offered.
type app string

const (
	inWeChat  app = rails.KindWechat
	inAlipay  app = rails.KindAlipay
	onPhone   app = "phone"
	elsewhere app = ""
)

func appOf(r *http.Request) app {
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(strings.ToLower(r.UserAgent()), w) })
	}
	switch {
	case has("windowswechat", "macwechat", "wxwork", "miniprogram"): // these cannot confirm a transfer
		return elsewhere
	case has("micromessenger"):
		return inWeChat
	case has("alipayclient"):
		return inAlipay
	case has("mobile"):
		return onPhone
	}
	return elsewhere
}

// method is a way to receive the money.
type method struct {
	Rail string
	Kind string // of account, or "sandbox"
	Open bool   // expanded

	Authorize  string       // starts OAuth, inside the provider's app
	Identified bool         // OAuth has succeeded
	OpenApp    template.URL // opens this page in Alipay
	Form       form         // as it was submitted
}

// methods lists one for each kind of account, that of the customer's app first.
func (v *visit) methods(view claims.View) (all []method) {
	browser, s := appOf(v.r), v.session()
	for _, rail := range view.Rails {
		kinds := rail.Kinds
		if len(kinds) == 0 {
			kinds = []string{sandbox.Name}
		}
		for _, kind := range kinds {
			oauth := v.o.OAuth[rail.Name] != nil && v.o.OAuth[rail.Name].Kind == kind
			typed := kind == rails.KindAlipay || kind == rails.KindBank || kind == sandbox.Name
			if !oauth && !typed || slices.ContainsFunc(all, func(m method) bool { return m.Kind == kind }) {
				continue
			}
			m := method{Rail: rail.Name, Kind: kind, Open: string(browser) == kind}
			switch {
			case !oauth:
			case s.Rail == rail.Name && s.Account != "":
				m.Identified, m.Open = true, true
			case m.Open:
				m.Authorize = v.path() + "/authorize?rail=" + url.QueryEscape(rail.Name)
			case kind == rails.KindAlipay && browser == onPhone:
				m.OpenApp = template.URL("alipays://platformapi/startapp?appId=20000067&url=" + url.QueryEscape(v.o.Claims.BaseURL()+v.path()))
			}
			all = append(all, m)
		}
	}
	rank := func(m method) int {
		if m.Open {
			return -1
		}
		return slices.Index(rails.Kinds, m.Kind)
	}
	slices.SortStableFunc(all, func(a, b method) int { return rank(a) - rank(b) })
	if len(all) == 1 {
		all[0].Open = true
	}
	return all
}

// show is the page of a link: the claim form, and later the receipt.
func (v *visit) show() error {
	view, err := v.current()
	if err != nil {
		return err
	}
	if !isPreview(v.r) {
		v.recordOpening(view)
	}
	return v.showView(http.StatusOK, view, form{})
}

func (v *visit) showView(status int, view claims.View, submitted form) (err error) {
	p := &page{View: view, State: string(view.Status), Path: v.path(), Version: version(view), Sandbox: view.Rail == sandbox.Name, Statement: submitted.Statement}
	query, scan := v.r.URL.Query(), false
	switch view.Status {
	case claims.Open:
		if p.Methods = v.methods(view); submitted.review {
			p.Review, p.Methods, p.Sandbox = &submitted, nil, submitted.Rail == sandbox.Name
		}
		for i := range p.Methods {
			m := &p.Methods[i]
			if m.Kind == submitted.Kind {
				m.Form, m.Open = submitted, true
			}
			p.Sandbox = p.Sandbox || m.Kind == sandbox.Name || m.Rail == sandbox.Name
			scan = scan || m.Kind == rails.KindWechat && m.Authorize == "" && !m.Identified
		}
	case claims.Failed:
		if wasReturned(view) {
			p.State = "returned"
		}
	case claims.Replaced:
		if wasReturned(view) {
			p.State = "returned_replaced"
		}
	case claims.Processing:
		if view.AccountKind == rails.KindWechat && !p.Sandbox { // WeChat does not tell the customer when it is time
			p.State = "confirm_later"
		}
	case claims.Confirm:
		switch {
		case isLink(view.Confirmation):
			p.Confirm = view.Confirmation
		case view.Confirmation == "":
			p.State = string(claims.Processing)
		case !v.needsBridge(view):
			p.State = "confirm_elsewhere"
		case appOf(v.r) != inWeChat:
			scan = true
		default:
			if p.Confirm = v.path() + "/confirm"; query.Has("shown") {
				p.State = "shown"
			}
		}
	}
	if promise.PaidByAnother(new(promise.Wire(view.Promise)), view.Payout) { // its account would read as the one that has the money
		p.State, p.Account, p.Cause = "paid_by_another", "", ""
	}
	switch problem := query.Get("problem"); {
	case problem == "taken" && view.Status != claims.Open, problem == "closed" && view.Case != nil && view.Case.Outcome != "":
		p.Problem = problem
	case slices.Contains(fileProblems, problem) && view.Case != nil:
		p.FileProblem = problem
	case (problem == "oauth" || problem == "snapshot") && view.Status == claims.Open && v.session().Account == "":
		p.Problem = problem
	}
	// A form is not reloaded under the customer's hands, unless the page waits to be scanned.
	p.Poll = view.Status == claims.Processing || view.Status == claims.Confirm || view.Status == claims.InReview || scan
	if scan {
		if p.QR, err = qr.DataURL(v.o.Claims.BaseURL() + v.path()); err != nil {
			return err
		}
	}
	v.render(status, "payout", p)
	return nil
}

// wasReturned reports whether the provider has sent the money back. The link may have shown it as paid before.
func wasReturned(view claims.View) bool {
	return slices.ContainsFunc(view.Promise.Payouts, func(p domain.PromisePayout) bool { return p.No == view.Payout && p.Result == domain.ResultReturned })
}

// version changes whenever an open page should be reloaded.
func version(view claims.View) string {
	return fmt.Sprint(view.Status, "-", view.AttemptsLeft, "-", view.Confirmation != "")
}

// status is what claim.js polls.
func (v *visit) status() error {
	view, err := v.current()
	if err == nil {
		v.w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		_, _ = io.WriteString(v.w, version(view)) // the client is gone
	}
	return err
}
