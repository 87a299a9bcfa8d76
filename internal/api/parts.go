package api

import (
	"context"
	"encoding/json"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

// Messaging reports on the SMS provider and the notification channels, and tests them. A test
// returns an error if the message was not accepted; the caller sees its text.
type Messaging interface {
	SMSProvider() types.SMSProvider
	TestSMS(ctx context.Context, phone string, lang explain.Lang) error
	// ConfirmTestSMS reports whether a code is that of the last test SMS.
	ConfirmTestSMS(code string) (bool, error)
	Channels() ([]types.NotificationChannel, error)
	TestChannel(ctx context.Context, name string) error
}

// Texts is what texts codes, for what its provider tells of them later.
type Texts interface {
	sms.Listener
	// SentTo lists whose codes went to a number lately; see smsdispatch.Dispatcher.
	SentTo(ctx context.Context, number string) ([]domain.PhoneSendCounted, error)
}

// DemoRail is a rail that moves no money, and can be told what payments shall meet.
type DemoRail interface {
	rails.Rail
	// Statement lists what the rail has paid for a merchant, without times.
	Statement(ctx context.Context, merchant string) ([]types.StatementLine, error)
	ListFaults(context.Context) (types.RailFaults, error)
	// Order keeps what payments to come shall meet; what can't be done is an error.
	Order(context.Context, types.RailFault) (types.RailFault, error)
	// Settle decides a payment that is held, and ends the silence about one; false: neither.
	Settle(ctx context.Context, payout string, paid bool) (bool, error)
	// Clear forgets what was ordered, and ends all silence.
	Clear(context.Context) error
}

// Connections changes the providers that a running server uses. A method calls record before its
// change takes effect, and changes nothing if that fails.
type Connections interface {
	// List leaves out the Leftovers, for which the whole log is read.
	List(ctx context.Context) (types.Connections, error)
	Leftovers(ctx context.Context) (types.SandboxLeftovers, error)
	// Save tests a connection, and saves it if the test passes.
	Save(ctx context.Context, c types.ConnectionSave, lang explain.Lang, record func(id string) error) (types.ConnectionResult, error)
	Remove(ctx context.Context, kind, name string, record func(id string) error) (types.ConnectionResult, error)
	RecoveryKey(ctx context.Context, record func(id string) error) (types.RecoveryKey, error)
	// GoLive takes a sandbox live with the staged connections.
	GoLive(ctx context.Context, record func(id string) error) (types.ConnectionResult, error)
}

// Upkeep is what those who operate a server may ask of it beside its records. Each is optional:
// without it the answer says that it is not there.
type Upkeep struct {
	// Checkup looks whether the ledger's parts are as they should be.
	Checkup func(context.Context) types.Checkup
	// CheckupIn is Checkup in the language of the request, and takes its place.
	CheckupIn func(ctx context.Context, lang string) types.Checkup
	// Health reports the backup, certificates and limits that need an administrator.
	Health func(context.Context) (types.Health, error)
	// DiskFull is called when a request was refused for lack of space, whichever file needed it.
	DiskFull func()
	// TryRails tries the connections of real rails, of all ("") or of one: keys, clock and
	// balance. Nothing is paid.
	TryRails func(ctx context.Context, rail string) ([]types.RailTrial, error)
	// Funds is the result of the last funds check.
	Funds func() ([]types.FundsAccount, error)
	// CheckFunds checks the account of a rail, or all accounts for "". A balance that somebody (by)
	// entered replaces the provider's. An unknown rail has no results.
	CheckFunds func(ctx context.Context, rail string, entered *domain.Money, by string) ([]types.FundsAccount, error)
	// CancelAtRail asks a rail to take a payment back that its customer has not confirmed.
	CancelAtRail func(ctx context.Context, payout string) error
	// VoidTests voids the tests that a live merchant still has, and counts them. by names the merchant and the caller.
	VoidTests   func(ctx context.Context, by ledger.Request) (int, error)
	DemoRail    DemoRail
	Messaging   Messaging
	Connections Connections
	// SameAccount lists the other rails that pay from the account of a rail.
	SameAccount func(rail string) []string
	// Copy makes a copy of the ledger as of one moment, in the ledger's own folder, and tells
	// its name there.
	Copy func(ctx context.Context, views bool) (string, error)
	// Backfill sends the payouts of a plan through the ledger, and tells how many rows are done,
	// of how many. Its result is that of the verb, as JSON.
	Backfill func(ctx context.Context, plan types.Backfill, told func(done, of int)) (json.RawMessage, error)
}

// UserStores hold logins, sessions and tokens. All servers of a ledger must share them.
type UserStores struct {
	// Ring signs the tokens of sessions, so Options.Tokens must accept its tokens.
	Ring *identity.Ring
	// Users has password hashes, roles, invitations and sessions.
	Users identity.Keeper
	// Attempts has the counts of failed logins.
	Attempts identity.Keeper
	// Factors has the second factor that is removed with an owner's login. Default Options.Factors.
	Factors *totp.Guard
}

// StepUp makes a token for a principal who has just proved a second factor, such as
// identity.Ring.StepUp.
type StepUp func(p identity.Principal) (token string, expires time.Time, err error)

// guardFactors tells by a guard who has a second factor.
type guardFactors struct{ guard *totp.Guard }

func (f guardFactors) Enrolled(ctx context.Context, merchant, account string) (bool, error) {
	st, err := f.guard.State(ctx, totp.Account{Merchant: merchant, Owner: account})
	return st.Enrolled, err
}

// ExportFormats are the formats that every server writes: csv and jsonl. Others are
// added to a copy.
func ExportFormats() map[string]func(bom bool) export.Format {
	return map[string]func(bom bool) export.Format{
		"csv": export.CSVFormat, "jsonl": func(bool) export.Format { return export.JSONLFormat() },
	}
}
