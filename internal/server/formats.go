package server

import (
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/parquet"
	"github.com/amends-ledger/amends/internal/report/export/xlsx"
)

// ExportFormats are those that exports can be written in, by name.
var ExportFormats = map[string]func(bom bool) export.Format{
	"csv":     export.CSVFormat,
	"jsonl":   func(bool) export.Format { return export.JSONLFormat() },
	"xlsx":    func(bool) export.Format { return xlsx.Format() },
	"parquet": func(bool) export.Format { return parquet.Format() },
}
