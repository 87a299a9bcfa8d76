package domain_test

import (
	"fmt"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
)

// The four commands of a payout, decided in memory.
func Example() {
	m, policy := domain.NewMerchant("m1"), &domain.PolicyPublished{Name: "standard", Version: 1, Policy: domain.DefaultPolicy("CNY")}
	run := func(by domain.Actor, c domain.Command) (names string) {
		meta := domain.Meta{ID: uuid.New(), Key: fmt.Sprint(m.Rev), Actor: by, EffectiveAt: time.Now()}
		events, meta, err := domain.Decide(m, c, meta, policy)
		if err != nil {
			panic(err)
		}
		for _, e := range events {
			domain.Apply(m, e, meta, m.Rev+1)
			names += strings.Replace(fmt.Sprintf(" %T", e), "domain.", "", 1)
		}
		return names[1:]
	}
	platform := domain.Actor{Role: domain.RolePlatform}
	owner, amy := domain.Actor{Role: domain.RoleOwner, ID: "boss"}, domain.Actor{Role: domain.RoleAgent, ID: "amy"}
	run(platform, domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard", Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph_1"}},
	})
	run(platform, domain.CreditWallet{Money: domain.Money{Minor: 500_00, Currency: "CNY"}, Reference: "bank-1"})

	fmt.Println(run(owner, domain.OpenService{Agreement: "1.1"}))
	run(owner, domain.AddAgent{Agent: domain.Operator{ID: "amy", Phone: domain.Subject{Pseudonym: "ph_2"}}})
	run(owner, domain.GrantPermissions{Agent: "amy", Permissions: []string{"view", "initiate", "export"}})
	fmt.Println(run(owner, domain.SetQuota{Agent: "amy", DailyCount: 5}))
	order := &domain.OrderFacts{ID: "1001", State: "completed", Customer: "cu_1", Total: domain.Money{Minor: 80_00, Currency: "CNY"}, PlacedAt: time.Now()}
	terms := domain.PayoutTerms{
		Money: domain.Money{Minor: 12_30, Currency: "CNY"}, Reason: "shipping", Entry: "api",
		OrderNo: order.ID, Order: order, Customer: &domain.Subject{Pseudonym: "cu_1"},
	}
	fmt.Println(run(amy, domain.RequestPayout{PayoutTerms: terms}))
	for no, p := range m.Payouts {
		fmt.Println(run(amy, domain.ConfirmSMS{Payout: no, Code: "123456"}))
		// The domain never knows the code: package ledger compares it, and reports the result.
		fmt.Println(run(amy, domain.CompareSMS{Payout: no, Challenge: p.Challenge.ID, Attempt: 1, Matched: true}))
	}
	// Output:
	// PolicyAdopted AgreementAccepted ServiceOpened
	// QuotaSet
	// PayoutRequested SMSChallengeIssued
	// SMSAttempted
	// SMSConfirmed PayoutAuthorized
}
