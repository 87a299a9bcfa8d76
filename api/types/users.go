package types

import "time"

// Membership is a role that an account has.
type Membership struct {
	Role     string `json:"role" example:"agent"`
	Merchant string `json:"merchant,omitempty" doc:"Omitted for a role that covers all merchants"`
	Account  string `json:"account" doc:"Account ID, as it appears in events" example:"amy"`
}

// Member is a role with the login that has it, or with a pending invitation, or both.
type Member struct {
	Membership
	User         string     `json:"user,omitempty" doc:"Login name. Omitted until an invitation is accepted"`
	InvitedUntil *time.Time `json:"invited_until,omitempty" doc:"Expiry of the pending invitation, if there is one"`
	Person       string     `json:"person,omitempty" doc:"The login's ID, as it appears in events"`
	Credential   string     `json:"credential,omitempty" doc:"Who reset the login's password or invited to its role again, as it appears in events"`
}

// Members is a list of members, by merchant, role and account.
type Members struct {
	Members   []Member `json:"members" maxItems:"5000"`
	SoleOwner string   `json:"sole_owner,omitempty" doc:"In the list of all logins, the administrator who owns every merchant, if there is one. Self-approval under sole_merchant and the wider rights of finance staff depend on it"`

	Remaining []Remaining `json:"remaining,omitempty" doc:"With the parameter leaving, what outlasts that removal" maxItems:"200"`
}

// MemberInvite asks for an invitation link.
type MemberInvite struct {
	Role    string `json:"role" enum:"finance,agent,owner,auditor,viewer,platform"`
	Account string `json:"account,omitempty" doc:"The agent's ID, or any ID for other roles. It appears in events, so it must not be personal data. Optional for an owner" maxLength:"128" example:"accounting"`

	HandOver string `json:"hand_over,omitempty" enum:"shop,ledger" doc:"For an administrator who invites the new owner after change-owner. shop replaces any earlier link, and ends the merchant's keys, also after keep_keys. With ledger, whoever accepts also takes the caller's role as administrator; that ends the caller's login, the tokens that the caller issued, and all that cover the merchant"`
}

// The values of MemberInvite.HandOver.
const (
	HandOverShop   = "shop"
	HandOverLedger = "ledger"
)

// Invitation is a single-use link that grants a role or resets a password.
type Invitation struct {
	Code      string      `json:"code,omitempty" doc:"The secret of the link. Returned only when the link is created"`
	Path      string      `json:"path,omitempty" doc:"The link, relative to the console's origin. Returned only when the link is created"`
	Origin    string      `json:"origin,omitempty" doc:"The server's public address, if it has one. Returned with path"`
	Grants    *Membership `json:"grants,omitempty" doc:"Omitted for a password reset"`
	User      string      `json:"user,omitempty" doc:"The existing login whose password the link can set"`
	SetUp     bool        `json:"set_up,omitempty" doc:"Whether the link creates the first administrator"`
	ExpiresAt time.Time   `json:"expires_at"`

	Administrator bool `json:"administrator,omitempty" doc:"Whether whoever accepts the link also takes its issuer's role as administrator"`

	MerchantName string `json:"merchant_name,omitempty" doc:"Name of the merchant in grants. Returned only when the link is checked"`

	Notes *[]string `json:"notes,omitempty" doc:"For a new link to a role that a login has, what would remain of that person, and how to end it" maxItems:"200"`
}

// InvitationCode identifies an invitation.
type InvitationCode struct {
	Code string `json:"code" maxLength:"64"`
}

// InvitationAccept uses up an invitation.
type InvitationAccept struct {
	Code     string `json:"code" maxLength:"64"`
	Name     string `json:"name,omitempty" doc:"A new login name, or an existing one to add the role to. Ignored for a password reset" maxLength:"256"`
	Password string `json:"password" doc:"A new password of at least 12 characters. For a login that has other roles, its current password" maxLength:"256"`
	Device   string `json:"device,omitempty" doc:"Shown in the list of sessions" maxLength:"64"`
}

// Login starts a session, with a name and password or with an identity provider's token.
type Login struct {
	Name          string `json:"name,omitempty" maxLength:"256"`
	Password      string `json:"password,omitempty" maxLength:"256"`
	ProviderToken string `json:"provider_token,omitempty" doc:"A token of an identity provider, which may map to several roles" maxLength:"8192"`
	Device        string `json:"device,omitempty" doc:"Shown in the list of sessions" maxLength:"64"`
}

// SessionToken is an access token for one of a session's roles.
type SessionToken struct {
	Token string `json:"token"`
	Membership
	Roles     []Membership `json:"roles" doc:"All roles that the session can switch to" maxItems:"5000"`
	ExpiresAt time.Time    `json:"expires_at"`
}

// RoleSwitch selects another role of a session.
type RoleSwitch struct {
	Role     string `json:"role" maxLength:"32" example:"owner"`
	Merchant string `json:"merchant,omitempty" maxLength:"128"`
	Account  string `json:"account,omitempty" doc:"Needed only if the session has this role under several accounts" maxLength:"128"`
}

// Session is a login on one device.
type Session struct {
	ID        string    `json:"id"`
	Current   bool      `json:"current,omitempty" doc:"Whether the caller's token belongs to this session"`
	Device    string    `json:"device,omitempty"`
	Address   string    `json:"address,omitempty" doc:"IP address from which the session was started"`
	StartedAt time.Time `json:"started_at"`
	ExpiresAt time.Time `json:"expires_at"`
}

// Sessions lists the caller's sessions, newest first.
type Sessions struct {
	Sessions []Session `json:"sessions" maxItems:"100"`
}

// PasswordChange replaces the caller's password.
type PasswordChange struct {
	Password    string `json:"password" doc:"The current password" maxLength:"256"`
	NewPassword string `json:"new_password" doc:"At least 12 characters" maxLength:"256"`
}

// Verification proves that the caller is the owner in person, and not somebody who has found a
// session open. A recent second factor, or a recent login at an identity provider, needs no password.
type Verification struct {
	Password string `json:"password,omitempty" maxLength:"256"`
}

// AccessTokenIssue asks for an API token.
type AccessTokenIssue struct {
	Role     string `json:"role" enum:"auditor,viewer,finance,platform,owner,agent,processor"`
	Merchant string `json:"merchant,omitempty" doc:"Required for owners and agents. Restricts other roles to one merchant" maxLength:"128"`
	Account  string `json:"account" doc:"The owner's or agent's ID, or any ID for other roles" minLength:"1" maxLength:"128" example:"back-office"`
	Seconds  int64  `json:"ttl_seconds,omitempty" doc:"Lifetime. Defaults to 12 hours, or for an API key to no limit" minimum:"1" maximum:"7776000"`

	Abilities string `json:"abilities,omitempty" doc:"Makes the token an API key that is limited to these comma-separated abilities, such as write-orders,request-payouts. Each operation lists those that include it in x-abilities" maxLength:"256"`
}

// AccessToken is a token of the built-in issuer.
type AccessToken struct {
	ID    string `json:"id"`
	Token string `json:"token,omitempty" doc:"Returned only when the token is issued"`
	Membership
	IssuedAt       time.Time `json:"issued_at"`
	ExpiresAt      time.Time `json:"expires_at" doc:"In the year 9999 for an API key that lasts until it is revoked"`
	Abilities      string    `json:"abilities,omitempty" doc:"Comma-separated abilities of an API key"`
	IssuedBy       string    `json:"issued_by,omitempty" example:"platform/admin" doc:"Actor who issued the token. Present in lists, except for tokens of earlier releases"`
	IssuedByPerson string    `json:"issued_by_person,omitempty" doc:"Person ID behind issued_by"`
}

// LastsUntilRevoked reports whether the token is an API key without an expiry.
func (t AccessToken) LastsUntilRevoked() bool { return t.ExpiresAt.Year() == 9999 }

// AccessTokens lists the valid tokens, newest first.
type AccessTokens struct {
	Tokens []AccessToken `json:"tokens" maxItems:"10000"`

	Remaining []Remaining `json:"remaining,omitempty" doc:"With the parameter leaving, what outlasts that removal" maxItems:"200"`
}

// Remaining is something that outlasts a person's role or a token, because a program may need it.
type Remaining struct {
	Kind     string `json:"kind" enum:"role,token,webhook,automated_agent,phone,connection,recovery_key,unknown" doc:"unknown: the list is incomplete"`
	ID       string `json:"id,omitempty"`
	Merchant string `json:"merchant,omitempty"`
	Note     string `json:"note" doc:"What it is and how to end it, in words"`

	EndsWithOwner bool `json:"ends_with_owner,omitempty" doc:"Whether change-owner ends it"`
}
