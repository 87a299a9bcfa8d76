package shell

import (
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/console/display"
)

// The paths of pages below Root, and addresses with it.
const (
	AccessPath   = "/access"
	CasesPath    = "/cases"
	FindingsPath = "/findings"
	JoinPath     = "/join"
	SettingsPath = "/settings"
	PeoplePath   = "/platform/people"
	PoliciesPath = PlatformPath + "/policies/"
	RolesPath    = "/roles"
	TodoAddress  = Root + "/todo"
	TokensPath   = "/platform/tokens"
	WebhooksPath = Root + "/webhooks"
)

// The connections' address, and their forms' fields.
const (
	ConnectionsPath = "/platform/connections"
	SettingPrefix   = "set." // of the form's field for a provider's setting
)

// The addresses of the platform's pages.
const (
	PlatformPath = Root + "/platform"
	ShopsPath    = PlatformPath + "/merchants/"
)

// PayoutAddress is that of a payout's page.
func PayoutAddress(no string) string { return Root + "/records/" + display.Escape(no) }

// toPayout redirects a former address of a payout. A form that was still open is sent on.
func toPayout(w http.ResponseWriter, r *http.Request) {
	http.Redirect(w, r, strings.TrimSuffix(PayoutAddress(r.PathValue("payout"))+"?"+r.URL.RawQuery, "?"), http.StatusTemporaryRedirect)
}
