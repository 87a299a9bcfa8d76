package xlsx

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// written opens a workbook of hand-written parts. Its sheets are sheet1.xml, once for each name.
func written(ctx context.Context, t *testing.T, most int64, parts map[string]string, names ...string) (*Book, error) {
	t.Helper()
	sheets := ""
	for _, name := range names {
		sheets += `<sheet name="` + name + `" r:id="r1"/>`
	}
	parts["xl/workbook.xml"] = `<workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><sheets>` + sheets + `</sheets></workbook>`
	parts["xl/_rels/workbook.xml.rels"] = `<Relationships><Relationship Id="r1" Target="worksheets/sheet1.xml"/></Relationships>`
	return packed(ctx, t, most, parts)
}

// packed opens a workbook that has just these parts.
func packed(ctx context.Context, t *testing.T, most int64, parts map[string]string) (*Book, error) {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for name, text := range parts {
		w, err := z.Create(name)
		if err == nil {
			_, err = w.Write([]byte(text))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	b, err := Open(ctx, bytes.NewReader(out.Bytes()), int64(out.Len()), most)
	t.Cleanup(func() { b.Close() })
	return b, err
}

func TestLooks(t *testing.T) {
	t.Parallel()
	b, err := written(t.Context(), t, 1<<20, map[string]string{
		"xl/styles.xml": `<styleSheet><fonts><font/><font><strike/></font></fonts><fills><fill><patternFill patternType="none"/></fill>
			<fill><patternFill patternType="solid"><fgColor rgb="FFFFFF00"/></patternFill></fill>
			<fill><patternFill patternType="solid"><fgColor theme="0"/></patternFill></fill>
			<fill><patternFill patternType="solid"><fgColor theme="0" tint="-0.15"/></patternFill></fill></fills>
			<cellXfs><xf/><xf fillId="1"/><xf fillId="2" numFmtId="2"/><xf fillId="3"/><xf fontId="1"/></cellXfs></styleSheet>`,
		"xl/sharedStrings.xml": `<sst><si><r><rPr><strike/></rPr><t>10</t></r><r><t>8</t></r></si><si><t>T1_x000D__x005F_x000D_</t></si></sst>`,
		"xl/worksheets/sheet1.xml": `<worksheet><cols><col min="3" max="3" hidden="1"/></cols><sheetData>
			<row r="1"><c s="1"><v>1</v></c><c s="2"><f>99.9-95</f><v>4.9000000000000057</v></c><c s="2"><v>4.905</v></c></row>
			<row r="3" s="3" customFormat="1" hidden="1"><c s="4"><v>2</v></c></row>
			<row r="4"><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>
			<row r="5"><c t="inlineStr"><v>5</v><is><t>5</t></is></c><c><f>A1</f><v/></c></row>
			<row r="6"><c t="str"><f>""</f><v/></c></row></sheetData></worksheet>`,
		"xl/worksheets/_rels/sheet1.xml.rels": `<Relationships><Relationship Type="x/comments" Target="../comments1.xml"/>
			<Relationship Type="x/threadedComment" Target="/xl/threads.xml"/></Relationships>`,
		"xl/comments1.xml": `<comments><commentList><comment ref="A1"><text><r><t>mei: </t></r><r><t>wait</t></r></text></comment>
			<comment ref="B3"><text><t>[Threaded comment]</t></text></comment><comment ref="A2"><text><t>paid below</t></text></comment>
			<comment ref="A9"><text><t>last</t></text></comment></commentList></comments>`,
		"xl/threads.xml": `<ThreadedComments><threadedComment ref="B3"><text>pay?</text></threadedComment>
			<threadedComment ref="B3"><text>no</text></threadedComment></ThreadedComments>`,
	}, "one")
	if err != nil {
		t.Fatal(err)
	}
	const grey = "theme 0 tint -0.15"
	want := []cell.Row{
		{
			{Text: "1", Kind: cell.Number, Fill: "#FFFF00", Comment: "mei: wait", Line: 1, Col: 1},
			{Text: "4.90000000000001", Kind: cell.Number, Line: 1, Col: 2},
			{Text: "4.905", Shown: "4.91", Kind: cell.Number, Marks: cell.HiddenColumn, Line: 1, Col: 3},
		},
		{{Comment: "paid below", Line: 2, Col: 1}},
		{
			{Text: "2", Kind: cell.Number, Fill: grey, Marks: cell.Struck | cell.HiddenRow, Line: 3, Col: 1},
			{Comment: "pay?\nno", Fill: grey, Marks: cell.HiddenRow, Line: 3, Col: 2},
		},
		{{Text: "108", Kind: cell.Text, Marks: cell.Struck, Line: 4, Col: 1}, {Text: "T1\r_x000D_", Kind: cell.Text, Line: 4, Col: 2}},
		{{Text: "5", Kind: cell.Text, Line: 5, Col: 1}, {Marks: cell.Uncomputed, Line: 5, Col: 2}},
		{{Kind: cell.Text, Line: 6, Col: 1}},
		{{Comment: "last", Line: 9, Col: 1}},
	}
	all, _ := rows(t, b, 0)
	if diff := cmp.Diff(want, all); diff != "" {
		t.Error(diff)
	}
}

func TestFormats(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		code        string
		stored      float64
		shown, unit string
	}{
		{"General", 4.905, "", ""},
		{"0.00", 4.9, "", ""},
		{"0.00_);[Red]\\(0.00\\)", 99.9 - 95, "", ""},
		{"0", 4.5, "5", ""},
		{"0.00;0", -4.4, "-4", ""},
		{"#,##0.00", 1200, "", ""},
		{"0.0,", 120, "0.1", ""},
		{`0\.0,"万"`, 12000, "1.2", "万"},
		{`0"."0000`, 12000, "1.2000", ""},
		{`[>=10000]0!.0,"万";0.00"元"`, 12, "", "元"},
		{"0%", 0.05, "5", "%"},
		{`_ "¥"* #,##0.00_ ;_ "¥"* \-#,##0.00_ ;_ "¥"* "-"??_ ;_ @_ `, 5, "", "¥"},
		{"[$$-409]#,##0.00", 5, "", "$"},
		{`0.00" USD"`, 5, "", "USD"},
		{"[DBNum2][$-804]General", 5, "", ""},
		{"0.00E+00", 12345, "", ""},
	} {
		f := formatOf(c.code)
		if s := f.sectionFor(c.stored); f.date || s.shown(c.stored) != c.shown || s.unit != c.unit {
			t.Errorf("%v as %s: shown %q, unit %q, date %v", c.stored, c.code, s.shown(c.stored), s.unit, f.date)
		}
	}
	for _, code := range []string{`m"月"d"日"`, "[$-F800]dddd", "[h]:mm"} {
		if !formatOf(code).date {
			t.Errorf("%s is no date", code)
		}
	}
}

func TestLimitHoldsForAllSheets(t *testing.T) {
	t.Parallel()
	parts := map[string]string{"xl/worksheets/sheet1.xml": "<worksheet>" + strings.Repeat(" ", 4000) + "</worksheet>"}
	if _, err := written(t.Context(), t, 10_000, parts, "a", "b"); err != nil {
		t.Error(err)
	}
	if _, err := written(t.Context(), t, 10_000, parts, "a", "b", "c"); !errors.Is(err, fault.New("file.unfolds")) {
		t.Errorf("three sheets: %v", err)
	}
}

func TestReadingEndsWithItsContext(t *testing.T) {
	t.Parallel()
	ctx, leave := context.WithCancel(t.Context())
	b, err := written(ctx, t, 1<<20, map[string]string{"xl/worksheets/sheet1.xml": "<worksheet/>"}, "a\u009b2J\u202e&#13;")
	if err != nil || b.Sheets[0].Name != "a 2J  " {
		t.Fatalf("%q: %v", b.Sheets, err)
	}
	leave()
	r, err := b.Rows(b.Sheets[0])
	if err == nil {
		_, err = r.Read()
	}
	if !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
}
