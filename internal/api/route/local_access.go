package route

import (
	"context"
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/workflow"
)

type ownedKey struct{}

// WithOwned marks a request as one from whoever has the data directory; see api.Server.Owned.
func WithOwned(ctx context.Context) context.Context {
	return context.WithValue(workflow.WithUnlimitedWait(ctx), ownedKey{}, true)
}

// owned tells whether a request came to Owned.
func owned(ctx context.Context) bool { return ctx.Value(ownedKey{}) != nil }

// admitOwner is admit for the folder's owner.
func (s *Router) admitOwner(r *http.Request, entry access.Entry, merchant string) (*Call, *Problem) {
	if p := readable(r); p != nil {
		return nil, p
	}
	platform := domain.Actor{Role: domain.RolePlatform}
	c := &Call{
		Principal: identity.Principal{Role: platform.Role, Person: workflow.LocalPerson(r.Context())}, Actor: platform, Merchant: merchant, Owned: true, Interface: fromCLI,
		Lang: language(r.Header.Get("Accept-Language")), RequestID: r.Header.Get(RequestHeader),
	}
	if text := r.Header.Get(ActorHeader); text != "" {
		var p *Problem
		if c.Actor, p = actorIn(text); p != nil {
			return nil, p
		}
		if c.NamedSession, p = namedSession(r, &c.Principal); p != nil {
			return nil, p
		}
	}
	if entry.Command != "" || entry.Scope != access.Merchant {
		return c, nil
	}
	known, err := workflow.Registered(r.Context(), s.Ledger, merchant)
	switch {
	case err != nil && r.Method == http.MethodGet: // the views may know what is asked for, and else say why not
	case err != nil:
		return nil, s.Failed(r.Context(), c, err)
	case known:
	case listsAll(entry, merchant):
		c.Merchant = ""
	case r.Method != http.MethodGet: // orders may be known before their merchant
	default: // there is nobody from whom it is kept
		p := NotFound("merchant " + merchant + " not found")
		p.Hint = "amends merchant ls"
		return nil, p
	}
	return c, nil
}

// frankly tells the folder's owner what an error says of itself: the files and hosts in it are
// theirs.
func frankly(p *Problem, err error) {
	if invalid, ok := errors.AsType[*domain.Invalid](err); ok {
		p.Code, p.Detail, p.Errors = "INVALID", err.Error(), []types.Mistake{{Location: invalid.Field, Message: invalid.Why}}
		return
	}
	_, told := errors.AsType[*Problem](err)
	_, said := errors.AsType[*types.Problem](err)
	if !told && !said {
		p.Detail = err.Error()
	}
}

// EveryMerchant stands for all merchants in the path of a list, as long as none is called
// so.
const EveryMerchant = "-"

// AllMerchantOperations are the operations that tell of all merchants too, each row with whose it is.
var AllMerchantOperations = map[string]bool{
	"get-wallet": true, "list-wallet-entries": true, "list-holds": true, "list-arrears": true, "list-payouts": true,
	"list-quotas": true, "list-quota-uses": true, "list-orders": true, "put-orders": true, "seal-statements": true, "get-statistics": true, "list-refusals": true,
	"search-orders": true, "replay-payout": true, "ask-what-if": true, "list-detections": true, "list-disputes": true,
	"find-person": true, "export-person": true, "erase-person": true,
	"create-export": true, "list-exports": true, "get-export": true, "get-export-file": true,
	"add-webhook": true, "list-webhooks": true, "get-webhook": true, "change-webhook": true, "remove-webhook": true,
	"renew-webhook": true, "replay-webhook": true, "test-webhook": true, "list-webhook-deliveries": true,
	"close-day": true, "put-order-schedule": true, "compare-orders": true,
}

// noReference stands for the number of money that has none: nothing but the key then tells it
// from the same money, reported again, so that it is for the folder's owner alone.
const noReference = "-"

// Reference is the reference of a wallet entry.
func (c *Call) Reference(text string) string {
	if c.Owned && text == noReference {
		return ""
	}
	return text
}

// listsAll tells whether a list is asked for of all merchants.
func listsAll(entry access.Entry, merchant string) bool {
	return merchant == EveryMerchant && AllMerchantOperations[entry.Operation]
}
