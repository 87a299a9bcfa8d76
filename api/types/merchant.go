package types

import "time"

// MerchantProfile is what a platform says of a merchant.
type MerchantProfile struct {
	Name           string `json:"name,omitempty" maxLength:"256"`
	Mode           string `json:"mode,omitempty" doc:"Cooperation mode" maxLength:"64" example:"POP-SOP"`
	EntityType     string `json:"entity_type,omitempty" maxLength:"64" example:"jingxi_enterprise"`
	SelfAfterSales bool   `json:"self_after_sales,omitempty" doc:"Whether the merchant handles its own after-sales service"`
	WalletOpen     bool   `json:"wallet_open,omitempty" doc:"Whether the merchant's enterprise wallet is open"`
	Zone           string `json:"zone" doc:"IANA time zone that defines the merchant's days and months" minLength:"1" maxLength:"64" example:"Asia/Shanghai"`
	Currency       string `json:"currency" doc:"ISO 4217 currency code. Cannot be changed later" pattern:"^[A-Z]{3}$" maxLength:"3" example:"CNY"`
	// Policy may be empty in a MerchantPut: a new merchant then gets the built-in policy of its
	// currency, and an existing one keeps its policy.
	Policy string `json:"policy" doc:"Name of the policy that applies to the merchant" minLength:"1" maxLength:"64" example:"standard"`
}

// MerchantPut registers a merchant, or replaces its profile.
type MerchantPut struct {
	Profile MerchantProfile `json:"profile"`
	Owner   *Operator       `json:"owner,omitempty" doc:"Owner account. Required for a new merchant. For a registered one, the ID must be its owner's, and the phone is ignored"`

	PayeeSource string `json:"payee_source,omitempty" enum:"none,order,typed,claim" doc:"How the customers of a shop that runs its own ledger are paid. Publishes the merchant's policy, which must not exist yet, for an owner who is also the administrator"`
}

// Operator is an account and the phone that its codes go to.
type Operator struct {
	ID    string `json:"id" minLength:"1" maxLength:"128" example:"boss"`
	Phone string `json:"phone" doc:"Phone number with a country code, or in the national format of the merchant's country. Never stored in the event log in plaintext" minLength:"1" maxLength:"64" example:"+8613800138000"`
}

// Merchant is where a merchant stands right now, by its own stream.
type Merchant struct {
	ID              string          `json:"id"`
	Profile         MerchantProfile `json:"profile"`
	PolicyVersion   int             `json:"policy_version" doc:"Version of the profile's policy that was adopted last; 0 before the first decision under it"`
	Invited         bool            `json:"invited,omitempty"`
	Service         Service         `json:"service"`
	Owner           string          `json:"owner" doc:"Owner's account ID"`
	FormerOwners    *[]string       `json:"former_owners,omitempty" doc:"Account IDs of earlier owners, oldest first. An actor that is owner without an ID is the first of them" maxItems:"10000"`
	OwnerPhone      string          `json:"owner_phone,omitempty" doc:"Masked phone number"`
	OwnerPhoneSince *time.Time      `json:"owner_phone_since,omitempty" doc:"Time of the last phone number change. Omitted if it never changed"`
	Agents          int             `json:"agents"`
	Exemption       Money           `json:"sms_exemption" doc:"Payouts up to this amount skip SMS confirmation. Zero disables the exemption"`
	SMSCover        *SMSCover       `json:"sms_cover,omitempty" doc:"How much one verification code covers. Omitted if covers are off"`
	Available       Money           `json:"available"`
	Held            Money           `json:"held"`
	Arrears         Money           `json:"arrears"`
	Owed            *Money          `json:"owed,omitempty" doc:"Wallet shortfall from payouts that were recorded as failed but paid after their funds had been spent. Omitted if zero"`
	OpenPayouts     int             `json:"open_payouts"`
	Revision        int64           `json:"revision"`
}

// MerchantPatch changes some of what a platform says of a merchant; the rest stays as it is.
type MerchantPatch struct {
	Name           *string `json:"name,omitempty" maxLength:"256"`
	Mode           *string `json:"mode,omitempty" doc:"Cooperation mode" maxLength:"64" example:"POP-SOP"`
	EntityType     *string `json:"entity_type,omitempty" maxLength:"64" example:"jingxi_enterprise"`
	SelfAfterSales *bool   `json:"self_after_sales,omitempty" doc:"Whether the merchant handles its own after-sales service"`
	WalletOpen     *bool   `json:"wallet_open,omitempty" doc:"Whether the merchant's enterprise wallet is open"`
	Zone           *string `json:"zone,omitempty" doc:"IANA time zone that defines the merchant's days and months" maxLength:"64" example:"Asia/Shanghai"`
	Currency       *string `json:"currency,omitempty" doc:"Cannot be changed" maxLength:"3" example:"CNY"`
	Policy         *string `json:"policy,omitempty" doc:"Name of the platform policy that applies to the merchant" maxLength:"64" example:"standard"`

	PayeeSource string `json:"payee_source,omitempty" enum:"none,order,typed,claim" doc:"How the customers of a shop that runs its own ledger are paid. Publishes the merchant's policy, which must not exist yet, for an owner who is also the administrator"`
}

// Service is the state of a merchant's payout service.
type Service struct {
	State     string     `json:"state" enum:"none,open,suspended,closed"`
	Agreement string     `json:"agreement,omitempty" doc:"Accepted agreement version"`
	AgreedBy  string     `json:"agreed_by,omitempty"`
	AgreedAt  *time.Time `json:"agreed_at,omitempty"`

	SuspendedByPlatform bool   `json:"suspended_by_platform,omitempty" doc:"Whether the platform has suspended the merchant. The owner cannot open or resume the service until it is reinstated"`
	SuspensionWhy       string `json:"suspension_why,omitempty" doc:"Reason that the platform gave for the suspension"`
}

// ServiceOpen accepts the agreement and opens the service.
type ServiceOpen struct {
	Agreement string `json:"agreement" doc:"Agreement version that the owner has read and accepts" minLength:"1" maxLength:"64" example:"2026-01"`
	TextHash  string `json:"text_hash,omitempty" doc:"Hash of the text shown to the owner, from get-agreement. Recorded with the acceptance" maxLength:"64"`
	SMSCover  bool   `json:"sms_cover,omitempty" doc:"At the first opening: let one SMS code cover a session's payouts for four hours, up to a quarter of the policy's sms_cover_max"`
}

// Agreement is the text that an owner accepts.
type Agreement struct {
	Version  string `json:"version"`
	Language string `json:"language" example:"zh-Hans"`
	Text     string `json:"text" doc:"Agreement text in Markdown"`
	TextHash string `json:"text_hash" doc:"Hexadecimal SHA-256 of the text"`
}

// Merchants is a page of merchants' ids with their balances.
type Merchants struct {
	Merchants []Balance `json:"merchants" maxItems:"1000"`
	Paging
	Currencies []string `json:"currencies,omitempty" doc:"Currencies of all merchants, sorted. Returned only on request" maxItems:"1000"`
}

// AgentPut adds an agent.
type AgentPut struct {
	Operator
}

// AgentPatch sets what an agent may do.
type AgentPatch struct {
	Permissions []string `json:"permissions" doc:"Complete set of permissions to grant: view, initiate, export, approve" maxItems:"4" enum:"view,initiate,export,approve"`
}

// Agent is a sub-account.
type Agent struct {
	ID          string     `json:"id"`
	Permissions []string   `json:"permissions" maxItems:"16"`
	CanPay      bool       `json:"can_pay" doc:"Whether the agent has all permissions and an enabled quota"`
	Quota       string     `json:"quota" enum:"none,enabled,disabled"`
	Phone       string     `json:"phone,omitempty" doc:"Masked phone number"`
	PhoneSince  *time.Time `json:"phone_since,omitempty"`
	Approver    string     `json:"approver,omitempty" doc:"Present only for an automated agent: ID of the person who approves and confirms for it"`
}

// Agents lists the agents of a merchant.
type Agents struct {
	Agents   []Agent `json:"agents" maxItems:"100000"`
	Revision int64   `json:"revision"`
}

// Phone changes the phone of an account.
type Phone struct {
	Account string `json:"account,omitempty" doc:"Owner or agent ID. Defaults to the caller's account" maxLength:"128"`
	Phone   string `json:"phone" doc:"Phone number with a country code, or in the national format of the merchant's country. Never stored in the event log in plaintext" minLength:"1" maxLength:"64" example:"+8613800138000"`

	Verification *Verification `json:"verification,omitempty" doc:"Needed when an owner changes their own number in a session. With any other owner token, sending it requires a recent second factor"`
}

// QuotaPut has limits of an agent's quota. Those that it omits stay as they are: QuotaPatch lifts one.
type QuotaPut struct {
	PerPayout     *Money `json:"per_payout,omitempty" doc:"Maximum amount per payout"`
	DailyAmount   *Money `json:"daily_amount,omitempty"`
	DailyCount    int    `json:"daily_count,omitempty" minimum:"0" maximum:"1000000000" doc:"Maximum number of payouts per day; 0 for no limit"`
	MonthlyAmount *Money `json:"monthly_amount,omitempty"`

	KeepDisabled bool `json:"keep_disabled,omitempty" doc:"Has no effect: a disabled quota stays disabled"`
}

// QuotaPatch sets or lifts some limits of an agent's quota. The others stay, and so does its state.
type QuotaPatch struct {
	Suggested     bool     `json:"suggested,omitempty" doc:"Start from the suggested limits instead of the current ones"`
	PerPayout     *Money   `json:"per_payout,omitempty" doc:"Maximum amount per payout"`
	DailyAmount   *Money   `json:"daily_amount,omitempty"`
	DailyCount    *int     `json:"daily_count,omitempty" minimum:"0" maximum:"1000000000" doc:"Maximum number of payouts per day; 0 for no limit"`
	MonthlyAmount *Money   `json:"monthly_amount,omitempty"`
	Without       []string `json:"without,omitempty" doc:"Limits to lift. A limit that is merely omitted stays" maxItems:"4" enum:"per_payout,daily_amount,daily_count,monthly_amount"`

	StayDisabled *bool `json:"keep_disabled,omitempty" doc:"Defaults to true. false also enables a disabled or deleted quota, with the warning STOP_LIFTED"`
}

// Quota is an agent's quota and what is used of it.
type Quota struct {
	Merchant      string   `json:"merchant,omitempty"`
	Agent         string   `json:"agent"`
	State         string   `json:"state" enum:"none,enabled,disabled"`
	PerPayout     *Money   `json:"per_payout,omitempty"`
	DailyAmount   *Money   `json:"daily_amount,omitempty"`
	DailyCount    *int64   `json:"daily_count,omitempty"`
	MonthlyAmount *Money   `json:"monthly_amount,omitempty"`
	Today         QuotaUse `json:"today"`
	ThisMonth     QuotaUse `json:"this_month"`
	LastDay       Spent    `json:"last_day" doc:"Usage on the last day on which the agent made a payout"`
	LastMonth     Spent    `json:"last_month" doc:"Usage in the last month in which the agent made a payout"`
	Zone          string   `json:"zone,omitempty" doc:"IANA time zone that defines these days and months" example:"Asia/Shanghai"`

	Tighter *[]TighterLimit `json:"tighter_limits,omitempty" doc:"Limits of the policy that stop the agent below this quota. Returned only to the console" maxItems:"16"`
}

// TighterLimit is a limit of the policy that is below an agent's quota.
type TighterLimit struct {
	Key     string `json:"key" doc:"Key of the policy that raises it" example:"amount_max"`
	Amount  *Money `json:"amount,omitempty" doc:"Omitted if the key is not set, or is a share"`
	Percent string `json:"percent,omitempty" doc:"Share of the order's total" example:"30"`
}

// QuotaUse is what is used in a day or month.
type QuotaUse struct {
	Period   string     `json:"period" example:"2026-03-02"`
	Used     Money      `json:"used"`
	Count    int64      `json:"count"`
	Left     *Money     `json:"left,omitempty" doc:"Remaining amount. Omitted if there is no limit"`
	ResetsAt *time.Time `json:"resets_at,omitempty"`
}

// Spent is what was paid in a day or month that may be over.
type Spent struct {
	Period string `json:"period,omitempty" doc:"Day or month of the usage. Omitted if the agent has never made a payout" example:"2026-03-02"`
	Money  Money  `json:"money"`
	Count  int64  `json:"count"`
}

// Quotas is a page of quotas.
type Quotas struct {
	Quotas []Quota `json:"quotas" maxItems:"1000"`
	Paging
}

// Exemption is the amount up to which payouts need no SMS.
type Exemption struct {
	Max Money `json:"max" doc:"Largest amount that skips SMS confirmation. Zero disables the exemption"`

	TypedAccounts bool `json:"typed_accounts,omitempty" doc:"Whether it includes agents' payouts to typed accounts that are reviewed afterwards, under the policy's payee_review_max"`
}
