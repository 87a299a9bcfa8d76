package xlsx

import (
	"fmt"
	"strconv"
	"strings"
)

// style is what a cell's style shows of it.
type style struct {
	format
	struck bool
	fill   string // see cell.Cell
}

// flag is an element such as <strike/>, which is on unless its value says otherwise.
type flag struct {
	Value string `xml:"val,attr"`
}

func (f *flag) isOn() bool { return f != nil && f.Value != "0" && f.Value != "false" }

func isTrue(value string) bool { return value == "1" || value == "true" }

type fill struct {
	Pattern struct {
		Type  string `xml:"patternType,attr"`
		Color struct {
			RGB     string  `xml:"rgb,attr"`
			Theme   string  `xml:"theme,attr"`
			Indexed string  `xml:"indexed,attr"`
			Tint    float64 `xml:"tint,attr"`
		} `xml:"fgColor"`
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
		} `xml:"fonts>font"`
		Fills []fill `xml:"fills>fill"`
		Cells []struct {
			Format int  `xml:"numFmtId,attr"`
			Font   uint `xml:"fontId,attr"`
			Fill   uint `xml:"fillId,attr"`
		} `xml:"cellXfs>xf"`
	}
	if _, err := b.decode("xl/styles.xml", &styles); err != nil {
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
		s.struck = c.Font < uint(len(styles.Fonts)) && styles.Fonts[c.Font].Strike.isOn()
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
