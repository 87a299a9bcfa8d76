// Package livemode marks forms and panel links with the mode in which they were issued, so that
// those of the sandbox never move real money.
package livemode

import (
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// Mode is "" on what an earlier release issued.
type Mode string

const (
	sandbox Mode = "sandbox"
	live    Mode = "live"
)

// Of is the mode of what is issued now.
func Of(now types.Sandbox) Mode {
	if now.Payouts == types.SandboxAll {
		return sandbox
	}
	return live
}

// Ended reports whether the sandbox issued something, and money has become real since. Without a
// mode, the time of issue decides.
func (m Mode) Ended(now types.Sandbox, issued time.Time) bool {
	return Of(now) == live && (m == sandbox || m == "" && issued.Before(now.ReplacedAt))
}
