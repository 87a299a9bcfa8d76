package console

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// goLiveHandler takes the sandbox live, and afterwards says what to do first.
var goLiveHandler = handler{
	of: &goLivePage, actions: []string{"go_live"},
	get: showGoLive,
	post: func(v *visit) (any, error) {
		_, err := v.api.GoLive(v.Context(), types.AdministratorProof{Password: v.PostFormValue("password")})
		if err == nil { // the next request waits for the switch, and the page shows how it ended
			return v.goOn(Root + "/platform/live")
		}
		view, failed := showGoLive(v)
		return view, cmp.Or(passwordError(v, "password", err), failed)
	},
}

type goLiveView struct {
	types.GoingLive
	Form              *form
	Password          bool // the person has one, and not an identity provider
	Rail, SMS, Backup bool // are connected
	NoClaimPage       bool // the shop pays by claim link, and no claim page is connected
	SMSUnconfirmed    bool // nobody has entered the test code
	Lacks             []types.RailTrial
}

func showGoLive(v *visit) (any, error) {
	all, err := v.api.Connections(v.Context(), client.SkipLeftovers())
	if err != nil {
		return nil, err
	}
	connected := map[string]bool{}
	for _, k := range all.Kinds {
		connected[k.Group] = connected[k.Group] || k.Overridden != "" ||
			slices.ContainsFunc(all.Connections, func(c types.Connection) bool { return c.Kind == k.Kind && !c.Closed })
	}
	sms, err := v.api.SMSProvider(v.Context())
	if err != nil {
		return nil, err
	}
	var lacks []types.RailTrial
	for _, c := range all.Connections {
		lacks = append(lacks, c.Lacks...)
	}
	policy, err := v.nextPolicy() // there may be no shop yet
	return &goLiveView{
		NoClaimPage: err == nil && policy.PayeeSource == domain.PayeeSourceClaim && !connected["claims"],
		Lacks:       lacks, SMSUnconfirmed: sms.Test == types.SMSTestSent,
		GoingLive: all.Live, Form: v.newForm(), Password: v.caller.User != "",
		Rail: connected["rails"], SMS: connected["sms"], Backup: connected["backup"],
	}, nil
}
