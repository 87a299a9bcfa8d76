package types

import "time"

// Sandbox says what a ledger only simulates, for one merchant or for all.
type Sandbox struct {
	Payouts string `json:"payouts" enum:"all,some,none" doc:"Which payouts go to the sandbox rail, which moves no money. some: those of merchants without a live rail"`
	SMS     bool   `json:"sms" doc:"Whether verification codes go to the demo inbox instead of being sent by SMS"`

	ReplacedAt time.Time `json:"replaced_at,omitzero" required:"false" doc:"When a live ledger replaced the sandbox. Omitted if none did"`
}

// Values of Sandbox.Payouts.
const (
	SandboxAll  = "all"
	SandboxSome = "some"
	SandboxNone = "none"
)

// SandboxRail is Payout.Rail of a payout that went to the sandbox.
const SandboxRail = "sandbox"
