package admin

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// goLiveHandler takes the sandbox live, and afterwards says what to do first.
var goLiveHandler = shell.Handler{
	Of: &shell.GoLivePage, Actions: []string{"go_live"},
	Get: showGoLive,
	Post: func(v *shell.Visit) (any, error) {
		_, err := v.API.GoLive(v.Context(), types.AdministratorProof{Password: v.PostFormValue("password")})
		if err == nil { // the next request waits for the switch, and the page shows how it ended
			return v.GoOn(shell.Root + "/platform/live")
		}
		view, failed := showGoLive(v)
		return view, cmp.Or(parts.PasswordError(v, "password", err), failed)
	},
}

type goLiveView struct {
	types.GoingLive
	Form              *display.Form
	Password          bool // the person has one, and not an identity provider
	Rail, SMS, Backup bool // are connected
	NoClaimPage       bool // the shop pays by claim link, and no claim page is connected
	SMSUnconfirmed    bool // nobody has entered the test code
	Lacks             []types.RailTrial
}

func showGoLive(v *shell.Visit) (any, error) {
	all, err := v.API.Connections(v.Context(), client.SkipLeftovers())
	if err != nil {
		return nil, err
	}
	connected := map[string]bool{}
	for _, k := range all.Kinds {
		connected[k.Group] = connected[k.Group] || k.Overridden != "" ||
			slices.ContainsFunc(all.Connections, func(c types.Connection) bool { return c.Kind == k.Kind && !c.Closed })
	}
	sms, err := v.API.SMSProvider(v.Context())
	if err != nil {
		return nil, err
	}
	var lacks []types.RailTrial
	for _, c := range all.Connections {
		lacks = append(lacks, c.Lacks...)
	}
	policy, err := v.NextPolicy() // there may be no shop yet
	return &goLiveView{
		NoClaimPage: err == nil && policy.PayeeSource == domain.PayeeSourceClaim && !connected["claims"],
		Lacks:       lacks, SMSUnconfirmed: sms.Test == types.SMSTestSent,
		GoingLive: all.Live, Form: v.NewForm(), Password: v.Caller.User != "",
		Rail: connected["rails"], SMS: connected["sms"], Backup: connected["backup"],
	}, nil
}
