package importer

import (
	"context"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
)

// CodePageOf returns the code page of a merchant's currency, or, if merchant is empty, the one that all
// merchants share. It returns "" if there is none, or if the caller may not know it.
func CodePageOf(ctx context.Context, api *client.Client, merchant string, options ...client.Option) (page string, _ error) {
	if merchant != "" {
		about, err := api.Merchant(merchant).Get(ctx)
		return codepage.Of(about.Profile.Currency), unlessUnknown(err)
	}
	for m, err := range api.Merchants(ctx, options...) {
		if err != nil {
			return "", unlessUnknown(err)
		}
		own := codepage.Of(m.Available.Currency)
		if own == "" || page != "" && own != page {
			return "", nil
		}
		page = own
	}
	return page, nil
}

func unlessUnknown(err error) error {
	if hasStatus(err, http.StatusForbidden, http.StatusNotFound) {
		return nil
	}
	return err
}

// EncodingNotes names the encoding that a text was read in, for a preview. A workbook has none.
func (in *Table) EncodingNotes() []string {
	if in.Table.Encoding == "" {
		return nil
	}
	return []string{in.Say("passed.encoding", "name", strings.ToUpper(in.Table.Encoding))}
}
