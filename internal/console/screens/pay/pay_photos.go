package pay

import (
	"encoding/base64"
	"io"
	"mime/multipart"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// A browser does not send a chosen file twice. So that photos survive an error or a confirmation,
// the page holds them in keptPhotoField. No node stores them before there is a payout.
const photoField, keptPhotoField = "photo", "kept_photo"

// maxPhotoBytes limits the photos of one request together, so that their text fits into MaxForm.
const maxPhotoBytes = domain.MaxAttachmentBytes

// photosView is the part of the Pay form that takes photos.
type photosView struct {
	Kept     []photo
	MaxBytes int
	Limits   string
}

type photo struct {
	Name    string
	content []byte
}

// Value is the photo as a field of the form.
func (p photo) Value() string { return base64.RawURLEncoding.EncodeToString(p.content) + " " + p.Name }

func newPhotosView(v *shell.Visit) *photosView {
	if !v.Can("attach-file") {
		return nil
	}
	return &photosView{MaxBytes: maxPhotoBytes, Limits: v.Say("pay.photos.limits", "size", display.Megabytes(maxPhotoBytes))}
}

// read takes the photos from the submitted form, and keeps those that can be attached.
func (p *photosView) read(v *shell.Visit) error {
	var sent []photo
	for _, value := range v.PostForm[keptPhotoField] {
		text, name, _ := strings.Cut(value, " ")
		content, _ := base64.RawURLEncoding.DecodeString(text) // what is damaged from the start is no image
		sent = append(sent, photo{name, content})
	}
	if v.MultipartForm != nil {
		for _, header := range v.MultipartForm.File[photoField] {
			content, err := readFile(header)
			if err != nil {
				return err
			}
			sent = append(sent, photo{header.Filename, content})
		}
	}
	var rejected error
	size := 0
	v.PostForm.Del(keptPhotoField)
	for _, one := range sent {
		tooMuch := size+len(one.content) > maxPhotoBytes || len(p.Kept) == domain.MaxAttachments
		if tooMuch || !slices.Contains(parts.PhotoTypes, http.DetectContentType(one.content)) {
			rejected = v.WrongField(photoField, "pay.photos.wrong", "file", one.Name, "size", display.Megabytes(maxPhotoBytes))
			continue
		}
		size += len(one.content)
		p.Kept = append(p.Kept, one)
		v.PostForm.Add(keptPhotoField, one.Value()) // for the confirmation page
	}
	return rejected
}

func readFile(header *multipart.FileHeader) ([]byte, error) {
	file, err := header.Open()
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(file) // MaxForm limits it
}

// attach reports whether the payout got all photos. The payout stands either way.
func (p *photosView) attach(v *shell.Visit, payoutNo string) bool {
	all := true
	for i, one := range p.Kept {
		upload := types.AttachmentUpload{Name: one.Name, Content: one.content}
		if _, err := v.Merchant.Attach(v.Context(), payoutNo, upload, v.Key("photo-"+strconv.Itoa(i))); err != nil {
			v.Console.Options.Log.WarnContext(v.Context(), "console: cannot attach a photo", "payout", payoutNo, "error", err)
			all = false
		}
	}
	return all
}
