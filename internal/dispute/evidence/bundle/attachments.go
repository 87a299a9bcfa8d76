package bundle

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"slices"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
)

// Statuses of an attachment in a bundle.
const (
	AttachmentIncluded = "included"
	AttachmentWithheld = "withheld" // it was not requested, or the reader's role may not read it
	AttachmentErased   = "erased"
	AttachmentOmitted  = "omitted" // it did not fit in MaxBytes
	AttachmentMissing  = "missing" // the ledger has lost the file
)

var attachmentStatuses = []string{AttachmentIncluded, AttachmentWithheld, AttachmentErased, AttachmentOmitted, AttachmentMissing}

// Attachment is a file that was attached to the payout or to one of its cases.
type Attachment struct {
	SHA256  string // lower-case hex, as in its event
	Status  string
	Content []byte // only if it is included
}

// CheckedAttachment is an attachment whose content, if included, has the hash that its event records.
type CheckedAttachment struct {
	Attachment
	Event domain.FileAttached // the first one that attached the file
}

// Room is the size of the largest attachment that can still be included.
func (b *Bundle) Room() (int, error) {
	without := *b
	without.Attachments = nil
	text, err := without.text()
	free := MaxBytes - len(text)
	for i := range b.Attachments {
		free -= attachmentLines + base64.StdEncoding.EncodedLen(len(b.Attachments[i].Content))
	}
	return max(0, free/4*3), err
}

// attachmentLines is an upper limit on the bytes that an attachment takes besides its content.
const attachmentLines = 128

// attachments checks the listed files against the payout's events. A file that has an event and is
// not listed counts as withheld.
func (b *Bundle) attachments() (all []CheckedAttachment, err error) {
	if all, err = b.attached(); err != nil {
		return nil, err
	}
	listed := map[string]bool{}
	for _, a := range b.Attachments {
		at := slices.IndexFunc(all, func(c CheckedAttachment) bool { return c.SHA256 == a.SHA256 })
		sum := sha256.Sum256(a.Content)
		switch {
		case at < 0:
			return nil, wrong("attachment %s has no event of the payout", a.SHA256)
		case listed[a.SHA256]:
			return nil, wrong("attachment %s appears twice", a.SHA256)
		case a.Status == AttachmentIncluded && hex.EncodeToString(sum[:]) != a.SHA256:
			return nil, wrong("the content of attachment %s does not match the hash in its event", a.SHA256)
		}
		all[at].Attachment, listed[a.SHA256] = a, true
	}
	return all, nil
}

// attached lists the distinct files that the payout's events name, as withheld.
func (b *Bundle) attached() (all []CheckedAttachment, err error) {
	for i := range b.Parts {
		for j := range b.Parts[i].Events {
			rec := &b.Parts[i].Events[j].Recorded
			if rec.Type != domain.TypeName(domain.FileAttached{}) || !replay.IsStep(rec, b.Payout) {
				continue
			}
			e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
			file, ok := e.(domain.FileAttached)
			if err != nil || !ok {
				return nil, wrong("cannot read the attachment at revision %d: the file may be from a newer release", rec.Revision)
			}
			if !slices.ContainsFunc(all, func(c CheckedAttachment) bool { return c.SHA256 == file.SHA256 }) {
				all = append(all, CheckedAttachment{Attachment{SHA256: file.SHA256, Status: AttachmentWithheld}, file})
			}
		}
	}
	return all, nil
}
