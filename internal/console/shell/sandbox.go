package shell

import (
	"net/http"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/auth/livemode"
)

// sandboxNotice is what the top of every page says while something is only simulated.
type sandboxNotice struct {
	Payouts string // name of the message about payouts; "" if they are real
	SMS     bool
	OnPage  bool   // the requester sees the code on the payout's page
	Inbox   string // address of the demo's page with the codes; "" if only the command line has them
}

// sandboxNotice is nil where everything is real.
func (c *Console) sandboxNotice(r *http.Request) *sandboxNotice {
	anybody, _ := c.ClientFor(r, "")
	s, err := anybody.Sandbox(r.Context())
	if err != nil {
		c.Options.Log.WarnContext(r.Context(), "console: cannot find out whether the ledger is on the sandbox", "error", err)
		return nil
	}
	n := sandboxNotice{SMS: s.SMS, OnPage: s.Payouts == types.SandboxAll}
	if s.Payouts == types.SandboxAll {
		n.Payouts = "sandbox.payouts"
	} else if !s.SMS {
		return nil
	}
	if c.DemoFor(r) {
		n.Inbox = c.Options.Demo.Inbox
	}
	return &n
}

// newKey is a form's idempotency key, as UUID.MODE. The key carries the mode because it passes
// through every later step of the form.
func (v *Visit) newKey() string {
	if v.Console.Options.Sandbox == nil {
		return client.NewKey()
	}
	return client.NewKey() + "." + string(livemode.Of(v.Console.Options.Sandbox(v.Merchant.ID())))
}

func (v *Visit) formIsFromSandbox() bool {
	key, mode, _ := strings.Cut(v.PostFormValue("key"), ".")
	id, err := uuid.Parse(key)
	return err == nil && id.Version() == 7 && v.Console.fromSandbox(v.Merchant.ID(), livemode.Mode(mode), time.Unix(id.Time().UnixTime()))
}

func (c *Console) fromSandbox(merchant string, mode livemode.Mode, issued time.Time) bool {
	return c.Options.Sandbox != nil && mode.Ended(c.Options.Sandbox(merchant), issued)
}

// DemoFor tells whether somebody may use the demo's logins.
func (c *Console) DemoFor(r *http.Request) bool {
	return c.Options.Demo != nil && (c.Options.Demo.Local == nil || c.Options.Demo.Local(r))
}
