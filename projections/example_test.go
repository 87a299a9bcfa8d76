package projections_test

import (
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// testCode makes every code 123456. A real program passes sms.NewCodes, with a secret key, and sends the codes.
type testCode struct{}

func (testCode) Code(ledger.CodeInput) string { return "123456" }

// Commands append events to a log, views are built from it, and the paid payout is exported.
func Example() {
	ctx := context.Background()
	dir := must(os.MkdirTemp("", "amends"))
	defer os.RemoveAll(dir)
	store := must(segment.Open(ctx, segment.Options{Dir: dir}))
	defer store.Close()
	l := must(ledger.Open(ctx, ledger.Options{Store: store, Codes: testCode{}}))
	defer l.Close()
	do := func(by domain.Actor, key string, c domain.Command) ledger.Receipt {
		receipt := must(l.Do(ctx, ledger.Request{Merchant: "m1", Actor: by, Key: key, Command: c}))
		if refusal := receipt.Refusal(); refusal != nil { // it is stored like any event, and is no error
			fmt.Println("refused:", refusal.Outcome())
		}
		return receipt
	}
	cny := func(fen int64) domain.Money { return domain.Money{Minor: fen, Currency: "CNY"} }
	platform := domain.Actor{Role: domain.RolePlatform}
	owner, amy := domain.Actor{Role: domain.RoleOwner, ID: "boss"}, domain.Actor{Role: domain.RoleAgent, ID: "amy"}

	// The platform publishes its rules, and registers a shop with 500.00. A changed policy needs a new key.
	policy := domain.PublishPolicy{Name: "standard", Policy: domain.DefaultPolicy("CNY")}
	must(l.Do(ctx, ledger.Request{Actor: platform, Key: "policy", Command: policy}))
	do(platform, "shop", domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard", Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph_1"}},
	})
	do(platform, "top-up", domain.CreditWallet{Money: cny(500_00), Reference: "bank-1"})

	// The four commands: OpenService, SetQuota, RequestPayout and ConfirmSMS.
	opened := do(owner, "open", domain.OpenService{Agreement: "1.1"})
	do(owner, "add", domain.AddAgent{Agent: domain.Operator{ID: "amy", Phone: domain.Subject{Pseudonym: "ph_2"}}})
	do(owner, "grant", domain.GrantPermissions{Agent: "amy", Permissions: []string{"view", "initiate", "export"}})
	limited := do(owner, "quota", domain.SetQuota{Agent: "amy", DailyCount: 5})
	terms := domain.PayoutTerms{
		Money: cny(12_30), Reason: "shipping", Entry: "api", OrderNo: "1001", Customer: &domain.Subject{Pseudonym: "cu_1"},
		Order: &domain.OrderFacts{ID: "1001", State: "completed", Customer: "cu_1", Total: cny(80_00), PlacedAt: time.Now()},
	}
	requested := do(amy, "ticket-1", domain.RequestPayout{PayoutTerms: terms})
	confirmed := do(amy, "code-1", domain.ConfirmSMS{Payout: requested.Payout(), Code: "123456"})

	// A processor records that it submits the payout, calls your payment provider, and records the result.
	processor := domain.Actor{Role: domain.RoleProcessor}
	do(processor, "submit-1", domain.SubmitPayout{Payout: requested.Payout(), Rail: "bank"})
	paid := do(processor, "paid-1", domain.RecordPaid{Payout: requested.Payout(), RailID: "TX-1"})
	for _, r := range []ledger.Receipt{opened, limited, requested, confirmed, paid} {
		var names []string
		for _, e := range r.Events {
			names = append(names, domain.TypeName(e))
		}
		fmt.Println(names)
	}
	terms.Money = cny(90_00) // more than the order's total
	do(amy, "ticket-2", domain.RequestPayout{PayoutTerms: terms})

	// A view of your own is a fold over the log.
	byReason := map[string]int64{}
	for stored, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if e, ok := must(projections.Decode(must(stored, err))).Body.(domain.PayoutRequested); ok {
			byReason[e.Reason] += e.Money.Minor
		}
	}
	fmt.Println("requested:", byReason)

	// The three views. Amounts are in fen.
	db := must(projections.OpenMemory(projections.Options{}))
	defer db.Close()
	views := []*projections.View{wallet.View(), quota.View(), records.View()}
	runner := must(projections.NewRunner(store, db, views, projections.RunnerOptions{}))
	ctx, stop := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { _ = runner.Run(ctx) }) // until stop; WaitFor reports a view's errors
	defer running.Wait()
	defer stop()
	must(0, runner.WaitFor(ctx, must(store.Tail(ctx))))
	page, today := projections.PageOptions{}, requested.EffectiveAt
	fmt.Println("available:", must(wallet.Balances(ctx, db, "m1", page)).Rows[0].Available)
	fmt.Println("quota used:", must(quota.Standings(ctx, db, quota.Filter{Merchant: "m1"}, today, page)).Rows[0].Today.Used)

	// The export: the paid records, as CSV.
	rows := [][]string{{"order_no", "status", "amount", "reason", "requested_by", "rail_id"}}
	for _, r := range must(records.Find(ctx, db, records.Filter{Merchant: "m1", Statuses: []string{"PAID"}}, page)).Rows {
		rows = append(rows, []string{r.OrderNo, r.Status, cny(r.Amount).Amount(), r.Reason, r.RequestedBy, r.RailID})
	}
	must(0, csv.NewWriter(os.Stdout).WriteAll(rows))
	// Output:
	// [PolicyAdopted AgreementAccepted ServiceOpened]
	// [QuotaSet]
	// [PayoutRequested SMSChallengeIssued]
	// [SMSAttempted SMSConfirmed PayoutAuthorized]
	// [PayoutPaid]
	// refused: ORDER_AMOUNT_EXCEEDED
	// requested: map[shipping:1230]
	// available: 48770
	// quota used: 1230
	// order_no,status,amount,reason,requested_by,rail_id
	// 1001,PAID,12.30,shipping,agent/amy,TX-1
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
