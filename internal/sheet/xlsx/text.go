package xlsx

import (
	"encoding/xml"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf16"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/pack"
)

// readText joins the runs of a text, up to the end of its element.
func readText(d *pack.XML, element string) (cell.Cell, error) {
	c := cell.Cell{Kind: cell.Text}
	var text []byte
	inText, phonetic, struck := false, false, false
	for {
		token, err := d.Token()
		if err != nil {
			return c, err
		}
		switch token := token.(type) {
		case xml.StartElement:
			switch token.Name.Local {
			case "rPh": // how a word is pronounced, in Japanese
				phonetic = true
			case "strike":
				struck = (&flag{attribute(token, "val")}).isOn()
			case "t":
				inText = !phonetic
			}
		case xml.CharData:
			if inText {
				text = append(text, token...)
			}
			if inText && struck {
				c.Marks = cell.Struck
			}
		case xml.EndElement:
			switch token.Name.Local {
			case "rPh":
				phonetic = false
			case "r":
				struck = false
			case "t":
				inText = false
			case element:
				c.Text = unescaped(string(text))
				return c, nil
			}
		}
	}
}

// escapes are how a workbook writes characters that XML cannot hold (ECMA-376, ST_Xstring). Each is a unit of
// UTF-16, so an emoji takes two.
var escapes = regexp.MustCompile(`(_x[0-9A-Fa-f]{4}_)+`)

func unescaped(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escapes.ReplaceAllStringFunc(text, func(run string) string {
		var units []uint16
		for code := range strings.FieldsSeq(strings.ReplaceAll(run, "_", " ")) {
			n, _ := strconv.ParseUint(code[1:], 16, 16) // the pattern has checked it
			units = append(units, uint16(n))
		}
		return string(utf16.Decode(units))
	})
}
