package sheet

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

var (
	longRow  = fault.New("text.row", "cells", "16384", "most", "1 MiB").Error()
	longCell = fault.New("text.cell", "most", "100000").Error()
)

// hostile are files that are broken, or made to fill the memory of who reads them.
var hostile = []struct {
	name string
	file func(io.Writer)
	want string // a part of what is said of it
}{
	{"a line of commas", repeated("", ",", 20<<20), longRow},
	{"a line of empty quotes", repeated("order_no,total\n", `"",`, 20<<20), longRow},
	{"nothing but blanks", repeated("order_no,total\n", " ", 20<<20), longCell},
	{"a cell that never ends", repeated("order_no,total\n\"", "x\n", 20<<20), longCell},
	{"a bare cell that begins with a quotation", repeated("order_no,total\n\"", `x"y`, 20<<20), longCell},
	{"quotes in a quoted cell", repeated("order_no,total\n\"a,", `x"y`, 20<<20), fault.New("text.quote").Error()},
	{"long cells side by side", repeated("order_no,total\n", strings.Repeat("x", 90_000)+",", 20<<20), longRow},
	{"a workbook of one cell", bomb(`<row><c t="inlineStr"><is><t>`, "x", 200<<20, ""), pack.ErrPart.Error()},
	{"a workbook's row of one long text", bomb("<row>", `<c t="s"><v>0</v></c>`, 16_000*21, strings.Repeat("x", 90_000)), "1 MiB"},
	{"a workbook's text without end", bomb("<row>", " ", 100, strings.Repeat("x", 2<<20)), pack.ErrPart.Error()},
	{"a payment without end", repeated("<BkToCstmrStmt><Ntry><NtryDtls>", "<TxDtls/>", 100<<20), pack.ErrPart.Error()},
	{"a nest of elements", repeated("<BkToCstmrStmt>", "<a>", 100<<20), pack.ErrPart.Error()},
	{"a long line of MT940", repeated(":20:1\n:61:", "x", 20<<20), longCell},
}

// repeated writes a beginning, and then the same over and over.
func repeated(begin, again string, size int) func(io.Writer) {
	return func(w io.Writer) {
		_, _ = io.WriteString(w, begin) // to memory or a pipe of ours
		for many := strings.Repeat(again, 1+64<<10/len(again)); size > 0; size -= len(many) {
			_, _ = io.WriteString(w, many)
		}
	}
}

// bomb folds up a sheet that begins like this, and one shared text.
func bomb(begin, again string, size int, text string) func(io.Writer) {
	const relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	return func(w io.Writer) {
		z := zip.NewWriter(w)
		for name, write := range map[string]func(io.Writer){
			"[Content_Types].xml":        repeated("<Types/>", " ", 0),
			"xl/workbook.xml":            repeated(`<workbook xmlns:r="`+relations+`"><sheets><sheet name="a" r:id="r1"/></sheets></workbook>`, " ", 0),
			"xl/_rels/workbook.xml.rels": repeated(`<Relationships><Relationship Id="r1" Target="sheet.xml"/></Relationships>`, " ", 0),
			"xl/sharedStrings.xml":       repeated("<sst><si><t>"+text+"</t></si></sst>", " ", 0),
			"xl/sheet.xml":               repeated("<worksheet><sheetData>"+begin, again, size),
		} {
			part, err := z.Create(name)
			if err != nil {
				panic(err)
			}
			write(part)
		}
		if err := z.Close(); err != nil {
			panic(err)
		}
	}
}

// TestHostileFiles: each is refused with its reason, in little memory. A process
// of its own reads it, whose memory the system has counted.
func TestHostileFiles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	const chosen, mostMemory = "SHEET_HOSTILE", 160 << 10 // KiB
	if name := os.Getenv(chosen); name != "" {
		for _, h := range hostile {
			if h.name == name {
				fmt.Println(whyNot(t, h.file))
			}
		}
		return
	}
	for _, h := range hostile {
		t.Run(h.name, func(t *testing.T) {
			child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestHostileFiles$", "-test.timeout=5m")
			child.Env = append(os.Environ(), chosen+"="+h.name)
			out, err := child.CombinedOutput()
			if err != nil || !strings.Contains(string(out), h.want) {
				t.Fatalf("%v: it says %.400q, want %q", err, out, h.want)
			}
			if used := child.ProcessState.SysUsage().(*syscall.Rusage); used.Maxrss > mostMemory {
				t.Errorf("it took %d MiB", used.Maxrss>>10)
			}
		})
	}
}

// whyNot reads a file to its end, and says what is wrong with it.
func whyNot(t *testing.T, file func(io.Writer)) string {
	in, out := io.Pipe()
	go func() {
		file(out)
		out.Close()
	}()
	table, err := Open(in, Options{Fields: orderFields, Layouts: columns.BuiltIn()})
	defer func() {
		if err := table.Close(); err != nil {
			t.Error(err)
		}
	}()
	var faults Mistakes
	if err == nil {
		err = table.Survey()
	}
	if err == nil {
		err = table.Each(func(*Row) error { return nil }, func(m Mistake) { faults = append(faults, m) })
	}
	if err == nil && len(faults) > 0 {
		err = faults
	}
	if !errors.As(err, &faults) {
		t.Fatalf("%v is no mistake of the file", err)
	}
	return faults.Error()
}

// FuzzOpen: whatever a file is, it is read in the end or refused with a reason, and a row
// says the same when it is read once more.
func FuzzOpen(f *testing.F) {
	f.Add([]byte("order_no,total\n1,\"1,288.50\"\n合计,2\n"))
	f.Add([]byte("\xff\xfeo\x00r\x00d\x00e\x00r\x00_\x00n\x00o\x00\t\x00t\x00o\x00t\x00a\x00l\x00\n\x001\x00\t\x002\x00"))
	f.Add([]byte("\xb6\xa9\xb5\xa5\xb1\xe0\xba\xc5,\xb6\xa9\xb5\xa5\xbd\xf0\xb6\xee\n1,2\n"))
	f.Add([]byte(":20:1\n:60F:C261201EUR1,\n:61:2612011201D12,30NTRFP1//7\n:86:a\n"))
	f.Add([]byte(`<BkToCstmrStmt><Ntry><Amt Ccy="EUR">1.00</Amt><CdtDbtInd>DBIT</CdtDbtInd></Ntry></BkToCstmrStmt>`))
	var book bytes.Buffer
	bomb(`<row><c t="inlineStr"><is><t>order_no</t></is></c><c t="inlineStr"><is><t>total</t></is></c></row><row><c><v>1</v></c><c><v>2.5</v></c></row></sheetData></worksheet>`, " ", 0, "a")(&book)
	f.Add(book.Bytes())
	f.Fuzz(func(t *testing.T, file []byte) {
		read := func() (all []string) {
			table, err := Open(bytes.NewReader(file), Options{Fields: orderFields, Layouts: columns.BuiltIn()})
			defer func() {
				if err := table.Close(); err != nil {
					t.Error(err)
				}
			}()
			if err == nil {
				err = table.Survey()
			}
			if err != nil {
				return []string{err.Error()}
			}
			if err := table.Each(func(r *Row) error {
				a, wrong := r.Amount("total", "CNY", 2)
				at, _, bad := r.Time("placed_at", time.UTC)
				all = append(all, fmt.Sprint(r.Line, r.Text("order_no"), a, wrong, at, bad))
				return nil
			}, func(m Mistake) { all = append(all, m.Err.Error()) }); err != nil {
				t.Error(err)
			}
			return all
		}
		if first, second := read(), read(); strings.Join(first, "\n") != strings.Join(second, "\n") {
			t.Errorf("%q, and then %q", first, second)
		}
	})
}
