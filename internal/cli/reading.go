package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// reading lists the commands that append nothing to the log, each with the flags that make it write.
// While one of them has the ledger open, no payout is advanced: see call.Call.Reads.
var reading = map[string][]string{
	"inbox": nil, "orders ls": nil, "orders search": nil, "orders show": nil, "payouts ls": nil, "payouts show": nil,
	"refusals ls": nil, "refusals rules": nil, "stats": nil,

	"agent ls": nil, "customers marked": nil, "merchant ls": nil, "merchant show": nil, "phone show": nil,
	"policy check": nil, "policy show": nil, "quota ls": nil, "quota uses": nil, "service status": nil, "totp ls": nil, "user ls": nil,

	"attachments ls": nil, "breaks ls": nil, "disputes ls": nil, "disputes print": nil, "disputes show": nil, "funds show": nil,
	"export events": nil, "export journal": nil, "export payouts": nil, "export quota": nil, "export trial-balance": nil, "export wallet": nil,
	"statement download": nil, "statement files": nil, "statement ls": nil, "statement seals": nil,
	"wallet arrears show": nil, "wallet entries": nil, "wallet holds": nil, "wallet period": nil, "wallet show": nil,

	"audit bundle": {"reveal", "attachments"}, "audit detect": {"raise"}, "audit extends": nil, "audit key": nil, "audit page": nil,
	"audit authority": nil, "audit replay": nil, "audit sample": nil, "audit witnesses": nil, "events ls": nil, "events tail": nil, "findings ls": nil, "verify": nil,

	"mappings ls": nil, "mappings show": nil, "notices ls": nil, "rails ls": nil, "rails sandbox ls": nil, "sms show": nil,
	"token check": nil, "token keys ls": nil, "token ls": nil, "webhooks deliveries": nil, "webhooks ls": nil,

	"backup ls": nil, "backup verify": nil, "config check": nil, "config reference": nil, "config show": nil,
	"context ls": nil, "context show": nil, "doctor": nil, "fsck": nil, "projections ls": nil, "projections verify": nil,
	"man": nil, "version": nil,
}

// dryRunFlags make any command that has them a reading one.
var dryRunFlags = []string{"check", "dry-run"}

// reads reports whether a command, with the flags that it was given, only reads.
func reads(cmd *cobra.Command) bool {
	isSet := func(name string) bool {
		on, err := cmd.Flags().GetBool(name)
		return err == nil && on
	}
	writingFlags, listed := reading[strings.TrimPrefix(cmd.CommandPath(), cmd.Root().Name()+" ")]
	if listed {
		return !slices.ContainsFunc(writingFlags, isSet)
	}
	return slices.ContainsFunc(dryRunFlags, isSet)
}
