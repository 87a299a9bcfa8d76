package operate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

// ProjectionsCommand is about the views that listings read.
func (a *App) ProjectionsCommand() *cobra.Command {
	return call.Group("projections", "Inspect, verify and rebuild views (projections)", a.projectionsList(), a.projectionsRebuild(), a.projectionsVerify())
}

// viewFacts is where a view is, as scripts read it.
type viewFacts struct {
	View       string  `json:"view" col:"view"`
	State      string  `json:"state" col:"state"`
	Engine     string  `json:"engine" col:"engine"` // sqlite or postgres
	Position   uint64  `json:"position" col:"position,right"`
	Tail       uint64  `json:"tail" col:"log end,right"`            // of the log
	Lag        uint64  `json:"lag_events" col:"lag (events),right"` // how many events behind, at most
	LagSeconds float64 `json:"lag_seconds" col:"lag (seconds),right,format=%.1f"`
	Rate       float64 `json:"events_per_second" col:"events/s,right,format=%.0f"` // lately, where somebody is at work on it
	Generation int64   `json:"generation" col:"generation,right"`
	Version    int     `json:"version" col:"version,right,wide"`
	Rebuilding uint64  `json:"rebuilding_at" col:"rebuild position,right,wide"` // how far a rebuild beside it is
	Why        string  `json:"why" col:"error"`
}

func viewFactsOf(v types.View) viewFacts {
	return viewFacts{
		View: v.View, State: v.State, Engine: v.Engine, Position: uint64(v.Position), Tail: uint64(v.Tail), Lag: uint64(v.Lag),
		LagSeconds: v.LagSeconds, Rate: v.Rate, Generation: v.Generation, Version: v.Version, Rebuilding: uint64(v.Rebuilding), Why: v.Why,
	}
}

func (a *App) projectionsList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List views with their position and lag", Args: cobra.NoArgs,
		Long: "List views with their position, lag, recent throughput and state:\n\n" +
			"  live          following the log on a running server\n" +
			"  catching up   behind the log on a running server\n" +
			"  idle          no server is running; the next list command updates the view\n" +
			"  unbuilt       not built yet\n" +
			"  outdated      built by another release; it will be rebuilt\n" +
			"  stopped       cannot apply an event; the other views continue\n\n" +
			"This command does not update the views.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.DialViews(cmd.Context(), false, func(ctx context.Context, s *call.Session) error {
				all, err := s.Projections(ctx)
				if err != nil {
					return err
				}
				return print.Listing[viewFacts]{
					Name: "views",
					Rows: func(yield func(viewFacts, error) bool) {
						for _, v := range all.Views {
							if !yield(viewFactsOf(v), nil) {
								return
							}
						}
					},
				}.Show(&a.Printer)
			})
		},
	}
}

// viewsNamed are the views of a command line; none named is all.
func viewsNamed(names []string) ([]string, error) {
	var all, out []string
	for _, v := range node.Views() {
		all = append(all, v.Name)
	}
	if len(names) == 0 {
		return all, nil
	}
	for _, name := range names {
		if !slices.Contains(all, name) {
			return nil, problem.Usage("unknown view %q: use one of %s", name, strings.Join(all, ", "))
		}
		if !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out, nil
}

// jobs does long work on each view, one after the other, and shows how far it is.
func jobs(ctx context.Context, s *call.Session, views []string, begin func(ctx context.Context, view string, o ...client.Option) (types.Job, error), done func(types.Job)) error {
	for _, view := range views {
		j, err := begin(ctx, view)
		if err == nil {
			j, err = awaitJob(ctx, s, j, "events")
		}
		if err != nil {
			return err
		}
		done(j)
	}
	return nil
}

// rebuilt is what a rebuild came to, as scripts read it.
type rebuilt struct {
	View       string  `json:"view" col:"view"`
	Generation int64   `json:"generation" col:"generation,right"`
	Position   uint64  `json:"position" col:"position,right"`
	Rows       int64   `json:"rows" col:"rows,right"`
	Seconds    float64 `json:"seconds" col:"seconds,right,format=%.1f"`
	Rate       float64 `json:"events_per_second" col:"events/s,right,format=%.0f"` // of the log gone through
}

func (a *App) projectionsRebuild() *cobra.Command {
	return &cobra.Command{
		Use: "rebuild [VIEW…]", Short: "Rebuild views from the log without downtime",
		Long: "Rebuild the named views, or all views, from the log without downtime. New rows are built alongside\n" +
			"the current ones, checked against an independent evaluator, and swapped in atomically. A failed\n" +
			"rebuild changes nothing. Nothing is decided, sent or paid.",
		RunE: func(cmd *cobra.Command, args []string) error {
			chosen, err := viewsNamed(args)
			if err != nil {
				return err
			}
			return a.DialViews(cmd.Context(), true, func(ctx context.Context, s *call.Session) error { return rebuildViews(ctx, s, chosen) })
		},
	}
}

func rebuildViews(ctx context.Context, s *call.Session, views []string) error {
	var done []rebuilt
	collect := func(j types.Job) {
		for _, r := range j.RebuiltViews {
			done = append(done, rebuilt{r.View, r.Generation, uint64(r.Position), r.Rows, r.Seconds, float64(r.Events) / r.Seconds})
		}
	}
	err := jobs(ctx, s, []string{strings.Join(views, ",")}, s.RebuildProjection, collect)
	if err != nil {
		return err
	}
	return print.Listing[rebuilt]{Name: "rebuilt", Rows: print.Each(done)}.Show(&s.Call.Printer)
}

// verified is what a comparison came to, as scripts read it.
type verified struct {
	View      string   `json:"view" col:"view"`
	Good      bool     `json:"good"`
	Position  uint64   `json:"position" col:"position,right"`
	Rows      int      `json:"rows" col:"rows,right"`
	Replay    []string `json:"differs_from_replay" col:"differs from a replay,wide,join=; "`
	Evaluator []string `json:"differs_from_evaluator" col:"differs from the evaluator,wide,join=; "`
}

func (a *App) projectionsVerify() *cobra.Command {
	return &cobra.Command{
		Use: "verify [VIEW…]", Short: "Verify views against the log, row by row",
		Long: "Verify the named views, or all views, against a full replay of the log and an independent evaluator.\n" +
			"Each view is checked at its current position and is not updated first. Exit code 8 means that a view\n" +
			"differs; the error says where.",
		RunE: func(cmd *cobra.Command, args []string) error {
			chosen, err := viewsNamed(args)
			if err != nil {
				return err
			}
			return a.DialViews(cmd.Context(), false, func(ctx context.Context, s *call.Session) error { return verifyViews(ctx, s, chosen) })
		},
	}
}

func verifyViews(ctx context.Context, s *call.Session, views []string) error {
	a := s.Call
	var all []verified
	err := jobs(ctx, s, views, s.VerifyProjection, func(j types.Job) {
		v := j.Verified
		all = append(all, verified{v.View, v.Good, uint64(v.Position), v.Rows, v.Replay, v.Evaluator})
	})
	if err != nil {
		return err
	}
	err = print.Listing[verified]{
		Name: "verified", Rows: print.Each(all),
		Columns: []print.Column[verified]{
			{Key: "good", Title: "ok", After: "view", Value: func(f verified) string {
				if a.Format == print.AsTable {
					return map[bool]string{true: a.Painter(a.Out).Good("✓"), false: a.Painter(a.Out).Bad("✗")}[f.Good]
				}
				return fmt.Sprint(f.Good)
			}},
		},
	}.Show(&a.Printer)
	if err != nil {
		return err
	}
	return differing(all)
}

// differing is the problem of views that differ: each first place, once.
func differing(all []verified) error {
	var where, names []string
	for _, f := range all {
		if f.Good {
			continue
		}
		names = append(names, f.View)
		for _, side := range []struct {
			from   string
			places []string
		}{{"a replay of the log", f.Replay}, {"the independent evaluator", f.Evaluator}} {
			if len(side.places) > 0 {
				where = append(where, fmt.Sprintf("%s differs from %s: %s", f.View, side.from, side.places[0]))
			}
		}
	}
	if len(names) == 0 {
		return nil
	}
	return &problem.Problem{
		Exit: problem.ExitIntegrity, Code: "VIEWS_DIFFER", Message: strings.Join(where, "; "),
		Why: "the rows do not match the log: another program modified them, or the view has a bug",
		Try: "amends projections rebuild " + strings.Join(names, " "),
	}
}
