// Package xlsx reads the rows of an Office Open XML workbook one after the other, in
// constant memory, and keeps what a cell is: a text, a number, a time.
//
// excelize, which writes our workbooks, can stream a sheet too, but then as texts alone. It tells a
// cell's type, style and merges only after it has loaded the whole sheet.
package xlsx

import (
	"archive/zip"
	"cmp"
	"context"
	"encoding/binary"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"strconv"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

// Book is an open workbook.
type Book struct {
	Sheets    []Sheet  // that people can see, in their order
	Hidden    []string // names of the other sheets
	Since1904 bool     // days count from 1904, as in old workbooks of Macs

	ctx        context.Context
	most       int64
	left       uint64               // of most
	files      map[string]*zip.File // by pack.PartName
	related    []relation           // the parts that the workbook refers to
	recomputes bool                 // it asks a spreadsheet to compute all formulas on opening
	styles     []style              // by their numbers
	texts      texts
}

// maxSheets is more than anybody finds his way in; each is looked at.
const maxSheets = 1_000

// Sheet is one table of a workbook.
type Sheet struct {
	Name string
	part string
}

// Open reads everything but the rows. most limits the unpacked bytes of all parts together. Reading
// ends with ctx. Close the book also where Open fails.
func Open(ctx context.Context, at io.ReaderAt, size, most int64) (*Book, error) {
	b := &Book{ctx: ctx, most: most, left: uint64(most), files: map[string]*zip.File{}}
	z, err := zip.NewReader(at, size)
	if err != nil {
		return b, broken(err)
	}
	for _, f := range z.File {
		b.files[pack.PartName(f.Name)] = f
	}
	for _, step := range []func() error{b.readSheets, b.readStyles, b.readTexts} {
		if err := step(); err != nil {
			return b, broken(err)
		}
	}
	if len(b.Sheets) == 0 {
		return b, fault.New("file.workbook", "why", "the workbook has no sheet")
	}
	return b, nil
}

// Close lets go of what the book holds beside its file.
func (b *Book) Close() error { return errors.Join(b.texts.all.Close(), b.texts.ends.Close()) }

func broken(err error) error {
	var f *fault.Fault
	if err == nil || errors.As(err, &f) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return fault.New("file.workbook", "why", printable(err.Error()))
}

// charge counts a part against the workbook's limit. A part that several sheets name counts for each.
func (b *Book) charge(name string) error {
	f := b.files[pack.PartName(name)]
	if f == nil {
		return nil
	}
	if f.UncompressedSize64 > b.left {
		return fault.New("file.unfolds", "most", pack.Bytes(b.most))
	}
	b.left -= f.UncompressedSize64
	return nil
}

// part opens a part that has been charged; ok is false if the workbook has none of that name.
func (b *Book) part(name string) (in io.ReadCloser, ok bool, err error) {
	f := b.files[pack.PartName(name)]
	if f == nil {
		return nil, false, nil
	}
	if in, err = f.Open(); err != nil { // it ends with an error where there is more than the file says
		return nil, false, err
	}
	return pack.Until(b.ctx, in), true, nil
}

// decode reads a small part whole.
func (b *Book) decode(name string, into any) (ok bool, err error) {
	if err := b.charge(name); err != nil {
		return false, err
	}
	in, ok, err := b.part(name)
	if !ok {
		return false, err
	}
	defer in.Close()
	const most = 16 << 20 // styles, comments and names of sheets; real ones have kilobytes
	if err := xml.NewDecoder(io.LimitReader(in, most)).Decode(into); err != nil {
		return false, fmt.Errorf("%s: %w", name, err)
	}
	return true, nil
}

func (b *Book) readSheets() error {
	var book struct {
		Properties struct {
			Since1904 string `xml:"date1904,attr"`
		} `xml:"workbookPr"`
		Calculation struct {
			OnLoad string `xml:"fullCalcOnLoad,attr"`
		} `xml:"calcPr"`
		Sheets []struct {
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
			ID    string `xml:"http://schemas.openxmlformats.org/officeDocument/2006/relationships id,attr"`
			Other string `xml:"http://purl.oclc.org/ooxml/officeDocument/relationships id,attr"` // strict form
		} `xml:"sheets>sheet"`
	}
	root, err := b.relations("")
	if err != nil {
		return err
	}
	name := b.partOfType(root, "officeDocument", "xl/workbook.xml")
	if ok, err := b.decode(name, &book); !ok {
		return cmp.Or(err, errors.New("the sheet list is missing"))
	}
	b.Since1904 = isTrue(book.Properties.Since1904)
	b.recomputes = isTrue(book.Calculation.OnLoad)
	if b.related, err = b.relations(name); err != nil {
		return err
	}
	targets := map[string]string{}
	for _, r := range b.related {
		targets[r.ID] = r.Target
	}
	for _, s := range book.Sheets {
		if len(b.Sheets) == maxSheets {
			return fmt.Errorf("the workbook has more than %d sheets", maxSheets)
		}
		if part := targets[s.ID+s.Other]; s.State == "" || s.State == "visible" {
			b.Sheets = append(b.Sheets, Sheet{printable(s.Name), part})
			if err := b.charge(part); err != nil {
				return err
			}
		} else if len(b.Hidden) < maxSheets {
			b.Hidden = append(b.Hidden, printable(s.Name))
		}
	}
	return nil
}

// printable returns the name of a sheet or a part without the characters that would steer a terminal.
func printable(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return ' '
		}
		return r
	}, name)
}

type relation struct {
	ID     string `xml:"Id,attr"`
	Type   string `xml:"Type,attr"`
	Target string `xml:"Target,attr"`
}

// relations returns the parts that a part refers to, each by its full name. "" is the package itself.
func (b *Book) relations(part string) ([]relation, error) {
	var list struct {
		All []relation `xml:"Relationship"`
	}
	folder, name := path.Split(part)
	if _, err := b.decode(folder+"_rels/"+name+".rels", &list); err != nil {
		return nil, err
	}
	for i, r := range list.All {
		target, isAbsolute := strings.CutPrefix(r.Target, "/")
		if !isAbsolute {
			target = path.Join(folder, target)
		}
		list.All[i].Target = target
	}
	return list.All, nil
}

// partOfType returns the name of the related part of a type. Some exporters state none, and use the usual name.
func (b *Book) partOfType(relations []relation, kind, usual string) string {
	for _, r := range relations {
		if path.Base(r.Type) == kind && b.files[pack.PartName(r.Target)] != nil {
			return r.Target
		}
	}
	return usual
}

// texts are the texts that cells share, with the place where each ends.
type texts struct {
	all, ends pack.Spool
}

func (t *texts) get(number string) (cell.Cell, error) {
	i, err := strconv.Atoi(number)
	if err != nil {
		return cell.Cell{}, fmt.Errorf("a cell has the invalid shared string index %q", number)
	}
	from, to := int64(0), int64(0)
	if i > 0 {
		if from, err = t.end(i - 1); err != nil {
			return cell.Cell{}, err
		}
	}
	if to, err = t.end(i); err != nil {
		return cell.Cell{}, err
	}
	text, err := t.all.Slice(from, to)
	if err != nil {
		return cell.Cell{}, err
	}
	return cell.Cell{Text: string(text[1:]), Kind: cell.Text, Marks: cell.Marks(text[0])}, nil
}

func (t *texts) end(i int) (int64, error) {
	b, err := t.ends.Slice(int64(i)*8, int64(i)*8+8)
	if err != nil {
		return 0, fmt.Errorf("a cell refers to missing shared string %d", i)
	}
	n := int64(0)
	for _, c := range b {
		n = n<<8 | int64(c)
	}
	return n, nil
}

func (b *Book) readTexts() error {
	name := b.partOfType(b.related, "sharedStrings", "xl/sharedStrings.xml")
	if err := b.charge(name); err != nil {
		return err
	}
	in, ok, err := b.part(name)
	if !ok {
		return err
	}
	defer in.Close()
	d := pack.NewXML(in)
	for {
		d.Grant(granted)
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if start, ok := token.(xml.StartElement); ok && start.Name.Local == "si" {
			err = b.texts.add(d)
		}
		if err != nil {
			return fmt.Errorf("read shared strings: %w", err)
		}
	}
}

// add keeps the text that begins in d, behind a byte with its marks.
func (t *texts) add(d *pack.XML) error {
	c, err := readText(d, "si")
	if err != nil {
		return err
	}
	if _, err := t.all.Write(append([]byte{byte(c.Marks)}, c.Text...)); err != nil {
		return err
	}
	_, err = t.ends.Write(binary.BigEndian.AppendUint64(nil, uint64(t.all.Size())))
	return err
}
