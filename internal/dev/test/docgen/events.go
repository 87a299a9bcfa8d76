package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/domaindoc"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// example is a stored event, as the domain's tests keep one of each type.
type example struct {
	Type    string          `json:"type"`
	Version int             `json:"version"`
	Data    json.RawMessage `json:"data"`
	Meta    json.RawMessage `json:"meta"`
}

// readExamples reads every example in dir; none if there is no such folder.
func readExamples(dir string) (map[string]example, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	all := map[string]example{}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".json" {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, err
		}
		var e example
		if err := json.Unmarshal(text, &e); err != nil {
			return nil, fmt.Errorf("read example %s: %w", entry.Name(), err)
		}
		if e.Type == "" || e.Version == 0 || len(e.Data) == 0 {
			return nil, fmt.Errorf("read example %s: it needs type, version and data", entry.Name())
		}
		// Of several, the one with members that came later shows most.
		if key := keyOf(e.Type, e.Version); len(e.Data) > len(all[key].Data) {
			all[key] = e
		}
	}
	return all, nil
}

// filler is what the domain's tests store in a field for which they have no sample: "a " and its name.
var filler = regexp.MustCompile(`"a ([a-z_]+)"`)

// sampleNumbers are the values of the field "number", whose form depends on the event.
var sampleNumbers = map[string]string{
	domain.TypeName(domain.LostPayoutAssigned{}):         "P2V7K9M4X1QRT8WY6ZJ3N",
	domain.TypeName(domain.PaidElsewhereRecorded{}):      "E7Q3M8ZK2D5XW9HT4B6RC",
	domain.TypeName(domain.PaidElsewhereSourceChanged{}): "E7Q3M8ZK2D5XW9HT4B6RC",
	domain.TypeName(domain.PaidElsewhereWithdrawn{}):     "E7Q3M8ZK2D5XW9HT4B6RC",
}

// withoutFillers returns an example's data for readers, who could take a filler for a valid value.
func withoutFillers(e example) json.RawMessage {
	return filler.ReplaceAllFunc(e.Data, func(value []byte) []byte {
		field := string(filler.FindSubmatch(value)[1])
		if !bytes.Contains(e.Data, []byte(`"`+field+`":`)) {
			return value
		}
		if number, ok := sampleNumbers[e.Type]; ok && field == "number" {
			return []byte(strconv.Quote(number))
		}
		return []byte(`"…"`)
	})
}

func keyOf(typ string, version int) string { return typ + "/" + strconv.Itoa(version) }

func writeEvents(in *input, pages map[string][]byte) error {
	p := newPage("Events",
		"An event is an immutable fact, appended to one stream. Everything derived from events (balances, quota usage, records) can be deleted "+
			"and rebuilt.",
		"Streams: `merchant-<id>` holds everything needed to decide a merchant's commands; `platform` holds policies; `phone-<hash>` counts "+
			"messages to one phone; `live` records live providers; `unrouted` holds refusals for unknown merchants.",
		"The meaning of an event type never changes. Treat a new version as a new type. Fields may be added within a version, so consumers must "+
			"ignore unknown fields. Amounts are `{\"amount\":\"12.30\",\"currency\":\"CNY\"}`; times are RFC 3339 in UTC. In the examples, `…` stands for a value that is not shown.")
	p.metadata(in)
	p.heading(2, "Types")
	var rows [][]string
	for _, e := range in.Events {
		rows = append(rows, []string{link("", e.Name), strconv.Itoa(e.Version), first(prose(in.story(e)), e.Name)})
	}
	p.table([]string{"type", "version", "description"}, rows)
	for _, e := range in.Events {
		if err := p.event(in, e); err != nil {
			return err
		}
	}
	p.heading(2, "Shared objects")
	p.paragraph("Objects used in the fields of commands and events.")
	for _, name := range slices.Sorted(maps.Keys(in.Structs)) {
		if name == "Policy" {
			continue // it has a page
		}
		p.heading(3, name)
		p.paragraph("%s", prose(in.Structs[name].Doc))
		p.fieldTable(inJSON(in.Structs[name]))
	}
	pages["events.md"] = p.Bytes()
	return nil
}

// metadata tells what is stored beside an event's data.
func (p *page) metadata(in *input) {
	p.heading(2, "Metadata")
	p.paragraph("In addition to its data, every event has a stream, a revision in that stream (from 0), a position in the log, an ID, the time at which " +
		"it was stored (`recorded_at`), and this object:")
	p.fieldTable(in.Meta)
	p.paragraph("A command's ID is derived from its merchant and idempotency key. Its events have consecutive IDs based on it.")
}

func (p *page) event(in *input, e domaindoc.Type) error {
	p.heading(3, e.Name)
	p.paragraph("%s", prose(in.story(e)))
	switch commands := e.Commands; {
	case e.Name == domain.TypeName(domain.CommandRefused{}):
		p.paragraph("Version %d. Produced by any command except [RequestPayout](commands.md#requestpayout).", e.Version)
	case e.Name == domain.TypeName(domain.NothingChanged{}):
		p.paragraph("Version %d. Produced by any command that an API caller sends with an idempotency key. Responses do not list it.", e.Version)
	case len(commands) > 0:
		p.paragraph("Version %d. Produced by %s.", e.Version, links("commands.md", commands))
	}
	if len(e.Fields) == 0 {
		p.paragraph("This event has no fields.")
	}
	p.fieldTable(e)
	p.paragraph("[JSON Schema](%s)", schemaOf(e))
	ex, ok := in.examples[keyOf(e.Name, e.Version)]
	if !ok {
		return nil
	}
	ex.Data = withoutFillers(ex)
	decoded, err := domain.Decode(ex.Type, ex.Version, ex.Data)
	if err != nil {
		return fmt.Errorf("write event %s: its example: %w", e.Name, err)
	}
	var meta struct {
		Actor string `json:"actor"`
	}
	if len(ex.Meta) > 0 {
		if err := json.Unmarshal(ex.Meta, &meta); err != nil {
			return fmt.Errorf("write event %s: its example: %w", e.Name, err)
		}
	}
	var indented bytes.Buffer
	if err := json.Indent(&indented, ex.Data, "", "  "); err != nil {
		return fmt.Errorf("write event %s: its example: %w", e.Name, err)
	}
	p.paragraph("Example (“%s”):", explain.Step(explain.English, explain.FactsOf(decoded, domain.ParseActor(meta.Actor)), nil))
	p.paragraph("```json\n%s\n```", indented.String())
	return nil
}

// story is what an event means. One that only says which command it answers is told
// by that command as well.
func (in *input) story(e domaindoc.Type) string {
	text := e.Doc
	command, ok := find(in.Commands, e.Same)
	if !ok && len(e.Commands) == 1 && e.Same == "" {
		command, ok = find(in.Commands, e.Commands[0])
	}
	answer := "is the result of " + command.Name
	switch {
	case !ok:
	case strings.HasPrefix(text, "Results of the"):
		text = e.Name + " " + answer + ". " + command.Doc
	case strings.Contains(text, answer), e.Same != "":
		text += " " + command.Doc
	}
	return text
}

// first is the first sentence of a text that says more than which command an event
// answers.
func first(text, event string) string {
	sentence, rest, found := strings.Cut(text, ". ")
	switch {
	case found && strings.HasPrefix(sentence, event+" is the result of "):
		return first(rest, event)
	case found:
		return sentence + "."
	}
	return text
}

// inJSON: an amount has other members in JSON than in memory.
func inJSON(t domaindoc.Type) domaindoc.Type {
	if t.Name == "Money" {
		t.Fields = []domaindoc.Field{
			{Name: "amount", Stored: true, Type: "string", Doc: "decimal string with all decimal places of the currency: \"12.30\""},
			{Name: "currency", Stored: true, Type: "Currency", Doc: "ISO 4217"},
		}
	}
	return t
}
