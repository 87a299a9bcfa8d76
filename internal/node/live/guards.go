package live

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// The guards stand between the dispatchers and what they call. They keep three promises: the log
// says that the ledger is live before a real provider is used, no real rail gets a payout from before
// that, and from then on no node uses the sandbox or the demo inbox instead.
// They read the log each time, since another node may go
// live at any moment. A provider that is connected while the service runs bars them as well: see
// State.Await.

// GuardSubmit returns Ledger.DoLater for the payout dispatcher. A submission that is rejected is
// tried again, so its payout stays authorized until a node with the rail takes it.
// held is why nothing may be submitted. Unless clustered, no other node could take the payout, and GuardedSandbox suffices.
func (l *State) GuardSubmit(to *ledger.Ledger, held func() error, clustered bool) func(context.Context, ledger.Request, func(ledger.Receipt, error)) {
	return func(ctx context.Context, r ledger.Request, then func(ledger.Receipt, error)) {
		c, submits := r.Command.(domain.SubmitPayout)
		if !submits {
			to.DoLater(ctx, r, then)
			return
		}
		if err := held(); err != nil {
			then(ledger.Receipt{}, err)
			return
		}
		toSandbox := c.Rail == sandbox.Name
		submit := func() {
			var err error
			if !toSandbox {
				err = l.Record(ctx, to)
			} else if clustered {
				err = l.Refresh(ctx)
			}
			if !toSandbox && clustered && err == nil {
				c.FirstLive, err = l.firstLive(ctx, r.Merchant)
				r.Command = c
			}
			if toSandbox && err == nil {
				err = l.SandboxBarred(r.Merchant)
			}
			if err != nil {
				then(ledger.Receipt{}, err)
				return
			}
			to.DoLater(ctx, r, then)
		}
		readsLog := !toSandbox && l.unrecorded.Load()
		if clustered {
			_, searched := l.firstRevisions.Load(r.Merchant)
			readsLog = readsLog || toSandbox || !searched
		}
		if readsLog {
			go submit() // it waits for the store, and the caller must not
			return
		}
		submit()
	}
}

// GuardedSandbox accepts no new payment for a merchant that is live. Pay is called when
// PayoutSubmitted is durable and reads the log after that, so the sandbox never pays a submission
// that follows RailWentLive in the log, whatever the node knew when it submitted.
type GuardedSandbox struct {
	rails.Rail
	State *State
}

// Unwrap lets rails.As find what the sandbox offers.
func (g GuardedSandbox) Unwrap() rails.Rail { return g.Rail }

// Pay implements rails.Rail.
func (g GuardedSandbox) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if err := g.State.Refresh(ctx); err != nil {
		return rails.Result{}, err
	}
	if g.State.SandboxBarred(p.Merchant) == nil {
		return g.Rail.Pay(ctx, p)
	}
	if before, err := g.Query(ctx, p.Reference); err != nil || before.State != rails.NotFound {
		return before, err // what it accepted earlier ends as its book says
	}
	return rails.Result{
		State: rails.Failed, Code: rails.CodeSandboxClosed, Cause: domain.CauseStopped, Why: "the ledger went live before the sandbox had this payout; no money moved: request it again",
	}, nil
}

// GuardedSender is the SMS provider, or the demo inbox, behind its guard.
type GuardedSender struct {
	sms.Sender
	State    *State
	Ledger   *ledger.Ledger
	CheckLog func(context.Context) error // fails after a rollback
}

// Send implements sms.Sender. An error is tried again for some seconds, in which another node
// takes over the merchant if there is one.
func (g GuardedSender) Send(ctx context.Context, message sms.Message) (id string, err error) {
	if err := g.CheckLog(ctx); err != nil {
		return "", err
	}
	if g.State.settings.sms != "" {
		err = g.State.Record(ctx, g.Ledger)
	} else if err = g.State.Refresh(ctx); err == nil {
		err = g.State.inboxBarred()
	}
	if err != nil {
		return "", err
	}
	return g.Sender.Send(ctx, message)
}
