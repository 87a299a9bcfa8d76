package client

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// What those who operate a server ask of it.

// Projections is where the views stand.
func (c *Client) Projections(ctx context.Context, opts ...Option) (types.Projections, error) {
	return ask[types.Projections](ctx, c, newCall("list projections", http.MethodGet, "/v1/projections", opts))
}

// RebuildProjection makes a view anew from the log, beside the one in use: see AwaitJob.
// Several views, separated by commas, are rebuilt in one pass.
func (c *Client) RebuildProjection(ctx context.Context, view string, opts ...Option) (types.Job, error) {
	return c.begin(ctx, "rebuild projection", "/v1/projections/", "the view", view, ":rebuild", opts)
}

// VerifyProjection compares a view with the log, row by row: see AwaitJob.
func (c *Client) VerifyProjection(ctx context.Context, view string, opts ...Option) (types.Job, error) {
	return c.begin(ctx, "verify projection", "/v1/projections/", "the view", view, ":verify", opts)
}

// TestRails tries the connections of real rails, of all ("") or of one: keys, clock, permissions
// and balance. Nothing is paid.
func (c *Client) TestRails(ctx context.Context, rail string, opts ...Option) (types.RailTrials, error) {
	out := newCall("test rails", http.MethodPost, "/v1/rails:test", opts)
	out.set("rail", rail)
	return ask[types.RailTrials](ctx, c, out)
}

// CancelAtRail asks a rail to take a payment back that its customer has not confirmed.
func (c *Client) CancelAtRail(ctx context.Context, payoutNo string, opts ...Option) error {
	return c.atRail(ctx, "cancel at rail", "/v1/rails/payments/", payoutNo, ":cancel", nil, opts)
}

// RailFaults is what the demo rail shall do with payments to come.
func (c *Client) RailFaults(ctx context.Context, opts ...Option) (types.RailFaults, error) {
	return ask[types.RailFaults](ctx, c, newCall("list rail faults", http.MethodGet, "/v1/rails/sandbox/faults", opts))
}

// OrderRailFault tells the demo rail what the next payments that fit shall meet.
func (c *Client) OrderRailFault(ctx context.Context, f types.RailFault, opts ...Option) (types.RailFault, error) {
	return ask[types.RailFault](ctx, c, newCall("inject rail fault", http.MethodPost, "/v1/rails/sandbox/faults", opts).json(f).atMostOnce())
}

// ClearRailFaults lets the demo rail forget what it was told, and ends every silence.
func (c *Client) ClearRailFaults(ctx context.Context, opts ...Option) error {
	_, err := c.send(ctx, newCall("clear rail faults", http.MethodDelete, "/v1/rails/sandbox/faults", opts), func(*answer) error { return nil })
	return err
}

// SettleAtRail lets the demo rail tell of a payment that it holds or is silent about.
func (c *Client) SettleAtRail(ctx context.Context, payoutNo string, paid bool, opts ...Option) error {
	return c.atRail(ctx, "settle at rail", "/v1/rails/sandbox/payments/", payoutNo, ":settle", types.RailSettled{Paid: paid}, opts)
}

func (c *Client) atRail(ctx context.Context, operation, path, payoutNo, verb string, body any, opts []Option) error {
	s, err := segment("the payout", payoutNo)
	out := newCall(operation, http.MethodPost, path+s+verb, opts)
	if body != nil {
		out.json(body)
	}
	if err != nil {
		out.err = err
	}
	_, err = c.send(ctx, out, func(*answer) error { return nil })
	return err
}

// Copy makes a copy of the ledger as of one moment, in the ledger's folder. It answers over the
// socket in that folder alone, and so does Backfill.
func (c *Client) Copy(ctx context.Context, what types.CopyRequest, opts ...Option) (types.Copy, error) {
	return ask[types.Copy](ctx, c, newCall("copy ledger", http.MethodPost, "/v1/copies", opts).json(what).atMostOnce())
}

// Backfill sends the payouts of a plan through the ledger: see AwaitJob.
func (c *Client) Backfill(ctx context.Context, plan types.Backfill, opts ...Option) (types.Job, error) {
	a, err := give[types.Job](ctx, c, newCall("backfill", http.MethodPost, "/v1/backfills", opts).json(plan))
	return a.Value, err
}

// begin asks for long work on something that is named.
func (c *Client) begin(ctx context.Context, operation, path, what, name, verb string, opts []Option) (types.Job, error) {
	s, err := segment(what, name)
	out := newCall(operation, http.MethodPost, path+s+verb, opts)
	out.err = err
	a, err := give[types.Job](ctx, c, out)
	return a.Value, err
}

// Job is how far long work is, and what it came to.
func (c *Client) Job(ctx context.Context, id string, opts ...Option) (types.Job, error) {
	s, err := segment("the job", id)
	out := newCall("get job", http.MethodGet, "/v1/jobs/"+s, opts)
	out.err = err
	return ask[types.Job](ctx, c, out)
}

// StopJob ends long work before it is done.
func (c *Client) StopJob(ctx context.Context, id string, opts ...Option) error {
	s, err := segment("the job", id)
	out := newCall("stop job", http.MethodDelete, "/v1/jobs/"+s, opts)
	out.err = err
	_, err = c.send(ctx, out, func(*answer) error { return nil })
	return err
}

// jobLook is how long AwaitJob waits between two looks at most.
const jobLook = 200 * time.Millisecond

// AwaitJob waits until long work is done, for as long as the context lets it, and calls told,
// if that is not nil, with where it stands. Its error is the *Problem of a job that failed.
func (c *Client) AwaitJob(ctx context.Context, j types.Job, told func(types.Job)) (types.Job, error) {
	for wait := jobLook / 32; ; wait = min(2*wait, jobLook) {
		if told != nil {
			told(j)
		}
		switch {
		case j.Problem != nil:
			return j, fmt.Errorf("%s: %w", j.What, j.Problem)
		case j.State != "running":
			return j, nil
		}
		err := c.sleep(ctx, wait)
		if err == nil {
			j, err = c.Job(ctx, j.ID)
		}
		if err != nil {
			return j, fmt.Errorf("await %s: %w", j.What, err)
		}
	}
}
