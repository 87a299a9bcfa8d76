package intake

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/importer"
)

// previewBeside lists the first rows as they were understood, for verbs whose output is something else:
// people see it, and scripts don't.
func previewBeside(c *call.Call, in *importer.Table, zone *time.Location) error {
	if c.Format != print.AsTable {
		return nil
	}
	beside := *c
	beside.Out = c.Err
	all, err := in.Preview(zone, "")
	if err != nil {
		return err
	}
	if err := (print.Listing[importer.PreviewCell]{
		Name: "preview", Rows: print.Each(all),
		Columns: []print.Column[importer.PreviewCell]{
			{Key: "row", Title: "row", Right: true, Value: func(u importer.PreviewCell) string { return fmt.Sprint(u.Row) }},
			{Key: "line", Title: "line", Right: true, Wide: true, Value: func(u importer.PreviewCell) string { return fmt.Sprint(u.Line) }},
			{Key: "name", Title: "column", Value: func(u importer.PreviewCell) string { return u.Column }},
			{Key: "value", Title: "value", Value: func(u importer.PreviewCell) string { return u.Said }},
			{Key: "field", Title: "field", Value: func(u importer.PreviewCell) string { return u.Field }},
			{Key: "taken", Title: "parsed as", Value: func(u importer.PreviewCell) string { return u.Taken }},
		},
	}).Show(&beside.Printer); err != nil {
		return err
	}
	printNotes(c, in.EncodingNotes())
	c.Note("%s", c.Words.Say("check.refused"))
	return nil
}
