// Package pack finds the one file that is meant in what somebody hands in: the file
// itself, or what is folded up in it with gzip or ZIP. It looks at the content, never at
// the name, and bounds what a small file may unfold to.
package pack

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/oneline"
)

// Kind is what a file is.
type Kind uint8

const (
	// Text is anything that is none of the others.
	Text Kind = iota
	// Workbook is an Office Open XML workbook (.xlsx, .xlsm).
	Workbook
)

// inMemory is the most of a file that is held in memory; more goes to a temporary file
// that has no name, and is gone when it is closed.
const inMemory = 4 << 20

// Content is a file that can be read as often as needed.
type Content struct {
	Kind     Kind
	Size     int64             // in bytes, unfolded
	Original *io.SectionReader // the file as it was given

	at     io.ReaderAt
	member *zip.File // in which the text is folded up
	gzip   bool
	most   int64
	close  []func() error
}

// Open takes hold of a file. most bounds it in bytes, folded up and unfolded: a file that
// is larger is refused at once where that can be told. Close it also where Open fails.
func Open(r io.Reader, most int64) (*Content, error) {
	c := &Content{most: most}
	if err := c.hold(r, "file.large"); err != nil {
		return c, err
	}
	c.Original = io.NewSectionReader(c.at, 0, c.Size)
	return c, c.look(false)
}

// Close lets go of the file, which itself stays open.
func (c *Content) Close() error {
	var all error
	for _, f := range slices.Backward(c.close) {
		all = errors.Join(all, f())
	}
	c.close = nil
	return all
}

// hold makes r readable at any place.
func (c *Content) hold(r io.Reader, tooLarge string) error {
	if f, ok := r.(*os.File); ok {
		if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
			c.at, c.Size = f, info.Size()
			if c.Size > c.most {
				return fault.New(tooLarge, "most", Bytes(c.most))
			}
			return nil
		}
	}
	limited := io.LimitReader(r, c.most+1)
	start, err := io.ReadAll(io.LimitReader(limited, inMemory))
	if err != nil {
		return cut(err)
	}
	c.at, c.Size = bytes.NewReader(start), int64(len(start))
	if c.Size > c.most {
		return fault.New(tooLarge, "most", Bytes(c.most))
	}
	if len(start) < inMemory {
		return nil
	}
	f, err := Temporary()
	if err != nil {
		return err
	}
	c.close = append(c.close, f.Close)
	n, err := io.Copy(f, io.MultiReader(bytes.NewReader(start), limited))
	if err != nil {
		return cut(err)
	}
	if n > c.most {
		return fault.New(tooLarge, "most", Bytes(c.most))
	}
	c.at, c.Size = f, n
	return nil
}

// Temporary is a file that nobody else can read, and that is gone when it is closed.
func Temporary() (*File, error) {
	f, err := os.CreateTemp("", "amends-")
	if err != nil {
		return nil, fmt.Errorf("buffer the file: %w", err)
	}
	held := &File{File: f}
	held.gone = os.Remove(f.Name()) == nil // Windows keeps it until it is closed
	return held, nil
}

// File is a temporary file.
type File struct {
	*os.File
	gone bool
}

// Close removes the file.
func (f *File) Close() error {
	err := f.File.Close()
	if !f.gone {
		err = errors.Join(err, os.Remove(f.Name()))
	}
	return err
}

func (c *Content) look(inside bool) error {
	start := make([]byte, 512)
	n, err := c.at.ReadAt(start, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	start = start[:n]
	switch {
	case n == 0:
		return fault.New("file.empty")
	case bytes.HasPrefix(start, []byte("\x1f\x8b")):
		return c.gunzip(inside)
	case bytes.HasPrefix(start, []byte("PK\x03\x04")), bytes.HasPrefix(start, []byte("PK\x05\x06")):
		return c.unzip(inside)
	case bytes.HasPrefix(start, []byte("\xd0\xcf\x11\xe0")):
		return fault.New("file.oldworkbook")
	}
	if what := other(start); what != "" {
		return fault.New("file.other", "what", what)
	}
	return nil
}

// other names what people take for a table by mistake.
func other(start []byte) string {
	text := strings.ToLower(strings.TrimLeft(string(start), "\ufeff \t\r\n"))
	switch {
	case strings.HasPrefix(text, "%pdf"):
		return "PDF"
	case strings.HasPrefix(text, "<!doctype html"), strings.HasPrefix(text, "<html"), strings.HasPrefix(text, "<table"):
		return "HTML"
	case bytes.HasPrefix(start, []byte("\x89PNG")), bytes.HasPrefix(start, []byte("\xff\xd8\xff")):
		return "PNG/JPEG"
	case bytes.HasPrefix(start, []byte("Rar!")):
		return "RAR"
	case bytes.HasPrefix(start, []byte("7z\xbc\xaf\x27\x1c")):
		return "7z"
	case strings.HasPrefix(text, `{\rtf`):
		return "RTF"
	}
	return ""
}

func (c *Content) gunzip(inside bool) error {
	if inside { // nobody folds twice
		return fault.New("file.other", "what", "gzip")
	}
	z, err := gzip.NewReader(io.NewSectionReader(c.at, 0, c.Size))
	if err != nil {
		return cut(err)
	}
	start := make([]byte, 4)
	if _, err := io.ReadFull(z, start); err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return cut(err)
	}
	if string(start) == "PK\x03\x04" { // which has to be read at any place
		z, err := gzip.NewReader(io.NewSectionReader(c.at, 0, c.Size))
		if err != nil {
			return cut(err)
		}
		if err := c.hold(z, "file.unfolds"); err != nil {
			return err
		}
		return c.look(true)
	}
	c.gzip = true
	return nil
}

func (c *Content) unzip(inside bool) error {
	z, err := zip.NewReader(c.at, c.Size)
	if err != nil {
		return cut(err)
	}
	var files []*zip.File
	for _, f := range z.File {
		switch PartName(f.Name) {
		case "xl/workbook.xml", "_rels/.rels": // the second says where the first is
			c.Kind = Workbook
		case "xl/workbook.bin":
			return fault.New("file.opendocument", "what", ".xlsb")
		}
		switch f.Name {
		case "mimetype", "content.xml":
			return fault.New("file.opendocument", "what", ".ods")
		case "Index/Document.iwa", "index.apxl":
			return fault.New("file.opendocument", "what", "Numbers")
		}
		if !strings.HasSuffix(f.Name, "/") && !strings.HasPrefix(f.Name, "__MACOSX/") && !strings.HasPrefix(path.Base(f.Name), ".") {
			files = append(files, f)
		}
	}
	if c.Kind == Workbook {
		return nil
	}
	if inside {
		return fault.New("file.other", "what", "ZIP")
	}
	if len(files) > 1 { // Alipay puts a summary beside the table
		files = slices.DeleteFunc(files, func(f *zip.File) bool { return strings.Contains(nameOf(f), "汇总") })
	}
	if len(files) != 1 {
		var names []string
		for _, f := range files[:min(len(files), 5)] {
			names = append(names, nameOf(f))
		}
		return fault.New("file.archive", "names", oneline.Printable(strings.Join(names, ", "), 1_000))
	}
	f := files[0]
	if f.Flags&1 != 0 {
		return fault.New("file.locked")
	}
	if f.UncompressedSize64 > uint64(c.most) {
		return fault.New("file.unfolds", "most", Bytes(c.most))
	}
	in, err := f.Open()
	if err != nil {
		return fault.New("file.other", "what", "ZIP ("+err.Error()+")")
	}
	defer in.Close()
	start := make([]byte, 4)
	if _, err := io.ReadFull(in, start); err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return cut(err)
	}
	if string(start) == "PK\x03\x04" || string(start) == "\xd0\xcf\x11\xe0" {
		whole, err := f.Open()
		if err != nil {
			return cut(err)
		}
		defer whole.Close()
		if err := c.hold(whole, "file.unfolds"); err != nil {
			return err
		}
		return c.look(true)
	}
	c.member, c.Size = f, int64(f.UncompressedSize64)
	return nil
}

// PartName normalizes the name of a workbook's part, in which case does not count (ECMA-376, part 2).
func PartName(name string) string { return strings.ToLower(strings.TrimPrefix(name, "/")) }

// nameOf is a name in an archive. Programs in China write them in GBK without saying so.
func nameOf(f *zip.File) string {
	if f.NonUTF8 && !utf8.ValidString(f.Name) {
		if name, err := simplifiedchinese.GB18030.NewDecoder().String(f.Name); err == nil {
			return name
		}
	}
	return f.Name
}

// Reader reads a text from its beginning, unfolded.
func (c *Content) Reader() (io.ReadCloser, error) {
	whole := io.NewSectionReader(c.at, 0, c.Size)
	switch {
	case c.member != nil:
		in, err := c.member.Open()
		if err != nil {
			return nil, cut(err)
		}
		return &bounded{in, in.Close, c.most, c.most}, nil
	case c.gzip:
		z, err := gzip.NewReader(whole)
		if err != nil {
			return nil, cut(err)
		}
		return &bounded{z, z.Close, c.most, c.most}, nil
	}
	return io.NopCloser(whole), nil
}

// At reads a workbook at any place.
func (c *Content) At() io.ReaderAt { return c.at }

// bounded fails, rather than ends, behind the last byte that is allowed.
type bounded struct {
	io.Reader
	close      func() error
	left, most int64
}

func (b *bounded) Read(p []byte) (int, error) {
	n, err := b.Reader.Read(p)
	if b.left -= int64(n); b.left < 0 {
		return 0, fault.New("file.unfolds", "most", Bytes(b.most))
	}
	if err != nil && !errors.Is(err, io.EOF) {
		err = cut(err)
	}
	return n, err
}

func (b *bounded) Close() error { return b.close() }

// cut is the fault of something folded up that can't be unfolded. Other errors are the
// machine's.
func cut(err error) error {
	var f *fault.Fault
	var path *fs.PathError
	if err == nil || errors.As(err, &f) || errors.As(err, &path) {
		return err
	}
	return fault.New("file.cut")
}

// Bytes is a size for people.
func Bytes(n int64) string {
	units := []string{"bytes", "KiB", "MiB", "GiB", "TiB"}
	i := 0
	for ; n >= 1024 && n%1024 == 0 && i < len(units)-1; i++ {
		n /= 1024
	}
	return fmt.Sprintf("%d %s", n, units[i])
}
