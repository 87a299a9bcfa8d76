package console

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
)

// webhooksHandler lists a merchant's webhook endpoints and adds one.
var webhooksHandler = handler{
	of: &webhooksPage, actions: []string{"add"},
	get: func(v *visit) (any, error) { return showWebhooks(v, nil) },
	post: func(v *visit) (any, error) {
		added, err := v.merchant.AddWebhook(v.Context(), webhookTyped(v))
		view, failed := showWebhooks(v, &added) // no redirect: only this response has the secret
		return view, cmp.Or(webhookError(v, err), failed)
	},
}

// webhookHandler is one endpoint with its recent deliveries.
var webhookHandler = handler{
	of: &webhookPage, actions: []string{"test", "resume", "replay", "change", "rotate", "remove"},
	get: func(v *visit) (any, error) { return showWebhook(v, &webhookView{}) },
	post: func(v *visit) (any, error) {
		result := &webhookView{}
		to, err := actOnWebhook(v, v.PathValue("webhook"), result)
		if err == nil && to != "" {
			return v.goTo(to)
		}
		view, failed := showWebhook(v, result)
		return view, cmp.Or(webhookError(v, err), failed)
	},
}

const webhooksPath = Root + "/webhooks"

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
	Form     *form
	Webhooks []webhookRow
	Added    *types.Webhook
	Events   []eventChoice
	Manages  bool
}

type webhookRow struct {
	types.Webhook
	Href, Tone     string
	Created, Retry *moment
}

type eventChoice struct {
	Type, Label string
	Selected    bool
}

type webhookView struct {
	webhookRow
	Form       *form
	Deliveries []deliveryRow
	Replays    []deliveryRow // one for each event that can be the start of a replay
	Events     []eventChoice
	Manages    bool
	NewSecret  string                 // after a rotation
	Tested     *types.WebhookDelivery // after a test
}

type deliveryRow struct {
	types.WebhookDelivery
	Time *moment
}

func newWebhookRow(v *visit, w types.Webhook) webhookRow {
	return webhookRow{Webhook: w, Href: webhooksPath + "/" + escape(w.ID), Tone: webhookTones[w.State], Created: v.at(&w.CreatedAt), Retry: v.at(w.RetryAt)}
}

// eventChoices also lists selected types that are not common, so that saving the form keeps them.
func eventChoices(v *visit, selected []string) (choices []eventChoice) {
	for _, name := range commonEvents {
		choices = append(choices, eventChoice{name, v.say("webhooks.event." + name), slices.Contains(selected, name)})
	}
	for _, name := range selected {
		if !slices.Contains(commonEvents, name) {
			choices = append(choices, eventChoice{name, name, true})
		}
	}
	return choices
}

func webhookTyped(v *visit) types.WebhookPut {
	return types.WebhookPut{Address: strings.TrimSpace(v.PostFormValue("address")), Types: v.PostForm["types"]}
}

// webhookError shows an address that the API rejects beside its field.
func webhookError(v *visit, err error) error {
	p, ok := errors.AsType[*types.Problem](err)
	switch {
	case ok && p.Code == "WEBHOOK_EXISTS":
		return v.wrongField("address", "webhooks.address.taken")
	case ok && p.Code == "WEBHOOKS_FULL":
		return v.wrong("webhooks.full")
	case ok && v.PostForm.Has("address") && slices.ContainsFunc(p.Errors, func(m types.Mistake) bool { return strings.HasPrefix(m.Location, "body") }):
		return v.wrongField("address", "webhooks.address.wrong")
	}
	return err
}

func showWebhooks(v *visit, added *types.Webhook) (any, error) {
	all, err := v.merchant.Webhooks(v.Context())
	if err != nil {
		return nil, err
	}
	view := &webhooksView{Form: v.newForm(), Events: eventChoices(v, nil), Manages: v.can("add-webhook")}
	if added != nil && added.Secret != "" {
		view.Added = added
	}
	for _, w := range all.Webhooks {
		view.Webhooks = append(view.Webhooks, newWebhookRow(v, w))
	}
	return view, nil
}

func showWebhook(v *visit, view *webhookView) (any, error) {
	w, err := v.merchant.Webhook(v.Context(), v.PathValue("webhook"))
	if err != nil {
		return nil, err
	}
	recent, err := v.merchant.WebhookDeliveries(v.Context(), w.ID)
	if err != nil {
		return nil, err
	}
	view.webhookRow, view.Form, view.Events, view.Manages = newWebhookRow(v, w), v.newForm(), eventChoices(v, w.Types), v.can("change-webhook")
	for _, d := range recent.Deliveries {
		row := deliveryRow{d, v.at(&d.At)}
		view.Deliveries = append(view.Deliveries, row)
		if d.Position > 0 && !slices.ContainsFunc(view.Replays, func(r deliveryRow) bool { return r.Event == d.Event }) {
			view.Replays = append(view.Replays, row)
		}
	}
	return view, nil
}

func changeWebhook(v *visit, id string) error {
	e, err := v.edit()
	if err != nil {
		return err
	}
	put := webhookTyped(e.form)
	meansAll := len(put.Types) == 0 || len(e.current["types"]) == 0 // so ticks cannot be merged one by one
	if meansAll && e.overtaken("types") {
		return errStaleForm()
	}
	_, err = v.merchant.ChangeWebhook(v.Context(), id, put)
	return err
}

// actOnWebhook returns the address to go on to, or "" if it has put a result into the view.
func actOnWebhook(v *visit, id string, result *webhookView) (to string, err error) {
	m, ctx := v.merchant, v.Context()
	switch v.action() {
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
	if client.IsNotFound(err) && v.action() == "remove" { // a repetition
		return webhooksPath, nil
	}
	if err != nil {
		return "", err
	}
	c := confirmation{Action: "webhook." + v.action(), Facts: []keyValue{{v.say("webhooks.address"), w.Address}}, Danger: v.action() != "replay"}
	if err := v.confirm(c); err != nil {
		return "", err
	}
	switch v.action() {
	case "rotate":
		w, err = m.RenewWebhook(ctx, id, v.key(""))
		result.NewSecret = w.Secret
		return "", err
	case "remove":
		return webhooksPath, m.RemoveWebhook(ctx, id)
	}
	number, event, _ := strings.Cut(v.PostFormValue("from"), " ")
	position, err := strconv.ParseInt(number, 10, 64)
	if err != nil {
		return "", v.wrong("problem.action")
	}
	_, err = m.ReplayWebhook(ctx, id, types.WebhookReplay{Position: &position, Event: event})
	return v.URL.Path, err
}
