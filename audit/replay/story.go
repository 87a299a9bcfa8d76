package replay

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Form is the version of Story's JSON. Members are added, never changed.
const Form = 1

// FormPayee is the form of a story that depends on the payee rules. A release without them would
// tell it differently; the higher number makes that release say so and not reject the evidence.
const FormPayee = 2

// FormClaim is the form of a story that depends on claim links, for the same reason.
const FormClaim = 3

// FormProvenance is the form of a story that has breaks, people or their credentials, or whose policy
// has covers, a code before approval, self-approval or review, for the same reason.
const FormProvenance = 4

// FormOrderHistory is the form of a story whose checks depend on the order's other payouts, or whose
// policy changed between its steps, for the same reason.
const FormOrderHistory = 5

// FormChain is the form of a story that depends on replacements, closings, reminders, an allowance
// or marked customers, for the same reason.
const FormChain = 6

// FormPromise is the form of a story that has its Promise, or depends on a rule that came with promises.
const FormPromise = 7

// FormCorrection is the form of a story with a correction, an amount due, the rest of an underpaid case,
// or an SMS exemption for typed accounts.
const FormCorrection = 8

// FormPurchase is the form of a story with a payout that was voided, called a mistake or recorded as arrived, a record
// of what was paid elsewhere, follow-ups or rests, or a policy with typed_orders or supervisor_approval_max.
const FormPurchase = 9

// Story is what happened to a payout, or to a request that was refused. Amounts are
// decimal strings of Currency; people are pseudonyms.
type Story struct {
	Form     int                `json:"form"`
	Merchant string             `json:"merchant,omitempty"` // "": the request named none that was known
	Payout   string             `json:"payout_no"`
	State    domain.PayoutState `json:"state"` // after the last step
	Currency domain.Currency    `json:"currency,omitempty"`
	Amount   string             `json:"amount"`
	Zone     string             `json:"zone,omitempty"`  // that days are counted in
	Payee    *Payee             `json:"payee,omitempty"` // nil where the customer is paid as such
	Decision Decision           `json:"decision"`
	Steps    []Step             `json:"steps"`
	Breaks   []Break            `json:"breaks,omitempty"` // oldest first
	// Statement is the ID of the provider's statement that has a line for the payment. The event
	// of a statement covers many payouts and is no step, so Tell leaves this to the caller.
	Statement string `json:"statement,omitempty"`
	// PaidBy is another payout of its promise that the customer has. AddPromise sets it.
	PaidBy string `json:"paid_by,omitempty"`
	// Promise is nil for a refused request, and in evidence of release 0.6.0 and earlier. See AddPromise.
	Promise *Promise `json:"promise,omitempty"`
	// FollowUps are the promises that cases about Promise have led to, and Rests what those cases still owe.
	// Evidence of release 0.9.0 and earlier has neither. See AddFollowUps.
	FollowUps []Promise `json:"follow_ups,omitempty"`
	Rests     []Rest    `json:"rests_owed,omitempty"`
	// FormerOwners are the actors, as in Step.By, who owned the merchant and no longer do. Tell leaves this to the caller.
	FormerOwners []string `json:"former_owners,omitempty"`
	// OrderEntered is the person who put the account on the stored order, if the log says so. Evidence omits it.
	OrderEntered *Act `json:"order_entered,omitempty"`
	// Scope is set only in evidence, from FormOrder on.
	Scope *Scope `json:"scope,omitempty"`
}

func (s *Story) hasProvenance() bool {
	return len(s.Breaks) > 0 || slices.ContainsFunc(s.Steps, func(e Step) bool { return e.Person+e.Credential != "" })
}

// Payee is the account that a payout goes to.
type Payee struct {
	Pseudonym string             `json:"pseudonym"`
	Origin    domain.PayeeOrigin `json:"origin"`
	// Masked is the masked account, or "erased". It does not follow from the log: Tell leaves it
	// empty for a caller who has the vault.
	Masked string `json:"masked,omitempty"`
}

// Step is one event of the payout.
type Step struct {
	Revision    int64           `json:"revision"`
	Event       string          `json:"event_id"`
	Type        string          `json:"type"`
	Version     int             `json:"version"`
	By          string          `json:"by"`                   // "role/account"
	Via         string          `json:"via,omitempty"`        // the platform account that acted for By
	Person      string          `json:"person,omitempty"`     // as domain.Meta.Person
	Credential  string          `json:"credential,omitempty"` // as domain.Meta.Credential
	EffectiveAt time.Time       `json:"effective_at"`
	RecordedAt  time.Time       `json:"recorded_at"`
	Said        json.RawMessage `json:"said"` // the event's data, as it is in the log
	Before      Standing        `json:"before"`
	After       Standing        `json:"after"`
	// Policy is the name and version of the policy in force, if it is not that of the request.
	Policy string `json:"policy,omitempty"`
	// Quota has the limits that an approval repeats, and that were others by then.
	Quota []QuotaChange `json:"quota_changes,omitempty"`
	// Since is the revision of the first event that the figures follow from: 0 where
	// they follow from the whole stream, and else what was before it is the ledger's word.
	Since int64 `json:"since"`
}

// Standing is where a payout, and all that it is counted in, stands at a moment.
type Standing struct {
	State    domain.PayoutState `json:"state,omitempty"`
	Wallet   Wallet             `json:"wallet"`
	Account  Use                `json:"account"` // of who asked: the day's and the month's quota
	Merchant Used               `json:"merchant_day"`
	Order    *Order             `json:"order,omitempty"`
	Customer *Used              `json:"customer_day,omitempty"`
	Code     *Code              `json:"code,omitempty"`
}

// Wallet of the merchant.
type Wallet struct {
	Available string `json:"available"`
	Held      string `json:"held"`
	Paid      string `json:"paid"`
	Returned  string `json:"returned"`
	Owed      string `json:"owed"`
	Arrears   string `json:"arrears"`
}

// Use is what an account used of its quota.
type Use struct {
	Day    Used `json:"day"`
	Month  Used `json:"month"`
	Exempt Used `json:"exempt_day"` // without SMS
}

// Used is what was reserved and paid in a local day or month.
type Used struct {
	Period  string `json:"period,omitempty"`
	Amount  string `json:"amount"`
	Payouts int    `json:"payouts"`
}

// Order is what payouts and refunds did to the payout's order.
type Order struct {
	Payouts  int    `json:"payouts"`
	Amount   string `json:"amount"`
	Refunded string `json:"refunded"`
}

// Code is the SMS code that a payout waits for or was confirmed by.
type Code struct {
	Challenge string    `json:"challenge"`
	Send      int       `json:"send"`
	Phone     string    `json:"phone"` // pseudonym
	Sent      bool      `json:"sent"`
	Tries     int       `json:"tries"`
	Locked    bool      `json:"locked,omitempty"`
	ExpiresAt time.Time `json:"expires_at,omitzero"`
}

// Decision is the answer to the request, and what it was made from.
type Decision struct {
	At      time.Time      `json:"at"`
	By      string         `json:"by"`    // "role/account"
	Entry   string         `json:"entry"` // where it was asked
	Outcome string         `json:"outcome"`
	Policy  Policy         `json:"policy"`
	Account *Account       `json:"account,omitempty"` // of who asked; nil: none of the merchant's
	Checks  []domain.Check `json:"checks"`
	// Again says whether the rules of this release decide the same from the same state.
	Again bool `json:"decided_again"`
}

// Outcomes of a request.
const (
	OutcomeRefused  = "refused"
	OutcomeSMS      = domain.ConfirmBySMS
	OutcomeExempt   = domain.ConfirmExempt
	OutcomeCover    = domain.ConfirmByCover
	OutcomeApproval = domain.ConfirmByApproval
)

// Policy is what a request was decided under.
type Policy struct {
	Name    string        `json:"name,omitempty"`
	Version int           `json:"version,omitempty"`
	Limits  domain.Policy `json:"limits"`
	// Published is the platform's event of this version, where the platform's events
	// were given; its limits are the same.
	Published *Published `json:"published,omitempty"`
}

// Published is when and by whom a policy was published.
type Published struct {
	Revision   int64     `json:"revision"` // in the platform's stream
	By         string    `json:"by"`
	RecordedAt time.Time `json:"recorded_at"`
}

// Account is what somebody was allowed.
type Account struct {
	ID          string        `json:"id"`
	Owner       bool          `json:"owner,omitempty"`
	Permissions []string      `json:"permissions,omitempty"`
	Quota       *domain.Quota `json:"quota,omitempty"`
}
