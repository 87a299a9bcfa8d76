package api

import (
	"context"
	"errors"
	"iter"
	"slices"

	"github.com/amends-ledger/amends/audit/bundle"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/attachment"
)

// evidenceAttachment is a file of the payout, and whether the caller may read it.
type evidenceAttachment struct {
	domain.FileAttached
	readable bool
}

// files are the payout's distinct attachments. The provider's come first, so that uploads
// cannot crowd them out of a full bundle.
func (e *pack) files(reader domain.Actor) (all []evidenceAttachment) {
	var requester domain.Actor
	for event, actor := range e.events() {
		switch event := event.(type) {
		case domain.PayoutRequested, domain.PayoutRefused:
			requester = actor
		case domain.FileAttached:
			readable := attachment.MayRead(reader, event, actor, requester)
			if at := slices.IndexFunc(all, func(f evidenceAttachment) bool { return f.SHA256 == event.SHA256 }); at >= 0 {
				all[at].readable = all[at].readable || readable
			} else {
				all = append(all, evidenceAttachment{event, readable})
			}
		}
	}
	isUpload := func(f evidenceAttachment) bool { return f.Kind == domain.AttachmentUpload }
	uploads := slices.DeleteFunc(slices.Clone(all), func(f evidenceAttachment) bool { return !isUpload(f) })
	return append(slices.DeleteFunc(all, isUpload), uploads...)
}

// events yields the payout's own events with their actors.
func (e *pack) events() iter.Seq2[domain.Event, domain.Actor] {
	return func(yield func(domain.Event, domain.Actor) bool) {
		for i := range e.Parts {
			for j := range e.Parts[i].Events {
				rec := &e.Parts[i].Events[j].Recorded
				if !replay.IsStep(rec, e.Payout) {
					continue
				}
				// Both were decoded when the payout's history was derived.
				event, _ := domain.Decode(rec.Type, rec.Version, rec.Data)
				meta, _, _ := domain.DecodeMeta(rec.Meta)
				if !yield(event, meta.Actor) {
					return
				}
			}
		}
	}
}

// attach lists the payout's attachments. With include, it adds the content of those that the
// caller may read and that fit, and records the disclosure.
func (e *pack) attach(ctx context.Context, c *call, include bool, why string) error {
	files := e.files(c.actor)
	if len(files) == 0 {
		return nil
	}
	var stored map[string]attachment.Info
	if store := e.s.o.Attachments; store != nil {
		var err error
		if stored, err = store.Describe(ctx, e.Merchant(), e.Payout); err != nil {
			return err
		}
	}
	for _, f := range files {
		status := bundle.AttachmentWithheld
		if info, ok := stored[f.SHA256]; !ok {
			status = bundle.AttachmentMissing
		} else if info.Erased {
			status = bundle.AttachmentErased
		}
		e.Attachments = append(e.Attachments, bundle.Attachment{SHA256: f.SHA256, Status: status})
	}
	if !include {
		return nil
	}
	included, err := e.include(ctx, files)
	if err != nil || included == 0 {
		return err
	}
	return e.s.recordExport(ctx, c, domain.RecordExport{What: "attachments", Format: "evidence", Rows: included, Why: why})
}

// include adds the content of the listed files, and returns how many it added.
func (e *pack) include(ctx context.Context, files []evidenceAttachment) (included int64, err error) {
	room, err := e.Room()
	if err != nil {
		return 0, err
	}
	for i, f := range files {
		a := &e.Attachments[i]
		if a.Status != bundle.AttachmentWithheld || !f.readable {
			continue
		}
		size := (int(f.Bytes) + 2) / 3 * 3 // base64 pads
		if size > room {
			a.Status = bundle.AttachmentOmitted
			continue
		}
		file, err := e.s.o.Attachments.Get(ctx, e.Merchant(), e.Payout, f.SHA256)
		switch {
		case errors.Is(err, attachment.ErrErased):
			a.Status = bundle.AttachmentErased
		case errors.Is(err, attachment.ErrCorrupt): // one damaged file must not block the evidence
			e.s.o.Log.WarnContext(ctx, "evidence: attachment left out", "error", err)
			a.Status = bundle.AttachmentMissing
		case err != nil:
			return 0, err
		default:
			a.Status, a.Content = bundle.AttachmentIncluded, file.Content
			room, included = room-size, included+1
		}
	}
	return included, nil
}
