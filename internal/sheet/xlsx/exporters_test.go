package xlsx

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// exported returns the parts of a workbook with one row. settings follow its list of sheets.
func exported(settings, cells string) map[string]string {
	return map[string]string{
		"_rels/.rels": `<Relationships><Relationship Type="x/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		"xl/workbook.xml": `<workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
			<sheets><sheet name="a" r:id="r1"/></sheets>` + settings + `</workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Target="sheet.xml"/>
			<Relationship Type="x/styles" Target="styles.xml"/><Relationship Type="x/sharedStrings" Target="/xl/sharedStrings.xml"/></Relationships>`,
		"xl/styles.xml":        `<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf/><xf fontId="1"/></cellXfs></styleSheet>`,
		"xl/sharedStrings.xml": `<sst><si><t>T1</t></si></sst>`,
		"xl/sheet.xml":         `<worksheet><sheetData><row>` + cells + `</row></sheetData></worksheet>`,
	}
}

func onlyRow(t *testing.T, parts map[string]string) cell.Row {
	t.Helper()
	b, err := packed(t.Context(), t, 1<<20, parts)
	if err != nil {
		t.Fatal(err)
	}
	all, _ := rows(t, b, 0)
	if len(all) != 1 {
		t.Fatalf("rows: %+v", all)
	}
	return all[0]
}

func TestPartsWithOtherNames(t *testing.T) {
	t.Parallel()
	want := cell.Row{{Text: "T1", Kind: cell.Text, Marks: cell.Struck, Line: 1, Col: 1}}
	same, renamed := strings.NewReplacer(), strings.NewReplacer("workbook.xml", "book2.xml", "styles.xml", "looks.xml", "sharedStrings.xml", "texts.xml", "xl/", "x/")
	for name, c := range map[string]struct{ file, reference func(string) string }{
		"named by relationships":    {renamed.Replace, renamed.Replace},
		"in other letters":          {strings.ToUpper, same.Replace},
		"related to a missing part": {same.Replace, renamed.Replace},
	} {
		parts := map[string]string{}
		for part, text := range exported("", `<c t="s" s="1"><v>0</v></c>`) {
			parts[c.file(part)] = c.reference(text)
		}
		if diff := cmp.Diff(want, onlyRow(t, parts)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestSharedTextWithoutAValue(t *testing.T) {
	t.Parallel()
	row := onlyRow(t, exported("", `<c t="s"/><c t="s"><v/></c><c t="s"><v>0</v></c>`))
	if len(row) != 3 || !row[:2].Empty() || row[2].Text != "T1" {
		t.Errorf("%+v", row)
	}
}

func TestPlaceholderZero(t *testing.T) {
	t.Parallel()
	const onLoad = `<calcPr fullCalcOnLoad="1"/>`
	for _, c := range []struct {
		name, settings, cell, text string
		marks                      cell.Marks
	}{
		{"a placeholder", onLoad, `<c><f>C2</f><v>0</v></c>`, "0", cell.Uncomputed},
		{"a computed zero", `<calcPr calcId="1"/>`, `<c><f>C2</f><v>0</v></c>`, "0", 0},
		{"a result that the exporter gave", onLoad, `<c><f>C2</f><v>80</v></c>`, "80", 0},
		{"a typed zero", onLoad, `<c><v>0</v></c>`, "0", 0},
		{"the first shared text", onLoad, `<c t="s"><f>C2</f><v>0</v></c>`, "T1", 0},
	} {
		if got := onlyRow(t, exported(c.settings, c.cell))[0]; got.Text != c.text || got.Marks != c.marks {
			t.Errorf("%s: %+v", c.name, got)
		}
	}
}

func TestEscapes(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a_xD83D__xDE00_b": "a😀b", "_x000D__xd83d__xde00__x000A_": "\r😀\n", "_xD83D_ _xDE00_": "\ufffd \ufffd", "_x005F_x000D_": "_x000D_",
	} {
		if got := unescaped(text); got != want {
			t.Errorf("%s is %q, want %q", text, got, want)
		}
	}
}

func TestRangesOfLinksAreLimited(t *testing.T) {
	t.Parallel()
	var l Links
	l.add("B1:A9000000000000000000")
	l.add("A1:XFD1048576")
	if len(l.cells) != maxLinks {
		t.Errorf("%d cells", len(l.cells))
	}
}
