package types

// Connections lists what a ledger is connected to, and what it can be connected to.
type Connections struct {
	Connections []Connection     `json:"connections"`
	Kinds       []ConnectionKind `json:"kinds"`
	Live        GoingLive        `json:"live"`
	Leftovers   SandboxLeftovers `json:"leftovers,omitzero" required:"false"`
}

// ConnectionKind is a provider, with the settings of its form.
type ConnectionKind struct {
	Kind       string              `json:"kind" example:"alipay"`
	Group      string              `json:"group" enum:"rails,sms,backup,notices,claims,shops"`
	Several    bool                `json:"several" doc:"The group can have several connections, each with a name"`
	Staged     bool                `json:"staged" doc:"A connection that is saved now is used once the ledger goes live"`
	Overridden string              `json:"overridden,omitempty" doc:"The server's setting that applies instead, such as backup.to"`
	Settings   []ConnectionSetting `json:"settings"`
}

// ConnectionSetting declares a setting of a provider.
type ConnectionSetting struct {
	Name     string `json:"name"`
	Required bool   `json:"required"`
	Usual    bool   `json:"usual" doc:"Not required, but most connections need it"`
	Secret   bool   `json:"secret"`
	Document bool   `json:"document" doc:"A key or a certificate"`
}

// ConnectionSettings are the parts of a connection that are entered.
type ConnectionSettings struct {
	Kind       string            `json:"kind" maxLength:"64" example:"wecom"`
	Name       string            `json:"name,omitempty" maxLength:"64" doc:"Of a rail, a notification channel or a shop. Defaults to the kind"`
	Merchants  []string          `json:"merchants,omitempty" maxItems:"1000" doc:"Of a rail, a notification channel or a shop. Defaults to all"`
	ClaimsOnly bool              `json:"claims_only,omitempty" doc:"The rail pays only customers who choose it on the claim page"`
	Closed     bool              `json:"closed,omitempty" doc:"The rail takes no new payouts, the channel gets no notifications, or the shop is not asked"`
	Settings   map[string]string `json:"settings,omitempty" doc:"Secrets are never returned. One that is left out keeps its value, unless an address changes"`
}

// Connection is a saved connection.
type Connection struct {
	ConnectionSettings
	Secrets   []string `json:"secrets,omitempty" doc:"Names of the secrets that are set"`
	Staged    bool     `json:"staged" doc:"It is used once the ledger goes live"`
	Removable bool     `json:"removable"`
	Trouble   string   `json:"trouble,omitempty"`

	Lacks []RailTrial `json:"lacks,omitempty" doc:"Settings that a rail still needs. Only some accounts need those that are ok"`
}

// AdministratorProof proves that the caller is the administrator in person. A recent login at an
// identity provider needs neither field.
type AdministratorProof struct {
	Password string `json:"password,omitempty" maxLength:"256"`
	Code     string `json:"code,omitempty" maxLength:"16" doc:"Instead of the password: a code of the second factor that the login has as an owner"`
}

// ConnectionSave asks to test and save a connection.
type ConnectionSave struct {
	ConnectionSettings
	Replace      bool               `json:"replace,omitempty" doc:"Change the rail or channel of this name, instead of adding one"`
	Clear        []string           `json:"clear,omitempty" maxItems:"32" doc:"Names of secrets to delete"`
	Phone        string             `json:"phone,omitempty" maxLength:"64" doc:"Receives the test message of an SMS provider"`
	KeepTopUps   bool               `json:"keep_top_ups,omitempty" doc:"For a rail that takes merchants live: the top-ups that they recorded in the sandbox are real money"`
	Verification AdministratorProof `json:"verification,omitzero" required:"false"`
}

// ConnectionRemove asks to remove a connection.
type ConnectionRemove struct {
	Kind         string             `json:"kind" maxLength:"64" example:"wecom"`
	Name         string             `json:"name,omitempty" maxLength:"64"`
	Verification AdministratorProof `json:"verification,omitzero" required:"false"`
}

// ConnectionResult says whether a connection was changed, and what its test found.
type ConnectionResult struct {
	TopUps   []SandboxTopUp `json:"top_ups,omitempty" doc:"Nothing was changed, because these top-ups need keep_top_ups" maxItems:"100000"`
	Changed  bool           `json:"changed"`
	Findings []RailTrial    `json:"findings,omitempty"`
}

// RecoveryKey is the file without which no backup can be read.
type RecoveryKey struct {
	Content string `json:"content" doc:"Save it as a file, for amends restore --secrets"`
}
