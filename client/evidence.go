package client

import (
	"context"
	"net/http"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
)

// Evidence is one file that proves what the ledger has of a payout; amends verify checks it.
// whole asks for all of the merchant's events before it, other customers' included, so that every
// figure follows from them. Attachments are only listed, unless WithAttachments is given.
func (m Merchant) Evidence(ctx context.Context, payoutNo string, whole bool, opts ...Option) ([]byte, error) {
	return m.evidence(ctx, m.payout("get evidence", http.MethodGet, payoutNo, opts, fixed("/evidence")), whole)
}

// WithAttachments makes Evidence include the attachments that the caller may read. The ledger
// records that they were disclosed.
func WithAttachments() Option { return func(c *call) { c.set("attachments", "true") } }

// maxEvidence is the size of the largest evidence file with its signature.
const maxEvidence = 65 << 20

// RevealEvidence is Evidence with the customer's personal values and the attachments. It is an
// auditor's: who asked and why is recorded before.
func (m Merchant) RevealEvidence(ctx context.Context, payoutNo, why string, whole bool, opts ...Option) ([]byte, error) {
	c := m.payout("reveal evidence", http.MethodPost, payoutNo, opts, fixed("/evidence"), fixed(":reveal"))
	return m.evidence(ctx, c.json(types.Reason{Why: why}).asCommand(), whole)
}

func (m Merchant) evidence(ctx context.Context, c *call, whole bool) ([]byte, error) {
	if whole {
		c.set("whole", "true")
	}
	c.maxAnswer = maxEvidence
	a, err := m.c.send(ctx, c, func(*answer) error { return nil })
	if err != nil {
		return nil, err
	}
	return a.body, nil
}

// Consistency proves that the ledger goes on from a checkpoint of so many events.
func (c *Client) Consistency(ctx context.Context, old int64, opts ...Option) (types.Consistency, error) {
	call := newCall("prove consistency", http.MethodGet, "/v1/audit/consistency", opts)
	call.query.Set("old", strconv.FormatInt(old, 10))
	return ask[types.Consistency](ctx, c, call)
}
