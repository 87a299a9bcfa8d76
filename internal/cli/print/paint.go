package print

// Painter colours text, or leaves it alone.
type Painter bool

// Painter is for text on w: colours are for terminals, unless --color says
// otherwise. NO_COLOR (no-color.org) switches them off.
func (p *Printer) Painter(w any) Painter {
	switch p.Color {
	case "always":
		return true
	case "never":
		return false
	}
	return Painter(IsTerminal(w) && p.Env("NO_COLOR") == "" && p.Env("TERM") != "dumb")
}

func (p Painter) with(code, s string) string {
	if !p {
		return s
	}
	return "\x1b[" + code + "m" + s + "\x1b[0m"
}

// Bad is for what went wrong.
func (p Painter) Bad(s string) string { return p.with("31", s) }

// Good is for what went well.
func (p Painter) Good(s string) string { return p.with("32", s) }

// Quiet is for what is beside the point.
func (p Painter) Quiet(s string) string { return p.with("2", s) }

// Bold is for headings.
func (p Painter) Bold(s string) string { return p.with("1", s) }
