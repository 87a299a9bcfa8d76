package report

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/orders/article"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/records"
)

func TestGoodsOfMerchantsAndErasures(t *testing.T) {
	onBothEngines(t, func(t *testing.T, r *rig) {
		shared, own := order("1", "Teapot; Tray", 100, time.Time{}), order("1", "Tin", 200, time.Unix(1e9, 0))
		shared.TrackingNumbers, own.TrackingNumbers = &[]string{"SF1", "SF2"}, &[]string{"YT1"}
		own.Facts.Customer = "cu-other"
		r.put(t, "", shared)
		r.put(t, "b", own, orders.Patch{Facts: order("2", "", 100, time.Time{}).Facts, TrackingNumbers: &[]string{"YT2"}})
		check(t, r.Vault.At("erased").Erase(t.Context(), time.Unix(1, 0), "cu-1"))
		tray := int64(article.Tag("1", "Tray"))
		got, err := r.Goods(t.Context(), []records.Record{
			{Merchant: "a", OrderNo: "1", Customer: "cu-1"},
			{Merchant: "a", OrderNo: "1", Customer: "cu-1", Article: tray},
			{Merchant: "b", OrderNo: "1", Customer: "cu-other"},
			{Merchant: "b", OrderNo: "2", Customer: "cu-2"},
			{Merchant: "a", OrderNo: "2", Customer: "cu-2"},
			{Merchant: "erased", OrderNo: "1", Customer: "cu-1", Article: tray},
		})
		check(t, err)
		want := []export.Goods{
			{Item: "Teapot; Tray", Articles: []string{"Teapot", "Tray"}, TrackingNumbers: []string{"SF1", "SF2"}},
			{Item: "Teapot; Tray", Article: "Tray", Articles: []string{"Tray"}, TrackingNumbers: []string{"SF1", "SF2"}},
			{Item: "Tin", Articles: []string{"Tin"}, TrackingNumbers: []string{"YT1"}},
			{TrackingNumbers: []string{"YT2"}},
			{},
			{},
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Error(diff)
		}
	})
}
