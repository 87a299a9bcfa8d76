package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) webhooksCommand() *cobra.Command {
	return call.Group("webhooks", "Manage webhook endpoints",
		a.webhooksAdd(), a.webhooksList(), a.webhooksTest(), a.webhooksDeliveries(), a.webhooksReplay(), a.webhooksRenew(), a.webhooksRemove())
}

// seeWebhooks is See, which would look for a merchant named call.AllMerchants.
func (a *app) seeWebhooks(ctx context.Context, look func(context.Context, *call.Session) error) error {
	if a.Merchant != call.AllMerchants {
		return a.See(ctx, look)
	}
	return a.Dial(ctx, call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
		s.ThisMerchant = s.Merchant(call.AllMerchants)
		return look(ctx, s)
	})
}

// webhookFacts is a webhook as scripts read it.
type webhookFacts struct {
	Merchant string   `json:"merchant" col:"merchant"`
	Webhook  string   `json:"webhook" col:"webhook"`
	Address  string   `json:"address" col:"address"`
	Types    []string `json:"types" col:"types,wide"` // none: all
	State    string   `json:"state" col:"state"`
	Why      string   `json:"why" col:"error"`
	RetryAt  string   `json:"retry_at" col:"next retry,wide"`
	Next     int64    `json:"next_revision" col:"next revision,right,wide"`
	Aside    int      `json:"aside" col:"aside,right,wide"`
	Secret   string   `json:"secret,omitempty"`
}

func factsOfWebhook(s *call.Session, w types.Webhook) webhookFacts {
	if w.Types == nil {
		w.Types = []string{}
	}
	return webhookFacts{s.ThisMerchant.ID(), w.ID, w.Address, w.Types, w.State, w.Why, s.Local(call.TimeOf(w.RetryAt)), w.Next, w.Aside, w.Secret}
}

func (a *app) webhooksAdd() *cobra.Command {
	var only []string
	cmd := &cobra.Command{
		Use: "add ADDRESS", Short: "Add a webhook endpoint for a merchant's events", Args: cobra.ExactArgs(1),
		Long: "Add a webhook endpoint that receives the merchant's new events as signed POST requests. The signing\n" +
			"secret is shown only once.",
	}
	cmd.Flags().StringSliceVar(&only, "types", nil, "comma-separated event `types` (default all)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.seeWebhooks(cmd.Context(), func(ctx context.Context, s *call.Session) error {
			w, err := s.ThisMerchant.AddWebhook(ctx, types.WebhookPut{Address: args[0], Types: only})
			if err != nil {
				return err
			}
			err = a.Facts(factsOfWebhook(s, w))
			a.Note("%s", a.Hint("webhooks test "+w.ID))
			return err
		})
	}
	return cmd
}

func (a *app) webhooksList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List webhook endpoints and their delivery status", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			var all []webhookFacts
			collect := func(ctx context.Context, s *call.Session) error {
				mine, err := s.ThisMerchant.Webhooks(ctx)
				for _, w := range mine.Webhooks {
					all = append(all, factsOfWebhook(s, w))
				}
				return err
			}
			show := func() error {
				return print.Listing[webhookFacts]{Name: "webhooks", Rows: print.Each(all)}.Show(&a.Printer)
			}
			if a.Merchant != call.AllMerchants {
				return a.SeeAll(cmd.Context(), collect, show)
			}
			if err := a.seeWebhooks(cmd.Context(), collect); err != nil {
				return err
			}
			return show()
		},
	}
}

// hooked calls do with the webhook that a verb names, or the only one that its merchant has.
func (a *app) hooked(cmd *cobra.Command, args []string, do func(ctx context.Context, s *call.Session, id string) error) error {
	return a.seeWebhooks(cmd.Context(), func(ctx context.Context, s *call.Session) error {
		if len(args) == 1 {
			return do(ctx, s, args[0])
		}
		all, err := s.ThisMerchant.Webhooks(ctx)
		switch {
		case err != nil:
			return err
		case len(all.Webhooks) == 0:
			return problem.NotFound("the merchant has no webhook endpoint", a.Hint("webhooks add"))
		case len(all.Webhooks) > 1:
			return problem.Usage("the merchant has several webhooks: give an ID from amends webhooks ls")
		}
		return do(ctx, s, all.Webhooks[0].ID)
	})
}

// deliveryFacts is one try to hand over an event, as scripts read it.
type deliveryFacts struct {
	At       string `json:"at" col:"at"`
	Type     string `json:"type" col:"type"`
	Event    string `json:"event" col:"event,wide"`
	Position int64  `json:"position" col:"position,right"`
	Revision int64  `json:"revision" col:"revision,right,wide"`
	Try      int    `json:"attempt" col:"attempt,right"`
	Millis   int64  `json:"milliseconds" col:"ms,right,wide"`
	Status   int    `json:"status" col:"status,right"` // 0: there was no answer
	Error    string `json:"error" col:"error"`
}

func factsOfDelivery(s *call.Session, d types.WebhookDelivery) deliveryFacts {
	return deliveryFacts{s.Local(d.At), d.Type, d.Event, d.Position, d.Revision, d.Try, d.Millis, d.Status, d.Error}
}

func (a *app) webhooksTest() *cobra.Command {
	return &cobra.Command{
		Use: "test [WEBHOOK]", Short: "Send a WebhookTested event and show the result", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.hooked(cmd, args, func(ctx context.Context, s *call.Session, id string) error {
				d, err := s.ThisMerchant.TestWebhook(ctx, id)
				if err != nil {
					return err
				}
				if err := a.Facts(factsOfDelivery(s, d)); err != nil || d.Error == "" {
					return err
				}
				return &problem.Problem{Exit: problem.ExitFault, Code: "NOT_TAKEN", Message: "webhook delivery failed: " + d.Error}
			})
		},
	}
}

func (a *app) webhooksDeliveries() *cobra.Command {
	return &cobra.Command{
		Use: "deliveries [WEBHOOK]", Short: "List a webhook's recent delivery attempts", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.hooked(cmd, args, func(ctx context.Context, s *call.Session, id string) error {
				made, err := s.ThisMerchant.WebhookDeliveries(ctx, id)
				if err != nil {
					return err
				}
				var all []deliveryFacts
				for _, d := range made.Deliveries {
					all = append(all, factsOfDelivery(s, d))
				}
				return print.Listing[deliveryFacts]{Name: "deliveries", Rows: print.Each(all)}.Show(&a.Printer)
			})
		},
	}
}

func (a *app) webhooksReplay() *cobra.Command {
	from, event := int64(-1), ""
	cmd := &cobra.Command{
		Use: "replay [WEBHOOK]", Short: "Retry a webhook now, or resend events from a position", Args: cobra.MaximumNArgs(1),
		Long: "Retry delivery to a webhook immediately, even if it has stopped. With --from, resend its events from\n" +
			"that log position (0 is the start), in order and with their original IDs.",
	}
	cmd.Flags().Int64Var(&from, "from", -1, "log `position` to resend from, as shown by webhooks deliveries or events ls")
	cmd.Flags().StringVar(&event, "event", "", "`id` of the event at that position; needed if the position is rejected after a log migration")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		var replay types.WebhookReplay
		if cmd.Flags().Changed("from") {
			if from < 0 {
				return problem.Usage("invalid --from %d: must not be negative", from)
			}
			replay.Position, replay.Event = &from, event
		}
		return a.hooked(cmd, args, func(ctx context.Context, s *call.Session, id string) error {
			w, err := s.ThisMerchant.ReplayWebhook(ctx, id, replay)
			if err != nil {
				return err
			}
			return a.Facts(factsOfWebhook(s, w))
		})
	}
	return cmd
}

func (a *app) webhooksRenew() *cobra.Command {
	return &cobra.Command{
		Use: "renew [WEBHOOK]", Short: "Rotate the signing secret; both secrets sign for 24 hours", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.hooked(cmd, args, func(ctx context.Context, s *call.Session, id string) error {
				w, err := s.ThisMerchant.RenewWebhook(ctx, id)
				if err != nil {
					return err
				}
				return a.Facts(factsOfWebhook(s, w))
			})
		},
	}
}

func (a *app) webhooksRemove() *cobra.Command {
	return &cobra.Command{
		Use: "rm WEBHOOK", Short: "Remove a webhook endpoint", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.hooked(cmd, args, func(ctx context.Context, s *call.Session, id string) error {
				return s.ThisMerchant.RemoveWebhook(ctx, id)
			})
		},
	}
}
