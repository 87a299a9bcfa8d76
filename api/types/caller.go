package types

import "time"

// Caller is who a token speaks for, and what they may do right now.
type Caller struct {
	Role           string     `json:"role" enum:"owner,agent,platform,auditor,viewer,finance,processor"`
	Subject        string     `json:"subject" doc:"Account ID, as given by the token's issuer" example:"amy"`
	Merchant       string     `json:"merchant,omitempty" doc:"Merchant that the token is restricted to. Omitted if it is valid for all merchants"`
	Permissions    []string   `json:"permissions,omitempty" doc:"An agent's permissions: view, initiate, export, approve" maxItems:"16"`
	ExpiresAt      *time.Time `json:"expires_at,omitempty" doc:"Time at which the token expires"`
	SecondFactorAt *time.Time `json:"second_factor_at,omitempty" doc:"Time at which the owner verified a second factor, according to the token"`
	Position       int64      `json:"as_of_position" doc:"Current end of the log. Follow events after this position to receive new ones"`
	Operations     []string   `json:"operations" doc:"IDs of the operations that the caller can currently use. Business rules may still refuse a request" maxItems:"1000"`

	Session string       `json:"session,omitempty" doc:"ID of the token's session, if it has one"`
	User    string       `json:"user,omitempty" doc:"Login name, if the session was started with a password"`
	Roles   []Membership `json:"roles,omitempty" doc:"Roles that the session can switch to" maxItems:"5000"`
}
