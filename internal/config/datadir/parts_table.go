package datadir

import (
	"slices"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/books/funds"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node/receipts"
)

const (
	// BucketCredentialsFile has what a guided restore was told, so that the backup can continue.
	BucketCredentialsFile = "backup-credentials"
	// ChartFile has the chart of accounts for journals.
	ChartFile = "accounts.yaml"
	// CertificateCursors begins the names of the cursors that hold the certificate of serve.domain.
	CertificateCursors = "tls-"
	// TestSMSCursor stores the last test SMS, whose code may be entered after a reopening or on another node.
	TestSMSCursor = "test-sms"
	// SeriesCursor stores the name of the backup series that the ledger writes.
	SeriesCursor = "backup"
	// ContinuousBackupFile is LastBackupFile for the continuous backup.
	ContinuousBackupFile = "continuous-backup.json"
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
		rel     = Relative
		rebuild = "stop the service and delete the directory: it is rebuilt from the log"
	)
	return append([]Part{
		{Name: rel.Log(), Class: SourceOfTruth, Live: Replaced, About: "the events", Check: "log"},
		{
			Name: "checkpoints/" + audit.LatestFile, Class: SourceOfTruth, Live: Replaced, About: "the newest signed checkpoint of the log",
			Check: "checkpoint",
			Reset: Reset{"checkpoints", "any earlier truncation of the log or loss of second factors goes undetected", h.resetCheckpoints},
		},
		{Name: "checkpoints/" + audit.PublicFile, Class: SourceOfTruth, Live: Replaced, About: "the public key of checkpoints"},
		{Name: "checkpoints/" + witness.File, Class: SourceOfTruth, Live: Replaced, About: "the newest checkpoint that witnesses cosigned", BeforeLog: true, preserved: true},
		{Name: rel.HadPath(), Class: SourceOfTruth, Live: Replaced, About: "which parts the ledger has had, to detect their loss", preserved: true},
		{
			Name: rel.Vault(), Class: SourceOfTruth, Live: Kept, About: "personal data behind the log's pseudonyms, **unencrypted**", Private: true,
			SQLite: vaultDatabase, Lost: h.lostVault, ErrLost: errVaultLost, Check: "vault",
			Reset:  Reset{rel.Vault(), "every customer gets a new pseudonym, and their limits are reset", h.resetVault},
			Shared: true, migrate: (*migration).vault,
		},
		{
			Name: rel.OrdersFile(), Class: SourceOfTruth, Live: Kept, About: "imported orders", Private: true,
			SQLite: ordersDatabase, Lost: h.LostOrders, ErrLost: ErrOrdersLost,
			Check: "orders", Verify: verifyOrders, Repair: "restore orders.db from a backup; or run amends anew orders.db and import the orders again",
			Reset:  Reset{rel.OrdersFile(), "orders must be imported again", h.resetOrders},
			Shared: true, migrate: (*migration).orders,
		},
		{
			Name: rel.AttachmentsFile(), Class: SourceOfTruth, Live: Deleted, About: "files attached to payouts and disputes, **unencrypted**", Private: true,
			SQLite: attachmentsDatabase, Lost: h.lostAttachments, ErrLost: errAttachmentsLost,
			Check: "attachments", Verify: verifyAttachments, Repair: repairAttachments,
			Reset:  Reset{rel.AttachmentsFile(), "attachments whose files are missing are shown as erased", h.resetAttachments},
			Shared: true, migrate: (*migration).attachments,
		},
		{
			Name: rel.Webhooks(), Class: SourceOfTruth, Live: Kept, About: "webhook endpoints; their secrets are encrypted with `identity.json`",
			SQLite: webhooksDatabase, Lost: h.lostWebhooks, ErrLost: ErrWebhooksLost, Check: "webhooks", Verify: verifyWebhooks,
			Repair: "restore webhooks.db from a backup; or move it away, run amends anew webhooks.db and have merchants register their endpoints again",
			Reset:  Reset{rel.Webhooks(), "merchants must register their webhook endpoints again", h.resetWebhooks},
			Shared: true, migrate: (*migration).webhooks,
		},
		{
			Name: rel.BookFile(), Class: SourceOfTruth, Live: Deleted, About: "the payments of the sandbox rail",
			SQLite: bookDatabase, Lost: h.LostBook, ErrLost: errBookLost, Check: "rail book",
			Reset:  Reset{rel.Sandbox(), "the sandbox rail loses its record of past payments", h.resetBook},
			Shared: true, // migrated when the rail is opened; see SharedBook
		},
		{
			Name: rel.FactorsFile(), Class: SourceOfTruth, Live: Kept, About: "owners' second factors, encrypted with `identity.json`", Private: true,
			preserved: true, Lost: h.LostFactors, ErrLost: totp.ErrLost, Optional: true, Check: "factors",
			Reset:  Reset{rel.FactorsFile(), "owners whose second factors were lost have none until they enrol again", h.resetFactors},
			Shared: true, migrate: (*migration).factors,
		},
		{
			Name: UsersFile, Class: SourceOfTruth, Live: Kept, About: "console logins: password hashes, roles, invitations and sessions", Private: true, preserved: true,
			Check: "users", Verify: verifyUsers, Repair: "restore users.json from a backup; or move it away and invite everybody again with amends user invite",
			Shared: true, migrate: (*migration).users,
		},
		{Name: positionsFolder + "/*.positions", Class: SourceOfTruth, Live: Deleted, About: "positions that events had before the log moved to another engine", preserved: true, Replicated: true},
		{
			Name: rel.StatementFiles() + "/*", Class: SourceOfTruth, Live: Deleted, About: "the original files of statements, encrypted with `secrets.json`", preserved: true, Replicated: true,
			Check: "statement files", Verify: verifyStatementFiles, Repair: "copy the file from a backup, or import the original statement again",
		},
		// The first of these advances past a missing day only after the second lists it, so a backup reads them in this order.
		{Name: "cursors/statements-*", Class: SourceOfTruth, Live: Deleted, About: "the last daily statement fetched from each rail", BeforeLog: true},
		{Name: rel.cursorFile(connection.MissingBillsCursor), Class: SourceOfTruth, Live: Deleted, About: "daily statements to fetch again", BeforeLog: true},
		{Name: rel.cursorFile("*notices-*"), Class: SourceOfTruth, Live: Deleted, About: "notifications that were sent or are pending", BeforeLog: true},
		{Name: rel.cursorFile("detectors"), Class: SourceOfTruth, Live: Deleted, About: "the last event that the detectors examined", BeforeLog: true},
		{Name: rel.cursorFile(funds.Cursor), Class: SourceOfTruth, Live: Deleted, About: "the last funds check, with entered balances", BeforeLog: true},
		{Name: rel.cursorFile("feed"), Class: SourceOfTruth, Live: Kept, About: "the last event published to NATS", BeforeLog: true},
		{Name: rel.cursorFile(erasureCursor), Class: SourceOfTruth, Live: Deleted, About: "the latest erasure, to detect a vault that is older than the log", BeforeLog: true},
		{Name: rel.LegacyRails(), Class: SourceOfTruth, Live: Deleted, About: "real rails that an earlier release used, until the log records them", BeforeLog: true},

		{
			Name: rel.IdentityFile(), Class: Secret, Live: Kept, About: "the keys that sign tokens, and revocations", Private: true,
			Lost: h.lostIdentity, ErrLost: ErrIdentityLost, Optional: true, Check: "identity",
			Reset:  Reset{rel.IdentityFile(), "all tokens must be reissued, and owners must enroll again", h.resetIdentity},
			Shared: true, migrate: (*migration).identity,
		},
		{Name: rel.SecretsFile(), Class: Secret, Live: Replaced, About: "the ledger's keys; neither the ledger nor a backup opens without them", Private: true, Check: "secrets"},

		{Name: "mappings/*.yaml", Class: Configuration, Live: Kept, About: "column mappings for imports", Replicated: true},
		{Name: BucketCredentialsFile, Class: Configuration, Live: Kept, About: "the bucket's access key, if `amends restore` asked for it", Private: true, Excluded: passwords},
		{Name: ChartFile, Class: Configuration, Live: Kept, About: "the chart of accounts for journals", Replicated: true},
		{Name: "agreements/*.md", Class: Configuration, Live: Kept, About: "the platform's own agreements, as `VERSION.LANGUAGE.md`", Replicated: true},
		{Name: programFile, Class: Configuration, Live: Kept, About: "which providers an embedding program supplies, its rail's kinds of account, and whether it supplies the orders"},
		{Name: engineFile, Class: Configuration, Live: Kept, About: "the address of the log, from `--store`", Excluded: passwords},
		{Name: sharedFile, Class: Configuration, Live: Kept, About: "the address of the shared database, from `--views`", Excluded: passwords},

		{Name: lossguard.File, Class: Derived, Live: Deleted, About: "the ledger's identity and epoch, and the newest event that this node has seen, to detect a rollback"},
		{Name: rel.Merkle(), Class: Derived, Live: Deleted, About: "the Merkle tree over the log", positional: true, Check: "Merkle tree", Verify: verifyMerkle, Repair: rebuild},
		{Name: rel.Snapshots(), Class: Derived, Live: Deleted, About: "folded states of merchants, now and at earlier times", positional: true, Check: "snapshots", Verify: verifySnapshots, Repair: rebuild},
		{Name: rel.Keys(), Class: Derived, Live: Deleted, About: "the index of idempotency keys", positional: true, Check: "key index"},
		{Name: "past", Class: Derived, Live: Deleted, About: "working files of replays"},
		{Name: rel.Views(), Class: Derived, Live: Deleted, About: "the views that listings read", Check: "views"},
		{Name: rel.cursorFile("sms"), Class: Derived, Live: Deleted, About: "open work of the SMS dispatcher", positional: true, Check: "cursors"},
		{Name: rel.cursorFile("rails"), Class: Derived, Live: Deleted, About: "open work of the payout dispatcher", positional: true, Check: "cursors"},
		{Name: rel.cursorFile("timers"), Class: Derived, Live: Deleted, About: "pending timers", positional: true, Check: "cursors"},
		{Name: rel.cursorFile(receipts.Cursor), Class: Derived, Live: Deleted, About: "electronic receipts and statement lines to fetch", positional: true, Check: "cursors"},
		{Name: rel.cursorFile("refetch"), Class: Derived, Live: Deleted, About: "which paid orders were fetched from their source again", Check: "cursors"},
		{Name: rel.cursorFile(LiveCursor), Class: Derived, Live: Deleted, About: "how far the log was searched for real providers", positional: true, Check: "cursors"},
		{Name: rel.cursorFile(IndexCursor), Class: Derived, Live: Deleted, About: "an index of rare events, such as statements and changes of staff", Check: "cursors"},
		{Name: rel.cursorFile(detectorsSnapshot), Class: Derived, Live: Deleted, About: "the recent payouts that the detectors remember", Check: "cursors"},
		{Name: rel.BookFile() + "-references", Class: Derived, Live: Deleted, About: "an index of `sandbox/book.db`"},
		{Name: rel.cursorFile("reader-*"), Class: Derived, Live: Deleted, About: "what API readers have received since a restore; without it they resume from the restore"},
		{Name: "nats", Class: Derived, Live: Kept, About: "the streams of the embedded NATS server; its consumers start again without it"},

		{Name: "exports", Class: Temporary, Live: Deleted, About: "exports of the running service"},
		{Name: AttemptsFile, Class: Temporary, Live: Kept, About: "counts of failed logins", Shared: true},
		{Name: "logins", Class: Temporary, Live: Kept, About: "tokens of `amends demo`"},
		{Name: rel.ClockFile(), Class: Temporary, Live: Deleted, About: "the last `amends clock confirm`, and doubts about the clock since"},
		{Name: recoveryFile, Class: Temporary, Live: Kept, About: "what `amends recover` has shown so far"},
		{Name: LastBackupFile, Class: Temporary, Live: Deleted, About: "the last backup, for `amends doctor`"},
		{Name: ContinuousBackupFile, Class: Temporary, Live: Deleted, About: "the status of the continuous backup, for `amends doctor`"},
		{Name: rel.cursorFile(SeriesCursor), Class: Temporary, Live: Deleted, About: "the series of the continuous backup; without it, a new one starts"},
		{Name: rel.cursorFile(TestSMSCursor), Class: Temporary, Live: Kept, About: "the code of the last test SMS, and whether it arrived"},
		{Name: "cursors/provider-*.cursor", Class: Temporary, Live: Deleted, About: "outages of rails and of the SMS provider, and the evidence of their end"},
		{Name: rel.cursorFile(CertificateCursors + "*"), Class: Temporary, Live: Kept, About: "the certificate of `--domain`, encrypted with `secrets.json`; without it, a new one is issued"},
		{Name: settings.SyncDir, Class: Temporary, Live: Kept, About: "the versions of replicated files that this node last synchronized", preserved: true},
		{Name: GoingLiveDir, Class: Temporary, Live: Kept, About: "the live ledger while it replaces the sandbox; the next start completes that, so do not delete it"},
		{Name: archiveDir, Class: Temporary, Live: Kept, About: "the sandbox's log and checkpoints, from going live; you may delete them", preserved: true},
		{Name: socketName, Class: Temporary, Live: Kept, About: "the socket of the running service"},
		{Name: MovedFolder, Class: Temporary, Live: Kept, About: "files migrated to PostgreSQL; delete them once the database is backed up", preserved: true},
	}, h.settingsParts()...)
}

// LastBackupFile tells doctor when the last backup was made, and where.
const LastBackupFile = "last-backup.json"

// LiveCursor names the checkpoint of the search for providers; see Read.
const LiveCursor = "live"

const recoveryFile = "recovery.json"

const erasureCursor = "erasure"

// In a cluster, the parts that are declared as replicated are stored in the shared database, and
// each data directory has a copy that the rest of the program reads and writes as a plain file.

const passwords = "it may contain passwords"

// settingsParts are the files of settings.Table.
func (h Home) settingsParts() (parts []Part) {
	for _, s := range settings.Table {
		if slices.ContainsFunc(parts, func(p Part) bool { return p.Name == s.File }) {
			continue
		}
		p := Part{Name: s.File, Class: Configuration, Live: Kept, About: "the settings of the " + string(s.Scope)}
		if s.Applies == settings.OnSave {
			p.About = s.Meaning
		}
		if !s.BackedUp {
			p.Excluded = passwords
		}
		if s.Scope != settings.Node {
			p.Replicated, p.Validate = true, func() error { return s.Validate(string(h)) }
		}
		if parts = append(parts, p); s.Staged {
			parts = append(parts, Part{Name: settings.StagedDir + "/" + s.File, Class: Configuration, Live: Applied, About: p.About + ", until going live", Excluded: p.Excluded})
		}
	}
	return parts
}
