package claimpage

import (
	"errors"
	"io"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
)

const (
	// uploadTimeout is what the API allows for the largest file.
	uploadTimeout = 110 * time.Second
	// maxUpload is how much of a request is read. A browser shows the response only after it has sent
	// everything, so a photo that is too large is read and discarded.
	maxUpload = 32 << 20
)

// Reasons why a file was not attached, as suffixes of the keys of their messages.
const fileType, fileSize, fileLimit, fileLost = "file_type", "file_size", "file_limit", "file_lost"

var fileProblems = []string{fileType, fileSize, fileLimit, fileLost}

// attach handles the form that adds a file to the customer's case.
func (v *visit) attach() error {
	view, err := v.lookup()
	if err != nil {
		return err
	}
	if err := v.take(v.limits.uploads); err != nil {
		return err
	}
	if view.Case == nil {
		return v.redirect(v.path())
	}
	file, problem := v.readFile()
	if problem == "" {
		switch err := v.o.Claims.Attach(v.r.Context(), v.token, file); {
		case err == nil:
			return v.redirect(v.path() + "#files")
		case errors.Is(err, claims.ErrTaken):
			return v.redirect(v.path() + "?problem=closed")
		case errors.Is(err, attachment.ErrType), errors.Is(err, attachment.ErrHEIC):
			problem = fileType
		case errors.Is(err, attachment.ErrLimit), errors.Is(err, attachment.ErrErased):
			problem = fileLimit
		default:
			return err
		}
	}
	return v.redirect(v.path() + "?problem=" + problem + "#files")
}

// readFile reads the form's only field into memory: a temporary file would escape erasure.
func (v *visit) readFile() (file attachment.File, problem string) {
	control := http.NewResponseController(v.w)
	_ = control.SetReadDeadline(time.Now().Add(uploadTimeout)) // not every ResponseWriter has one
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxUpload)
	parts, err := v.r.MultipartReader()
	if err != nil {
		return file, fileLost
	}
	part, err := parts.NextPart()
	if err != nil {
		return file, fileLost
	}
	file.Name = part.FileName()
	file.Content, err = io.ReadAll(io.LimitReader(part, domain.MaxAttachmentBytes+1))
	_, rest := io.Copy(io.Discard, v.r.Body)
	switch {
	case len(file.Content) > domain.MaxAttachmentBytes:
		return file, fileSize
	case err != nil || rest != nil:
		return file, fileLost
	}
	_ = control.SetReadDeadline(time.Time{})
	return file, ""
}
