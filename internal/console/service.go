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
var serviceHandler = Handler{
	Of: &ServicePage, Actions: []string{"open", "suspend", "resume", "close"},
	Get: showService,
	Post: func(v *Visit) (any, error) {
		err := actOnService(v)
		if err == nil {
			return v.GoTo(Root + "/service")
		}
		view, failed := showService(v)
		if failed != nil {
			return nil, errors.Join(err, failed)
		}
		return view, err
	},
}

func actOnService(v *Visit) (err error) {
	m, ctx, key := v.Merchant, v.Context(), v.Key("")
	switch v.Action() {
	case "open":
		if v.PostFormValue("read") == "" {
			return v.WrongField("read", "service.tick")
		}
		_, err = m.AcceptAgreement(ctx, OpeningTyped(v), key)
	case "suspend":
		_, err = m.SuspendService(ctx, v.PostFormValue("why"), key)
	case "resume":
		_, err = m.ResumeService(ctx, key)
	case "close":
		err = v.Confirm(Confirmation{Action: "close", Amount: &v.About.Held, Danger: true, Warning: LeavingWarning(v), Facts: []KeyValue{
			v.Entered("payment.why", "why"),
		}})
		if err != nil && v.About.Service.State != "closed" { // a repetition finds it closed
			return err
		}
		_, err = m.CloseService(ctx, v.PostFormValue("why"), key)
	default:
		err = v.Wrong("problem.action")
	}
	return err
}

// LeavingWarning says what the merchant's customers still wait for; "" if nothing.
func LeavingWarning(v *Visit) string {
	left, err := v.Merchant.Outstanding(v.Context())
	if err != nil {
		v.Console.Options.Log.InfoContext(v.Context(), "console: cannot add up outstanding work", "error", err)
		return outstanding.Warning(texts.In(string(v.Lang)), nil, nil)
	}
	return outstanding.Warning(texts.In(string(v.Lang)), &left, func(m types.Money) string {
		text, _ := ShowMoney(m) // it fails only for other types
		return text
	})
}

// serviceView is the page.
type serviceView struct {
	Form       *Form
	Service    types.Service
	Since      *Moment
	SingleShop bool        // the page of merchants has no tab
	Obstacle   *ProblemBox // what is to be done before the service can be opened
	// Agreement is the text to accept; nil where the one in force was accepted.
	Agreement         *types.Agreement
	Text              template.HTML
	AskCover, OwnShop bool
	Accepted          bool // the text is the one that was accepted
}

func showService(v *Visit) (any, error) {
	view := &serviceView{Form: v.NewForm(), SingleShop: v.IsSingleShop(), Service: v.About.Service, Since: v.At(v.About.Service.AgreedAt)}
	obstacles, err := Obstacles(v)
	if err != nil {
		return nil, err
	}
	policy, err := v.NextPolicy()
	if err != nil {
		return nil, err
	}
	view.AskCover, view.OwnShop = OffersCover(v, policy), v.Administrator != nil
	wanted := ""
	obstacles.Failures = slices.DeleteFunc(obstacles.Failures, func(f types.Failure) bool {
		if f.Rule == string(domain.RuleAgreementRequired) {
			wanted = f.Name
		}
		return f.Rule == string(domain.RuleAgreementRequired) || f.Rule == string(domain.RuleServiceNotOpen)
	})
	if len(obstacles.Failures) > 0 {
		view.Obstacle = v.Problem(obstacles)
	}
	if wanted == "" {
		wanted = cmp.Or(policy.AgreementVersion, v.About.Service.Agreement, domain.DefaultAgreement)
		view.Accepted = wanted == view.Service.Agreement && view.Service.State != "closed"
	}
	text, err := v.API.Agreement(v.Context(), wanted)
	if client.IsNotFound(err) {
		return view, v.Wrong("service.notext", "version", wanted)
	}
	if err != nil {
		return nil, err
	}
	view.Agreement = &text
	view.Text, err = Markdown(text.Text)
	return view, err
}

// Obstacles are the rules that stand between the merchant and any payout, as a refusal. There may be none.
func Obstacles(v *Visit) (*types.Problem, error) {
	limits, err := v.Merchant.PayoutLimits(v.Context(), "", "")
	return &types.Problem{Status: http.StatusUnprocessableEntity, Failures: limits.Obstacles}, err
}

// adoptedPolicy is the one that the merchant is under.
func adoptedPolicy(v *Visit) (p domain.Policy, err error) {
	in, err := v.API.Policy(v.Context(), v.About.Profile.Policy)
	if err == nil {
		p, err = PolicyIn(&in)
	}
	return p, err
}

// Markdown is a text as HTML. What looks like HTML in it stays text, and links lead to the
// web or nowhere.
func Markdown(text string) (template.HTML, error) {
	var b bytes.Buffer
	source := []byte(text)
	if err := html.New().Render(&b, source, parser.New().Parse(source)); err != nil {
		return "", err
	}
	return template.HTML(b.String()), nil //nolint:gosec // goldmark escapes it
}
