package uploads

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
)

// orderUploadHandler imports a marketplace's export of orders. There the platform also decides
// whether the owner may.
var orderUploadHandler = shell.Handler{
	Of: &shell.OrderUploadPage, Actions: []string{"preview", "import", "allow", "forbid"},
	Get: showOrderUpload,
	Post: func(v *shell.Visit) (any, error) {
		if action := v.Action(); action != "allow" && action != "forbid" {
			return showOrderUpload(v)
		}
		err := setOrderUploads(v)
		if err == nil {
			return v.GoTo(v.Address())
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
	Older   int // orders that would be skipped
	Heads   []string
	Preview [][]string

	Shop      string // that gets the orders, if there are several
	OtherShop string // see shopWithOrders

	Started  bool // the page shows the import's progress, and then its result
	Result   *importer.OrderResult
	Warnings []string
	Typed    bool              // the shop should type accounts in, because the file has none
	Failure  *shell.ProblemBox // after some orders were stored
}

// Stored counts the orders that were added or replaced.
func (o *orderUploadView) Stored() int { return o.Result.Rows - o.Result.Older }

func setOrderUploads(v *shell.Visit) error {
	allow := v.Action() == "allow"
	if allow {
		if err := v.Confirm(shell.Confirmation{Action: "order_uploads"}); err != nil {
			return err
		}
	}
	_, err := v.Merchant.SetOrderUploads(v.Context(), allow, v.Key(""))
	return err
}

func showOrderUpload(v *shell.Visit) (_ any, err error) {
	permission, err := v.Merchant.OrderUploads(v.Context())
	if err != nil {
		return nil, err
	}
	view := &orderUploadView{upload: newUpload(v), May: v.Can("put-orders"), Pay: v.Open(&shell.PayPage), OwnerMay: permission.Allowed, Decides: v.Can("set-order-uploads")}
	if v.RunsOwnShops() && !view.OwnerMay { // they upload as the administrator
		view.Decides = false
	}
	if !hasUpload(v) {
		return view, nil
	}
	if !view.May {
		return view, v.Wrong("order_upload.forbidden")
	}
	in, err := view.open(v, importer.OrderForm)
	defer func() { err = errors.Join(err, in.Close()) }()
	if err != nil {
		return view, err
	}
	orders, err := importer.ReadOrders(v.Context(), v.API, in, []string{v.Merchant.ID()})
	if err != nil {
		return view, view.explain(v, err)
	}
	view.Ready, view.Count, view.Notes = true, orders.Count, in.Notes()
	if in.TotalAfterRefunds() {
		view.Notes = append(view.Notes, v.Say("order_upload.after_refunds"))
	}
	if view.confirmed(v) {
		view.rememberMapping(v, url.Values{})
		return view.store(v, in, orders)
	}
	result, err := orders.Preview(v.Context(), v.Merchant, func(int) {})
	view.show(v, result.First)
	view.Warnings, view.Older = result.Warnings(in), result.Older
	view.Shop, view.OtherShop = parts.MerchantName(v, v.PinnedMerchant()), shopWithOrders(v, view.Preview)
	return view, err
}

// show lists orders, with a column for each field that has a value.
func (o *orderUploadView) show(v *shell.Visit, orders []types.OrderPreview) {
	o.Preview = make([][]string, len(orders))
	for _, f := range importer.OrderForm.Fields {
		if !slices.ContainsFunc(orders, func(order types.OrderPreview) bool { return previewText(v, &order, f.Name) != "" }) {
			continue
		}
		o.Heads = append(o.Heads, v.Say("upload.field."+f.Name))
		for i := range orders {
			o.Preview[i] = append(o.Preview[i], cmp.Or(previewText(v, &orders[i], f.Name), "–"))
		}
	}
}

func previewText(v *shell.Visit, o *types.OrderPreview, field string) string {
	total, _ := display.ShowMoney(o.Total) // it accepts Money
	texts := map[string]string{
		"order_no": o.OrderNo, "total": total, "customer": o.Customer, "payee": o.Payee, "state": parts.OrderState(v, o.State), "item": o.Item,
		"placed_at": cmp.Or(v.At(o.PlacedAt), &shell.Moment{}).Text, "completed_at": cmp.Or(v.At(o.CompletedAt), &shell.Moment{}).Text,
		"other_numbers": strings.Join(domain.Each(o.OtherNumbers), " "), "tracking_numbers": strings.Join(domain.Each(o.TrackingNumbers), " "),
	}
	if o.Refunded != nil {
		texts["refunded"], _ = display.ShowMoney(o.Refunded)
	}
	return texts[field]
}

// lacksAccounts reports whether the shop pays to accounts on orders that have none, and the person can change that.
func (o *orderUploadView) lacksAccounts(v *shell.Visit) bool {
	p, err := v.NextPolicy()
	return err == nil && p.PayeeSource == domain.PayeeSourceOrder && !o.Result.HasPayees && v.Open(&shell.LimitsPage)
}

// store imports the orders. If that takes several batches, the page is sent while it runs, so that
// the browser shows progress without a script and without asking another node.
func (o *orderUploadView) store(v *shell.Visit, in *importer.Table, orders *importer.Orders) (any, error) {
	var stream *pageStream
	result, err := orders.Store(v.Context(), v.Merchant, func(stored int) {
		if stream == nil {
			o.Started = true
			stream = startStream(v, o)
		}
		stream.progress(stored, o.Count)
	})
	switch {
	case err == nil:
		o.Started, o.Result, o.Warnings = true, &result, result.Warnings(in)
		o.Typed = o.lacksAccounts(v)
	case stream != nil:
		o.Failure = v.Problem(err)
		o.Failure.Notes = append(o.Failure.Notes, v.Say("order_upload.partial", "n", result.Rows))
	}
	if stream == nil {
		return o, err
	}
	stream.finish(o)
	return shell.Answered{}, nil
}

// Each shop has its own orders, so no rule notices an export that went into the wrong one. Two shops may
// also use the same numbers, so these are warnings. A shop that cannot be read gives none.

// shopWithOrders names another shop of the person that has an order of a preview, or returns "".
func shopWithOrders(v *shell.Visit, preview [][]string) string {
	for _, shop := range v.OtherShops() {
		for _, row := range preview {
			found, err := shop.Merchant.SearchOrders(v.Context(), row[0], client.Page{Limit: 1})
			same := func(o types.StoredOrder) bool { return o.OrderNo == row[0] && o.Merchant != "" }
			if err == nil && slices.ContainsFunc(found.Orders, same) {
				return shop.ShopName()
			}
		}
	}
	return ""
}

// progressList is where a streamed page is interrupted. The style sheet shows only its last child.
const progressList = `<div id="progress" role="status">`

// pageStream sends a page in pieces: its top, progress bars, and at the end the rest.
type pageStream struct {
	v *shell.Visit
}

// pageBuffer collects a rendered page.
type pageBuffer struct {
	http.ResponseWriter // for the headers
	body                bytes.Buffer
}

func (*pageBuffer) WriteHeader(int) {}

func (b *pageBuffer) Write(p []byte) (int, error) { return b.body.Write(p) }

// halves renders the page, and splits it behind progressList.
func halves(v *shell.Visit, view any) (top, rest string) {
	page, buffer := *v, &pageBuffer{ResponseWriter: v.Writer}
	page.Writer = buffer
	page.Show(http.StatusOK, v.Page.Name, view, nil)
	top, rest, _ = strings.Cut(buffer.body.String(), progressList)
	return top + progressList, rest
}

func startStream(v *shell.Visit, view any) *pageStream {
	s := &pageStream{v}
	top, _ := halves(v, view)
	v.Writer.Header().Set("X-Accel-Buffering", "no") // nginx would hold the page back until its end
	s.send(top)
	return s
}

func (s *pageStream) progress(done, of int) {
	text := template.HTMLEscapeString(s.v.Say("upload.progress", "n", done, "of", of))
	s.send(fmt.Sprintf(`<label class="card">%s<progress value="%d" max="%d"></progress></label>`, text, done, of))
}

func (s *pageStream) finish(view any) {
	_, rest := halves(s.v, view)
	s.send("<span></span>" + rest) // hides the last bar
}

// send ignores errors: a browser that is gone cancels the request, and that stops the work.
func (s *pageStream) send(html string) {
	_, _ = io.WriteString(parts.LongResponse(s.v), html)
	_ = http.NewResponseController(s.v.Writer).Flush()
}
