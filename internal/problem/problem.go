package problem

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"syscall"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/backfill"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// Exit codes. Scripts rely on them: they never change their meaning.
const (
	ExitOK          = 0
	ExitFault       = 1
	ExitUsage       = 2 // also input files that can't be read
	ExitRefused     = 3 // a business rule says no
	ExitNotFound    = 4
	ExitConflict    = 5 // with what is there already, or an idempotency key used for something else
	ExitNotAllowed  = 6
	ExitUnavailable = 7 // nothing was done, or it can be done again safely
	ExitIntegrity   = 8 // what is stored is not what was written, or two books disagree
	ExitUnknown     = 9 // do not resend with a new key
	// ExitSettings is exitUsage of serve. Whoever keeps a service running must tell what
	// starting again won't mend from Go's own exit code 2, of a panic. 78 is EX_CONFIG of
	// sysexits.h, by which systemd calls it.
	ExitSettings = 78
)

// Problem is an error as people and scripts meet it.
type Problem struct {
	Exit    int    `json:"exit"`
	Code    string `json:"code"`
	Message string `json:"message"`
	// Common is the last position that survived a restore, for POSITION_LOST.
	Common   *int64   `json:"last_common_position,omitempty"`
	Why      string   `json:"why,omitempty"`
	Try      string   `json:"try,omitempty"`
	Mistakes []string `json:"mistakes,omitempty"` // FILE:LINE:COL: what
	More     int      `json:"more_mistakes,omitempty"`

	Context string `json:"context,omitempty"` // the server that said it; "" is the ledger of this machine

	Key string `json:"idempotency_key,omitempty"` // of a verb that acts: asking again with it is safe
	Refused
	Failures []Failure `json:"failures,omitempty"` // of a refusal: every rule that failed

	EarlierPayouts []types.EarlierPayout `json:"earlier_payouts,omitempty"` // as in the API

	Taken bool `json:"-"` // the command was taken all the same
}

func (p *Problem) Error() string { return p.Message }

// Usage is the error of what was typed wrong.
func Usage(format string, args ...any) error {
	return &Problem{Exit: ExitUsage, Code: "USAGE", Message: fmt.Sprintf(format, args...), Try: AskHelp}
}

// NotFound is the error of what is not there.
func NotFound(what, try string) error {
	return &Problem{Exit: ExitNotFound, Code: "NOT_FOUND", Message: what, Try: try}
}

// knownError is an error that says itself what it means for people.
type knownError struct {
	what        string
	exit        int
	code        string
	why, advice string
}

func (k *knownError) Error() string { return k.what }

// Sentinel makes an error for errors.Is that people meet with this exit code and these words.
func Sentinel(what string, exit int, code, why, try string) error {
	return &knownError{what, exit, code, why, try}
}

// kinds map errors that are told by errors.Is, the most telling first.
var kinds = []struct {
	is       error
	exit     int
	code     string
	why, try string
}{
	{
		backfill.ErrStuck, ExitUnknown, "OUTCOME_UNKNOWN", "the rail has not reported whether it paid; the payout keeps its hold and its rail reference",
		"rerun the command; it resumes the same payout",
	},
	{
		eventstore.ErrUnknownOutcome, ExitUnknown, "OUTCOME_UNKNOWN", "the event store did not acknowledge the write in time",
		"rerun the command; the same idempotency keys return the same results",
	},
	{ledger.ErrKeyReused, ExitConflict, "IDEMPOTENCY_KEY_REUSED", "an idempotency key is permanently bound to its first request", "use a different --idempotency-key, or omit it to generate one"},
	{eventstore.ErrLocked, ExitUnavailable, "LEDGER_IN_USE", "only one process can write to a ledger at a time", "wait for the other process to exit, or use a different --home"},
	{eventstore.ErrFull, ExitUnavailable, "DISK_FULL", "the disk has no space for the next event; no data is damaged", "free disk space, then rerun the command"},
	{syscall.ENOSPC, ExitUnavailable, "DISK_FULL", "the disk is full; no partial write was left behind", "free disk space or use another disk, then rerun the command"},
	{projections.ErrFull, ExitUnavailable, "DISK_FULL", "the disk has no space for the views; the log is complete", "free disk space, then rerun the command"},
	{fileset.ErrDamaged, ExitIntegrity, "BACKUP_DAMAGED", "the backup is corrupt", "find another backup with amends backup ls, and select it with --at"},
	{fileset.ErrOther, ExitConflict, "OTHER_LEDGER", "a backup directory can hold backups of only one ledger", "use a different directory"},
	{bucket.ErrDenied, ExitNotAllowed, "BUCKET_DENIED", "the S3 server rejected the request", "check the credentials, the region, the bucket's policy and this machine's clock"},
	{bucket.ErrAddress, ExitUsage, "BUCKET_ADDRESS", "the S3 server does not serve the bucket at this address", "correct the address: docs/operating/backup.md has one for each provider"},
	{bucket.ErrNoBucket, ExitNotFound, "NOT_FOUND", "Amends does not create buckets", "check the bucket's name and the endpoint"},
	{bucket.ErrUnavailable, ExitUnavailable, "BUCKET_UNREACHABLE", "a request to the S3 server failed", "check the endpoint, then rerun the command"},
	{fileset.ErrBusy, ExitUnavailable, "BACKUP_BUSY", "only one backup can write to a directory at a time", "wait for the running backup to finish"},
	{
		audit.ErrMismatch, ExitIntegrity, "CHECKPOINT_MISMATCH", "the log does not extend its signed checkpoint, so it is an old copy or was modified",
		"put the newest log back, or restore the newest backup into a new data directory; if the event store lost events, run amends history accept: docs/operating/recover.md. After a migration, run amends store copy again",
	},
	{
		audit.ErrSignature, ExitIntegrity, "CHECKPOINT_DAMAGED", "the checkpoint or secrets.json is corrupt or belongs to another ledger",
		"restore checkpoints/latest and secrets.json from your copies: docs/operating/recover.md",
	},
	{
		eventstore.ErrCorrupt, ExitIntegrity, "LOG_CORRUPT", "stored events are missing or fail their checksums",
		"amends fsck, then restore from a backup: docs/operating/recover.md; for an external event store, run amends doctor and see docs/operating/cluster.md",
	},
	{eventstore.ErrMismatch, ExitIntegrity, "LOG_MISMATCH", "", ""},
	{vault.ErrKey, ExitIntegrity, "WRONG_KEY", "secrets.json and vault.db belong to different ledgers", "restore this ledger's copy of the wrong file"},
	{
		totp.ErrLost, ExitIntegrity, "SECOND_FACTORS_LOST", "without totp.json, an owner's token alone would be enough for sensitive changes",
		"restore totp.json from any backup; or run amends totp rm for each owner, or amends anew totp.json for all, and have them enroll again",
	},
	{
		totp.ErrDamaged, ExitIntegrity, "SECOND_FACTORS_DAMAGED", "without totp.json, an owner's token alone would be enough for sensitive changes",
		"restore totp.json from any backup; or move it aside, run amends anew totp.json, and have owners enroll again",
	},
	{projections.ErrCursor, ExitUsage, "BAD_CURSOR", "a cursor is valid only for the list, filter and sort order that returned it", "start again with --cursor ''"},
	{
		projections.ErrOtherEpoch, ExitIntegrity, "DATABASE_OTHER_EPOCH", "a restored copy must not replace the views of a ledger that may still be running; nothing was changed",
		"use another schema; or, if this copy replaces the ledger, run amends history accept with the same --views: docs/operating/recover.md",
	},
	{
		projections.ErrOtherLedger, ExitConflict, "VIEWS_OF_ANOTHER_LEDGER", "two ledgers cannot share one schema; nothing was changed",
		"use another schema: --views 'postgres://…/DATABASE?search_path=SCHEMA'",
	},
	{projections.ErrUnusable, ExitUsage, "VIEWS_UNUSABLE", "the --views database cannot store the views; nothing was changed", "see the database requirements in docs/analysts.md"},
	{projections.ErrUnreachable, ExitUnavailable, "VIEWS_UNREACHABLE", "the --views database is not responding", "rerun the command when the database is available"},
	{
		pgsql.ErrUnsure, ExitUnknown, "OUTCOME_UNKNOWN", "the connection to the --views database was lost during a commit",
		"check whether the change was saved before you rerun the command",
	},
	{projections.ErrStopped, ExitIntegrity, "VIEW_STOPPED", "a view cannot apply an event", ""},
	{
		clock.ErrJumped, ExitUnavailable, "CLOCK_JUMPED", "limits and expiry depend on the clock, so decisions stop while it may be wrong",
		"check and correct the system clock; run amends clock confirm",
	},
	{identity.ErrGrant, ExitUsage, "USAGE", "", "amends token issue --help"},
	{identity.ErrUnknown, ExitNotFound, "NOT_FOUND", "", "amends token ls, amends token keys ls"},
	{identity.ErrFull, ExitConflict, "FULL", "", "amends token keys rotate, then amends token keys revoke with the old key"},
	{
		identity.ErrDamaged, ExitIntegrity, "IDENTITY_DAMAGED", "",
		"restore identity.json from a copy; or move it aside, run amends anew identity.json, then reissue all tokens and re-enroll second factors",
	},
	{totp.ErrMalformed, ExitUsage, "USAGE", "", ""},
	{totp.ErrWrong, ExitRefused, "TOTP_WRONG", "", "enter the current code from the authenticator app; check that the phone's clock is correct"},
	{totp.ErrUsed, ExitRefused, "TOTP_USED", "", "wait for the next code from the authenticator app"},
	{totp.ErrNotEnrolled, ExitNotFound, "TOTP_MISSING", "", "amends totp enroll"},
	{totp.ErrNotPending, ExitNotFound, "TOTP_MISSING", "", "amends totp enroll"},
	{totp.ErrEnrolled, ExitConflict, "TOTP_EXISTS", "", "pass a current code with --code; if the phone is lost, run amends totp rm"},
	{totp.ErrFull, ExitConflict, "FULL", "", ""},
	{totp.ErrKey, ExitIntegrity, "WRONG_KEY", "", "restore identity.json and totp.json from the same ledger"},
	{safefile.ErrBusy, ExitUnavailable, "BUSY", "", "rerun the command"},
	{pgsql.ErrBusy, ExitUnavailable, "BUSY", "", "rerun the command"},
	{safefile.ErrExposed, ExitNotAllowed, "EXPOSED", "", "chmod 600 the file; then run amends token keys rotate, and amends token keys revoke with the old key"},
	{safefile.ErrOwner, ExitNotAllowed, "NOT_ALLOWED", "", "run the command as the user that the server runs as"},
	{ledger.ErrLoading, ExitUnavailable, "MERCHANT_LOADING", "this node has no current snapshot of the merchant", "rerun the command; what was loaded is kept"},
	{ledger.ErrBusy, ExitUnavailable, "BUSY", "", "rerun the command"},
	{ledger.ErrUpgradePending, ExitUnavailable, "UPGRADE_PENDING", "all nodes must apply the same rules", "upgrade or stop that node, then repeat the command"},
	{
		level.ErrNodeTooOld, ExitConflict, "NODE_TOO_OLD", "a rolling upgrade is supported only from the last release",
		"upgrade every node to " + level.LastRelease + " first; or stop all nodes, then start them with this release",
	},
	{ledger.ErrReleaseTooOld, ExitConflict, "RELEASE_TOO_OLD", "this release would ignore some of the ledger's rules", "install the release that last served the ledger"},
	{ledger.ErrRecovering, ExitUnavailable, "RECOVERING", "wallets may still hold money that was paid out", "amends recover"},
	{ledger.ErrClosed, ExitUnavailable, "CLOSED", "", "rerun the command"},
	{eventstore.ErrUnavailable, ExitUnavailable, "LOG_UNAVAILABLE", "", "rerun the command"},
	{eventstore.ErrDenied, ExitNotAllowed, "DENIED", "", ""},
	{
		syscall.EROFS, ExitNotAllowed, "READ_ONLY", "the file system is read-only, and opening a ledger needs write access for crash recovery",
		"amends fsck, which is read-only; or copy the data directory to a writable disk",
	},
	{fs.ErrPermission, ExitNotAllowed, "NOT_ALLOWED", "the operating system denied access", "run the command as the file's owner, or use a different --home or file"},
	{context.DeadlineExceeded, ExitUnavailable, "TIMEOUT", "the operation exceeded --timeout or an internal time limit", "rerun the command; completed work is not repeated"},
	{context.Canceled, ExitUnavailable, "INTERRUPTED", "the command was interrupted", "rerun the command; completed work is not repeated"},
}

// Of makes a problem of any error.
func Of(err error) *Problem {
	var p *Problem
	var mistakes *backfill.Mistakes
	var other *backfill.OtherPlan
	var disagree *backfill.Disagreement
	var refusal *domain.Refusal
	var invalid *domain.Invalid
	var known *knownError
	var locked *totp.LockedError
	switch {
	case errors.As(err, &locked):
		return &Problem{
			Exit: ExitRefused, Code: "TOTP_LOCKED", Message: locked.Error(), Why: "too many consecutive wrong codes; no code is accepted until the lock expires",
			Try: "wait for the lock to expire; if the phone is lost, run amends totp rm",
		}
	case errors.As(err, &p):
		return p
	case errors.Is(err, namedfile.ErrDirectory), errors.Is(err, namedfile.ErrTooLarge):
		return Of(Usage("%v", err))
	case errors.As(err, &mistakes):
		p = &Problem{Exit: ExitUsage, Code: "BAD_INPUT", Message: "the input has errors; nothing was written", More: mistakes.More}
		for _, m := range mistakes.First {
			p.Mistakes = append(p.Mistakes, m.String())
		}
		return p
	case errors.As(err, &other):
		return &Problem{
			Exit: ExitConflict, Code: string(domain.RuleMerchantExists), Message: other.Error(),
			Why: "their limits and history come from another plan, other data or live use; nothing was written",
			Try: "use the original plan and data, or a different --home",
		}
	case errors.As(err, &disagree):
		return &Problem{
			Exit: ExitIntegrity, Code: "BOOKS_DISAGREE", Message: strings.Join(disagree.What, "; "),
			Why: "receipts, wallets, payout records and the rail's records must match exactly",
			Try: "amends events ls",
		}
	case errors.As(err, &refusal):
		return &Problem{Exit: ExitRefused, Code: string(refusal.Outcome()), Message: err.Error()}
	case errors.As(err, &invalid):
		return &Problem{Exit: ExitUsage, Code: "INVALID", Message: err.Error(), Try: tries[invalid.Field]}
	}
	if errors.As(err, &known) {
		return &Problem{Exit: known.exit, Code: known.code, Message: err.Error(), Why: known.why, Try: known.advice}
	}
	if p := serverProblem(err); p != nil {
		return p
	}
	for _, k := range kinds {
		if errors.Is(err, k.is) {
			return &Problem{Exit: k.exit, Code: k.code, Message: err.Error(), Why: k.why, Try: k.try}
		}
	}
	if NoRoom(err) {
		return &Problem{Exit: ExitUnavailable, Code: "DISK_FULL", Message: err.Error(), Why: "the disk is full; no data is damaged", Try: "free disk space, then rerun the command"}
	}
	if DamagedSQLite(err) {
		return &Problem{
			Exit: ExitIntegrity, Code: "DATABASE_DAMAGED", Message: err.Error(),
			Why: "the database file is corrupt", Try: "amends fsck, which reports how to repair each file",
		}
	}
	return &Problem{Exit: ExitFault, Code: "FAULT", Message: err.Error()}
}

// AtEndOf is the problem as the verb at the top ends with it.
func (p *Problem) AtEndOf(verb string) *Problem {
	if verb != "serve" || p.Exit != ExitUsage {
		return p
	}
	service := *p
	service.Exit = ExitSettings
	return &service
}

// AskHelp is what to try where nothing better is known.
const AskHelp = "amends help"

// tries say what to do about a field that a command can't have.
var tries = map[string]string{
	"policy": "amends policy show --template > policy.yaml, then amends policy publish policy.yaml",
}
