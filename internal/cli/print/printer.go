// Package print writes what verbs have to say, for people and for scripts: tables, JSON and
// CSV, one thing with its members, problems, and how far something is; in the language, the
// colours and the width that fit who reads. It knows no verb.
package print

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strconv"

	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/mattn/go-isatty"

	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Printer is where the output of one command goes, and how it is to look.
type Printer struct {
	Out, Err io.Writer
	Env      func(string) string

	Format   string // AsTable and so on
	Color    string // auto, always or never
	Language string
	Words    *texts.Language
	// Zones are the clocks of merchants, once the ledger or server is open; nil is UTC.
	Zones *Zones
}

// Output formats.
const (
	AsTable = "table"
	AsJSON  = "json"
	AsJSONL = "jsonl"
	AsCSV   = "csv"
)

// Lang is the chosen language.
func (p *Printer) Lang() explain.Lang { return explain.Lang(p.Language) }

// Note says something to people beside the output, which may be a script's.
func (p *Printer) Note(format string, args ...any) { fmt.Fprintf(p.Err, format+"\n", args...) }

// Object writes one thing as JSON; in the other formats a verb shows it itself.
func (p *Printer) Object(v any) error {
	enc := json.NewEncoder(p.Out)
	enc.SetEscapeHTML(false)
	if p.Format == AsJSON {
		enc.SetIndent("", "  ")
	}
	return enc.Encode(v)
}

// IsTerminal tells whether a stream is a person's.
func IsTerminal(stream any) bool {
	if s, ok := stream.(interface{ IsTerminal() bool }); ok {
		return s.IsTerminal()
	}
	f, ok := stream.(*os.File)
	return ok && isatty.IsTerminal(f.Fd())
}

// LineWidth is how many cells a line of the output has; 0: as many as it wants.
func (p *Printer) LineWidth() int {
	if !IsTerminal(p.Out) {
		return 0
	}
	if n, err := strconv.Atoi(p.Env("COLUMNS")); err == nil && n > 0 {
		return n
	}
	if f, ok := p.Out.(*os.File); ok {
		return terminalWidth(f)
	}
	return 0
}

// Width is how many cells of a terminal a text takes.
func Width(s string) int { return text.StringWidth(s) }
