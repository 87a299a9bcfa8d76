package raildispatch

import (
	"cmp"
	"context"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/rails"
)

// maxProofEvents limits the search for an earlier payment in a merchant's stream.
const maxProofEvents = 100_000

// accountProofs caches, by proofKey, the reference of a payment that was made with earlier
// credentials, or "" if a merchant has none.
type accountProofs struct{ sync.Map }

type proofKey struct{ rail, settings, merchant string } // merchant is "" for a payment of any

// checkAccount fails unless the rail's account is the one that e was sent from. After a change of
// credentials, the provider confirms that by knowing a payment that was made with the former ones.
func (j job) checkAccount(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted) error {
	if c, ok := rails.As[rails.Credentialed](rail); !ok || c.SameCredentials(e.Settings) {
		return nil
	}
	reference, err := j.paidWith(ctx, e)
	switch {
	case err != nil:
		return err
	case reference == "": // also for a payment of an earlier release, which recorded no credentials
		return rails.ErrOtherCredentials
	}
	known, err := j.call(ctx, rail, "query", func(ctx context.Context) (rails.Result, error) { return rail.Query(ctx, reference) })
	if err == nil && known.State == rails.NotFound {
		return rails.ErrOtherCredentials
	}
	return err
}

// paidWith returns the reference of a payment that was made with the credentials of e, or "".
func (j job) paidWith(ctx context.Context, e domain.PayoutSubmitted) (string, error) {
	for _, merchant := range []string{"", j.merchant} {
		if reference, ok := j.d.proofs.Load(proofKey{e.Rail, e.Settings, merchant}); ok {
			return reference.(string), nil
		}
	}
	paid, retriedWith := map[string]bool{}, map[string]string{}
	for rec, err := range j.d.o.Store.ReadStream(ctx, domain.MerchantStream(j.merchant), -1, eventstore.ReadOptions{Backwards: true, Limit: maxProofEvents}) {
		if err != nil {
			return "", err
		}
		if rec.Type != typePaid && rec.Type != typeSubmitted && rec.Type != typeRetried {
			continue
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return "", err
		}
		switch other := event.(type) {
		case domain.PayoutPaid:
			paid[other.Payout] = true
		case domain.TransferRetried: // the last credentials are those that paid
			retriedWith[other.Payout] = cmp.Or(retriedWith[other.Payout], other.Settings)
		case domain.PayoutSubmitted:
			other.Settings = cmp.Or(retriedWith[other.Payout], other.Settings)
			delete(retriedWith, other.Payout)
			if paid[other.Payout] && other.Rail == e.Rail && other.Source == e.Source && other.Settings == e.Settings {
				j.d.proofs.add(other)
				return other.Reference, nil
			}
		}
	}
	j.d.proofs.Store(proofKey{e.Rail, e.Settings, j.merchant}, "")
	return "", nil
}

func (p *accountProofs) add(e domain.PayoutSubmitted) {
	p.Store(proofKey{rail: e.Rail, settings: e.Settings}, e.Reference)
}
