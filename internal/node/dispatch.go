package node

import (
	"log/slog"
	"sync"

	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/sms"
)

// dispatch starts what texts and what pays.
func (m *Node) dispatch(p Place, codes *sms.Codes) {
	texts := smsdispatch.Options{
		Ledger: m.Ledger, Store: m.Store, Keeper: p.Cursor("sms"), Mine: m.Mine(), Sender: m.inbox, Codes: codes, Clock: p.Clock, Log: slog.Default(),
	}
	pays := raildispatch.Options{Ledger: m.Ledger, Later: m.Live.GuardSubmit(m.Ledger, m.BackupGate.CheckSubmit, m.Members != nil), Store: m.Store, Keeper: p.Cursor("rails"), Mine: m.Mine(), Log: slog.Default()}
	if m.texter != nil {
		texts.Sender = m.texter
		_, texts.CountAll = m.texter.(sms.Listener)
	}
	if m.texter == nil && !p.Serves {
		texts.Mine = m.advancing(texts.Mine)
	}
	texts.Sender = live.GuardedSender{Sender: texts.Sender, State: m.Live, Ledger: m.Ledger, CheckLog: m.guard.CheckLog}
	if m.Vault != nil {
		texts.Phones = m.Vault
	}
	if m.Demo != nil {
		pays.Rail = live.GuardedSandbox{Rail: m.Demo, State: m.Live}
	}
	pays.Clock, pays.Now = p.Clock, p.Clock.Now
	pays.BeforePay = m.BackupGate.Await
	m.pay(&pays, p.Watch)
	if m.Connected.stopped != "" {
		pays.Others = append(pays.Others, stoppedRail(m.Connected.stopped))
	}
	if p.Watch != nil {
		m.Calls = p.Watch.Outages()
		texts.Sender, texts.Wrap = p.Watch.Sender(texts.Sender), p.Watch.Work("sms")
		pays.Rail, pays.Wrap = p.Watch.Rail(pays.Rail), p.Watch.Work("rails")
	}
	m.Sender = smsdispatch.NewDispatcher(tuned(texts, p.Tune.SMS))
	if p.Idle { // a dry run asks it about the limits on SMS
		return
	}
	m.Followers = append(m.Followers, Follower{"sms", m.Sender.Stats, ""})
	m.Start("SMS dispatcher", m.AfterRecovery(m.Sender.Run))
	if p.NoRail {
		return
	}
	if p.AwaitsOrders {
		ready := make(chan struct{})
		pays.OrdersReady, m.ordersReady = ready, sync.OnceFunc(func() { close(ready) })
	}
	m.Payer = raildispatch.NewDispatcher(m.guard.Payments(tuned(pays, p.Tune.Rails)))
	m.Followers = append(m.Followers, Follower{"rails", m.Payer.Stats, ""})
	m.Start("payout dispatcher", m.AfterRecovery(m.Payer.Run))
}
