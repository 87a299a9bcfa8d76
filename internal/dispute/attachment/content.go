package attachment

import (
	"bytes"
	"errors"
	"net/http"
	"path"
	"slices"
	"strings"
	"unicode"
)

// Media types that the ledger itself attaches.
const (
	PDF  = "application/pdf"
	JSON = "application/json"
)

// extensions are those of each media type, the usual one first.
var extensions = map[string][]string{
	"image/png": {".png"}, "image/jpeg": {".jpg", ".jpeg"}, "image/gif": {".gif"}, "image/webp": {".webp"}, PDF: {".pdf"}, JSON: {".json"},
}

// UploadTypes are the media types that people may attach.
func UploadTypes() []string {
	return []string{"image/png", "image/jpeg", "image/gif", "image/webp", PDF}
}

// Errors of CheckUpload.
var (
	ErrType = errors.New("the file is not a PNG, JPEG, GIF or WebP image or a PDF")
	ErrHEIC = errors.New("the file is a HEIC photo, which most browsers cannot show")
)

// heifBrands identify the photos of phones, after "ftyp" in the first box (ISO/IEC 23008-12).
var heifBrands = []string{"heic", "heix", "heim", "heis", "hevc", "hevx", "mif1", "msf1"}

// pdfHeaderWithin is how many bytes PDF readers search for the header.
const pdfHeaderWithin = 1024

// MediaTypeOf detects the type of a file by its signature; "" if it is none that can be attached.
func MediaTypeOf(content []byte) string {
	if t := http.DetectContentType(content); extensions[t] != nil {
		return t
	}
	if bytes.HasPrefix(content, []byte("{")) {
		return JSON
	}
	// Markup and archives that merely contain a PDF are none.
	lead, _, found := bytes.Cut(content[:min(len(content), pdfHeaderWithin)], []byte("%PDF-"))
	if t := http.DetectContentType(lead); found && !bytes.Contains(lead, []byte("<")) && (strings.HasPrefix(t, "text/plain") || t == "application/octet-stream") {
		return PDF
	}
	return ""
}

// CheckUpload returns the media type of a file that a person may attach. A name or a declared type
// counts for nothing.
func CheckUpload(content []byte) (mediaType string, err error) {
	if len(content) >= 12 && string(content[4:8]) == "ftyp" && slices.Contains(heifBrands, string(content[8:12])) {
		return "", ErrHEIC
	}
	if mediaType = MediaTypeOf(content); !slices.Contains(UploadTypes(), mediaType) {
		return "", ErrType
	}
	return mediaType, nil
}

// Extension is the usual file name extension of a media type, with its dot.
func Extension(mediaType string) string {
	if known := extensions[mediaType]; known != nil {
		return known[0]
	}
	return ".bin"
}

// maxNameChars keeps a name in Chinese below the 255 bytes that file systems allow.
const maxNameChars = 60

// SafeName makes a name that can be saved on any system: without directories, control characters or
// a change of writing direction, and with the extension of its media type.
func SafeName(name, mediaType string) string {
	name = strings.Map(func(r rune) rune {
		if !unicode.IsGraphic(r) || r == unicode.ReplacementChar || strings.ContainsRune(`<>:"|?*`, r) {
			return '_'
		}
		return r
	}, name[strings.LastIndexAny(name, `/\`)+1:])
	extension := Extension(mediaType)
	if given := path.Ext(name); slices.Contains(extensions[mediaType], strings.ToLower(given)) {
		name, extension = strings.TrimSuffix(name, given), given
	}
	chars := []rune(name)
	if name = strings.Trim(string(chars[:min(len(chars), maxNameChars)]), ". -"); name == "" {
		name = "attachment"
	}
	return name + extension
}
