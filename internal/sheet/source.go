package sheet

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"

	"github.com/amends-ledger/amends/internal/sheet/bank"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/delimited"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/pack"
	"github.com/amends-ledger/amends/internal/sheet/xlsx"
)

// source gives the rows of a file, as often as needed.
type source interface {
	begin() (reading, error)
	io.Closer
}

// reading is one way through the rows. A row is good until the next one.
type reading interface {
	Read() (cell.Row, error)
	io.Closer
}

// looked is how much of a text is looked at to learn how it is written.
const looked = 64 << 10

// textSource reads a text anew each time.
type textSource struct {
	t         *Table
	separator byte
	hint      bool // the first line names the separator
	bank      bool
	start     []byte
}

// openText tells the encoding and the separator of a text.
func (t *Table) openText(m *columns.Matcher) (source, error) {
	whole, err := t.content.Reader()
	if err != nil {
		return nil, err
	}
	defer whole.Close()
	t.page, err = codepage.Choose(pack.Until(t.o.Context, whole), t.o.Encoding, t.o.CodePage)
	undetected := err
	switch { // for a look at its start
	case errors.Is(err, fault.New("text.which")):
		t.page, err = codepage.Named("windows-1252")
	case errors.Is(err, &fault.Fault{Code: "text.either"}):
		t.page, err = codepage.Named("utf-8")
	}
	if err != nil {
		return nil, err
	}
	t.Encoding = t.page.Name
	s := &textSource{t: t}
	in, done, err := s.open()
	if err != nil {
		return nil, err
	}
	defer done()
	start, err := in.Peek(looked)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if len(bytes.TrimSpace(start)) == 0 {
		return nil, fault.New("file.empty")
	}
	s.start = bytes.Clone(start)
	if s.bank = bank.NewReader(start, in) != nil; !s.bank { // in MT940 and camt, all that is needed is ASCII
		if undetected != nil {
			return nil, undetected
		}
		s.separator, s.hint = delimited.Separator(start, m.Known)
	}
	return s, nil
}

func (s *textSource) open() (in *bufio.Reader, done func(), err error) {
	whole, err := s.t.content.Reader()
	if err != nil {
		return nil, nil, err
	}
	return bufio.NewReaderSize(s.t.page.Reader(whole), looked), func() { whole.Close() }, nil
}

func (s *textSource) begin() (reading, error) {
	in, done, err := s.open()
	if err != nil {
		return nil, err
	}
	if s.bank {
		return &textReading{bank.NewReader(s.start, in), done}, nil
	}
	rows := &textReading{delimited.NewReader(in, s.separator), done}
	if s.hint {
		if _, err := rows.Read(); err != nil {
			done()
			return nil, err
		}
	}
	return rows, nil
}

func (*textSource) Close() error { return nil }

type textReading struct {
	bank.Rows
	done func()
}

func (r *textReading) Close() error {
	r.done()
	return nil
}

// bookSource holds the rows of one sheet, which take long to read from a workbook.
type bookSource struct {
	rows   pack.Spool
	row    []byte
	hidden int // rows that a filter hides
	merges []xlsx.Merge
	links  xlsx.Links
	filled int // rows that are not empty
}

// fill reads a sheet. room is how many bytes its rows may take: shared texts and empty cells make them
// larger than the file.
func (s *bookSource) fill(book *xlsx.Book, sheet xlsx.Sheet, o Options, room int64) error {
	rows, err := book.CommentedRows(sheet)
	if err != nil {
		return err
	}
	defer rows.Close()
	for n := 1; ; n++ {
		row, err := rows.Read()
		if errors.Is(err, io.EOF) {
			s.merges, s.links = rows.Merges, rows.Links
			slices.SortFunc(s.merges, func(a, b xlsx.Merge) int { return a.First - b.First })
			return nil
		}
		isSurplus := o.MaxRows > 0 && n > o.MaxRows+searched && row.Empty()
		if err == nil && !isSurplus {
			s.hidden = rows.Hidden
			err = s.add(row)
		}
		if err != nil {
			return err
		}
		if s.rows.Size() > room {
			return fault.New("file.unfolds", "most", pack.Bytes(o.MaxBytes))
		}
		if o.Progress != nil && n%1000 == 0 {
			o.Progress(n, 0)
		}
		if !row.Empty() { // formatted empty rows come before the merged cells
			s.filled++
		}
		if o.MaxRows > 0 && s.filled > o.MaxRows+searched { // the rest would be read for nothing
			return nil
		}
	}
}

// hasLooks is set in a stored cell's kind if its looks follow its text. Few cells have any.
const hasLooks = 0x80

func looks(c *cell.Cell) [4]*string { return [...]*string{&c.Shown, &c.Unit, &c.Comment, &c.Fill} }

// add keeps a row: its length, then its line and the cells, each by kind, marks, text and looks.
func (s *bookSource) add(row cell.Row) error {
	b := binary.AppendUvarint(s.row[:0], uint64(row[0].Line))
	for i := range row {
		c := &row[i]
		if len(c.Shown)+len(c.Unit)+len(c.Comment)+len(c.Fill) == 0 {
			b = appendSized(append(b, byte(c.Kind), byte(c.Marks)), c.Text)
			continue
		}
		b = appendSized(append(b, byte(c.Kind)|hasLooks, byte(c.Marks)), c.Text)
		for _, look := range looks(c) {
			b = appendSized(b, *look)
		}
	}
	s.row = b
	if err := binary.Write(&s.rows, binary.LittleEndian, uint32(len(b))); err != nil {
		return err
	}
	_, err := s.rows.Write(b)
	return err
}

func (s *bookSource) begin() (reading, error) { return &bookReading{s: s}, nil }

func (s *bookSource) Close() error { return s.rows.Close() }

type bookReading struct {
	s   *bookSource
	at  int64
	row cell.Row
}

func (r *bookReading) Close() error { return nil }

func (r *bookReading) Read() (cell.Row, error) {
	if r.at == r.s.rows.Size() {
		return nil, io.EOF
	}
	head, err := r.s.rows.Slice(r.at, r.at+4)
	if err != nil {
		return nil, err
	}
	begin := r.at + 4
	r.at = begin + int64(binary.LittleEndian.Uint32(head))
	b, err := r.s.rows.Slice(begin, r.at)
	if err != nil {
		return nil, err
	}
	line, n := binary.Uvarint(b)
	text := string(b[n:]) // one copy for all cells
	r.row = r.row[:0]
	for text != "" {
		kind := text[0]
		c := cell.Cell{Kind: cell.Kind(kind &^ hasLooks), Marks: cell.Marks(text[1]), Line: int(line), Col: len(r.row) + 1}
		if c.Text, text = cutSized(text[2:]); kind&hasLooks != 0 {
			for _, look := range looks(&c) {
				*look, text = cutSized(text)
			}
			r.s.links.Uncolour(&c)
		}
		r.row = append(r.row, c)
	}
	return r.row, nil
}

func appendSized(b []byte, text string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(text))), text...)
}

// cutSized takes a text that follows its length off the beginning.
func cutSized(s string) (text, rest string) {
	size, n := binary.Uvarint([]byte(s[:min(len(s), binary.MaxVarintLen64)]))
	return s[n : n+int(size)], s[n+int(size):]
}
