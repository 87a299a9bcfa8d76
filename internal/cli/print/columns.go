package print

import (
	"cmp"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Column is one column of a listing of R.
//
// A field of R declares a column with the tag col:"TITLE,OPTION,...". Its JSON name is the key and
// its value the cell, so one line serves tables, CSV and JSON. The options are:
//
//	right, wide, main, width=N, kind=KIND, after=KEY  set the fields of the same names
//	label=KIND  like kind, but English tables show the label too
//	yesno       a bool as Printer.YesNo prints it
//	omitzero    an empty cell for the zero value
//	format=F    a number in the format F of package fmt
//	join=SEP    the separator of a []string, by default a space
//
// A computed cell, or a field of a type from another package, is declared in Listing.Columns instead.
type Column[R any] struct {
	Key   string       // in CSV: English, snake_case, never changes
	Title string       // in tables
	Right bool         // aligned right, like numbers
	Wide  bool         // left out of tables, where it would push the others off the screen
	Main  bool         // never hidden to fit a terminal; implied for the first column, "amount" and "currency"
	Width int          // in terminal cells, for a table that is streamed
	Kind  explain.Kind // of the codes that tables translate; "" for other values
	After string       // key of the column that it follows; "" for the order of declaration
	Value func(R) string
}

type column = Column[any]

// Heading is the title in the chosen language, or else in English. listing tells columns with the
// same key apart.
func (c Column[R]) Heading(p *Printer, listing string) string {
	return p.columnHeading(listing, c.Key, c.Title)
}

func (p *Printer) columnHeading(listing, key, english string) string {
	if p.Lang() == explain.English || english == "" {
		return english
	}
	if title := explain.Column(p.Lang(), listing, key); title != key {
		return title
	}
	return english
}

// Cell is a row's value in a table: times in the merchant's zone, codes translated, and without
// control characters, which could break the table or steer the terminal.
func (c Column[R]) Cell(p *Printer, merchant string, row R) string {
	return p.tableCell(c.Key, c.Kind, merchant, c.Value(row))
}

func (p *Printer) tableCell(key string, kind explain.Kind, merchant, value string) string {
	switch {
	case kind != "":
		value = p.Label(kind, value)
	case strings.HasSuffix(key, "_at") || key == "since" || strings.HasSuffix(key, "_resets"):
		value = p.Time(merchant, value)
	}
	return problem.OneLine(value)
}

// columns returns the columns of the row's tags and then l.Columns, except where After moves one.
// It panics on an invalid declaration.
func (l listing) columns(p *Printer) []column {
	var declared, ordered []column
	for _, field := range reflect.VisibleFields(l.rowType) {
		if tag, ok := field.Tag.Lookup("col"); ok {
			declared = append(declared, taggedColumn(p, field, tag))
		}
	}
	declared = append(declared, l.Columns...)
	var addAfter func(key string)
	addAfter = func(key string) {
		for _, c := range declared {
			if c.After == key {
				ordered = append(ordered, c)
				addAfter(c.Key)
			}
		}
	}
	addAfter("")
	if len(ordered) != len(declared) {
		panic(fmt.Sprintf("print: a column of %v follows one that does not exist", l.rowType))
	}
	return ordered
}

func taggedColumn(p *Printer, field reflect.StructField, tag string) column {
	key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	options := strings.Split(tag, ",")
	c := column{Key: cmp.Or(key, field.Name), Title: options[0]}
	cell, omitZero := plainCell, false
	for _, option := range options[1:] {
		var err error
		switch name, arg, _ := strings.Cut(option, "="); name {
		case "right":
			c.Right = true
		case "wide":
			c.Wide = true
		case "main":
			c.Main = true
		case "width":
			c.Width, err = strconv.Atoi(arg)
		case "kind":
			c.Kind = explain.Kind(arg)
		case "after":
			c.After = arg
		case "label":
			cell = func(v reflect.Value) string { return p.TableLabel(explain.Kind(arg), v.String()) }
		case "yesno":
			cell = func(v reflect.Value) string { return p.YesNo(v.Bool()) }
		case "omitzero":
			omitZero = true
		case "format":
			cell = func(v reflect.Value) string { return fmt.Sprintf(arg, v) }
		case "join":
			cell = func(v reflect.Value) string { return strings.Join(v.Interface().([]string), arg) }
		default:
			err = strconv.ErrSyntax
		}
		if err != nil {
			panic(fmt.Sprintf("print: column %s has the invalid option %q", c.Key, option))
		}
	}
	c.Value = func(row any) string {
		if v := reflect.ValueOf(row).FieldByIndex(field.Index); !omitZero || !v.IsZero() {
			return cell(v)
		}
		return ""
	}
	return c
}

func plainCell(v reflect.Value) string {
	switch {
	case v.Kind() == reflect.String:
		return v.String()
	case v.Kind() != reflect.Slice:
		return fmt.Sprint(v)
	case v.Type().Elem().Kind() == reflect.Uint8: // raw JSON
		return string(v.Bytes())
	}
	return strings.Join(v.Interface().([]string), " ")
}
