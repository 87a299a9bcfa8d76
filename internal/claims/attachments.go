package claims

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
)

// File is an attachment of the customer's.
type File struct {
	Name, SHA256 string
	At           time.Time
}

// Attach adds a file to the customer's open case, or returns ErrTaken if they have none. A repeat
// changes nothing. Other errors are those of attachment.CheckUpload and Store.Put.
func (s *Service) Attach(ctx context.Context, token string, file attachment.File) error {
	f, err := s.find(ctx, token)
	if err != nil {
		return err
	}
	e := domain.FileAttached{
		Payout: f.payout.No, Dispute: f.payout.Dispute, Kind: domain.AttachmentUpload,
		SHA256: attachment.Hash(file.Content), Bytes: int64(len(file.Content)), CustomerVisible: true,
	}
	c, err := s.caseOf(ctx, f)
	switch {
	case err != nil:
		return err
	case c == nil || c.Outcome != "" || s.o.Files == nil:
		return ErrTaken
	case slices.ContainsFunc(c.Files, func(known File) bool { return known.SHA256 == e.SHA256 }):
		return nil
	}
	if e.MediaType, err = attachment.CheckUpload(file.Content); err != nil {
		return err
	}
	if err := s.o.Files.Put(ctx, f.merchant, e.Payout, domain.RoleCustomer, file); err != nil {
		return err
	}
	receipt, err := s.send(ctx, f, domain.AttachFile{FileAttached: e})
	if err == nil && receipt.Refusal() != nil {
		return ErrTaken
	}
	return err
}

// filesOf lists what the customer has attached to a case.
func (s *Service) filesOf(ctx context.Context, f *found, dispute string) (all []File, err error) {
	h, err := s.o.History(ctx, f.merchant, f.payout.No)
	if err != nil {
		return nil, err
	}
	own := slices.DeleteFunc(h.Files, func(a attachment.Attached) bool { return a.By.Role != domain.RoleCustomer || a.Dispute != dispute })
	if len(own) == 0 {
		return nil, nil
	}
	stored, err := s.o.Files.Describe(ctx, f.merchant, f.payout.No)
	for _, a := range own {
		all = append(all, File{Name: stored[a.SHA256].Name, SHA256: a.SHA256, At: a.At})
	}
	return all, err
}
