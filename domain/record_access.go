package domain

import (
	"cmp"
	"slices"
)

// AccessAction says what happened to a login, a role, a token or a second factor.
type AccessAction string

// The actions of AccessChanged.
const (
	AccessInvited         AccessAction = "invitation_created"
	AccessAccepted        AccessAction = "invitation_accepted"
	AccessLoginCreated    AccessAction = "login_created"
	AccessLoginRemoved    AccessAction = "login_removed"
	AccessRoleAssumed     AccessAction = "role_assumed"
	AccessRoleRemoved     AccessAction = "role_removed"
	AccessResetCreated    AccessAction = "reset_link_created"
	AccessPasswordReset   AccessAction = "password_reset"
	AccessPasswordChanged AccessAction = "password_changed"
	AccessFactorStarted   AccessAction = "second_factor_started"
	AccessFactorEnrolled  AccessAction = "second_factor_enrolled"
	AccessFactorRemoved   AccessAction = "second_factor_removed"
	AccessTokenIssued     AccessAction = "token_issued"
	AccessTokenRevoked    AccessAction = "token_revoked"
	AccessAllRevoked      AccessAction = "all_tokens_revoked"
	AccessKeyRotated      AccessAction = "key_rotated"
	AccessKeyRevoked      AccessAction = "key_revoked"

	AccessConnectionSaved   AccessAction = "connection_saved"
	AccessConnectionRemoved AccessAction = "connection_removed"
	AccessRecoveryKeyShown  AccessAction = "recovery_key_downloaded"
)

var accessActions = []AccessAction{
	AccessInvited, AccessAccepted, AccessLoginCreated, AccessLoginRemoved, AccessRoleAssumed, AccessRoleRemoved,
	AccessResetCreated, AccessPasswordReset, AccessPasswordChanged, AccessFactorStarted, AccessFactorEnrolled, AccessFactorRemoved,
	AccessTokenIssued, AccessTokenRevoked, AccessAllRevoked, AccessKeyRotated, AccessKeyRevoked,
	AccessConnectionSaved, AccessConnectionRemoved, AccessRecoveryKeyShown,
}

// maxAccessIDBytes fits the token IDs of identity providers.
const maxAccessIDBytes = 256

// RecordAccess records a change of who can act in which role. Logins and tokens are stored outside
// the log; whatever changes them has authorized the change and issues this command.
type RecordAccess struct {
	Action    AccessAction `json:"action"`
	Interface string       `json:"interface"`          // console, api or cli
	Role      Role         `json:"role,omitempty"`     // the role that is affected
	Merchant  string       `json:"merchant,omitempty"` // omitted for a role that covers all merchants
	Account   string       `json:"account,omitempty"`  // the account that is affected
	Login     string       `json:"login,omitempty"`    // person ID of the login that is affected, never its name
	ID        string       `json:"id,omitempty"`       // of the token, link or signing key; never the secret itself
}

// AccessChanged records a change of a login, a role, a token or a second factor, in the stream
// "access". Its metadata says who made it.
type AccessChanged RecordAccess

func (RecordAccess) spec() spec { return spec{name: "RecordAccess", kind: ordinary, stream: toAccess} }

func (c RecordAccess) decide(*Merchant, Meta) ([]Event, error) {
	if !slices.Contains(accessActions, c.Action) {
		return nil, &Invalid{"action", "is not a known access change"}
	}
	if err := cmp.Or(
		checkID("interface", c.Interface, MaxReasonBytes),
		checkOptionalID("role", string(c.Role), MaxReasonBytes),
		checkOptionalID("merchant", c.Merchant, maxAccessIDBytes),
		checkOptionalID("account", c.Account, maxAccessIDBytes),
		checkOptionalID("login", c.Login, maxAccessIDBytes),
		checkOptionalID("id", c.ID, maxAccessIDBytes),
	); err != nil {
		return nil, err
	}
	return []Event{AccessChanged(c)}, nil
}

func (AccessChanged) spec() eventSpec { return eventSpec{"AccessChanged", 1, "", none} }

func (AccessChanged) apply(*Merchant, Meta) {}
