package xlsx

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// style is what a cell's style shows of it.
type style struct {
	format
	struck bool
	fill   string // see cell.Cell
	ink    string // the colour of its text; "" for black and grey
}

// flag is an element such as <strike/>, which is on unless its value says otherwise.
type flag struct {
	Value string `xml:"val,attr"`
}

func (f *flag) isOn() bool { return f != nil && f.Value != "0" && f.Value != "false" }

func isTrue(value string) bool { return value == "1" || value == "true" }

type color struct {
	RGB     string  `xml:"rgb,attr"`
	Theme   string  `xml:"theme,attr"`
	Indexed string  `xml:"indexed,attr"`
	Tint    float64 `xml:"tint,attr"`
}

// ink names a font's colour. It is empty for black and grey, of which pasted texts bring many shades.
func (c color) ink() string {
	const leastHue, firstAccent, lastAccent = 64, 4, 9
	rgb, _ := hex.DecodeString(c.RGB[max(0, len(c.RGB)-6):]) // what is no colour marks nothing
	theme, _ := strconv.Atoi(c.Theme)
	greys := []string{"", "0", "1", "8", "9", "22", "23", "55", "63", "64", "65", "72", "81", "32767"}
	switch {
	case len(rgb) == 3 && slices.Max(rgb)-slices.Min(rgb) >= leastHue:
		return fmt.Sprintf("text #%X", rgb)
	case theme >= firstAccent && theme <= lastAccent:
		return "text theme " + c.Theme
	case !slices.Contains(greys, c.Indexed):
		return "text palette " + c.Indexed
	}
	return ""
}

type fill struct {
	Pattern struct {
		Type  string `xml:"patternType,attr"`
		Color color  `xml:"fgColor"`
	} `xml:"patternFill"`
	Gradient *struct{} `xml:"gradientFill"`
}

// name is empty for no fill and for white, which look alike.
func (f fill) name() string {
	color, name := f.Pattern.Color, ""
	switch {
	case f.Gradient != nil:
		return "gradient"
	case f.Pattern.Type == "", f.Pattern.Type == "none":
		return ""
	case f.Pattern.Type != "solid":
		return "pattern"
	case color.RGB != "":
		name = "#" + strings.ToUpper(color.RGB[max(0, len(color.RGB)-6):])
	case color.Theme != "":
		name = "theme " + color.Theme
	case color.Indexed != "":
		name = "palette " + color.Indexed
	}
	switch name {
	case "", "#FFFFFF", "theme 0", "palette 1", "palette 9", "palette 65":
		if color.Tint >= 0 {
			return ""
		}
	}
	if color.Tint != 0 {
		name += " tint " + strconv.FormatFloat(color.Tint, 'f', 2, 64)
	}
	return name
}

// maxStyles limits the memory. It is four times what Excel opens.
const maxStyles = 1 << 18

func (b *Book) readStyles() error {
	var styles struct {
		Formats []struct {
			ID   int    `xml:"numFmtId,attr"`
			Code string `xml:"formatCode,attr"`
		} `xml:"numFmts>numFmt"`
		Fonts []struct {
			Strike *flag `xml:"strike"`
			Color  color `xml:"color"`
		} `xml:"fonts>font"`
		Fills []fill `xml:"fills>fill"`
		Cells []struct {
			Format int  `xml:"numFmtId,attr"`
			Font   uint `xml:"fontId,attr"`
			Fill   uint `xml:"fillId,attr"`
		} `xml:"cellXfs>xf"`
	}
	if _, err := b.decode(b.partOfType(b.related, "styles", "xl/styles.xml"), &styles); err != nil {
		return err
	}
	if len(styles.Cells) > maxStyles {
		return fmt.Errorf("the workbook has more than %d cell styles", maxStyles)
	}
	formats := map[int]format{}
	for _, f := range styles.Formats {
		formats[f.ID] = formatOf(f.Code)
	}
	for _, c := range styles.Cells {
		if _, ok := formats[c.Format]; !ok {
			formats[c.Format] = builtInFormat(c.Format)
		}
		s := style{format: formats[c.Format]}
		if c.Font < uint(len(styles.Fonts)) {
			s.struck, s.ink = styles.Fonts[c.Font].Strike.isOn(), styles.Fonts[c.Font].Color.ink()
		}
		if c.Fill < uint(len(styles.Fills)) {
			s.fill = styles.Fills[c.Fill].name()
		}
		b.styles = append(b.styles, s)
	}
	return nil
}

// style returns the style of a number. A cell without one has the first.
func (b *Book) style(number string) style {
	if n, _ := strconv.Atoi(number); n >= 0 && n < len(b.styles) {
		return b.styles[n]
	}
	return style{}
}
