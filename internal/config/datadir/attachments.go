package datadir

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/problem"
)

const repairAttachments = "restore attachments.db from a backup; or run amends anew attachments.db, after moving a corrupt file away"

var errAttachmentsLost = problem.Sentinel("files were attached to payouts, but their database is missing or empty", problem.ExitIntegrity, "ATTACHMENTS_LOST",
	"the log has only the hashes of attachments", repairAttachments)

// AttachmentsFile is the database with the files that are attached to payouts.
func (h Home) AttachmentsFile() string { return h.Path("attachments.db") }

func (m *migration) attachments(ctx context.Context) error {
	shared, err := attachment.OpenShared(m.options.DB, m.options.Key)
	if err != nil {
		return err
	}
	return shared.Import(ctx, m.h.AttachmentsFile())
}

func (h Home) lostAttachments(ctx context.Context, store eventstore.Store) (bool, error) {
	if shares, err := h.Shares(); err != nil || shares {
		return false, err
	}
	if lost, err := Emptied(h.AttachmentsFile()); err != nil || !lost {
		return false, err
	}
	return anyEvent(ctx, store, func(domain.Event) bool { return true }, domain.FileAttached{})
}

func eachAttachment(ctx context.Context, store eventstore.Store, next func(merchant string, e domain.FileAttached) error) error {
	return EachEvent(ctx, store, "", func(merchant string, e domain.Event, _ domain.Meta) error {
		return next(merchant, e.(domain.FileAttached))
	}, domain.FileAttached{})
}

// verifyAttachments checks each file against its hash, and that none of the log's is missing.
func verifyAttachments(ctx context.Context, v Verification) (string, error) {
	path, err := SettledSQLite(ctx, v.Path, v.Temp)
	if err != nil {
		return "", err
	}
	stored := map[[3]string]bool{}
	if empty, err := Emptied(path); err != nil {
		return "", err
	} else if !empty {
		if err := attachment.Inspect(ctx, path, func(merchant, payout, sha256 string) { stored[[3]string{merchant, payout, sha256}] = true }); err != nil {
			return "", err
		}
	}
	return fmt.Sprintf("%d files, all checksums valid", len(stored)), eachAttachment(ctx, v.Store, func(merchant string, e domain.FileAttached) error {
		if !stored[[3]string{merchant, e.Payout, e.SHA256}] {
			return fmt.Errorf("attachment %s of payout %s is in the log, but its file is missing", e.SHA256, e.Payout)
		}
		return nil
	})
}

// resetAttachments gives up the files that are in the log and not stored, and keeps the others.
func (h Home) resetAttachments(ctx context.Context) error {
	return h.WithLog(ctx, func(store eventstore.Store) error {
		files, lost := attachment.Open(h.AttachmentsFile()), false
		err := eachAttachment(ctx, store, func(merchant string, e domain.FileAttached) error {
			stored, err := files.Describe(ctx, merchant, e.Payout)
			if _, known := stored[e.SHA256]; err != nil || known {
				return err
			}
			lost = true
			return files.MarkErased(ctx, merchant, e.Payout, e.SHA256)
		})
		if !lost {
			return errors.Join(err, partThere(h.AttachmentsFile()))
		}
		return err
	})
}
