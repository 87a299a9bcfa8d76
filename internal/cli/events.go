package cli

import (
	"context"
	"encoding/json"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// event is a stored event as it is, without a word changed. The widths fit what backfills and
// people make; a wider value pushes its own line only.
type event struct {
	Position    int64           `json:"position" col:"position,right,width=9"`
	Stream      string          `json:"stream" col:"stream,width=28"`
	Revision    int64           `json:"revision" col:"revision,right,width=8"`
	Type        string          `json:"type" col:"type,width=20"`
	Version     int             `json:"version" col:"version,wide"`
	ID          string          `json:"id" col:"id,wide"`
	EffectiveAt string          `json:"effective_at" col:"effective,width=20,after=position"`
	RecordedAt  string          `json:"recorded_at" col:"recorded,width=20,after=effective_at"`
	Actor       string          `json:"actor" col:"by,wide"`
	Via         string          `json:"via,omitempty" col:"via,wide,after=meta"`
	Person      string          `json:"person,omitempty" col:"person,wide,after=via"`
	Credential  string          `json:"credential,omitempty" col:"credential,wide,after=person"`
	Data        json.RawMessage `json:"data" col:"data"`
	Meta        json.RawMessage `json:"meta" col:"meta,wide"`
}

func (a *app) eventsCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "events", Short: "Read the event log", RunE: call.NeedsVerb, Args: cobra.ArbitraryArgs}
	var after uint64
	var afterEvent string
	var limit int
	var kinds []string
	ls := &cobra.Command{
		Use: "ls", Short: "List stored events, oldest first", Args: cobra.NoArgs,
		Long: "List stored events, oldest first. The output is streamed, and unlimited unless you set --limit.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if limit < 0 {
				return problem.Usage("invalid --limit %d: must not be negative", limit)
			}
			return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
				return print.Listing[event]{
					Name: "events", Empty: a.Words.Say("events.none"),
					Rows: func(yield func(event, error) bool) {
						for e, err := range s.Feed(ctx, client.EventFilter{After: int64(after), AfterEvent: afterEvent, Types: kinds, Limit: limit}) {
							if !yield(eventOf(&e), err) {
								return
							}
						}
					},
				}.Show(&a.Printer)
			})
		},
	}
	ls.Flags().Uint64Var(&after, "after", 0, "only events after this `position`")
	ls.Flags().StringVar(&afterEvent, "after-event", "", "`id` of the event at --after, which verifies the position after a restore or a migration")
	ls.Flags().StringSliceVar(&kinds, "type", nil, "only events of this `type`, such as PayoutPaid")
	ls.Flags().IntVar(&limit, "limit", 0, "maximum number of `events`, 0 for all")
	cmd.AddCommand(ls, a.eventsTail())
	return cmd
}

func eventOf(e *types.Event) event {
	return event{
		Position: e.Position, Stream: e.Stream, Revision: e.Revision, Type: e.Type, Version: e.Version, ID: e.ID,
		EffectiveAt: print.MomentAt(e.EffectiveAt), RecordedAt: print.MomentAt(e.RecordedAt), Actor: e.Actor, Via: e.Via, Data: e.Data, Meta: e.Meta,
		Person: e.Person, Credential: e.Credential,
	}
}
