package api

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/eventstore"
	auditapi "github.com/amends-ledger/amends/internal/api/audit"
	"github.com/amends-ledger/amends/internal/api/books"
	"github.com/amends-ledger/amends/internal/api/disputes"
	"github.com/amends-ledger/amends/internal/api/exports"
	"github.com/amends-ledger/amends/internal/api/feed"
	"github.com/amends-ledger/amends/internal/api/imports"
	"github.com/amends-ledger/amends/internal/api/logins"
	"github.com/amends-ledger/amends/internal/api/mcp"
	"github.com/amends-ledger/amends/internal/api/merchants"
	"github.com/amends-ledger/amends/internal/api/ops"
	ordersapi "github.com/amends-ledger/amends/internal/api/orders"
	"github.com/amends-ledger/amends/internal/api/payouts"
	privacyapi "github.com/amends-ledger/amends/internal/api/privacy"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/feed/published"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/privacy"
	reports "github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// assemble builds the workflows, and registers each feature with the parts that it needs.
func (s *Server) assemble() {
	o, upkeep, cluster := &s.o, &s.o.Upkeep, cmp.Or(s.o.Cluster, &Cluster{})
	index := cmp.Or(o.Index, logindex.New(o.Store, &follow.Memory{}, eventtypes.Rare()))
	views := workflow.Reader{Store: index, Views: o.Views, Runner: o.Runner}
	originals := reconcile.Originals{Dir: o.StatementFiles, Key: o.StatementKey, Sync: o.SyncFiles}
	var store purchase.Store
	if o.Orders != nil {
		store = o.Orders
	}
	var accountKinds []string
	if o.PayeeKinds != nil {
		accountKinds = o.PayeeKinds("")
	}
	s.privacy = privacy.New(privacy.Options{
		Reader: views, Ledger: o.Ledger, Vault: o.Vault, Orders: o.Orders, Attachments: o.Attachments, Statements: originals,
		AccountKinds: accountKinds, LastErasure: o.LastErasure, ErasureLock: o.ErasureLock, Clock: o.Clock, Log: o.Log,
		DropExports: func(ctx context.Context, erased []ledger.Receipt) error { return s.exports.DropExports(ctx, erased) },
	})
	commands := &route.Commands{Ledger: o.Ledger, Clock: o.Clock, Log: o.Log, DiskFull: o.Upkeep.DiskFull}
	reader := &query.Reader{
		Reader: views, Vault: o.Vault, Privacy: s.privacy, Moves: o.Moves, Sandbox: o.Sandbox, Restores: query.NewRestores(o.Store, o.Readers, o.Log),
	}
	reader.Reports = reports.New(o.Ledger, o.Views, o.Vault, o.Orders)
	reader.ViewMerchant, reader.ViewPayouts = o.Ledger.View, o.Ledger.ViewPayouts
	reader.Finder = purchase.Finder{Orders: store, Ledger: o.Ledger}
	reader.Now = o.Clock.Now
	reader.Owed = outstanding.Source{Ledger: o.Ledger, Views: o.Views, Now: o.Clock.Now}
	reader.Modes = published.New(o.Store, o.Views)
	reader.Remote, _ = index.Store.(query.SubscribedStore)
	router := route.New(route.Options{
		Commands: commands, Store: o.Store, Tokens: o.Tokens, SecondFactors: o.SecondFactors, Lock: o.Cluster.lock,
		Limits: o.Limits, Gate: o.Gate, Behind: o.Behind, Jumped: o.Jumped, Metrics: o.Metrics, Version: o.Version, Brief: o.Brief, Timeout: o.Timeout,
		VerifySession: func(ctx context.Context, p identity.Principal) (identity.Principal, error) {
			return s.logins.VerifySession(ctx, p)
		},
		FactorAccount: func(ctx context.Context, p identity.Principal) (totp.Account, error) {
			return s.logins.FactorAccount(ctx, p)
		},
		SoleOwner: func(ctx context.Context) (string, int, error) {
			return s.logins.SoleOwner(ctx, views.CountMerchants)
		},
		VerifyPanel: func(ctx context.Context, k *panel.Credential) error { return s.logins.VerifyPanel(ctx, k) },
	})

	s.logins = logins.Register(router, logins.Deps{
		Commands: commands, Reader: reader.Reader, PublicURL: o.PublicURL, ListenURL: o.ListenURL, Sandbox: reader.SandboxOf,
		Store: index, Tail: func(ctx context.Context) (eventstore.Position, error) { return o.Store.Tail(ctx) },
		Users: o.userStores(), Factors: o.Factors, StepUp: o.StepUp, PanelOrigins: o.PanelOrigins,
	})
	s.logins.ConnectionRoutes(upkeep.Connections)
	merchant := merchants.Register(router, merchants.Deps{
		Commands: commands, Reader: reader, Logins: s.logins, Orders: o.Orders, Agreements: o.Agreements, Due: o.Due, RequireUpgrade: o.RequireUpgrade,
	})
	imports.Register(router, imports.Deps{Clock: commands.Clock, Orders: o.Orders})
	sources := &ordersapi.Sources{OrderSource: o.OrderSource, Shop: o.Shop}
	s.purchases = &purchase.Registry{
		Finder: reader.Finder, Reader: views, Vault: o.Vault, Privacy: s.privacy, Clock: o.Clock, Log: o.Log,
		SourceOf: sources.Of,
	}
	ordersapi.Register(router, ordersapi.Deps{Commands: commands, Reader: reader, Orders: o.Orders, Purchases: s.purchases, Sources: sources, PayeeKinds: o.PayeeKinds})
	if o.OrderSource != nil || o.Shop != nil {
		o.Ledger.LookAgain(s.purchases.Recheck)
	}
	preparer := &payout.Preparer{
		Ledger: o.Ledger, Vault: o.Vault, Privacy: s.privacy, Clock: o.Clock, Purchases: s.purchases,
		StoredItem: reader.Reports.StoredItem, OtherShops: s.logins.OtherShops, Router: o.PayoutRouter,
	}
	paying := payouts.Register(router, payouts.Deps{
		ToDo:     &todo.Lister{Preparer: preparer, Reader: reader.Reader, Reports: reader.Reports, Owed: reader.Owed, Log: commands.Log},
		Commands: commands, Reader: reader, Orders: store, ClaimURL: o.ClaimURL, NextSend: o.NextSend, SendVerdict: o.SendVerdict, Texts: o.Texts,
		Administrator: s.logins.Administrator, Preparer: preparer,
	})
	s.logins.ReplaceSeenLinks, merchant.WarnOfOutstanding = paying.ReplaceSeenLinks, paying.WarnOfOutstanding
	var signer reconcile.Signer
	if o.Checkpoints != nil {
		signer = o.Checkpoints
	}
	booking := books.Register(router, books.Deps{
		LockLogins: s.logins.LockAll, WarnOfOutstanding: paying.WarnOfOutstanding,
		Commands: commands, Reader: reader, Originals: originals,
		Books:  reconcile.Books{Ledger: o.Ledger, Reader: views, Clock: o.Clock, Signer: signer, Bank: &reconcile.BankCache{}, Lock: o.Cluster.lock, Payees: reader.Payees},
		Orders: store, Metrics: o.Metrics, Rail: o.Rail, Rails: o.Rails,
		DemoRail: upkeep.DemoRail, SameAccount: upkeep.SameAccount, Funds: upkeep.Funds, CheckFunds: upkeep.CheckFunds,
	})
	paying.HasOpenReturn = booking.HasOpenReturn
	auditing := auditapi.Register(router, auditapi.Deps{
		Commands: commands, Reader: reader, Past: o.Past, Checkpoints: o.Checkpoints, Witnesses: o.Witnesses, Countersigned: o.Countersigned,
		Attachments: o.Attachments, LoginNames: s.logins.Names, Version: o.Version, Clustered: o.Cluster != nil,
	})
	disputes.Register(router, disputes.Deps{
		Commands: commands, Reader: reader, Attachments: o.Attachments, FetchReceipt: o.FetchReceipt, ReplayPayout: auditing.ReplayPayout,
	})
	privacyapi.Register(router, privacyapi.Deps{Commands: commands, Reader: reader})
	mcp.Register(router, mcp.Deps{Commands: commands, Reader: reader, PublicURL: o.PublicURL, Purchases: s.purchases, Payouts: paying})
	s.feed = feed.Register(router, feed.Deps{Commands: commands, Reader: reader, Webhooks: o.Webhooks})
	merchant.RemoveOwnersWebhooks, s.logins.Endpoints = s.feed.RemoveOwnersWebhooks, s.feed.Endpoints
	s.exports = exports.Register(router, exports.Deps{
		Commands: commands, Reader: reader, ExportFormats: o.ExportFormats, Exports: o.Exports, Chart: o.Chart, Shared: cluster.exports,
	})
	s.ops = ops.Register(router, ops.Deps{
		Commands: commands, Reader: reader, Shared: cluster.jobs, Metrics: o.Metrics, Ready: o.Ready, Projections: o.Projections, Rails: o.Rails,
		Simulated: o.Simulated, Texted: o.Texted, Checkup: upkeep.Checkup, Health: upkeep.Health, Version: o.Version, TryRails: upkeep.TryRails, CancelAtRail: upkeep.CancelAtRail,
		Copy: upkeep.Copy, Backfill: upkeep.Backfill, DemoRail: upkeep.DemoRail, Messaging: upkeep.Messaging,
		CheckupIn: upkeep.CheckupIn, VoidTests: upkeep.VoidTests,
	})

	if !o.Brief {
		router.Describe()
		s.ops.PublicRoutes()
		s.feed.DescribeEvents(router.OpenAPI())
	}
	s.router, s.handler = router, router.Wrap(booking.WithCallbacks(paying.WithSMSReceipts(router)))
}

func (o *Options) userStores() func(context.Context) (users.Stores, error) {
	if o.Users == nil {
		return nil
	}
	return func(ctx context.Context) (users.Stores, error) {
		stores, err := o.Users(ctx)
		return users.Stores(stores), err
	}
}
