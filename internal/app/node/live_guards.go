package node

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// The guards stand between the dispatchers and what they call. They keep two promises: the log
// says that the ledger is live before a real provider is used, and from then on no node uses the
// sandbox or the demo inbox in its place. They read the log each time, since another node may go
// live at any moment. A provider that is connected while the service runs bars them as well: see
// CompareSettings.

// guardSubmit is Ledger.DoLater for the payout dispatcher. A submission that is rejected is
// tried again, so its payout stays authorized until a node with the rail takes it.
func (m *Node) guardSubmit(ctx context.Context, r ledger.Request, then func(ledger.Receipt, error)) {
	c, submits := r.Command.(domain.SubmitPayout)
	if !submits {
		m.Ledger.DoLater(ctx, r, then)
		return
	}
	if err := m.backup.held(); err != nil {
		then(ledger.Receipt{}, err)
		return
	}
	toSandbox := c.Rail == sandbox.Name
	clustered := m.Members != nil // else no other node could take the payout, and guardedSandbox suffices
	submit := func() {
		var err error
		if !toSandbox {
			err = m.live.record(ctx, m.Ledger)
		} else if clustered {
			err = m.live.refresh(ctx)
		}
		if toSandbox && err == nil {
			err = m.live.sandboxBarred(r.Merchant)
		}
		if err != nil {
			then(ledger.Receipt{}, err)
			return
		}
		m.Ledger.DoLater(ctx, r, then)
	}
	if toSandbox && clustered || !toSandbox && m.live.unrecorded.Load() {
		go submit() // it waits for the store, and the caller must not
		return
	}
	submit()
}

// codeWentLive is the failure of a payout that was submitted to the sandbox and had not reached
// it when the merchant went live.
const codeWentLive = "SANDBOX_CLOSED"

// guardedSandbox accepts no new payment for a merchant that is live. Pay is called when
// PayoutSubmitted is durable and reads the log after that, so the sandbox never pays a submission
// that follows RailWentLive in the log, whatever the node knew when it submitted.
type guardedSandbox struct {
	rails.Rail
	live *liveState
}

// Unwrap lets rails.As find what the sandbox offers.
func (g guardedSandbox) Unwrap() rails.Rail { return g.Rail }

// Pay implements rails.Rail.
func (g guardedSandbox) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if err := g.live.refresh(ctx); err != nil {
		return rails.Result{}, err
	}
	if g.live.sandboxBarred(p.Merchant) == nil {
		return g.Rail.Pay(ctx, p)
	}
	if before, err := g.Query(ctx, p.Reference); err != nil || before.State != rails.NotFound {
		return before, err // what it accepted earlier ends as its book says
	}
	return rails.Result{
		State: rails.Failed, Code: codeWentLive, Why: "the ledger went live before the sandbox had this payout; no money moved: request it again",
	}, nil
}

// guardedSender is the SMS provider, or the demo inbox, behind its guard.
type guardedSender struct {
	sms.Sender
	node *Node
}

// Send implements sms.Sender. An error is tried again for some seconds, in which another node
// takes over the merchant if there is one.
func (g guardedSender) Send(ctx context.Context, message sms.Message) (id string, err error) {
	m := g.node
	if err := m.guard.checkLog(ctx); err != nil {
		return "", err
	}
	if m.texter != nil {
		err = m.live.record(ctx, m.Ledger)
	} else if err = m.live.refresh(ctx); err == nil {
		err = m.live.inboxBarred()
	}
	if err != nil {
		return "", err
	}
	return g.Sender.Send(ctx, message)
}
