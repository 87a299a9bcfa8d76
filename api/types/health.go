package types

import "time"

// Health has what an administrator must know before it stops payouts.
type Health struct {
	Version      string        `json:"version"`
	Conditions   []Condition   `json:"conditions,omitempty" doc:"Everything that needs attention. Omitted if the service is healthy"`
	BackupAt     time.Time     `json:"backup_at,omitzero" required:"false" doc:"Time of the newest backup. Omitted if there is none"`
	BackupStrict bool          `json:"backup_strict,omitempty" doc:"True if payments wait for the continuous backup however long it takes, so that a restore loses none"`
	BackupError  string        `json:"backup_error,omitempty" doc:"Why the continuous backup is failing"`
	Certificates []Certificate `json:"certificates,omitempty"`
	ExcessLimits []ExcessLimit `json:"excess_limits,omitempty"`

	StoppedWebhooks int `json:"stopped_webhooks,omitempty" doc:"Endpoints that receive no events until they are replayed. Reported by the node that delivers webhooks"`
}

// Condition is something that is wrong with the service, or soon will be.
type Condition struct {
	Name     string `json:"name" doc:"See the reference of conditions. Later releases may add names" example:"rail_blocked"`
	Severity string `json:"severity" enum:"failure,warning"`
	Stops    string `json:"stops,omitempty" doc:"What does not work meanwhile: payouts, rail, codes, claims or lists. Omitted for nothing" example:"rail"`
	Summary  string `json:"summary"`
	Rail     string `json:"rail,omitempty"`
	Subject  string `json:"subject,omitempty" doc:"What it concerns, such as a view, a certificate or a statement's date"`
	Cause    string `json:"cause,omitempty" doc:"The provider's cause, as in a payout's provider_error"`
	Detail   string `json:"detail,omitempty"`
	Fix      string `json:"fix,omitempty" doc:"Suggested fix"`
}

// Certificate is a TLS certificate of the server, or one that a rail depends on.
type Certificate struct {
	Name      string    `json:"name" example:"alipay app_cert"`
	ExpiresAt time.Time `json:"expires_at,omitzero" required:"false" doc:"Omitted until it is issued"`
	Expiring  bool      `json:"expiring" doc:"It has expired or will soon, and needs attention"`
	Error     string    `json:"error,omitempty" doc:"Why the automatic renewal failed"`
}

// ExcessLimit is a limit of a policy that allows more than a provider does by default.
type ExcessLimit struct {
	Rail    string `json:"rail"`
	Policy  string `json:"policy"`
	Key     string `json:"key" example:"amount_max"`
	Allowed Money  `json:"allowed" doc:"The provider's default limit"`
}

// GoingLive says whether a sandbox can go live.
type GoingLive struct {
	Obstacle string `json:"obstacle,omitempty" enum:"live,cluster,demo,no_rail,no_sms,rail_incomplete,backfilled" doc:"Omitted if the ledger can go live"`
	Failure  string `json:"failure,omitempty" doc:"Why the last attempt failed"`
}

// SandboxLeftovers is what the sandbox has left of the merchants that have no rail yet.
type SandboxLeftovers struct {
	Live       bool           `json:"live,omitempty" doc:"Whether the ledger is already live for others"`
	Backfilled []string       `json:"backfilled,omitempty" doc:"Merchants of amends backfill. No rail can be connected for them, nor for anybody unless the ledger is already live" maxItems:"100000"`
	TopUps     []SandboxTopUp `json:"top_ups,omitempty" doc:"Top-ups from before the first rail. A rail that takes effect at once needs keep_top_ups for them" maxItems:"100000"`
}

// SandboxTopUp is what people have topped a wallet up with in the sandbox, and not taken out again.
type SandboxTopUp struct {
	Merchant string `json:"merchant"`
	Money    Money  `json:"money"`
}

// Values of GoingLive.Obstacle.
const (
	LiveAlready    = "live"
	LiveCluster    = "cluster" // the log or the database is on other servers
	LiveDemo       = "demo"
	LiveBackfilled = "backfilled"
	LiveNoRail     = "no_rail"
	LiveNoSMS      = "no_sms"

	LiveRailIncomplete = "rail_incomplete" // see Connection.Lacks
)
