package xlsx

import (
	"encoding/xml"
	"regexp"
	"strconv"
	"strings"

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

// escape is how a workbook writes a character that XML cannot hold (ECMA-376, ST_Xstring).
var escape = regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`)

func unescaped(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escape.ReplaceAllStringFunc(text, func(code string) string {
		n, _ := strconv.ParseUint(code[2:6], 16, 16) // the pattern has checked it
		return string(rune(n))
	})
}
