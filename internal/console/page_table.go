package console

// The pages. A screen links to another screen's page through these.
var (
	homePage            = page{name: "home", path: "/home", needs: []string{"get-caller"}}
	searchPage          = page{name: "search", path: "/search", needs: []string{"get-caller"}}
	payPage             = page{name: "pay", path: "/pay", needs: []string{"request-payout", "check-payout", "get-order"}, does: map[string]string{"orders show": "/pay?order={1}"}}
	todoPage            = page{name: "todo", path: "/todo", anyOwnShop: true, needs: []string{"list-tasks"}, does: map[string]string{"breaks ls": "/todo"}}
	ordersPage          = page{name: "orders", path: "/orders", needs: []string{"search-orders"}}
	orderPage           = page{name: "order", path: "/orders/{order}", needs: []string{"get-order", "list-payouts"}}
	orderChangesPage    = page{name: "order_changes", path: "/orders/{order}/changes", needs: []string{"list-merchant-events"}}
	orderUploadPage     = page{name: "order_upload", path: "/upload/orders", under: "orders", needs: []string{"get-order-uploads"}, does: map[string]string{"orders import": "/upload/orders"}}
	orderEditPage       = page{name: "order_edit", path: "/edit/order", under: "orders", needs: []string{"get-order-uploads", "get-order"}}
	paidElsewherePage   = page{name: "paid_elsewhere", path: "/paid-elsewhere", under: "orders", needs: []string{"get-order", "record-paid-elsewhere"}}
	elsewhereUploadPage = page{name: "elsewhere_upload", path: "/upload/paid-elsewhere", under: "orders", needs: []string{"batch-paid-elsewhere", "get-merchant"}}
	recordsPage         = page{name: "records", path: "/records", needs: []string{"list-payouts"}, byCurrency: true, does: map[string]string{"payouts ls": "/records"}}
	replayPage          = page{name: "replay", path: "/records/{payout}/replay", needs: []string{"replay-payout"}}
	evidencePage        = page{name: "proof", path: "/records/{payout}/evidence", needs: []string{"get-payout", "get-evidence", "list-checkpoints"}}
	attachmentPage      = page{name: "attachment", path: "/records/{payout}/attachments/{attachment}", needs: []string{"get-attachment"}}
	recordPage          = page{
		name: "record", path: "/records/{payout}", needs: []string{"get-payout"},
		does: map[string]string{
			"payouts show": "/records/{1}", "payouts link": "/records/{1}", "resend": "/records/{1}", "confirm": "/records/{1}", "approve": "/records/{1}",
		},
	}
	severalPage      = page{name: "several", path: "/several", under: "pay", needs: []string{"batch-payouts", "get-batch"}, does: map[string]string{"payouts import": "/several"}}
	batchPage        = page{name: "batch", path: "/several/{batch}", under: "pay", needs: []string{"get-batch"}}
	casesPage        = page{name: "cases", path: casesPath, everywhere: true, needs: []string{"list-disputes"}, does: map[string]string{"disputes ls": casesPath}}
	casePage         = page{name: "case", path: casesPath + "/{case}", needs: []string{"get-dispute", "replay-payout", "list-attachments"}, does: map[string]string{"disputes show": casesPath + "/{1}"}}
	caseDocumentPage = page{name: "casedocument", path: casesPath + "/{case}/{document}", needs: []string{"get-dispute-document"}}
	findingsPage     = page{name: "findings", path: findingsPath, under: "cases", needs: []string{"list-findings"}, does: map[string]string{"findings ls": findingsPath}}
	walletPage       = page{
		name: "wallet", path: "/wallet", needs: []string{"get-wallet", "list-wallet-entries"},
		does: map[string]string{"wallet show": "/wallet", "wallet arrears": "/wallet", "wallet entries": "/wallet", "wallet reverse": "/wallet"},
	}
	pastPage            = page{name: "past", path: "/past", needs: []string{"get-past"}, under: "wallet"}
	financePage         = page{name: "finance", path: "/finance", needs: []string{"get-reconciliation", "list-statements"}, does: map[string]string{"statement ls": "/finance"}}
	statementUploadPage = page{name: "statement_upload", path: "/upload/statement", under: "finance", needs: []string{"import-statement", "store-statement-file", "get-reconciliation"}}
	reportPage          = page{name: "report", path: "/report", needs: []string{"get-statistics", "get-wallet-period", "list-payouts"}, byCurrency: true}
	teamPage            = page{name: "team", path: "/team", needs: []string{"list-agents", "list-quotas"}, does: map[string]string{"agent ls": "/team", "agent add": "/team", "sms-exempt set": "/team"}}
	agentPage           = page{
		name: "agent", path: "/team/{agent}", needs: []string{"list-agents", "get-quota"},
		does: map[string]string{"agent grant": "/team/{1}", "quota set": "/team/{1}", "quota enable": "/team/{1}"},
	}
	limitsPage  = page{name: "limits", path: "/limits", anyOwnShop: true, needs: []string{"get-merchant-policy"}}
	marksPage   = page{name: "marks", path: "/marks", needs: []string{"list-customer-marks", "set-customer-mark"}}
	servicePage = page{
		name: "service", path: "/service", needs: []string{"open-service", "get-agreement"},
		does: map[string]string{
			"service open": "/service", "service status": "/service", "service resume": "/service", "merchant show": "/service",
		},
	}
	platformPage = page{name: "platform", path: "/platform", needs: []string{"list-merchants"}, does: map[string]string{"merchant ls": "/platform", "merchant register": "/platform"}}
	merchantPage = page{
		name: "merchant", path: "/platform/merchants/{id}", needs: []string{"list-merchants"},
		does: map[string]string{
			"merchant show": "/platform/merchants/{1}", "merchant invite": "/platform/merchants/{1}", "merchant profile": "/platform/merchants/{1}",
			"merchant reinstate": "/platform/merchants/{1}", "merchant owner": "/platform/merchants/{1}",
		},
	}
	queuesPage   = page{name: "queues", path: "/platform/queues", under: "todo", needs: []string{"list-queue"}}
	policiesPage = page{name: "policies", path: "/platform/policies", needs: []string{"list-policies"}, does: map[string]string{"policy publish": "/platform/policies"}}
	policyPage   = page{
		name: "policy", path: "/platform/policies/{policy}", needs: []string{"list-policies", "list-policy-versions"},
		does: map[string]string{"policy show": "/platform/policies/{1}"},
	}
	peoplePage      = page{name: "people", path: peoplePath, needs: []string{"list-all-members", "invite-platform-member"}, does: map[string]string{"user ls": peoplePath, "user invite": peoplePath}}
	tokensPage      = page{name: "tokens", path: tokensPath, needs: []string{"list-tokens", "issue-token"}, does: map[string]string{"token ls": tokensPath, "token issue": tokensPath}}
	accessPage      = page{name: "access", path: accessPath, everywhere: true, needs: []string{"list-access-changes", "list-members"}}
	connectionsPage = page{
		name: "connections", path: connectionsPath, needs: []string{"list-connections", "get-sms-provider"},
		does: map[string]string{"rails add": connectionsPath, "sms add": connectionsPath, "notices add": connectionsPath},
	}
	connectPage = page{name: "connect", path: connectionsPath + "/{kind}", needs: []string{"list-connections", "save-connection"}}
	goLivePage  = page{name: "golive", path: "/platform/live", needs: []string{"list-connections", "get-sms-provider"}}
	healthPage  = page{
		name: "health", path: "/platform/health", needs: []string{"list-rails", "get-funds", "list-projections", "get-sms-provider", "get-health"},
		does: map[string]string{"rails ls": "/platform/health", "funds show": "/platform/health", "projections ls": "/platform/health"},
	}
	notificationsPage = page{name: "notifications", path: "/platform/notifications", needs: []string{"list-notification-channels"}}
	exportsPage       = page{name: "exports", path: "/exports", under: "records", needs: []string{"list-exports", "create-export"}, byCurrency: true}
	exportPage        = page{name: "export", path: "/exports/{export}", needs: []string{"get-export-file"}, byCurrency: true}
	webhooksPage      = page{name: "webhooks", path: "/webhooks", needs: []string{"list-webhooks"}}
	webhookPage       = page{name: "webhook", path: "/webhooks/{webhook}", needs: []string{"get-webhook", "list-webhook-deliveries"}}
	privacyPage       = page{name: "privacy", path: "/privacy", needs: []string{"find-person", "export-person", "erase-person"}}
	setupPage         = page{name: "setup", path: "/setup", needs: []string{"get-setup"}}
	accountPage       = page{name: "account", path: "/account", anyOwnShop: true, needs: []string{"get-caller"}, does: map[string]string{"totp enroll": "/account"}}
	rolesPage         = page{name: "roles", path: rolesPath, needs: []string{"switch-role"}}
	settingsPage      = page{name: "settings", path: settingsPath, needs: []string{"get-caller"}}
)

// table is all pages. menu.go says where each is listed.
func table() []page {
	return []page{
		homePage, searchPage, payPage, todoPage, ordersPage, orderPage, orderChangesPage, orderUploadPage, orderEditPage, paidElsewherePage, elsewhereUploadPage,
		recordsPage, replayPage, evidencePage, attachmentPage, recordPage, severalPage, batchPage, casesPage, casePage, caseDocumentPage, findingsPage,
		walletPage, pastPage, financePage, statementUploadPage, reportPage, teamPage, agentPage, limitsPage, marksPage, servicePage, platformPage, merchantPage,
		queuesPage, policiesPage, policyPage, peoplePage, tokensPage, accessPage, connectionsPage, connectPage, goLivePage, healthPage, notificationsPage,
		exportsPage, exportPage, webhooksPage, webhookPage, privacyPage, setupPage, accountPage, rolesPage, settingsPage,
	}
}
