package console

import (
	"bytes"
	"cmp"
	"errors"
	"html/template"
	"net/http"
	"slices"

	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// serviceHandler opens the service: the owner reads the agreement, ticks it, and pays from then
// on. It also suspends, resumes and closes.
var serviceHandler = handler{
	of: &servicePage, actions: []string{"open", "suspend", "resume", "close"},
	get: showService,
	post: func(v *visit) (any, error) {
		err := actOnService(v)
		if err == nil {
			return v.goTo(Root + "/service")
		}
		view, failed := showService(v)
		if failed != nil {
			return nil, errors.Join(err, failed)
		}
		return view, err
	},
}

func actOnService(v *visit) (err error) {
	m, ctx, key := v.merchant, v.Context(), v.key("")
	switch v.action() {
	case "open":
		if v.PostFormValue("read") == "" {
			return v.wrongField("read", "service.tick")
		}
		_, err = m.AcceptAgreement(ctx, openingTyped(v), key)
	case "suspend":
		_, err = m.SuspendService(ctx, v.PostFormValue("why"), key)
	case "resume":
		_, err = m.ResumeService(ctx, key)
	case "close":
		err = v.confirm(confirmation{Action: "close", Amount: &v.about.Held, Danger: true, Warning: leavingWarning(v), Facts: []keyValue{
			v.entered("payment.why", "why"),
		}})
		if err != nil && v.about.Service.State != "closed" { // a repetition finds it closed
			return err
		}
		_, err = m.CloseService(ctx, v.PostFormValue("why"), key)
	default:
		err = v.wrong("problem.action")
	}
	return err
}

// leavingWarning says what the merchant's customers still wait for; "" if nothing.
func leavingWarning(v *visit) string {
	left, err := v.merchant.Outstanding(v.Context())
	if err != nil {
		v.c.o.Log.InfoContext(v.Context(), "console: cannot add up outstanding work", "error", err)
		return outstanding.Warning(texts.In(string(v.lang)), nil, nil)
	}
	return outstanding.Warning(texts.In(string(v.lang)), &left, func(m types.Money) string {
		text, _ := showMoney(m) // it fails only for other types
		return text
	})
}

// serviceView is the page.
type serviceView struct {
	Form       *form
	Service    types.Service
	Since      *moment
	SingleShop bool        // the page of merchants has no tab
	Obstacle   *problemBox // what is to be done before the service can be opened
	// Agreement is the text to accept; nil where the one in force was accepted.
	Agreement         *types.Agreement
	Text              template.HTML
	AskCover, OwnShop bool
	Accepted          bool // the text is the one that was accepted
}

func showService(v *visit) (any, error) {
	view := &serviceView{Form: v.newForm(), SingleShop: v.isSingleShop(), Service: v.about.Service, Since: v.at(v.about.Service.AgreedAt)}
	obstacles, err := obstacles(v)
	if err != nil {
		return nil, err
	}
	policy, err := v.nextPolicy()
	if err != nil {
		return nil, err
	}
	view.AskCover, view.OwnShop = offersCover(v, policy), v.administrator != nil
	wanted := ""
	obstacles.Failures = slices.DeleteFunc(obstacles.Failures, func(f types.Failure) bool {
		if f.Rule == string(domain.RuleAgreementRequired) {
			wanted = f.Name
		}
		return f.Rule == string(domain.RuleAgreementRequired) || f.Rule == string(domain.RuleServiceNotOpen)
	})
	if len(obstacles.Failures) > 0 {
		view.Obstacle = v.problem(obstacles)
	}
	if wanted == "" {
		wanted = cmp.Or(policy.AgreementVersion, v.about.Service.Agreement, domain.DefaultAgreement)
		view.Accepted = wanted == view.Service.Agreement && view.Service.State != "closed"
	}
	text, err := v.api.Agreement(v.Context(), wanted)
	if client.IsNotFound(err) {
		return view, v.wrong("service.notext", "version", wanted)
	}
	if err != nil {
		return nil, err
	}
	view.Agreement = &text
	view.Text, err = markdown(text.Text)
	return view, err
}

// obstacles are the rules that stand between the merchant and any payout, as a refusal. There may be none.
func obstacles(v *visit) (*types.Problem, error) {
	limits, err := v.merchant.PayoutLimits(v.Context(), "", "")
	return &types.Problem{Status: http.StatusUnprocessableEntity, Failures: limits.Obstacles}, err
}

// adoptedPolicy is the one that the merchant is under.
func adoptedPolicy(v *visit) (p domain.Policy, err error) {
	in, err := v.api.Policy(v.Context(), v.about.Profile.Policy)
	if err == nil {
		p, err = policyIn(&in)
	}
	return p, err
}

// markdown is a text as HTML. What looks like HTML in it stays text, and links lead to the
// web or nowhere.
func markdown(text string) (template.HTML, error) {
	var b bytes.Buffer
	source := []byte(text)
	if err := html.New().Render(&b, source, parser.New().Parse(source)); err != nil {
		return "", err
	}
	return template.HTML(b.String()), nil //nolint:gosec // goldmark escapes it
}
