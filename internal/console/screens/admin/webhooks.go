package admin

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// webhooksHandler lists a merchant's webhook endpoints and adds one.
var webhooksHandler = shell.Handler{
	Of: &shell.WebhooksPage, Actions: []string{"add"},
	Get: func(v *shell.Visit) (any, error) { return showWebhooks(v, nil) },
	Post: func(v *shell.Visit) (any, error) {
		added, err := v.Merchant.AddWebhook(v.Context(), webhookTyped(v))
		view, failed := showWebhooks(v, &added) // no redirect: only this response has the secret
		return view, cmp.Or(webhookError(v, err), failed)
	},
}

// webhookHandler is one endpoint with its recent deliveries.
var webhookHandler = shell.Handler{
	Of: &shell.WebhookPage, Actions: []string{"test", "resume", "replay", "change", "rotate", "remove"},
	Get: func(v *shell.Visit) (any, error) { return showWebhook(v, &webhookView{}) },
	Post: func(v *shell.Visit) (any, error) {
		result := &webhookView{}
		to, err := actOnWebhook(v, v.PathValue("webhook"), result)
		if err == nil && to != "" {
			return v.GoTo(to)
		}
		view, failed := showWebhook(v, result)
		return view, cmp.Or(webhookError(v, err), failed)
	},
}

// commonEvents are the event types that the form offers. The API accepts all others.
var commonEvents = eventtypes.Of(
	domain.PayoutRequested{}, domain.PayoutRefused{}, domain.ApprovalRequested{}, domain.PayoutPaid{},
	domain.PayoutFailed{}, domain.PayoutCancelled{}, domain.PayoutExpired{}, domain.PayoutReturned{}, domain.ReturnReversed{},
	domain.PayoutRejected{}, domain.PayoutReplaced{}, domain.UnpaidClosed{}, domain.DeliveryChanged{}, domain.PayoutReminded{},
	domain.DisputeOpened{}, domain.DisputeJoined{}, domain.DisputeReplied{},
	domain.DisputeReminded{}, domain.DisputeResolved{}, domain.DisputeSettled{}, domain.WalletCredited{},
)

var webhookTones = map[string]string{"active": "good", "retrying": "wait", "gone": "bad", "stopped": "bad"}

type webhooksView struct {
	Form     *display.Form
	Webhooks []webhookRow
	Added    *types.Webhook
	Events   []eventChoice
	Manages  bool
}

type webhookRow struct {
	types.Webhook
	Href, Tone     string
	Created, Retry *shell.Moment
}

type eventChoice struct {
	Type, Label string
	Selected    bool
}

type webhookView struct {
	webhookRow
	Form       *display.Form
	Deliveries []deliveryRow
	Replays    []deliveryRow // one for each event that can be the start of a replay
	Events     []eventChoice
	Manages    bool
	NewSecret  string                 // after a rotation
	Tested     *types.WebhookDelivery // after a test
}

type deliveryRow struct {
	types.WebhookDelivery
	Time *shell.Moment
}

func newWebhookRow(v *shell.Visit, w types.Webhook) webhookRow {
	return webhookRow{Webhook: w, Href: shell.WebhooksPath + "/" + display.Escape(w.ID), Tone: webhookTones[w.State], Created: v.At(&w.CreatedAt), Retry: v.At(w.RetryAt)}
}

// eventChoices also lists selected types that are not common, so that saving the form keeps them.
func eventChoices(v *shell.Visit, selected []string) (choices []eventChoice) {
	for _, name := range commonEvents {
		choices = append(choices, eventChoice{name, v.Say("webhooks.event." + name), slices.Contains(selected, name)})
	}
	for _, name := range selected {
		if !slices.Contains(commonEvents, name) {
			choices = append(choices, eventChoice{name, name, true})
		}
	}
	return choices
}

func webhookTyped(v *shell.Visit) types.WebhookPut {
	return types.WebhookPut{Address: strings.TrimSpace(v.PostFormValue("address")), Types: v.PostForm["types"]}
}

// webhookError shows an address that the API rejects beside its field.
func webhookError(v *shell.Visit, err error) error {
	p, ok := errors.AsType[*types.Problem](err)
	switch {
	case ok && p.Code == "WEBHOOK_EXISTS":
		return v.WrongField("address", "webhooks.address.taken")
	case ok && p.Code == "WEBHOOKS_FULL":
		return v.Wrong("webhooks.full")
	case ok && v.PostForm.Has("address") && slices.ContainsFunc(p.Errors, func(m types.Mistake) bool { return strings.HasPrefix(m.Location, "body") }):
		return v.WrongField("address", "webhooks.address.wrong")
	}
	return err
}

func showWebhooks(v *shell.Visit, added *types.Webhook) (any, error) {
	all, err := v.Merchant.Webhooks(v.Context())
	if err != nil {
		return nil, err
	}
	view := &webhooksView{Form: v.NewForm(), Events: eventChoices(v, nil), Manages: v.Can("add-webhook")}
	if added != nil && added.Secret != "" {
		view.Added = added
	}
	for _, w := range all.Webhooks {
		view.Webhooks = append(view.Webhooks, newWebhookRow(v, w))
	}
	return view, nil
}

func showWebhook(v *shell.Visit, view *webhookView) (any, error) {
	w, err := v.Merchant.Webhook(v.Context(), v.PathValue("webhook"))
	if err != nil {
		return nil, err
	}
	recent, err := v.Merchant.WebhookDeliveries(v.Context(), w.ID)
	if err != nil {
		return nil, err
	}
	view.webhookRow, view.Form, view.Events, view.Manages = newWebhookRow(v, w), v.NewForm(), eventChoices(v, w.Types), v.Can("change-webhook")
	for _, d := range recent.Deliveries {
		row := deliveryRow{d, v.At(&d.At)}
		view.Deliveries = append(view.Deliveries, row)
		if d.Position > 0 && !slices.ContainsFunc(view.Replays, func(r deliveryRow) bool { return r.Event == d.Event }) {
			view.Replays = append(view.Replays, row)
		}
	}
	return view, nil
}

func changeWebhook(v *shell.Visit, id string) error {
	e, err := v.Edit()
	if err != nil {
		return err
	}
	put := webhookTyped(e.Form)
	meansAll := len(put.Types) == 0 || len(e.Current["types"]) == 0 // so ticks cannot be merged one by one
	if meansAll && e.Overtaken("types") {
		return shell.ErrStaleForm()
	}
	_, err = v.Merchant.ChangeWebhook(v.Context(), id, put)
	return err
}

// actOnWebhook returns the address to go on to, or "" if it has put a result into the view.
func actOnWebhook(v *shell.Visit, id string, result *webhookView) (to string, err error) {
	m, ctx := v.Merchant, v.Context()
	switch v.Action() {
	case "test":
		delivery, err := m.TestWebhook(ctx, id)
		if err == nil {
			result.Tested = &delivery
		}
		return "", err
	case "resume":
		_, err := m.ReplayWebhook(ctx, id, types.WebhookReplay{})
		return v.URL.Path, err
	case "change":
		return v.URL.Path, changeWebhook(v, id)
	}
	w, err := m.Webhook(ctx, id)
	if client.IsNotFound(err) && v.Action() == "remove" { // a repetition
		return shell.WebhooksPath, nil
	}
	if err != nil {
		return "", err
	}
	c := shell.Confirmation{Action: "webhook." + v.Action(), Facts: []display.KeyValue{{Key: v.Say("webhooks.address"), Value: w.Address}}, Danger: v.Action() != "replay"}
	if err := v.Confirm(c); err != nil {
		return "", err
	}
	switch v.Action() {
	case "rotate":
		w, err = m.RenewWebhook(ctx, id, v.Key(""))
		result.NewSecret = w.Secret
		return "", err
	case "remove":
		return shell.WebhooksPath, m.RemoveWebhook(ctx, id)
	}
	number, event, _ := strings.Cut(v.PostFormValue("from"), " ")
	position, err := strconv.ParseInt(number, 10, 64)
	if err != nil {
		return "", v.Wrong("problem.action")
	}
	_, err = m.ReplayWebhook(ctx, id, types.WebhookReplay{Position: &position, Event: event})
	return v.URL.Path, err
}
