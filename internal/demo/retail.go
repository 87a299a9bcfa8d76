package demo

import (
	"compress/gzip"
	"context"
	"encoding/csv"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/backfill"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/demo/dataset"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

// StoreRetailOrders stores the orders of the retail year with their items, each at its country's
// merchant. It skips a merchant that has them, so a second run brings back nothing that was erased.
func StoreRetailOrders(ctx context.Context, h datadir.Home, m *node.Node, in *backfill.Input) (err error) {
	numbers, items := map[string][]string{}, map[string]string{}
	const countryColumn = 3
	err = errors.Join(
		eachRetailRow("orders.csv.gz", func(row []string) { numbers[row[countryColumn]] = append(numbers[row[countryColumn]], row[0]) }),
		eachRetailRow("items.csv.gz", func(row []string) { items[row[0]] = row[1] }))
	if err != nil {
		return fmt.Errorf("read the demo's orders: %w", err)
	}
	table, err := h.OpenOrders(ctx, m.Store)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, table.Close()) }()
	for merchant, own := range numbers {
		stored, err := table.Order(ctx, merchant, own[0])
		if err == nil && stored == nil {
			var patches []orders.Patch
			if patches, err = retailPatches(ctx, m.Vault.At(merchant), in, own, items); err == nil {
				_, err = table.Merge(ctx, merchant, patches...)
			}
		}
		if err != nil {
			return fmt.Errorf("store the orders of %s: %w", merchant, err)
		}
	}
	return nil
}

func retailPatches(ctx context.Context, people vault.Scope, in *backfill.Input, numbers []string, items map[string]string) ([]orders.Patch, error) {
	patches := make([]orders.Patch, len(numbers))
	var accounts []string
	of := map[string][]*orders.Patch{}
	for i, no := range numbers {
		o := in.Orders[no]
		patches[i] = orders.Patch{Item: items[no], Facts: domain.OrderFacts{ID: no, PlacedAt: o.PlacedAt, Total: o.Total, Refunded: domain.Money{Currency: in.Currency}}}
		if o.Customer != "" && of[o.Customer] == nil {
			accounts = append(accounts, o.Customer)
		}
		of[o.Customer] = append(of[o.Customer], &patches[i])
	}
	customers, err := people.Issue(ctx, vault.Customer, person.Country(in.Zone), accounts...)
	for i, c := range customers {
		for _, p := range of[accounts[i]] {
			if p.Facts.Customer = c.Pseudonym; c.Erased != nil {
				p.Facts.Customer, p.Item = c.Erased.Pseudonym, ""
			}
		}
	}
	return patches, err
}

// eachRetailRow visits the rows of a built-in file, without its header.
func eachRetailRow(name string, visit func([]string)) error {
	f, err := dataset.Demo.Open("online-retail/" + name)
	if err != nil {
		return err
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		return err
	}
	rows, err := csv.NewReader(z).ReadAll()
	for i := 1; i < len(rows); i++ {
		visit(rows[i])
	}
	return err
}
