// Package uploads has the pages that take a file: batches, orders, past payouts and statements.
package uploads

import (
	"bytes"
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{batchHandler, severalHandler, elsewhereUploadHandler, orderUploadHandler, statementUploadHandler}}

// upload is what the pages that import a file have in common.
type upload struct {
	Form     *display.Form
	To       string // address of the form, which names the merchant in case the body is too large to read
	MaxBytes int
	Limits   string

	Name, Content string // of the chosen file; Content is "" before there is one
	Digest        string // of the settings that the preview was made with
	Changed       bool   // the settings were changed after the preview, so nothing was imported
	Headings      string // hash of its header
	Recalled      bool   // the mapping is that of the last import of such a file
	Ready         bool   // the file has no errors

	Asks            bool // a required column was not recognized, or an unread one may matter
	Columns         []columnQuestion
	Options         []parts.SelectField
	Notes, Mistakes []string
	Encoding        []string // names that of a text file
	MoreMistakes    string

	saved   url.Values        // what the browser remembers of that import
	wording map[string]string // messages of the page, by those of the importer that they replace
}

func newUpload(v *shell.Visit) upload {
	return upload{
		Form: v.NewForm(), To: v.URL.Path + "?merchant=" + url.QueryEscape(v.Merchant.ID()), MaxBytes: shell.MaxUpload,
		Limits: v.Say("upload.limits", "size", display.Megabytes(shell.MaxUpload), "rows", shell.MaxUploadRows),
	}
}

// hasUpload reports whether the request brings a file, or is too large to tell.
func hasUpload(v *shell.Visit) bool {
	return v.Method == http.MethodPost && (v.ContentLength > shell.MaxForm || v.Action() == "preview" || v.PostFormValue("content") != "")
}

// receive returns the file that was just chosen, or else the one that the form carries.
func (u *upload) receive(v *shell.Visit) ([]byte, error) {
	tooLarge := v.WrongField("file", "upload.large", "size", display.Megabytes(shell.MaxUpload))
	if v.ContentLength > shell.MaxForm {
		return nil, tooLarge
	}
	u.Name = v.PostFormValue("file_name")
	carried := v.PostFormValue("content")
	content, err := htmlform.Uncarry(carried, shell.MaxUpload+1)
	if file, header, missing := v.FormFile("file"); missing == nil {
		defer file.Close()
		u.Name, carried = header.Filename, ""
		content, err = io.ReadAll(io.LimitReader(file, shell.MaxUpload+1))
	}
	switch {
	case err != nil:
		return nil, v.WrongField("file", "upload.missing")
	case len(content) > shell.MaxUpload:
		return nil, tooLarge
	case carried == "":
		carried = htmlform.Carry(content)
	}
	u.Name, u.Content, u.Digest = cmp.Or(u.Name, "upload"), carried, settingsDigest(v.PostForm)
	return content, nil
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
	return shell.HashOf(settings.Encode())
}

// confirmed reports whether the person asked to import the file as the preview showed it.
func (u *upload) confirmed(v *shell.Visit) bool {
	u.Changed = v.Action() == "import" && v.PostFormValue("previewed") != u.Digest
	return v.Action() == "import" && !u.Changed
}

// open finds the table in the uploaded file, with the form's mapping. Close it in any case.
func (u *upload) open(v *shell.Visit, form importer.Form) (*importer.Table, error) {
	content, err := u.receive(v)
	if err != nil {
		return nil, err
	}
	return u.read(v, form, content, func() {})
}

// read is open for some content. listed may change the lists before they become the mapping.
func (u *upload) read(v *shell.Visit, form importer.Form, content []byte, listed func()) (*importer.Table, error) {
	o := importer.Options{
		Name: u.Name, Encoding: v.PostFormValue(optionPrefix + "encoding"), OnlySheet: v.PostFormValue(sheetOption), Lang: v.Lang, Say: u.sayOf(v, form.About),
		MaxBytes: importer.MaxUnpacked, Context: v.Context(), CodePage: sync.OnceValues(func() (string, error) { return codePage(v) }), MaxRows: min(shell.MaxUploadRows, max(form.Most, form.Among)),
	}
	detected, err := importer.Open(bytes.NewReader(content), form, o)
	if err != nil {
		return detected, err
	}
	u.Encoding = detected.EncodingNotes()
	u.recallMapping(v, detected)
	u.Digest = settingsDigest(v.PostForm)
	u.Columns, u.Options = columnQuestions(v, detected), optionFields(v, detected)
	listed()
	o.Mapping = mappingOf(detected, u.Columns, u.Options)
	if err := u.checkAnswers(v, detected, o.Mapping); err != nil || o.Mapping == nil {
		u.describeColumns(v, detected)
		return detected, err
	}
	if err := detected.Close(); err != nil {
		return nil, err
	}
	mapped, err := importer.Open(bytes.NewReader(content), form, o)
	if err == nil {
		u.describeColumns(v, mapped)
	}
	return mapped, err
}

// codePage is the encoding of an uploaded text that is not Unicode.
func codePage(v *shell.Visit) (string, error) {
	if currency := v.About.Profile.Currency; currency != "" {
		return codepage.Of(currency), nil
	}
	return importer.CodePageOf(v.Context(), v.API, "")
}

// sayOf returns the console's wording of an importer's messages, where the CLI's names a flag or a command, or quotes
// an untranslated cause.
func (u *upload) sayOf(v *shell.Visit, about string) func(name string, pairs ...any) string {
	prefixes := []string{"upload.", "several."}
	if about == columns.Payouts {
		slices.Reverse(prefixes)
	}
	return func(name string, pairs ...any) string {
		if i := slices.Index(pairs, any("field")); i%2 == 0 {
			pairs = slices.Clone(pairs)
			pairs[i+1] = fieldLabel(v, about, fmt.Sprint(pairs[i+1]))
		}
		if i := slices.IndexFunc(prefixes, func(prefix string) bool { return display.HasText(prefix + name) }); i >= 0 && u.wording[name] == "" {
			name = prefixes[i] + name
		}
		return v.Say(cmp.Or(u.wording[name], name), pairs...)
	}
}

// fieldLabel is what the form calls a field of a kind of table.
func fieldLabel(v *shell.Visit, about, field string) string {
	names := []string{"upload.field." + field}
	isPastStatus := about == columns.Elsewhere && field == "status"
	if about == columns.Payouts || isPastStatus {
		names = []string{"several.field." + field, "pay.payee.kind." + strings.ReplaceAll(strings.TrimPrefix(field, "payee_"), "_", "-")}
	}
	if i := slices.IndexFunc(names, display.HasText); i >= 0 {
		return v.Say(names[i])
	}
	return field
}

// explain lists a file's validation errors on the page, and returns the error to show above them.
func (u *upload) explain(v *shell.Visit, err error) error {
	if usage, ok := errors.AsType[*importer.UsageError](err); ok {
		return v.Wrong("upload.usage." + usage.Code)
	}
	file, ok := errors.AsType[*importer.FileError](err)
	if !ok {
		return err
	}
	for _, m := range file.Mistakes {
		if u.Asks {
			u.Mistakes = append(u.Mistakes, display.Capital(v.Lang, m.What))
			continue
		}
		u.Mistakes = append(u.Mistakes, v.Say("upload.mistake", "line", m.Line, "column", m.Column, "what", m.What))
	}
	u.Mistakes = slices.Compact(u.Mistakes)
	if file.Stopped {
		u.MoreMistakes = v.Say("upload.stopped", "n", len(file.Mistakes)+file.More)
	} else if file.More > 0 {
		u.MoreMistakes = v.Say("upload.more", "n", file.More)
	}
	if u.Asks {
		return v.Wrong("upload.asks")
	}
	return v.Wrong("upload.mistakes")
}
