package feed

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/ledger"
)

// OfWebhook is the part of every route below a webhook.
type OfWebhook struct {
	route.OfMerchant
	Webhook string `path:"webhook" maxLength:"64" example:"wh_5c2v7k9mq3r6t8w4"`
}

// webhookRoutes are who is told what happens to a merchant.
func (s *Handlers) webhookRoutes() {
	const path = "/v1/merchants/{merchant}/webhooks"
	tags := []string{"webhooks"}
	errs := []int{http.StatusConflict, http.StatusNotImplemented}
	op := func(id, method, below, summary, description string) huma.Operation {
		return huma.Operation{OperationID: id, Method: method, Path: path + below, Summary: summary, Description: description, Tags: tags, Errors: errs}
	}
	add := op("add-webhook", http.MethodPost, "", "Create a webhook endpoint",
		"The endpoint receives new events as CloudEvents, signed according to Standard Webhooks. The signing secret is returned only in this response. "+
			"The endpoint is stopped when the caller's subject has no access left; replay-webhook resumes it.")
	add.DefaultStatus = http.StatusCreated
	addWebhookRoute(s, add, func(ctx context.Context, c *route.Call, in *route.BodyInput[types.WebhookPut]) (*route.Body[types.Webhook], error) {
		if err := s.mayManage(c, "", in.Body.Address); err != nil {
			return nil, err
		}
		w, secret, err := s.Webhooks.Add(ctx, c.Merchant, s.wanted(ctx, c, &in.Body))
		return route.OK(webhookOf(w, secret)), err
	})
	addWebhookRoute(s, op("list-webhooks", http.MethodGet, "", "List webhook endpoints, oldest first", ""), func(_ context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Webhooks], error) {
		body := types.Webhooks{Webhooks: []types.Webhook{}}
		for _, w := range s.Webhooks.List(c.Merchant) {
			body.Webhooks = append(body.Webhooks, webhookOf(w, ""))
		}
		return route.OK(body), nil
	})
	addWebhookRoute(s, op("get-webhook", http.MethodGet, "/{webhook}", "Retrieve a webhook endpoint", ""), func(_ context.Context, c *route.Call, in *OfWebhook) (*route.Body[types.Webhook], error) {
		w, err := s.Webhooks.Get(c.Merchant, in.Webhook)
		return route.OK(webhookOf(w, "")), err
	})
	addWebhookRoute(s, op("change-webhook", http.MethodPut, "/{webhook}", "Update a webhook endpoint's URL or event types", "Pending events are sent immediately."), func(ctx context.Context, c *route.Call, in *struct {
		OfWebhook
		Body types.WebhookPut
	},
	) (*route.Body[types.Webhook], error) {
		if err := s.mayManage(c, in.Webhook, in.Body.Address); err != nil {
			return nil, err
		}
		w, err := s.Webhooks.Change(ctx, c.Merchant, in.Webhook, s.wanted(ctx, c, &in.Body))
		return route.OK(webhookOf(w, "")), err
	})
	remove := op("remove-webhook", http.MethodDelete, "/{webhook}", "Delete a webhook endpoint", "")
	remove.DefaultStatus = http.StatusNoContent
	addWebhookRoute(s, remove, func(ctx context.Context, c *route.Call, in *OfWebhook) (*struct{}, error) {
		if err := s.mayManage(c, in.Webhook, ""); err != nil {
			return nil, err
		}
		w, err := s.Webhooks.Get(c.Merchant, in.Webhook)
		if err != nil {
			return nil, err
		}
		return nil, s.removeWebhook(ctx, c, w)
	})
	addWebhookRoute(s, op("renew-webhook", http.MethodPost, "/{webhook}:renew", "Rotate a webhook endpoint's signing secret", "The new secret is returned only in this response, and to a retry with the same Idempotency-Key, which changes nothing. Both secrets sign deliveries for 24 hours."),
		func(ctx context.Context, c *route.Call, in *struct {
			OfWebhook
			Key string `header:"Idempotency-Key" maxLength:"128" doc:"Makes a retry return the same secret"`
		},
		) (*route.Body[types.Webhook], error) {
			if err := s.mayManage(c, in.Webhook, ""); err != nil {
				return nil, err
			}
			w, secret, err := s.Webhooks.Renew(ctx, c.Merchant, in.Webhook, renewalKey(c, in.Key))
			return route.OK(webhookOf(w, secret)), err
		})
	addWebhookRoute(s, op("replay-webhook", http.MethodPost, "/{webhook}:replay", "Redeliver events to a webhook endpoint", "Resends events from a log position, in order and with their original IDs."),
		func(ctx context.Context, c *route.Call, in *struct {
			OfWebhook
			Body *types.WebhookReplay
		},
		) (*route.Body[types.Webhook], error) {
			var from *eventstore.Position
			if in.Body != nil && in.Body.Position != nil {
				position, err := s.FilterPosition(ctx, query.ResumerOf(c, "replay-webhook"), *in.Body.Position, in.Body.Event)
				if err != nil {
					return nil, err
				}
				from = &position
			}
			if err := s.mayManage(c, in.Webhook, ""); err != nil {
				return nil, err
			}
			if err := s.Webhooks.Adopt(ctx, c.Merchant, in.Webhook, remaining.Creator(c.Principal)); err != nil {
				return nil, err
			}
			w, err := s.Webhooks.Replay(ctx, c.Merchant, in.Webhook, from)
			return route.OK(webhookOf(w, "")), err
		})
	addWebhookRoute(s, op("test-webhook", http.MethodPost, "/{webhook}:test", "Send a WebhookTested event and return the result", ""),
		func(ctx context.Context, c *route.Call, in *OfWebhook) (*route.Body[types.WebhookDelivery], error) {
			state, err := s.Ledger.Recovery(ctx)
			if err != nil {
				return nil, err
			}
			if state.Active { // a test bypasses the queue, which waits by itself
				return nil, ledger.ErrRecovering
			}
			d, err := s.Webhooks.Test(ctx, c.Merchant, in.Webhook)
			return route.OK(deliveryOf(d)), err
		})
	addWebhookRoute(s, op("list-webhook-deliveries", http.MethodGet, "/{webhook}/deliveries", "List recent webhook deliveries, newest first", ""),
		func(ctx context.Context, c *route.Call, in *OfWebhook) (*route.Body[types.WebhookDeliveries], error) {
			body := types.WebhookDeliveries{Deliveries: []types.WebhookDelivery{}}
			all, err := s.Webhooks.Deliveries(ctx, c.Merchant, in.Webhook)
			for _, d := range all {
				body.Deliveries = append(body.Deliveries, deliveryOf(d))
			}
			return route.OK(body), err
		})
}

// renewalKey keeps another caller from reading a secret by guessing its key.
func renewalKey(c *route.Call, key string) string {
	if key == "" {
		return ""
	}
	return c.Principal.Actor().String() + "\x00" + key
}

func (s *Handlers) removeWebhook(ctx context.Context, c *route.Call, w webhooks.Webhook) error {
	if err := s.Webhooks.Remove(ctx, c.Merchant, w.ID); err != nil { // first, so that a failing log cannot keep data flowing
		return err
	}
	return s.recordWebhook(ctx, c, w.ID, w.Address, "")
}

// addWebhookRoute adds a route that needs the sender, and maps the sender's errors.
func addWebhookRoute[I, O any](s *Handlers, op huma.Operation, handle func(context.Context, *route.Call, *I) (*O, error)) {
	route.Add(s.router, op, func(ctx context.Context, c *route.Call, in *I) (*O, error) {
		if s.Webhooks == nil {
			return nil, route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "webhook delivery is not running on this server", "start amends serve; if it is already running, check its log")
		}
		out, err := handle(ctx, c, in)
		if errors.Is(err, webhooks.ErrInvalid) {
			return nil, route.BadRequest("body", err.Error())
		}
		return out, route.ProblemFor(err, webhookErrors)
	})
}

var webhookErrors = []route.ErrorResponse{
	route.On(webhooks.ErrUnknown, http.StatusNotFound, "NOT_FOUND", ""),
	route.On(webhooks.ErrTaken, http.StatusConflict, "WEBHOOK_EXISTS", "update the existing webhook or rotate its secret"),
	route.On(webhooks.ErrRenewedSince, http.StatusUnprocessableEntity, "IDEMPOTENCY_KEY_REUSED", "use the newer secret, or rotate with a new key"),
	route.On(webhooks.ErrFull, http.StatusConflict, "WEBHOOKS_FULL", "delete an unused webhook"),
}

// mayManage reserves the endpoint that receives claim links for the platform. An owner could stop
// the deliveries by removing or filtering it, by rotating its secret, or by replaying the whole log.
// id names an existing endpoint and address a requested URL; either may be "".
func (s *Handlers) mayManage(c *route.Call, id, address string) error {
	if c.Actor.Role == domain.RolePlatform {
		return nil
	}
	reserved := s.Webhooks.DeliversLinks(address)
	if id != "" {
		w, err := s.Webhooks.Get(c.Merchant, id)
		if err != nil {
			return err
		}
		reserved = reserved || s.Webhooks.DeliversLinks(w.Address)
	}
	if reserved {
		return route.NewProblem(http.StatusForbidden, string(domain.RuleRoleForbidden), "only the platform can manage the endpoint that receives claim links", "")
	}
	return nil
}

func (s *Handlers) wanted(ctx context.Context, c *route.Call, put *types.WebhookPut) webhooks.Wanted {
	return webhooks.Wanted{
		Address: put.Address, Types: put.Types, Creator: remaining.Creator(c.Principal),
		Record: func(id, from, to string) error { return s.recordWebhook(ctx, c, id, from, to) },
	}
}

func webhookOf(w webhooks.Webhook, secret string) types.Webhook {
	return types.Webhook{
		ID: w.ID, Address: w.Address, Types: w.Types, State: string(w.State), Why: w.Why, RetryAt: route.OptionalTime(w.RetryAt), Next: w.Next, Aside: w.Aside,
		CreatedAt: w.CreatedAt, Secret: secret,
	}
}

func deliveryOf(d webhooks.Delivery) types.WebhookDelivery {
	return types.WebhookDelivery{
		Event: d.Event, Type: d.Type, Position: int64(d.Position), Revision: d.Revision, At: d.At, Millis: d.Took.Milliseconds(), Try: d.Try, Status: d.Status, Error: d.Error,
	}
}

// recordWebhook stores a change of a webhook's URL. from is "" for a new webhook, and to for a removed one.
func (s *Handlers) recordWebhook(ctx context.Context, c *route.Call, id, from, to string) error {
	if from == to {
		return nil
	}
	if c.Merchant == "" { // no merchant's stream can record an endpoint for all of them
		change := domain.RecordAccess{Action: domain.AccessConnectionSaved, Interface: c.Interface, ID: "events/" + id + "@" + hostOf(cmp.Or(to, from))}
		if to == "" {
			change.Action = domain.AccessConnectionRemoved
		}
		return s.RecordDisclosure(ctx, c, change)
	}
	return s.RecordDisclosure(ctx, c, domain.RecordWebhook{Webhook: id, OldHost: hostOf(from), NewHost: hostOf(to)})
}

// hostOf returns the host of a URL that package webhooks has validated.
func hostOf(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Host
}
