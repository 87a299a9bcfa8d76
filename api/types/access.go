package types

import "time"

// AccessRecord says what happened to a login, a role, a token or a second factor.
type AccessRecord struct {
	Action   string `json:"action" maxLength:"64" example:"token_revoked" doc:"See the event AccessChanged. For a change of authority, the type of its event"`
	Role     string `json:"role,omitempty" maxLength:"64"`
	Merchant string `json:"merchant,omitempty" maxLength:"256" doc:"Omitted for a role that covers all merchants"`
	Account  string `json:"account,omitempty" maxLength:"256"`
	ID       string `json:"id,omitempty" maxLength:"256" doc:"ID of the token, link or signing key"`
}

// AccessChange is a recorded change of access, with who made it.
type AccessChange struct {
	AccessRecord
	Login      string    `json:"login,omitempty" doc:"Person ID of the login that is affected"`
	Revision   int64     `json:"revision" doc:"Revision of the event in its stream"`
	At         time.Time `json:"at"`
	Interface  string    `json:"interface" doc:"console, api or cli; empty for a change of authority"`
	Actor      string    `json:"actor" example:"platform/admin"`
	Via        string    `json:"via,omitempty" doc:"Platform account that acted on behalf of the actor"`
	Person     string    `json:"person,omitempty" doc:"Stable ID of the human or credential behind the actor"`
	Credential string    `json:"credential,omitempty" doc:"Who else gave the actor their access, as in events"`
	Summary    string    `json:"summary,omitempty" doc:"For a change of authority, what changed, in the language of the request"`
}

// AccessChanges is a page of access changes, newest first.
type AccessChanges struct {
	Changes []AccessChange `json:"changes" maxItems:"200"`
	Next    string         `json:"next,omitempty" doc:"Cursor of the next page. Omitted on the last page"`
}
