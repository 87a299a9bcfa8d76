package console

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// orderUploadPage imports a marketplace's export of orders. There the platform also decides
// whether the owner may.
var orderUploadPage = page{
	name: "order_upload", path: "/upload/orders", under: "orders", needs: []string{"get-order-uploads"},
	does:    map[string]string{"orders import": "/upload/orders"},
	actions: []string{"preview", "import", "allow", "forbid"},
	get:     showOrderUpload,
	post: func(v *visit) (any, error) {
		if action := v.action(); action != "allow" && action != "forbid" {
			return showOrderUpload(v)
		}
		err := v.setOrderUploads()
		if err == nil {
			return v.goTo(v.address())
		}
		view, failed := showOrderUpload(v)
		return view, cmp.Or(failed, err)
	},
}

type orderUploadView struct {
	upload
	May, OwnerMay bool
	Pay           bool // the person may
	Decides       bool // whether the owner may

	Count   int
	Heads   []string
	Preview [][]string

	Shop      string // that gets the orders, if there are several
	OtherShop string // see shopWithOrders

	Started  bool // the page shows the import's progress, and then its result
	Result   *importer.OrderResult
	Warnings []string
	Typed    bool        // the shop should type accounts in, because the file has none
	Failure  *problemBox // after some orders were stored
}

// Stored counts the orders that were added or replaced.
func (o *orderUploadView) Stored() int { return o.Result.Rows - o.Result.Older }

func (v *visit) setOrderUploads() error {
	allow := v.action() == "allow"
	if allow {
		if err := v.confirm(confirmation{Action: "order_uploads"}); err != nil {
			return err
		}
	}
	_, err := v.merchant.SetOrderUploads(v.Context(), allow, v.key(""))
	return err
}

func showOrderUpload(v *visit) (_ any, err error) {
	permission, err := v.merchant.OrderUploads(v.Context())
	if err != nil {
		return nil, err
	}
	view := &orderUploadView{upload: v.newUpload(), May: v.can("put-orders"), Pay: v.open(&payPage), OwnerMay: permission.Allowed, Decides: v.can("set-order-uploads")}
	if v.runsOwnShops() && !view.OwnerMay { // they upload as the administrator
		view.Decides = false
	}
	if !v.hasUpload() {
		return view, nil
	}
	if !view.May {
		return view, v.wrong("order_upload.forbidden")
	}
	in, err := view.open(v, importer.OrderForm)
	defer func() { err = errors.Join(err, in.Close()) }()
	if err != nil {
		return view, err
	}
	orders, err := importer.ReadOrders(v.Context(), v.api, in, []string{v.merchant.ID()})
	if err != nil {
		return view, view.explain(v, err)
	}
	view.Ready, view.Count, view.Notes = true, orders.Count, in.Notes()
	if in.TotalAfterRefunds() {
		view.Notes = append(view.Notes, v.say("order_upload.after_refunds"))
	}
	if err := view.preview(v, in, orders); err != nil {
		return view, err
	}
	if !view.confirmed(v) {
		view.Shop, view.OtherShop = v.merchantName(v.pinnedMerchant()), v.shopWithOrders(view.Preview)
		missing, err := orders.MissingFacts()
		view.Notes = append(view.Notes, missing...)
		return view, err
	}
	view.rememberMapping(v)
	return view.store(v, in, orders)
}

// preview shows the first orders as they would be stored, with a column for each field that has a value.
func (o *orderUploadView) preview(v *visit, in *importer.Table, orders *importer.Orders) error {
	rows, err := orders.Preview()
	o.Preview = make([][]string, len(rows))
	for _, f := range in.Form.Fields {
		ofField := func(c importer.PreviewCell) bool { return c.Field == f.Name }
		if f.Name == "currency" || !slices.ContainsFunc(slices.Concat(rows...), ofField) {
			continue
		}
		o.Heads = append(o.Heads, v.say("upload.field."+f.Name))
		for row, cells := range rows {
			text := "–"
			if i := slices.IndexFunc(cells, ofField); i >= 0 {
				text = v.previewText(f, cells[i].Taken)
			}
			o.Preview[row] = append(o.Preview[row], text)
		}
	}
	return err
}

func (v *visit) previewText(f columns.Field, parsed string) string {
	if at, err := time.Parse(time.RFC3339, parsed); err == nil && f.Kind == columns.Time {
		return v.at(&at).Text
	}
	if amount, currency, ok := strings.Cut(parsed, " "); ok && f.Kind == columns.Amount {
		parsed, _ = showMoney(types.Sum{Amount: amount, Currency: currency}) // it accepts a Sum
	}
	if f.Name == "state" {
		return v.orderState(parsed)
	}
	return parsed
}

// lacksAccounts reports whether the shop pays to accounts on orders that have none, and the person can change that.
func (o *orderUploadView) lacksAccounts(v *visit) bool {
	p, err := v.nextPolicy()
	hasAccounts := slices.Contains(o.Heads, v.say("upload.field.payee"))
	return err == nil && p.PayeeSource == domain.PayeeSourceOrder && !hasAccounts && v.open(&limitsPage)
}

// store imports the orders. If that takes several batches, the page is sent while it runs, so that
// the browser shows progress without a script and without asking another node.
func (o *orderUploadView) store(v *visit, in *importer.Table, orders *importer.Orders) (any, error) {
	var stream *pageStream
	result, err := orders.Store(v.Context(), v.merchant, func(stored int) {
		if stream == nil {
			o.Started = true
			stream = v.startStream(o)
		}
		stream.progress(stored, o.Count)
	})
	switch {
	case err == nil:
		o.Started, o.Result, o.Warnings = true, &result, result.Warnings(in)
		o.Typed = o.lacksAccounts(v)
	case stream != nil:
		o.Failure = v.problem(err)
		o.Failure.Notes = append(o.Failure.Notes, v.say("order_upload.partial", "n", result.Rows))
	}
	if stream == nil {
		return o, err
	}
	stream.finish(o)
	return answered{}, nil
}
