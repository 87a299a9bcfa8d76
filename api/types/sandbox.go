package types

import "time"

// Sandbox says what a ledger only simulates, for one merchant or for all.
type Sandbox struct {
	Payouts string `json:"payouts" enum:"all,none" doc:"Which payouts go to the sandbox rail, which moves no money. none: a real rail is connected for any merchant"`
	SMS     bool   `json:"sms" doc:"Whether verification codes go to the demo inbox instead of being sent by SMS"`
	NoRail  bool   `json:"no_rail,omitempty" doc:"For a merchant: it has no rail although the sandbox is closed, so its requests are rejected"`

	ReplacedAt time.Time `json:"replaced_at,omitzero" required:"false" doc:"When a live ledger replaced the sandbox. Omitted if none did"`
}

// Values of Sandbox.Payouts.
const (
	SandboxAll  = "all"
	SandboxNone = "none"
)

// SandboxRail is Payout.Rail of a payout that went to the sandbox.
const SandboxRail = "sandbox"
