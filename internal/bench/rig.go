package bench

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// Rig is a ledger on its own log and key index, ready to be asked for payouts. It
// has no vault: pseudonyms are made up, in the vault's form.
type Rig struct {
	*ledger.Ledger
	Store     *segment.Log
	keys      *keyindex.Index
	snapshots *snapshot.Store
	agents    []domain.Actor // of each merchant
}

// RigOptions say where a rig lives and how much is in it.
type RigOptions struct {
	Dir       string
	FS        vfs.FS // nil is the operating system's
	Merchants int    // that may pay, "b0", "b1", …
	// SMS leaves the exemption off: each payout needs a code.
	SMS bool
	// SegmentBytes is the size of the log's files, 0 for the default.
	SegmentBytes int64
}

// OpenRig makes a ledger in an empty directory, publishes a policy with every rule
// on and no limit that is ever met, and registers the merchants with an open
// service, money and an agent that has a quota.
func OpenRig(ctx context.Context, o RigOptions) (*Rig, error) {
	if o.FS == nil {
		o.FS = vfs.OS
	}
	r := &Rig{}
	for i := range agentsOf(o.Merchants) {
		r.agents = append(r.agents, domain.Actor{Role: domain.RoleAgent, ID: AgentName(i)})
	}
	if err := r.open(ctx, o); err != nil {
		r.Close()
		return nil, fmt.Errorf("open the benchmark ledger: %w", err)
	}
	if err := prepare(ctx, r.Ledger, o.Merchants, !o.SMS); err != nil {
		r.Close()
		return nil, fmt.Errorf("prepare the benchmark ledger: %w", err)
	}
	return r, nil
}

func (r *Rig) open(ctx context.Context, o RigOptions) (err error) {
	if r.Store, err = segment.Open(ctx, segment.Options{Dir: filepath.Join(o.Dir, "log"), FS: o.FS, SegmentBytes: o.SegmentBytes}); err != nil {
		return err
	}
	if r.keys, err = keyindex.Open(keyindex.Options{FS: o.FS, Dir: filepath.Join(o.Dir, "keys")}); err != nil {
		return err
	}
	if r.snapshots, err = snapshot.Open(snapshot.Options{FS: o.FS, Dir: filepath.Join(o.Dir, "snapshots"), Shape: domain.Shape()}); err != nil {
		return err
	}
	r.Ledger, err = ledger.Open(ctx, ledger.Options{
		Store: r.Store, Keys: r.keys, Snapshots: r.snapshots, Codes: oneCode{}, Clock: clock.Real{},
		FingerprintKey: []byte("a key of thirty-two bytes, or so"), CachedRecords: cachedRecords,
	})
	return err
}

// Close stops the ledger and its parts. The files stay.
func (r *Rig) Close() error {
	var first error
	keep := func(err error) {
		if first == nil {
			first = err
		}
	}
	if r.Ledger != nil {
		keep(r.Ledger.Close())
	}
	if r.snapshots != nil {
		keep(r.snapshots.Close())
	}
	if r.keys != nil {
		keep(r.keys.Close())
	}
	if r.Store != nil {
		keep(r.Store.Close())
	}
	return first
}

const (
	currency = domain.Currency("CNY")
	// exemptCount is the most payouts without SMS that a policy may give an agent a
	// day. A few merchants therefore have many agents, who ask in turn.
	exemptCount  = 1_000_000
	agentsOfOne  = 8
	fewMerchants = 100
	agentsOfMany = 1
	// cachedRecords bounds the memory for payouts, orders and customers of a loop at
	// about 1 GB: nothing pays these payouts, so all of them stay open.
	cachedRecords = 2_500_000
	// setupBatch bounds the commands that are given at once.
	setupBatch = 4_000
)

var (
	platform = domain.Actor{Role: domain.RolePlatform}
	owner    = domain.Actor{Role: domain.RoleOwner, ID: "boss"}
)

// Policy has every rule of a payout on, and limits that none of the payouts meets.
func Policy() domain.Policy {
	p := domain.DefaultPolicy(currency)
	high := &domain.Money{Minor: domain.MaxMinor / 4, Currency: currency}
	p.AmountMax, p.MerchantDailyAmount, p.CustomerDailyAmount, p.ApprovalFloor = high, high, high, high
	p.SMSExemptMax, p.SMSExemptDailyAmount, p.SMSExemptDailyCount = high, high, exemptCount
	p.OrderCountMax, p.CustomerCountMax = domain.MaxOrderPayouts, domain.MaxWindowCount
	p.SMSPhoneFailures = domain.MaxWindowCount // tries count as failures until they are compared
	return p
}

// prepare makes so many merchants who may pay.
func prepare(ctx context.Context, l *ledger.Ledger, merchants int, exempt bool) error {
	if err := accept(ctx, l, []ledger.Request{{
		Key: "policy", Actor: platform, Command: domain.PublishPolicy{Name: "measured", Policy: Policy()},
	}}); err != nil {
		return err
	}
	var setup []ledger.Request
	for i := range merchants {
		setup = appendSetup(setup, MerchantName(i), agentsOf(merchants), exempt)
		if len(setup) >= setupBatch || i == merchants-1 {
			if err := accept(ctx, l, setup); err != nil {
				return err
			}
			setup = setup[:0]
		}
	}
	return nil
}

// appendSetup adds what it takes until a merchant may pay.
func appendSetup(setup []ledger.Request, merchant string, agents int, exempt bool) []ledger.Request {
	high := domain.Money{Minor: domain.MaxMinor / 4, Currency: currency}
	phone := domain.Subject{Pseudonym: "ph_0123456789ABCDEF"}
	give := func(by domain.Actor, c domain.Command) {
		setup = append(setup, ledger.Request{Merchant: merchant, Key: fmt.Sprint("setup-", len(setup)), Actor: by, Command: c})
	}
	give(platform, domain.RegisterMerchant{
		Profile: domain.Profile{
			Mode: domain.ModePOPSOP, EntityType: domain.EntityJingxiEnterprise, Zone: "Asia/Shanghai",
			Currency: currency, Policy: "measured", WalletOpen: true, SelfAfterSales: true,
		},
		Owner: domain.Operator{ID: owner.ID, Phone: phone},
	})
	give(owner, domain.OpenService{Agreement: domain.DefaultAgreement})
	if exempt {
		give(owner, domain.SetSMSExemption{Max: high})
	}
	give(platform, domain.CreditWallet{Money: high, Reference: "opening"})
	for i := range agents {
		id := AgentName(i)
		give(owner, domain.AddAgent{Agent: domain.Operator{ID: id, Phone: phone}})
		give(owner, domain.GrantPermissions{
			Agent: id, Permissions: []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport},
		})
		give(owner, domain.SetQuota{Agent: id, PerPayout: &high, DailyAmount: &high, DailyCount: 2 * exemptCount, MonthlyAmount: &high})
	}
	return setup
}

func agentsOf(merchants int) int {
	if merchants < fewMerchants {
		return agentsOfOne
	}
	return agentsOfMany
}

// AgentName is the ID of a merchant's agent, counted from 0.
func AgentName(i int) string { return fmt.Sprint("amy", i) }

// MerchantName is the ID of a merchant, counted from 0.
func MerchantName(i int) string { return fmt.Sprint("b", i) }

// accept fails on anything but success.
func accept(ctx context.Context, l *ledger.Ledger, rs []ledger.Request) error {
	for i, res := range l.DoBatch(ctx, rs) {
		if err := accepted(res.Receipt, res.Err); err != nil {
			return fmt.Errorf("%s: %w", domain.CommandName(rs[i].Command), err)
		}
	}
	return nil
}

func accepted(receipt ledger.Receipt, err error) error {
	if err != nil {
		return err
	}
	if no := receipt.Refusal(); no != nil {
		return no
	}
	return nil
}

// EventBytes is what the events of a command take in the log, padding aside.
func (r *Rig) EventBytes(ctx context.Context, receipt ledger.Receipt) (int, error) {
	n, left := 0, int(receipt.Last-receipt.First+1)
	for rec, err := range r.Store.ReadStream(ctx, receipt.Stream, receipt.First, eventstore.ReadOptions{Limit: left}) {
		if err != nil {
			return 0, err
		}
		n += recordHeader + eventstore.EnvelopeSize(rec.Stream, &rec.Event)
	}
	return n, nil
}

// recordHeader is what the log puts before each event.
const recordHeader = 16

// oneCode is every code.
type oneCode struct{}

const code = "493817"

func (oneCode) Code(ledger.CodeInput) string { return code }

// day is a time long enough ago for an order.
const day = 24 * time.Hour
