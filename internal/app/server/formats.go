package server

import (
	"github.com/amends-ledger/amends/export"
	"github.com/amends-ledger/amends/export/parquet"
	"github.com/amends-ledger/amends/export/xlsx"
)

// ExportFormats are those that exports can be written in, by name.
var ExportFormats = map[string]func(bom bool) export.Format{
	"csv":     export.CSVFormat,
	"jsonl":   func(bool) export.Format { return export.JSONLFormat() },
	"xlsx":    func(bool) export.Format { return xlsx.Format() },
	"parquet": func(bool) export.Format { return parquet.Format() },
}
