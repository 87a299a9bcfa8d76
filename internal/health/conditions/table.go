// Package conditions has the one table of what can be wrong with a running ledger. Health, the
// console's notices, doctor, the metric, the notifications and the reference are all made from it.
//
// A new condition needs a row here, the messages condition.NAME and condition.NAME.fix, and a case
// in internal/server/conditions_cases_test.go.
package conditions

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/feed/notices"
)

// Row describes a condition. Its name is part of the API and of the metric, so it never changes.
type Row struct {
	Name  string
	When  string // for the reference
	Stops string // what does not work meanwhile; "" for nothing
	// Warning leaves doctor's exit code at 0.
	Warning bool

	Topic  string // of its notifications: see notices.Kinds
	Doctor string // the name of doctor's check
	// Staff shows it to every user of the console. A row that stops something always is.
	Staff bool
	// Urgent notifies at once, and not only if the condition lasts.
	Urgent bool

	// find is the check. After an error, the previous findings stand.
	find func(*Source, context.Context) ([]Finding, error)
	// instant: find reads only memory or local state, so every page calls it.
	instant bool
	// offline: find also works for a ledger that is not served, without Source.Node.
	offline bool
	// relearn is set if only the process that met the condition knows of it. Other nodes then show
	// its findings, and a new process has this long to meet it again before it counts as over.
	relearn time.Duration
	// fixedBy are the types of event that may remove its cause: see Monitor.Recheck.
	fixedBy []string
	// private keeps the details out of notifications.
	private bool
}

// What a condition can stop.
const (
	Payouts = "payouts"
	Rail    = "rail"  // payouts through one rail
	Codes   = "codes" // payouts that need an SMS code
	Claims  = "claims"
	Lists   = "lists"
)

const (
	// railRelearn covers several retries of a waiting payout.
	railRelearn = 15 * time.Minute
	// smsRelearn is longer, because only a person causes the next attempt.
	smsRelearn = time.Hour
	// noticesRelearn covers three retries of a message at their longest pause.
	noticesRelearn = 100 * time.Minute
)

// Table lists all conditions, the most severe first.
var Table = []*Row{
	{
		Name: "replaced", Stops: Payouts, Topic: notices.Backup, Doctor: "backup", Urgent: true, find: (*Source).replaced, instant: true, offline: true,
		When: "another copy of the ledger writes its continuous backup",
	},
	{
		Name: historyLost, Stops: Payouts, Topic: notices.Store, Doctor: "history", find: (*Source).historyLost, instant: true,
		When: "the log or the shared database went back in time",
	},
	{
		Name: recovery, Stops: Payouts, Warning: true, Topic: notices.Recovery, Doctor: "recovery", find: (*Source).recovery, instant: true, offline: true,
		When: "a restored ledger was not resumed. No other condition is notified meanwhile",
	},
	{
		Name: "clock", Stops: Payouts, Topic: notices.Server, Doctor: "clock", find: (*Source).clock, instant: true,
		When: "the clock jumped, is behind the log, or differs from the providers' clocks",
	},
	{
		Name: "disk_full", Stops: Payouts, Topic: notices.Server, Doctor: "disk", find: (*Source).diskFull, instant: true,
		When: "requests are refused for lack of space, in the log or in another data file",
	},
	{
		Name: logUnavailable, Stops: Payouts, Topic: notices.Store, Doctor: "log", find: (*Source).logUnavailable,
		When: "the event store does not respond",
	},
	{
		Name: databaseUnavailable, Stops: Payouts, Topic: notices.Store, Doctor: "views", find: (*Source).databaseUnavailable,
		When: "PostgreSQL does not respond",
	},
	{
		Name: "backup_waiting", Stops: Payouts, Topic: notices.Backup, Doctor: "backup", find: (*Source).backupWaiting, instant: true,
		When: "uploads fail while payments must wait for them: with `backup.strict`, or after a restore",
	},
	{
		Name: "rail_missing", Stops: Rail, Topic: notices.Rail, Doctor: "providers", find: (*Source).railMissing, instant: true, offline: true,
		When: "a rail's settings are missing, cannot be opened, or were added without a restart; or the rail would spend [what the sandbox has left](../operating/live.md#from-the-command-line)",
	},
	{
		Name: "rail_blocked", Stops: Rail, Topic: notices.Rail, Doctor: "rails", find: (*Source).railBlocked, instant: true, relearn: railRelearn,
		When: "a provider refuses payouts because of funds, a key, a contract or a limit; it refuses two payees in a row with the same unknown code; or payouts wait for a closed rail",
	},
	{
		Name: "rail_unreachable", Stops: Rail, Topic: notices.Rail, Doctor: "rails", find: (*Source).railUnreachable, instant: true, relearn: railRelearn,
		When: "three orders, three queries or three probes in a row got no usable response",
	},
	{
		Name: "sms_missing", Stops: Codes, Topic: notices.SMS, Doctor: "providers", find: (*Source).smsMissing, instant: true, offline: true,
		When: "the SMS provider's settings are missing, cannot be opened, or were added without a restart",
	},
	{
		Name: "sms_failing", Stops: Codes, Topic: notices.SMS, Doctor: "sms", find: (*Source).smsFailing, instant: true, relearn: smsRelearn,
		When: "three attempts in a row to send a code failed. A code that the provider rejects counts once",
	},
	{
		Name: "claims_disabled", Stops: Claims, Warning: true, Topic: notices.Server, Doctor: "claims", find: (*Source).claimsDisabled, offline: true,
		When: "payouts wait for a claim, and `claims.url` is not set",
	},
	{
		Name: "view_stopped", Stops: Lists, Topic: notices.Server, Doctor: "views", find: (*Source).viewStopped, private: true,
		When: "a view cannot apply an event, makes no progress, or is 100,000 events behind",
	},
	{
		Name: "stream_damaged", Topic: notices.Store, Doctor: "streams", Urgent: true, find: (*Source).streamDamaged,
		When: "a stream was deleted or truncated on KurrentDB",
	},
	{
		Name: "backup_lost", Topic: notices.Backup, Doctor: "backup", find: (*Source).backupLost, instant: true, offline: true,
		When: "the destination no longer holds the ledger's backup, as when its disk is not mounted. Nothing is uploaded meanwhile",
	},
	{
		Name: "disk_low", Topic: notices.Server, Doctor: "disk", find: (*Source).diskLow, offline: true,
		When: "less than 1 GB is free",
	},
	{
		Name: "tests_not_voided", Warning: true, Topic: notices.Server, Doctor: "rails", find: (*Source).testsNotVoided, offline: true,
		fixedBy: eventtypes.Of(domain.PayoutVoided{}),
		When:    "a live merchant [still has tests](earlier-releases.md#if-you-went-live-with-090-or-earlier) from the sandbox",
	},
	{
		Name: "rail_incomplete", Warning: true, Topic: notices.Rail, Doctor: "providers", find: (*Source).railIncomplete,
		When: "a rail [lacks a setting](connections.md#what-a-rail-lacks) that its payouts need, also before going live",
	},
	{
		Name: "payout_stuck", Warning: true, Topic: notices.Rail, Doctor: "rails", find: (*Source).payoutStuck, relearn: railRelearn,
		When: "one payout needs the operator, because the provider refuses it for an unknown cause, its record differs from the order, or it had no answer and may not be sent again",
	},
	{
		Name: "payouts_waiting", Warning: true, Topic: notices.Server, Doctor: "capacity", find: (*Source).payoutsWaiting, relearn: time.Minute,
		When: "payouts or their SMS codes keep waiting for a [limit](../operating/capacity.md#when-payouts-wait), which the details name. A limit that holds up all new payouts is a failure",
	},
	{
		Name: FundsShort, Topic: notices.Funds, Doctor: "funds", find: (*Source).fundsShort, offline: true,
		fixedBy: eventtypes.Of(domain.TopUpReversed{}, domain.WalletDebited{}, domain.WalletAdjusted{}),
		When:    "the last funds check found a shortfall",
	},
	{
		Name: StatementMissing, Topic: notices.Statement, Doctor: "statements", find: (*Source).statementMissing, offline: true, private: true,
		fixedBy: eventtypes.Of(domain.StatementImported{}),
		When:    "a daily statement is 3 hours overdue; for a bank that offers none, no upload covers a day with payouts after 45 days",
	},
	{
		Name: noticesFailing, Topic: notices.Server, Doctor: "notifications", Staff: true, find: (*Source).noticesFailing, instant: true, relearn: noticesRelearn,
		When: "a notification channel rejected three messages in a row. The other channels are notified",
	},
	{
		Name: "imports_stopped", Topic: notices.Server, Doctor: "orders", find: (*Source).importsStopped,
		When: "a [scheduled import](../operating/shop-database.md) of orders has not succeeded within its `--next-within`",
	},
	{
		Name: "feed_failing", Topic: notices.Server, Doctor: "feed", find: (*Source).feedFailing, relearn: 2 * feedGrace,
		When: "[publishing events to NATS](../events.md#if-nats-fails) has failed for 3 minutes",
	},
	{
		Name: componentFailed, Topic: notices.Server, Doctor: "components", find: (*Source).componentFailed,
		When: "another check of `/readyz` fails: the NATS feed, an identity provider, or a secret of a cluster's node",
	},
	{
		Name: "backup_failing", Warning: true, Topic: notices.Backup, Doctor: "backup", Staff: true, Urgent: true, find: (*Source).backupFailing, instant: true, offline: true,
		When: "a payment was sent without its upload because `backup.strict` is off, or uploads have failed for a minute",
	},
	{
		Name: "restore_unchecked", Warning: true, Topic: notices.Recovery, Doctor: "recovery", Staff: true, find: (*Source).restoreUnchecked,
		When: "after a gap, requests for older orders need an approval: a statement is unread, or a lost payout has no order",
	},
	{
		Name: "restore_quotas", Warning: true, Topic: notices.Recovery, Doctor: "recovery", Staff: true, find: (*Source).restoreQuotas,
		When: "a quota that a restore disabled was neither enabled nor removed",
	},
	{
		Name: "restore_logins", Warning: true, Topic: notices.Recovery, Doctor: "recovery", find: (*Source).restoreLogins,
		When: "a login that a restore locked was neither reset nor removed",
	},
	{
		Name: "backup_old", Warning: true, Topic: notices.Backup, Doctor: "backup", find: (*Source).backupOld,
		When: "a ledger with a real rail has no continuous backup, and no other from the last 26 hours",
	},
	{
		Name: "recovery_key_unsaved", Warning: true, Topic: notices.Backup, Doctor: "secrets", find: (*Source).recoveryKeyUnsaved, offline: true,
		fixedBy: eventtypes.Of(domain.AccessChanged{}),
		When:    "a ledger with a real rail has a backup that opens only with the recovery key, and nobody has saved that key",
	},
	{
		Name: "sms_simulated", Warning: true, Topic: notices.SMS, Doctor: "sms", find: (*Source).smsSimulated, instant: true,
		When: "a ledger with a real rail has no SMS provider, so codes reach only `amends inbox`",
	},
	{
		Name: "merchant_loading", Warning: true, Topic: notices.Server, Doctor: "components", find: (*Source).merchantLoading, instant: true,
		When: "a node [reads a large merchant's events](../operating/capacity.md#loading-a-merchant), because it has no current snapshot",
	},
	{
		Name: "clock_unverified", Warning: true, Topic: notices.Server, Doctor: "clock", find: (*Source).clockUnverified, instant: true,
		When: "a ledger with a real rail started after a pause, and no other clock has agreed since",
	},
	{
		Name: "webhooks_stopped", Warning: true, Topic: notices.Webhook, Doctor: "webhooks", find: (*Source).webhooksStopped, relearn: time.Minute,
		When: "an endpoint was stopped after five days of failures, by a restore or because its creator has no access left, or webhooks could not be started",
	},
	{
		Name: "certificate_expiring", Warning: true, Topic: notices.Certificate, Doctor: "providers", find: (*Source).certificateExpiring,
		When: "a certificate of TLS or Alipay expires within 30 days; for TLS, only in the last quarter of its life, and for `--domain`, if its renewal fails. Notified again in the last week and at expiry",
	},
	{
		Name: "token_expiring", Warning: true, Topic: notices.Token, Doctor: "tokens", find: (*Source).tokenExpiring, relearn: tokenIdle,
		When: "a token or API key that was issued for a week or more, and used in the last 3 days, is in the last quarter of its life and expires within 14 days. Notified again at expiry",
	},
	{
		Name: "settings_unapplied", Warning: true, Topic: notices.Server, Doctor: "providers", find: (*Source).settingsUnapplied,
		When: "a provider's settings were changed without a restart. An invalid settings file is a failure",
	},
	{
		Name: "limit_exceeds", Warning: true, Topic: notices.Rail, Doctor: "providers", find: (*Source).limitExceeds,
		When: "a policy allows more than WeChat Pay does by default",
	},
}

// The conditions whose jobs listen to Monitor.Recheck.
const (
	FundsShort       = "funds_short"
	StatementMissing = "statement_missing"
)

const (
	// noticesFailing is not sent to the channel that it is about.
	noticesFailing = "notices_failing"
	// componentFailed also reports a check that could not be made.
	componentFailed = "component_failed"
	// recovery silences all other conditions.
	recovery = "recovery"

	historyLost         = "history_lost"
	logUnavailable      = "log_unavailable"
	databaseUnavailable = "database_unavailable"
)

// Named returns a row, or nil for one that only a newer release has.
func Named(name string) *Row {
	for _, r := range Table {
		if r.Name == name {
			return r
		}
	}
	return nil
}

// Severity is "failure" or "warning".
func (r *Row) Severity() string { return severity(r.Warning) }

func severity(warning bool) string {
	if warning {
		return "warning"
	}
	return "failure"
}

// ForStaff reports whether every user of the console sees the condition.
func (r *Row) ForStaff() bool { return r.Staff || r.Stops != "" }
