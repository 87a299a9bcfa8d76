package sheet

import (
	"errors"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/delimited"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// Mistake is a fault at a place of the file. In a workbook a line is a row of the sheet.
type Mistake struct {
	Line, Col int
	Column    string // heading of the cell's column, where it is one cell
	Err       error  // mostly a *fault.Fault, which can be said in each language
}

// Mistakes are why a file can't be read at all.
type Mistakes []Mistake

func (m Mistakes) Error() string {
	all := make([]string, len(m))
	for i, one := range m {
		all[i] = fmt.Sprintf("%d:%d: %v", one.Line, one.Col, one.Err)
	}
	return strings.Join(all, "\n")
}

// asMistakes gives a fault of the file its place.
func asMistakes(err error) error {
	var p *delimited.Problem
	var f *fault.Fault
	var m Mistakes
	switch {
	case errors.As(err, &m):
		return m
	case errors.As(err, &p):
		return Mistakes{{Line: p.Line, Col: p.Col, Err: p.Err}}
	case errors.As(err, &f):
		return Mistakes{{Line: 1, Col: 1, Err: f}}
	}
	return err
}
