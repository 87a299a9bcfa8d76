// Package eventtypes builds lists of event names from the event types, so that a misspelt name in
// a view or a subscription does not compile.
package eventtypes

import "github.com/amends-ledger/amends/domain"

// Of returns the stored type names of events, in order.
func Of(events ...domain.Event) []string {
	names := make([]string, len(events))
	for i, e := range events {
		names[i] = domain.TypeName(e)
	}
	return names
}

// Rare are the events that are searched for in the whole log, and that few payouts have.
func Rare() []string {
	return Of(
		domain.MerchantRegistered{}, domain.MerchantProfileChanged{}, domain.AgentAdded{}, domain.PhoneChanged{},
		domain.StatementImported{}, domain.StatementWithdrawn{}, domain.StatementSealed{}, domain.BreakOpened{}, domain.BreakClosed{},
		domain.FindingRaised{}, domain.FindingClosed{}, domain.FileAttached{}, domain.TimeCorrected{},
		domain.GapRecorded{}, domain.GapChecked{}, domain.LostOrderAwaited{}, domain.LostOrderNamed{},
		domain.WebhookAdded{}, domain.WebhookChanged{}, domain.WebhookRemoved{},
		domain.QuotaSet{}, domain.QuotaRemoved{}, domain.ServiceOpened{}, domain.ServiceClosed{}, domain.OwnerChanged{},
	)
}
