package ops

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/projections"
)

// projectionRoutes are about the views themselves.
func (s *Handlers) projectionRoutes() {
	const path = "/v1/projections"
	route.Add(s.router, huma.Operation{
		OperationID: "list-projections", Method: http.MethodGet, Path: path,
		Summary: "List views with their position and lag", Tags: []string{"operations"},
	}, s.listProjections)
	route.Add(s.router, huma.Operation{
		OperationID: "rebuild-projection", Method: http.MethodPost, Path: path + "/{view}:rebuild", DefaultStatus: http.StatusAccepted,
		Summary: "Rebuild a view from the log without downtime", Tags: []string{"operations"},
		Description: "Returns a job to poll. The new rows are checked against an independent evaluator and then replace the old ones atomically. A failed rebuild changes nothing. " +
			"To rebuild several views in one pass through the log, separate their names with commas.",
	}, s.rebuildProjection)
	route.Add(s.router, huma.Operation{
		OperationID: "verify-projection", Method: http.MethodPost, Path: path + "/{view}:verify", DefaultStatus: http.StatusAccepted,
		Summary: "Verify a view against the log", Tags: []string{"operations"},
		Description: "Returns a job to poll. Compares every row with the log up to the view's position.",
	}, s.verifyProjection)
}

// OfProjection names a view.
type OfProjection struct {
	route.Keyed
	View string `path:"view" maxLength:"64" example:"records"`
}

func (s *Handlers) listProjections(ctx context.Context, _ *route.Call, _ *struct{}) (*route.Body[types.Projections], error) {
	look := s.Projections
	if look == nil {
		look = s.Runner.Status
	}
	all, err := look(ctx)
	if err != nil {
		return nil, err
	}
	body := types.Projections{Views: make([]types.View, len(all))}
	for i, v := range all {
		body.Views[i] = types.View{
			View: v.View, State: string(v.State), Engine: s.Views.Engine(), Position: int64(v.Position), Tail: int64(v.Tail), Lag: int64(v.Lag()),
			LagSeconds: v.Behind.Seconds(), Rate: v.Rate, Generation: v.Generation, Version: v.Version, Rebuilding: int64(v.Rebuilt), Why: v.Why,
		}
	}
	return route.OK(body), nil
}

// view finds a view by its name.
func (s *Handlers) view(name string) (*projections.View, error) {
	var known []string
	for _, v := range s.Runner.Views() {
		if v.Name == name {
			return v, nil
		}
		known = append(known, v.Name)
	}
	return nil, route.NotFound("view " + name + " not found; use one of: " + strings.Join(known, ", "))
}

// viewList finds the views of a comma-separated list, each once.
func (s *Handlers) viewList(list string) (views []*projections.View, _ error) {
	for name := range strings.SplitSeq(list, ",") {
		v, err := s.view(name)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(views, v) {
			views = append(views, v)
		}
	}
	return views, nil
}

// standsAt is where a view stands now.
func (s *Handlers) standsAt(ctx context.Context, v *projections.View) (out projections.Status) {
	all, err := s.Runner.Status(ctx)
	if i := slices.IndexFunc(all, func(s projections.Status) bool { return s.View == v.Name }); err == nil && i >= 0 {
		return all[i]
	}
	return out // it is only for who watches
}

func (s *Handlers) rebuildProjection(ctx context.Context, c *route.Call, in *OfProjection) (*route.Body[types.Job], error) {
	if _, err := s.viewList(in.View); err != nil {
		return nil, err
	}
	return s.start(ctx, c, in.Key, jobData{What: jobRebuild, View: in.View})
}

// rebuildViews is the work of a rebuild job.
func (s *Handlers) rebuildViews(ctx context.Context, list string, progress func(done, of int64)) (result types.Job, _ error) {
	views, err := s.viewList(list)
	if err != nil {
		return result, err
	}
	var names []string
	for _, v := range views {
		names = append(names, v.Name)
	}
	began, caps := time.Now(), s.Store.Caps()
	err = watched(func() error { return s.Runner.RebuildTogether(ctx, names...) }, func() {
		at := s.standsAt(ctx, views[len(views)-1]) // it finishes last
		progress(int64(caps.Between(0, at.Rebuilt)), int64(caps.Between(0, at.Tail)))
	})
	if err != nil {
		return result, err
	}
	took := time.Since(began)
	for _, v := range views {
		rebuilt, err := s.describeRebuilt(ctx, v, took)
		if err != nil {
			return result, err
		}
		result.RebuiltViews = append(result.RebuiltViews, rebuilt)
	}
	result.Rebuilt = &result.RebuiltViews[0]
	return result, nil
}

func (s *Handlers) describeRebuilt(ctx context.Context, v *projections.View, took time.Duration) (types.Rebuilt, error) {
	at := s.standsAt(ctx, v)
	out := types.Rebuilt{View: v.Name, Generation: at.Generation, Position: int64(at.Position), Seconds: took.Seconds()}
	out.Events = int64(s.Store.Caps().Between(0, at.Position))
	err := s.Views.Read(ctx, v.Name, func(r *projections.Reader) error {
		for _, t := range v.Tables {
			n, err := r.Count(t.Name)
			if err != nil {
				return err
			}
			out.Rows += n
		}
		return nil
	})
	return out, err
}

func (s *Handlers) verifyProjection(ctx context.Context, c *route.Call, in *OfProjection) (*route.Body[types.Job], error) {
	v, err := s.view(in.View)
	if err != nil {
		return nil, err
	}
	found, err := projections.Inspect(ctx, s.Views, []*projections.View{v}, 0)
	if err != nil {
		return nil, err
	}
	if is := found[0].State; is == projections.Unbuilt || is == projections.Outdated {
		p := route.NotFound("view " + v.Name + " is " + string(is))
		p.Hint = "amends projections rebuild " + v.Name
		if c.FromProgram() {
			p.Hint = "POST /v1/projections/" + v.Name + ":rebuild"
		}
		return nil, p
	}
	return s.start(ctx, c, in.Key, jobData{What: jobVerify, View: in.View})
}

// verifyView is the work of a verify job.
func (s *Handlers) verifyView(ctx context.Context, name string, progress func(done, of int64)) (*types.Verified, error) {
	v, err := s.view(name)
	if err != nil {
		return nil, err
	}
	var read projections.Progress
	var verdict projections.Verdict
	err = watched(func() (err error) {
		verdict, err = projections.VerifyWatched(ctx, s.Store, s.Views, v, &read)
		return err
	}, func() { progress(read.Done.Load(), read.Total.Load()) })
	if err != nil {
		return nil, err
	}
	return &types.Verified{
		View: v.Name, Good: verdict.Good(), Position: int64(verdict.Position), Rows: verdict.Rows,
		Replay: textsOf(verdict.Replay), Evaluator: textsOf(verdict.Evaluator),
	}, nil
}

func textsOf(all []projections.Difference) []string {
	out := make([]string, len(all))
	for i, d := range all {
		out[i] = d.String()
	}
	return out
}
