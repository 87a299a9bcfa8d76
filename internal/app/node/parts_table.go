package node

import (
	"github.com/amends-ledger/amends/api/totp"
	"github.com/amends-ledger/amends/audit"
	"github.com/amends-ledger/amends/audit/witness"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/funds"
	"github.com/amends-ledger/amends/internal/app/receipts"
)

const (
	// SettingsFile has the settings of a ledger.
	SettingsFile = "amends.yaml"
	// BucketFile has the backup bucket that was connected in the console.
	BucketFile = "backup.yaml"
	// ChartFile has the chart of accounts for journals.
	ChartFile = "accounts.yaml"
	// CertificateCursors begins the names of the cursors that hold the certificate of serve.domain.
	CertificateCursors = "tls-"
	// seriesCursor stores the name of the backup series that the ledger writes.
	seriesCursor = "backup"
	// continuousBackupFile is lastBackupFile for the continuous backup.
	continuousBackupFile = "continuous-backup.json"
	// socketName is where amends serve listens for verbs on the same home.
	socketName = "serve.sock"
	// FrozenPrefix begins the names of copies that fsck reads while the ledger is served.
	FrozenPrefix = ".fsck-"
)

// Parts declares everything that is stored in a data directory. Backup, restore, fsck, doctor,
// anew, the migration to PostgreSQL and the reference page follow it. A part is Derived only if
// TestDataDirectoryContract shows that the ledger rebuilds it.
func (h Home) Parts() []Part {
	const (
		rel       = Relative
		passwords = "it may contain passwords"
		rebuild   = "stop the service and delete the directory: it is rebuilt from the log"
	)
	return []Part{
		{Name: rel.Log(), Class: SourceOfTruth, About: "the events", Check: "log"},
		{
			Name: "checkpoints/" + audit.LatestFile, Class: SourceOfTruth, About: "the newest signed checkpoint of the log",
			Check: "checkpoint",
			Reset: Reset{"checkpoints", "any earlier truncation of the log or loss of second factors goes undetected", h.resetCheckpoints},
		},
		{Name: "checkpoints/" + audit.PublicFile, Class: SourceOfTruth, About: "the public key of checkpoints"},
		{Name: "checkpoints/" + witness.File, Class: SourceOfTruth, About: "the newest checkpoint that witnesses cosigned", beforeLog: true, preserved: true},
		{Name: rel.HadPath(), Class: SourceOfTruth, About: "which parts the ledger has had, to detect their loss", preserved: true},
		{
			Name: rel.Vault(), Class: SourceOfTruth, About: "personal data behind the log's pseudonyms, **unencrypted**", Private: true,
			sqlite: vaultDatabase, Lost: h.lostVault, ErrLost: errVaultLost, Check: "vault",
			Reset:  Reset{rel.Vault(), "every customer gets a new pseudonym, and their limits are reset", h.resetVault},
			shared: true, migrate: (*migration).vault,
		},
		{
			Name: rel.OrdersFile(), Class: SourceOfTruth, About: "imported orders", Private: true,
			sqlite: ordersDatabase, Lost: h.LostOrders, ErrLost: ErrOrdersLost,
			Check: "orders", Verify: verifyOrders, Repair: "restore orders.db from a backup; or run amends anew orders.db and import the orders again",
			Reset:  Reset{rel.OrdersFile(), "orders must be imported again", h.resetOrders},
			shared: true, migrate: (*migration).orders,
		},
		{
			Name: rel.AttachmentsFile(), Class: SourceOfTruth, About: "files attached to payouts and disputes, **unencrypted**", Private: true,
			sqlite: attachmentsDatabase, Lost: h.lostAttachments, ErrLost: errAttachmentsLost,
			Check: "attachments", Verify: verifyAttachments, Repair: repairAttachments,
			Reset:  Reset{rel.AttachmentsFile(), "attachments whose files are missing are shown as erased", h.resetAttachments},
			shared: true, migrate: (*migration).attachments,
		},
		{
			Name: rel.Webhooks(), Class: SourceOfTruth, About: "webhook endpoints; their secrets are encrypted with `identity.json`",
			sqlite: webhooksDatabase, Lost: h.lostWebhooks, ErrLost: ErrWebhooksLost, Check: "webhooks", Verify: verifyWebhooks,
			Repair: "restore webhooks.db from a backup; or move it away, run amends anew webhooks.db and have merchants register their endpoints again",
			Reset:  Reset{rel.Webhooks(), "merchants must register their webhook endpoints again", h.resetWebhooks},
			shared: true, migrate: (*migration).webhooks,
		},
		{
			Name: rel.BookFile(), Class: SourceOfTruth, About: "the payments of the sandbox rail",
			sqlite: bookDatabase, Lost: h.LostBook, ErrLost: errBookLost, Check: "rail book",
			Reset:  Reset{rel.Sandbox(), "the sandbox rail loses its record of past payments", h.resetBook},
			shared: true, // migrated when the rail is opened; see sharedBook
		},
		{
			Name: rel.FactorsFile(), Class: SourceOfTruth, About: "owners' second factors, encrypted with `identity.json`", Private: true,
			preserved: true, Lost: h.LostFactors, ErrLost: totp.ErrLost, optional: true, Check: "factors",
			Reset:  Reset{rel.FactorsFile(), "owners whose second factors were lost have none until they enrol again", h.resetFactors},
			shared: true, migrate: (*migration).factors,
		},
		{
			Name: usersFile, Class: SourceOfTruth, About: "console logins: password hashes, roles, invitations and sessions", Private: true, preserved: true,
			Check: "users", Verify: verifyUsers, Repair: "restore users.json from a backup; or move it away and invite everybody again with amends user invite",
			shared: true, migrate: (*migration).users,
		},
		{Name: positionsFolder + "/*.positions", Class: SourceOfTruth, About: "positions that events had before the log moved to another engine", preserved: true, replicated: true},
		{
			Name: rel.StatementFiles() + "/*", Class: SourceOfTruth, About: "the original files of statements, encrypted with `secrets.json`", preserved: true, replicated: true,
			Check: "statement files", Verify: verifyStatementFiles, Repair: "copy the file from a backup, or import the original statement again",
		},
		// The first of these advances past a missing day only after the second lists it, so a backup reads them in this order.
		{Name: "cursors/statements-*", Class: SourceOfTruth, About: "the last daily statement fetched from each rail", beforeLog: true},
		{Name: rel.cursorFile(connection.MissingBillsCursor), Class: SourceOfTruth, About: "daily statements to fetch again", beforeLog: true},
		{Name: rel.cursorFile("*notices-*"), Class: SourceOfTruth, About: "notifications that were sent or are pending", beforeLog: true},
		{Name: rel.cursorFile("detectors"), Class: SourceOfTruth, About: "the last event that the detectors examined", beforeLog: true},
		{Name: rel.cursorFile(funds.Cursor), Class: SourceOfTruth, About: "the last funds check, with entered balances", beforeLog: true},
		{Name: rel.cursorFile("feed"), Class: SourceOfTruth, About: "the last event published to NATS", beforeLog: true},
		{Name: rel.cursorFile(erasureCursor), Class: SourceOfTruth, About: "the latest erasure, to detect a vault that is older than the log", beforeLog: true},
		{Name: rel.legacyRails(), Class: SourceOfTruth, About: "real rails that an earlier release used, until the log records them", beforeLog: true},

		{
			Name: rel.IdentityFile(), Class: Secret, About: "the keys that sign tokens, and revocations", Private: true,
			Lost: h.lostIdentity, ErrLost: ErrIdentityLost, optional: true, Check: "identity",
			Reset:  Reset{rel.IdentityFile(), "all tokens must be reissued, and owners must enroll again", h.resetIdentity},
			shared: true, migrate: (*migration).identity,
		},
		{Name: rel.SecretsFile(), Class: Secret, About: "the ledger's keys; neither the ledger nor a backup opens without them", Private: true, Check: "secrets"},

		{Name: rel.Connections() + "/*.yaml", Class: Configuration, About: "real rails; secrets are references, or encrypted with `secrets.json`", replicated: true, validate: h.checkRails},
		{Name: rel.Texting(), Class: Configuration, About: "the SMS provider, likewise", replicated: true, validate: h.checkSMS},
		{Name: rel.Notices() + "/*.yaml", Class: Configuration, About: "notification channels, likewise", replicated: true, validate: h.checkNotices},
		{Name: rel.Shops() + "/*.yaml", Class: Configuration, About: "order sources, likewise", replicated: true, validate: h.checkShops},
		{Name: BucketFile, Class: Configuration, About: "the backup bucket that was connected in the console", Excluded: "a restored copy must not write to the original's bucket", replicated: true},
		{Name: "claims.yaml", Class: Configuration, About: "the address of claim links that was entered in the console", replicated: true},
		{Name: "staged/rails/*.yaml", Class: Configuration, About: "rails that a sandbox uses once it goes live"},
		{Name: "staged/sms.yaml", Class: Configuration, About: "the SMS provider, likewise"},
		{Name: "staged/" + BucketFile, Class: Configuration, About: "the backup bucket, likewise", Excluded: "a restored copy must not write to the original's bucket"},
		{Name: "mappings/*.yaml", Class: Configuration, About: "column mappings for imports", replicated: true},
		{Name: ChartFile, Class: Configuration, About: "the chart of accounts for journals", replicated: true},
		{Name: "agreements/*.md", Class: Configuration, About: "the platform's own agreements, as `VERSION.LANGUAGE.md`", replicated: true},
		{Name: SettingsFile, Class: Configuration, About: "settings", Excluded: passwords},
		{Name: LedgerSettingsFile, Class: Configuration, About: "the settings of the ledger: claims and retention", replicated: true, validate: h.checkLedgerSettings},
		{Name: ClusterSettingsFile, Class: Configuration, About: "the settings of all nodes", Excluded: passwords, replicated: true, validate: h.checkClusterSettings},
		{Name: engineFile, Class: Configuration, About: "the address of the log, from `--store`", Excluded: passwords},
		{Name: sharedFile, Class: Configuration, About: "the address of the shared database, from `--views`", Excluded: passwords},

		{Name: historyFile, Class: Derived, About: "the ledger's identity and epoch, and the newest event that this node has seen, to detect a rollback"},
		{Name: rel.Merkle(), Class: Derived, About: "the Merkle tree over the log", positional: true, Check: "Merkle tree", Verify: verifyMerkle, Repair: rebuild},
		{Name: rel.Snapshots(), Class: Derived, About: "folded states of merchants, now and at earlier times", positional: true, Check: "snapshots", Verify: verifySnapshots, Repair: rebuild},
		{Name: rel.Keys(), Class: Derived, About: "the index of idempotency keys", positional: true, Check: "key index"},
		{Name: "past", Class: Derived, About: "working files of replays"},
		{Name: rel.Views(), Class: Derived, About: "the views that listings read", Check: "views"},
		{Name: rel.cursorFile("sms"), Class: Derived, About: "open work of the SMS dispatcher", positional: true, Check: "cursors"},
		{Name: rel.cursorFile("rails"), Class: Derived, About: "open work of the payout dispatcher", positional: true, Check: "cursors"},
		{Name: rel.cursorFile("timers"), Class: Derived, About: "pending timers", positional: true, Check: "cursors"},
		{Name: rel.cursorFile(receipts.Cursor), Class: Derived, About: "electronic receipts and statement lines to fetch", positional: true, Check: "cursors"},
		{Name: rel.cursorFile(liveCursor), Class: Derived, About: "how far the log was searched for real providers", positional: true, Check: "cursors"},
		{Name: rel.cursorFile(indexCursor), Class: Derived, About: "an index of rare events, such as statements and changes of staff", Check: "cursors"},
		{Name: rel.cursorFile(detectorsSnapshot), Class: Derived, About: "the recent payouts that the detectors remember", Check: "cursors"},
		{Name: rel.BookFile() + "-references", Class: Derived, About: "an index of `sandbox/book.db`"},
		{Name: rel.cursorFile("reader-*"), Class: Derived, About: "what API readers have received since a restore; without it they resume from the restore"},
		{Name: "nats", Class: Derived, About: "the streams of the embedded NATS server; its consumers start again without it"},

		{Name: "exports", Class: Temporary, About: "exports of the running service"},
		{Name: attemptsFile, Class: Temporary, About: "counts of failed logins", shared: true},
		{Name: "logins", Class: Temporary, About: "tokens of `amends demo`"},
		{Name: rel.ClockFile(), Class: Temporary, About: "the last `amends clock confirm`"},
		{Name: recoveryFile, Class: Temporary, About: "what `amends recover` has shown so far"},
		{Name: lastBackupFile, Class: Temporary, About: "the last backup, for `amends doctor`"},
		{Name: continuousBackupFile, Class: Temporary, About: "the status of the continuous backup, for `amends doctor`"},
		{Name: rel.cursorFile(seriesCursor), Class: Temporary, About: "the series of the continuous backup; without it, a new one starts"},
		{Name: rel.cursorFile(CertificateCursors + "*"), Class: Temporary, About: "the certificate of `--domain`, encrypted with `secrets.json`; without it, a new one is issued"},
		{Name: SyncFolder, Class: Temporary, About: "the versions of replicated files that this node last synchronized", preserved: true},
		{Name: goingLiveDir, Class: Temporary, About: "the live ledger while it replaces the sandbox; the next start completes that, so do not delete it"},
		{Name: archiveDir, Class: Temporary, About: "the sandbox's log and checkpoints, from going live; you may delete them", preserved: true},
		{Name: socketName, Class: Temporary, About: "the socket of the running service"},
		{Name: MovedFolder, Class: Temporary, About: "files migrated to PostgreSQL; delete them once the database is backed up", preserved: true},
	}
}
