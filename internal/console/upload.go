package console

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
)

// Limits of an upload. The file travels with the form from the preview to the import, so that no
// node has to store it; in base64 it must fit into maxForm.
const (
	maxUpload         = 5 << 20
	maxUploadUnpacked = importer.MaxUnpacked
	maxUploadRows     = 200_000
)

// upload is what the pages that import a file have in common.
type upload struct {
	Form     *form
	To       string // address of the form, which names the merchant in case the body is too large to read
	MaxBytes int
	Limits   string

	Name, Content string // of the chosen file; Content is "" before there is one
	Digest        string // of the settings that the preview was made with
	Changed       bool   // the settings were changed after the preview, so nothing was imported
	Recalled      bool   // the mapping is that of the last import of such a file
	memory        string // name of the cookie with that mapping
	Ready         bool   // the file has no errors

	Asks            bool // a required column was not recognized, or an unread one may matter
	Columns         []columnQuestion
	Options         []selectField
	Notes, Mistakes []string
	Encoding        []string // names that of a text file
	MoreMistakes    string
}

func (v *visit) newUpload() upload {
	return upload{
		Form: v.newForm(), To: v.URL.Path + "?merchant=" + url.QueryEscape(v.merchant.ID()), MaxBytes: maxUpload,
		Limits: v.say("upload.limits", "size", megabytes(maxUpload), "rows", maxUploadRows),
	}
}

// hasUpload reports whether the request brings a file, or is too large to tell.
func (v *visit) hasUpload() bool {
	return v.Method == http.MethodPost && (v.ContentLength > maxForm || v.action() == "preview" || v.PostFormValue("content") != "")
}

// receive returns the file that was just chosen, or else the one that the form carries.
func (u *upload) receive(v *visit) ([]byte, error) {
	tooLarge := v.wrongField("file", "upload.large", "size", megabytes(maxUpload))
	if v.ContentLength > maxForm {
		return nil, tooLarge
	}
	var source io.Reader
	u.Name = v.PostFormValue("file_name")
	carried := v.PostFormValue("content")
	if file, header, err := v.FormFile("file"); err == nil {
		defer file.Close()
		source, u.Name, carried = file, header.Filename, ""
	} else if source, err = gzip.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(carried))); err != nil {
		return nil, v.wrongField("file", "upload.missing")
	}
	content, err := io.ReadAll(io.LimitReader(source, maxUpload+1))
	switch {
	case err != nil:
		return nil, v.wrongField("file", "upload.missing")
	case len(content) > maxUpload:
		return nil, tooLarge
	case carried == "":
		carried = carry(content)
	}
	u.Name, u.Content, u.Digest = cmp.Or(u.Name, "upload"), carried, settingsDigest(v.PostForm)
	return content, nil
}

// carry encodes a file for a hidden field.
func carry(content []byte) string {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(content) // a buffer accepts everything
	_ = z.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// settingsDigest covers the fields that change how a file is imported.
func settingsDigest(form url.Values) string {
	settings := url.Values{}
	for name := range form {
		known := strings.HasPrefix(name, columnPrefix) || strings.HasPrefix(name, optionPrefix) || slices.Contains([]string{"rail", "from", "to", "only"}, name)
		if value := form.Get(name); known && value != "" {
			settings.Set(name, value)
		}
	}
	return hashOf(settings.Encode())
}

// confirmed reports whether the person asked to import the file as the preview showed it.
func (u *upload) confirmed(v *visit) bool {
	u.Changed = v.action() == "import" && v.PostFormValue("previewed") != u.Digest
	return v.action() == "import" && !u.Changed
}

// open finds the table in the uploaded file, with the form's mapping. Close it in any case.
func (u *upload) open(v *visit, form importer.Form) (*importer.Table, error) {
	content, err := u.receive(v)
	if err != nil {
		return nil, err
	}
	o := importer.Options{
		Name: u.Name, Encoding: v.PostFormValue(optionPrefix + "encoding"), Lang: v.lang, Say: v.sayOfUpload,
		MaxBytes: maxUploadUnpacked, MaxRows: maxUploadRows, Context: v.Context(), CodePage: sync.OnceValues(v.codePage),
	}
	detected, err := importer.Open(bytes.NewReader(content), form, o)
	if err != nil {
		return detected, err
	}
	u.Encoding = detected.EncodingNotes()
	u.recallMapping(v, detected)
	u.Digest = settingsDigest(v.PostForm)
	u.Columns, u.Options = v.columnQuestions(detected), v.optionFields(form.About)
	if o.Mapping = mappingOf(detected, u.Columns, u.Options); o.Mapping == nil {
		u.describeColumns(v, detected)
		return detected, nil
	}
	if err := u.checkAnswers(v, detected, o.Mapping); err != nil {
		u.describeColumns(v, detected)
		return detected, err
	}
	if err := detected.Close(); err != nil {
		return nil, err
	}
	for field := range o.Mapping.Columns {
		if !slices.ContainsFunc(u.Columns, func(q columnQuestion) bool { return q.Value == field }) {
			o.Detected = append(o.Detected, field)
		}
	}
	mapped, err := importer.Open(bytes.NewReader(content), form, o)
	if err == nil {
		u.describeColumns(v, mapped)
	}
	return mapped, err
}

// codePage is the encoding of an uploaded text that is not Unicode.
func (v *visit) codePage() (string, error) {
	if currency := v.about.Profile.Currency; currency != "" {
		return codepage.Of(currency), nil
	}
	return importer.CodePageOf(v.Context(), v.api, "")
}

// uploadText is the name of the console's own wording of an importer's message, where the CLI's
// names a flag or a command or quotes an untranslated cause.
func uploadText(name string) string {
	for _, prefix := range []string{"upload.", "several."} {
		if hasText(prefix + name) {
			return prefix + name
		}
	}
	return name
}

func (v *visit) sayOfUpload(name string, pairs ...any) string {
	for i := 0; i+1 < len(pairs); i += 2 { // fields go by the names that the form gives them
		if field, _ := pairs[i+1].(string); pairs[i] == "field" && hasText("upload.field."+field) {
			pairs = slices.Clone(pairs)
			pairs[i+1] = v.say("upload.field." + field)
		}
	}
	return v.say(uploadText(name), pairs...)
}

// explain lists a file's validation errors on the page, and returns the error to show above them.
func (u *upload) explain(v *visit, err error) error {
	if usage, ok := errors.AsType[*importer.UsageError](err); ok {
		return v.wrong("upload.usage." + usage.Code)
	}
	file, ok := errors.AsType[*importer.FileError](err)
	if !ok {
		return err
	}
	for _, m := range file.Mistakes {
		if u.Asks {
			u.Mistakes = append(u.Mistakes, capital(v.lang, m.What))
			continue
		}
		u.Mistakes = append(u.Mistakes, v.say("upload.mistake", "line", m.Line, "column", m.Column, "what", m.What))
	}
	u.Mistakes = slices.Compact(u.Mistakes)
	if file.Stopped {
		u.MoreMistakes = v.say("upload.stopped", "n", len(file.Mistakes)+file.More)
	} else if file.More > 0 {
		u.MoreMistakes = v.say("upload.more", "n", file.More)
	}
	if u.Asks {
		return v.wrong("upload.asks")
	}
	return v.wrong("upload.mistakes")
}
