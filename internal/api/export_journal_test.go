package api_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// A merchant's journal has no other merchant's wallet.
func TestJournalExport(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	w, err := apitest.OpenWithClock(ctx, clocktest.Clock{}, 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	if err := w.Shop(ctx); err != nil {
		t.Fatal(err)
	}
	other := w.As(apitest.Platform).Merchant("m2")
	if _, err := other.Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Mode: "POP-SOP", WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "chief", Phone: "+8613700137000"},
	}); err != nil {
		t.Fatal(err)
	}
	credit, err := other.Credit(ctx, types.Movement{Money: apitest.CNY("7.00"), Reference: "other"})
	if err != nil {
		t.Fatal(err)
	}
	m := w.As(apitest.Owner).Merchant("m1")
	if _, err := m.WalletEntriesPage(ctx, client.EntryFilter{}, client.Page{}, client.MinPosition(credit.Position)); err != nil {
		t.Fatal(err)
	}
	e, err := m.CreateExport(ctx, types.ExportRequest{What: "journal", Format: "hledger"})
	if err == nil {
		e, err = m.AwaitExport(ctx, e.ID)
	}
	var file strings.Builder
	if err == nil {
		_, err = m.ExportFile(ctx, e, &file)
	}
	if err != nil || e.Manifest.Sum["CNY"] != "1000.00" || !strings.Contains(file.String(), "assets:wallet:m1  0 CNY = 1000.00 CNY") || strings.Contains(file.String(), "m2") {
		t.Errorf("%v\n%s", err, &file)
	}
	agent := w.As(apitest.Agent).Merchant("m1")
	_, journalErr := agent.CreateExport(ctx, types.ExportRequest{What: "journal"})
	_, balanceErr := agent.CreateExport(ctx, types.ExportRequest{What: "trial-balance"})
	_, fileErr := agent.ExportFile(ctx, e, &file) // the owner's
	for i, err := range []error{journalErr, balanceErr, fileErr} {
		if p, ok := errors.AsType[*types.Problem](err); !ok || p.Code != "ROLE_FORBIDDEN" {
			t.Errorf("an agent's request %d: %v", i, err)
		}
	}
	for _, q := range []types.ExportRequest{
		{What: "trial-balance", Format: "hledger"},
		{What: "journal", After: 1},
		{What: "journal", Kind: []string{"pay"}},
		{What: "journal", LocalFrom: "2026-03-02", Before: "2026-03-01"},
		{What: "journal", Chart: "books: mine"},
		{What: "wallet", Chart: "books: platform"},
	} {
		_, err := m.CreateExport(ctx, q)
		if p, ok := errors.AsType[*types.Problem](err); !ok || p.Status != http.StatusBadRequest {
			t.Errorf("%+v: %v", q, err)
		}
	}
}
