package intake

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

var understoodColumns = []print.Column{
	{Key: "row", Title: "row", Right: true},
	{Key: "line", Title: "line", Right: true, Wide: true},
	{Key: "name", Title: "column"},
	{Key: "value", Title: "value"},
	{Key: "field", Title: "field"},
	{Key: "taken", Title: "parsed as"},
}

func previewCells(u importer.PreviewCell) []string {
	return []string{fmt.Sprint(u.Row), fmt.Sprint(u.Line), u.Column, u.Said, u.Field, u.Taken}
}

// preview lists the first rows as they were understood.
func preview(c *call.Call, in *importer.Table, zone *time.Location, currency domain.Currency) error {
	all, err := in.Preview(zone, currency)
	if err != nil {
		return err
	}
	if err := (print.Listing[importer.PreviewCell]{Name: "preview", Columns: understoodColumns, Cells: previewCells, Rows: print.Each(all)}).Show(&c.Printer); err != nil {
		return err
	}
	c.Note("%s", c.Words.Say("check.refused"))
	return nil
}

// previewBeside is preview for verbs whose output is something else: people see it, and
// scripts don't.
func previewBeside(c *call.Call, in *importer.Table, zone *time.Location) error {
	if c.Format != print.AsTable {
		return nil
	}
	beside := *c
	beside.Out = c.Err
	return preview(&beside, in, zone, "")
}
