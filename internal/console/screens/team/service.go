package team

import (
	"cmp"
	"errors"
	"html/template"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// serviceHandler opens the service: the owner reads the agreement, ticks it, and pays from then
// on. It also suspends, resumes and closes.
var serviceHandler = shell.Handler{
	Of: &shell.ServicePage, Actions: []string{"open", "suspend", "resume", "close"},
	Get: showService,
	Post: func(v *shell.Visit) (any, error) {
		err := actOnService(v)
		if err == nil {
			return v.GoTo(shell.Root + "/service")
		}
		view, failed := showService(v)
		if failed != nil {
			return nil, errors.Join(err, failed)
		}
		return view, err
	},
}

func actOnService(v *shell.Visit) (err error) {
	m, ctx, key := v.Merchant, v.Context(), v.Key("")
	switch v.Action() {
	case "open":
		if v.PostFormValue("read") == "" {
			return v.WrongField("read", "service.tick")
		}
		_, err = m.AcceptAgreement(ctx, parts.OpeningTyped(v), key)
	case "suspend":
		_, err = m.SuspendService(ctx, v.PostFormValue("why"), key)
	case "resume":
		_, err = m.ResumeService(ctx, key)
	case "close":
		err = v.Confirm(shell.Confirmation{Action: "close", Amount: &v.About.Held, Danger: true, Warning: parts.LeavingWarning(v), Facts: []display.KeyValue{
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

// serviceView is the page.
type serviceView struct {
	Form       *display.Form
	Service    types.Service
	Since      *shell.Moment
	SingleShop bool              // the page of merchants has no tab
	Obstacle   *shell.ProblemBox // what is to be done before the service can be opened
	// Agreement is the text to accept; nil where the one in force was accepted.
	Agreement         *types.Agreement
	Text              template.HTML
	AskCover, OwnShop bool
	Accepted          bool // the text is the one that was accepted
}

func showService(v *shell.Visit) (any, error) {
	view := &serviceView{Form: v.NewForm(), SingleShop: v.IsSingleShop(), Service: v.About.Service, Since: v.At(v.About.Service.AgreedAt)}
	obstacles, err := parts.Obstacles(v)
	if err != nil {
		return nil, err
	}
	policy, err := v.NextPolicy()
	if err != nil {
		return nil, err
	}
	view.AskCover, view.OwnShop = parts.OffersCover(v, policy), v.Administrator != nil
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
	view.Text, err = parts.Markdown(text.Text)
	return view, err
}

// adoptedPolicy is the one that the merchant is under.
func adoptedPolicy(v *shell.Visit) (p domain.Policy, err error) {
	in, err := v.API.Policy(v.Context(), v.About.Profile.Policy)
	if err == nil {
		p, err = shell.PolicyIn(&in)
	}
	return p, err
}
