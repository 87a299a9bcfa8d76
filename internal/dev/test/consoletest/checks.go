package consoletest

import (
	"encoding/csv"
	"html"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Has fails unless a page shows all of some texts.
func (p Shown) Has(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(p.HTML, text) {
			t.Errorf("%s, %d: there is no %q in\n%s", p.At, p.Status, text, p.HTML)
		}
	}
}

// CsvTable is a CSV file, whose rows are by heading.
type CsvTable []map[string]string

// ReadCSV parses a downloaded table.
func ReadCSV(t *testing.T, file Shown) (rows CsvTable) {
	t.Helper()
	lines, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file.HTML, "\ufeff"))).ReadAll()
	if err != nil || len(lines) < 2 {
		t.Fatalf("%v: %.2000s", err, file.HTML)
	}
	for _, line := range lines[1:] {
		row := map[string]string{}
		for i, heading := range lines[0] {
			row[heading] = line[i]
		}
		rows = append(rows, row)
	}
	return rows
}

// NumberOf reads a count, or an amount in minor units. An empty cell is 0.
func NumberOf(t *testing.T, text string) int64 {
	t.Helper()
	n, err := strconv.ParseInt(strings.NewReplacer("¥", "", ",", "", ".", "", "−", "-").Replace(text), 10, 64)
	if err != nil && text != "" {
		t.Fatal(err)
	}
	return n
}

// MonthOf is the month of an instant in the merchant's zone.
func MonthOf(at time.Time) string { return at.In(time.FixedZone("", 8*3600)).Format("2006-01") }

// Message is a message as the catalogue has it. An unknown name panics: a test for the absence
// of such a message would always pass.
func Message(name string) string {
	text, ok := texts.In("en").Text(name)
	if !ok {
		panic("no message " + name)
	}
	return text
}

// English is a message as it appears in the HTML of an English page.
func English(name string, pairs ...any) string {
	Message(name)
	return html.EscapeString(display.Say(explain.English, name, pairs...))
}

// Heading is a message that pages capitalize.
func Heading(name string) string { return display.Capital(explain.English, English(name)) }

// Fragment is the longest piece of a message between its values.
func Fragment(name string) string {
	pieces := regexp.MustCompile(`\[[^]]*\]|\{[^}]*\}`).Split(Message(name), -1)
	return html.EscapeString(slices.MaxFunc(pieces, func(a, b string) int { return len(a) - len(b) }))
}

// What tests of translations compare with.
var (
	Chinese = []explain.Lang{explain.Simplified, explain.Traditional}
	// EnglishPhrase matches two lowercase words in a row, which no key, code or example has.
	EnglishPhrase = regexp.MustCompile(`\b[a-z]{2,} [a-z]{2,}\b`)
)

// ErrorsOn is the text of the error messages on a page.
func ErrorsOn(t *testing.T, page Shown) string {
	t.Helper()
	var b strings.Builder
	for n := range ReadDocument(t, page).Root.Descendants() {
		if class := strings.Fields(htmlform.Attribute(n, "class")); slices.Contains(class, "problem") || slices.Contains(class, "mistakes") || slices.Contains(class, "error") || slices.Contains(class, "no") {
			b.WriteString(TextOf(n))
		}
	}
	return b.String()
}

// Lacks fails if the page has one of the texts, or is an error.
func (p Shown) Lacks(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if p.Status != http.StatusOK || strings.Contains(p.HTML, text) {
			t.Errorf("%s, %d: want a page without %q:\n%s", p.At, p.Status, text, p.HTML)
		}
	}
}
