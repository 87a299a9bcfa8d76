package shell

import (
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/console/display"
)

// The pages. A screen links to another screen's page through these.
var (
	HomePage            = Page{Name: "home", Path: "/home", Needs: []string{"get-caller"}}
	SearchPage          = Page{Name: "search", Path: "/search", Needs: []string{"get-caller"}}
	PayPage             = Page{Name: "pay", Path: "/pay", Needs: []string{"request-payout", "check-payout", "get-order"}, does: map[string]string{"orders show": "/pay?order={1}"}}
	TodoPage            = Page{Name: "todo", Path: "/todo", anyOwnShop: true, Needs: []string{"list-tasks"}, does: map[string]string{"breaks ls": "/todo"}}
	OrdersPage          = Page{Name: "orders", Path: "/orders", Needs: []string{"search-orders"}}
	OrderPage           = Page{Name: "order", Path: "/orders/{order}", Needs: []string{"get-order", "list-payouts"}}
	OrderChangesPage    = Page{Name: "order_changes", Path: "/orders/{order}/changes", Needs: []string{"list-merchant-events"}}
	OrderUploadPage     = Page{Name: "order_upload", Path: "/upload/orders", under: "orders", Needs: []string{"get-order-uploads"}, does: map[string]string{"orders import": "/upload/orders"}}
	OrderEditPage       = Page{Name: "order_edit", Path: "/edit/order", under: "orders", Needs: []string{"get-order-uploads", "get-order"}}
	PaidElsewherePage   = Page{Name: "paid_elsewhere", Path: "/paid-elsewhere", under: "orders", Needs: []string{"get-order", "record-paid-elsewhere"}}
	ElsewhereUploadPage = Page{Name: "elsewhere_upload", Path: "/upload/paid-elsewhere", under: "orders", Needs: []string{"batch-paid-elsewhere", "get-merchant"}}
	RecordsPage         = Page{Name: "records", Path: "/records", Needs: []string{"list-payouts"}, byCurrency: true, does: map[string]string{"payouts ls": "/records"}}
	ReplayPage          = Page{Name: "replay", Path: "/records/{payout}/replay", Needs: []string{"replay-payout"}}
	EvidencePage        = Page{Name: "proof", Path: "/records/{payout}/evidence", Needs: []string{"get-payout", "get-evidence", "list-checkpoints"}}
	AttachmentPage      = Page{Name: "attachment", Path: "/records/{payout}/attachments/{attachment}", Needs: []string{"get-attachment"}}
	RecordPage          = Page{
		Name: "record", Path: "/records/{payout}", Needs: []string{"get-payout"},
		does: map[string]string{
			"payouts show": "/records/{1}", "payouts link": "/records/{1}", "resend": "/records/{1}", "confirm": "/records/{1}", "approve": "/records/{1}",
		},
	}
	SeveralPage      = Page{Name: "several", Path: "/several", under: "pay", Needs: []string{"batch-payouts", "get-batch"}, does: map[string]string{"payouts import": "/several"}}
	BatchPage        = Page{Name: "batch", Path: "/several/{batch}", under: "pay", Needs: []string{"get-batch"}}
	CasesPage        = Page{Name: "cases", Path: CasesPath, everywhere: true, Needs: []string{"list-disputes"}, does: map[string]string{"disputes ls": CasesPath}}
	CasePage         = Page{Name: "case", Path: CasesPath + "/{case}", Needs: []string{"get-dispute", "replay-payout", "list-attachments"}, does: map[string]string{"disputes show": CasesPath + "/{1}"}}
	CaseDocumentPage = Page{Name: "casedocument", Path: CasesPath + "/{case}/{document}", Needs: []string{"get-dispute-document"}}
	FindingsPage     = Page{Name: "findings", Path: FindingsPath, under: "cases", Needs: []string{"list-findings"}, does: map[string]string{"findings ls": FindingsPath}}
	WalletPage       = Page{
		Name: "wallet", Path: "/wallet", Needs: []string{"get-wallet", "list-wallet-entries"},
		does: map[string]string{"wallet show": "/wallet", "wallet arrears": "/wallet", "wallet entries": "/wallet", "wallet reverse": "/wallet"},
	}
	PastPage            = Page{Name: "past", Path: "/past", Needs: []string{"get-past"}, under: "wallet"}
	FinancePage         = Page{Name: "finance", Path: "/finance", Needs: []string{"get-reconciliation", "list-statements"}, does: map[string]string{"statement ls": "/finance"}}
	StatementUploadPage = Page{Name: "statement_upload", Path: "/upload/statement", under: "finance", Needs: []string{"import-statement", "store-statement-file", "get-reconciliation"}}
	ReportPage          = Page{Name: "report", Path: "/report", Needs: []string{"get-statistics", "get-wallet-period", "list-payouts"}, byCurrency: true}
	TeamPage            = Page{Name: "team", Path: "/team", Needs: []string{"list-agents", "list-quotas"}, does: map[string]string{"agent ls": "/team", "agent add": "/team", "sms-exempt set": "/team"}}
	AgentPage           = Page{
		Name: "agent", Path: "/team/{agent}", Needs: []string{"list-agents", "get-quota"},
		does: map[string]string{"agent grant": "/team/{1}", "quota set": "/team/{1}", "quota enable": "/team/{1}"},
	}
	LimitsPage  = Page{Name: "limits", Path: "/limits", anyOwnShop: true, Needs: []string{"get-merchant-policy"}}
	MarksPage   = Page{Name: "marks", Path: "/marks", Needs: []string{"list-customer-marks", "set-customer-mark"}}
	ServicePage = Page{
		Name: "service", Path: "/service", Needs: []string{"open-service", "get-agreement"},
		does: map[string]string{
			"service open": "/service", "service status": "/service", "service resume": "/service", "merchant show": "/service",
		},
	}
	PlatformPage = Page{Name: "platform", Path: "/platform", Needs: []string{"list-merchants"}, does: map[string]string{"merchant ls": "/platform", "merchant register": "/platform"}}
	MerchantPage = Page{
		Name: "merchant", Path: "/platform/merchants/{id}", Needs: []string{"list-merchants"},
		does: map[string]string{
			"merchant show": "/platform/merchants/{1}", "merchant invite": "/platform/merchants/{1}", "merchant profile": "/platform/merchants/{1}",
			"merchant reinstate": "/platform/merchants/{1}", "merchant owner": "/platform/merchants/{1}",
		},
	}
	QueuesPage   = Page{Name: "queues", Path: "/platform/queues", under: "todo", Needs: []string{"list-queue"}}
	PoliciesPage = Page{Name: "policies", Path: "/platform/policies", Needs: []string{"list-policies"}, does: map[string]string{"policy publish": "/platform/policies"}}
	PolicyPage   = Page{
		Name: "policy", Path: "/platform/policies/{policy}", Needs: []string{"list-policies", "list-policy-versions"},
		does: map[string]string{"policy show": "/platform/policies/{1}"},
	}
	PeoplePage      = Page{Name: "people", Path: PeoplePath, Needs: []string{"list-all-members", "invite-platform-member"}, does: map[string]string{"user ls": PeoplePath, "user invite": PeoplePath}}
	TokensPage      = Page{Name: "tokens", Path: TokensPath, Needs: []string{"list-tokens", "issue-token"}, does: map[string]string{"token ls": TokensPath, "token issue": TokensPath}}
	AccessPage      = Page{Name: "access", Path: AccessPath, everywhere: true, Needs: []string{"list-access-changes", "list-members"}}
	ConnectionsPage = Page{
		Name: "connections", Path: ConnectionsPath, Needs: []string{"list-connections", "get-sms-provider"},
		does: map[string]string{"rails add": ConnectionsPath, "sms add": ConnectionsPath, "notices add": ConnectionsPath},
	}
	ConnectPage = Page{Name: "connect", Path: ConnectionsPath + "/{kind}", Needs: []string{"list-connections", "save-connection"}}
	GoLivePage  = Page{Name: "golive", Path: "/platform/live", Needs: []string{"list-connections", "get-sms-provider"}}
	HealthPage  = Page{
		Name: "health", Path: "/platform/health", Needs: []string{"list-rails", "get-funds", "list-projections", "get-sms-provider", "get-health"},
		does: map[string]string{"rails ls": "/platform/health", "funds show": "/platform/health", "projections ls": "/platform/health"},
	}
	NotificationsPage = Page{Name: "notifications", Path: "/platform/notifications", Needs: []string{"list-notification-channels"}}
	ExportsPage       = Page{Name: "exports", Path: "/exports", under: "records", Needs: []string{"list-exports", "create-export"}, byCurrency: true}
	ExportPage        = Page{Name: "export", Path: "/exports/{export}", Needs: []string{"get-export-file"}, byCurrency: true}
	WebhooksPage      = Page{Name: "webhooks", Path: "/webhooks", Needs: []string{"list-webhooks"}}
	WebhookPage       = Page{Name: "webhook", Path: "/webhooks/{webhook}", Needs: []string{"get-webhook", "list-webhook-deliveries"}}
	PrivacyPage       = Page{Name: "privacy", Path: "/privacy", Needs: []string{"find-person", "export-person", "erase-person"}}
	SetupPage         = Page{Name: "setup", Path: "/setup", Needs: []string{"get-setup"}}
	AccountPage       = Page{Name: "account", Path: "/account", anyOwnShop: true, Needs: []string{"get-caller"}, does: map[string]string{"totp enroll": "/account"}}
	RolesPage         = Page{Name: "roles", Path: RolesPath, Needs: []string{"switch-role"}}
	SettingsPage      = Page{Name: "settings", Path: SettingsPath, Needs: []string{"get-caller"}}
)

// Table is all pages. menu.go says where each is listed.
func Table() []Page {
	return []Page{
		HomePage, SearchPage, PayPage, TodoPage, OrdersPage, OrderPage, OrderChangesPage, OrderUploadPage, OrderEditPage, PaidElsewherePage, ElsewhereUploadPage,
		RecordsPage, ReplayPage, EvidencePage, AttachmentPage, RecordPage, SeveralPage, BatchPage, CasesPage, CasePage, CaseDocumentPage, FindingsPage,
		WalletPage, PastPage, FinancePage, StatementUploadPage, ReportPage, TeamPage, AgentPage, LimitsPage, MarksPage, ServicePage, PlatformPage, MerchantPage,
		QueuesPage, PoliciesPage, PolicyPage, PeoplePage, TokensPage, AccessPage, ConnectionsPage, ConnectPage, GoLivePage, HealthPage, NotificationsPage,
		ExportsPage, ExportPage, WebhooksPage, WebhookPage, PrivacyPage, SetupPage, AccountPage, RolesPage, SettingsPage,
	}
}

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
